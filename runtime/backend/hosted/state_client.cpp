#include "runtime/backend/hosted/state_client.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "runtime/support/digest.h"
#include "runtime/support/json_fields.h"

namespace pravo::remote::hosted {

namespace {

// The web interface hides an output by this mark alone.
std::string hosted_outputs(const JsonView& state) {
  const JsonView outputs = state["outputs"];
  std::string members;
  for (const std::string& name : outputs.names()) {
    const JsonView one = outputs[name];
    members += fmt::format(R"({}{}:{{"value":{},"type":{},"sensitive":{}}})", members.empty() ? "" : ",",
                           json_string(name), one["value"].raw(), one["type"].raw(), one["sensitive"].raw() == "true");
  }
  return '{' + members + '}';
}

std::string new_state_version(std::string_view data, const Stored& base, bool is_inline) {
  const JsonView state(data);
  const JsonView old = base.data ? JsonView(*base.data) : JsonView();
  const int64_t serial = state["serial"].number().value_or(0);
  // Only `state push -force` and an approved migration write such a state.
  const bool is_forced =
      old.exists() && (old["lineage"].text() != state["lineage"].text() || serial <= old["serial"].number());
  return fmt::format(R"({{"data":{{"type":"state-versions","attributes":{{"serial":{},"lineage":{},"md5":"{}",)"
                     R"("force":{},"json-state-outputs":"{}"{}}}}}}})",
                     serial, json_string(state["lineage"].text()), to_hex(runtime::md5(data)), is_forced,
                     to_base64(hosted_outputs(state)),
                     is_inline ? fmt::format(R"(,"state":"{}")", to_base64(data)) : "");
}

class StateClient final : public Client {
 public:
  StateClient(Organization& organization, std::string workspace)
      : organization_(organization),
        api_(organization.api()),
        workspace_(std::move(workspace)),
        id_(organization.full_name(workspace_)) {}

  std::string name() const override { return api_.host() + '/' + id_; }
  bool has_lock() const override { return true; }
  std::string id_of_kept_lock() const override { return id_; }

  std::expected<Stored, Failure> get() override {
    const std::lock_guard lock(mutex_);
    const std::expected<Version, Failure> version = current_version();
    if (!version) return std::unexpected(version.error());
    std::expected<std::string, Failure> data = content_of(*version);
    if (!data) return std::unexpected(data.error());
    if (is_superseded(*data)) return std::unexpected(still_pending());
    if (data->empty()) return Stored();
    has_objects_ = std::ranges::any_of(JsonView(*data)["resources"].elements(),
                                       [](const JsonView& one) { return one["mode"].text() == "managed"; });
    return Stored{std::move(*data), version->id};
  }

  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    const std::lock_guard lock(mutex_);
    // The server would accept the lock of another job with the same token.
    if (!is_taken_)
      return std::unexpected(
          Failure{Failure::Kind::Permanent, "a hosted state is written only under its lock; omit `-lock=false`"});
    const std::expected<Version, Failure> current = current_version();
    if (!current) return std::unexpected(current.error());
    const std::string before = base.data.value_or("");
    // An equal id saves the download. Another one proves nothing: Terrakube makes up an id for each answer.
    if (current->id != base.version) {
      std::expected<std::string, Failure> now = content_of(*current);
      if (!now) return now;
      if (*now != before && !is_superseded(*now))
        return std::unexpected(Failure{Failure::Kind::Conflict, "it has changed"});
    }
    const auto post = [&] {
      return api_.fetch("POST", path_ + "/state-versions", action("write"), new_state_version(data, base, is_inline_));
    };
    std::expected<std::string, Failure> created = post();
    // Older servers have no addresses for uploads.
    if (!created && created.error().what.ends_with("value is empty: state") && !std::exchange(is_inline_, true))
      created = post();
    if (!created) return created;
    const JsonView version = JsonView(*created)["data"];
    const std::string address = version["attributes"]["hosted-state-upload-url"].text();
    if (!is_inline_ && address.empty())
      return std::unexpected(Failure{Failure::Kind::Transient, "the server named no address for the upload"});
    if (Status failure = is_inline_ ? std::nullopt : api_.upload(address, data)) return std::unexpected(*failure);
    superseded_.insert(runtime::sha256_hex(before));
    superseded_.erase(runtime::sha256_hex(data));
    return version["id"].text();
  }

  // The caller has made sure that objects may be forgotten.
  Status remove() override {
    if (Status failure = unlock()) return failure;
    const std::string path = organization_.path_by_name(workspace_);
    if (!has_objects_) {
      const std::expected<WebResponse, Failure> reply = api_.send("POST", path + "/actions/safe-delete");
      if (!reply || reply->ok()) return status_of(reply);
      if (reply->status != 404) return reply->failure(action("delete"));
    }
    return status_of(api_.fetch("DELETE", path, action("delete")));
  }

  std::expected<LockAttempt, Failure> lock(const LockInfo& info) override {
    const std::lock_guard lock(mutex_);
    if (Status failure = locate()) return std::unexpected(*failure);
    is_taken_ = false;
    reason_ = fmt::format("pravoc, {}, {}, {}, {}", info.who, info.created, info.operation, info.id);
    const std::expected<std::string, Failure> reply =
        api_.fetch("POST", path_ + "/actions/lock", action("lock"), runtime::format_text_fields({{"reason", reason_}}));
    if (!reply && reply.error().kind != Failure::Kind::Conflict) return std::unexpected(reply.error());
    const std::expected<Workspace, Failure> now = !reply ? describe() : Workspace::parse(JsonView(*reply)["data"]);
    if (!now) return std::unexpected(now.error());
    // Its holder's name proves nothing, since jobs share a token.
    is_taken_ = reply || now->lock_reason == reason_;
    owner_ = now->locked_by;
    return LockAttempt{is_taken_, holder_of(*now)};
  }

  std::expected<bool, Failure> holds_lock() override {
    const std::lock_guard lock(mutex_);
    const std::expected<Workspace, Failure> now = describe();
    if (!now) return std::unexpected(now.error());
    if (!now->is_locked) return is_taken_ = false;
    if (!now->lock_reason.empty()) return now->lock_reason == reason_;
    return is_taken_ && (owner_.empty() || now->locked_by == owner_);
  }

  Status unlock() override {
    if (reason_.empty()) return std::nullopt;
    if (const std::expected<bool, Failure> holds = holds_lock(); !holds.value_or(false)) return status_of(holds);
    Status failure = status_of(api_.fetch("POST", path_ + "/actions/unlock", action("unlock")));
    if (failure) return failure->what.find("still pending") == std::string::npos ? failure : still_pending();
    const std::lock_guard lock(mutex_);
    reason_.clear();
    is_taken_ = false;
    return std::nullopt;
  }

  std::expected<std::optional<LockInfo>, Failure> holder() override {
    const std::lock_guard lock(mutex_);
    const std::expected<Workspace, Failure> now = describe();
    if (!now) return std::unexpected(now.error());
    return now->is_locked ? std::optional(holder_of(*now)) : std::nullopt;
  }

  Status force_unlock(const std::string& id) override {
    if (id != id_) return Failure{Failure::Kind::Conflict, fmt::format("its lock has the id `{}`", id_)};
    const std::lock_guard lock(mutex_);
    if (Status failure = locate()) return failure;
    return status_of(api_.fetch("POST", path_ + "/actions/force-unlock", "remove the lock"));
  }

 private:
  struct Version {
    std::string id;  // empty: there is no state
    std::string address;
  };

  std::string action(std::string_view verb) const { return fmt::format("{} `{}`", verb, name()); }

  Failure still_pending() const {
    return {.kind = Failure::Kind::Transient,
            .what = fmt::format("the server is still processing the last state of `{}`", name()),
            .is_busy = true};
  }

  LockInfo holder_of(const Workspace& now) const {
    const std::string who = now.locked_by.empty() ? "another run" : now.locked_by;
    return {id_, "", now.lock_reason.empty() ? who : fmt::format("{} ({})", who, now.lock_reason), ""};
  }

  Status locate() {
    if (!path_.empty()) return std::nullopt;
    std::expected<Workspace, Failure> found = organization_.require(workspace_);
    if (found) path_ = std::move(found->path);
    return status_of(found);
  }

  std::expected<Workspace, Failure> describe() {
    if (Status failure = locate()) return std::unexpected(*failure);
    const std::expected<std::string, Failure> reply =
        api_.fetch("GET", organization_.path_by_name(workspace_), action("read"));
    if (!reply) return std::unexpected(reply.error());
    Workspace now = Workspace::parse(JsonView(*reply)["data"]);
    if (now.path == path_) return now;
    return std::unexpected(Failure{Failure::Kind::Transient,
                                   fmt::format("cannot {}: the reply is not about this workspace", action("read"))});
  }

  // The server shows a state that this client has replaced until it has processed the upload.
  bool is_superseded(std::string_view data) const {
    return !superseded_.empty() && superseded_.contains(runtime::sha256_hex(data));
  }

  // Empty if there is no state.
  std::expected<std::string, Failure> content_of(const Version& version) {
    if (version.id.empty()) return std::string();
    if (version.address.empty()) return std::unexpected(still_pending());
    std::expected<std::string, Failure> data = api_.download(version.address);
    if (data && data->empty()) return std::unexpected(still_pending());
    return data;
  }

  std::expected<Version, Failure> current_version() {
    if (Status failure = locate()) return std::unexpected(*failure);
    const std::expected<WebResponse, Failure> reply = api_.send("GET", path_ + "/current-state-version");
    if (!reply) return std::unexpected(reply.error());
    const JsonView data = JsonView(reply->body)["data"];
    if (reply->ok() && !data["id"].text().empty())
      return Version{data["id"].text(), data["attributes"]["hosted-state-download-url"].text()};
    if (reply->status != 404) return std::unexpected(reply->failure(action("read")));
    // That status also means "not allowed".
    const std::expected<Workspace, Failure> now = describe();
    if (!now) return std::unexpected(now.error());
    if (!now->may_have_state || is_superseded("")) return Version();
    return std::unexpected(Failure{
        Failure::Kind::Denied, fmt::format("cannot {}: the token may not read its state versions", action("read"))});
  }

  Organization& organization_;
  Api& api_;
  const std::string workspace_;
  const std::string id_;
  std::mutex mutex_;
  std::string path_;
  std::set<std::string> superseded_;  // digests
  bool is_inline_ = false;
  bool has_objects_ = false;
  bool is_taken_ = false;
  std::string reason_;
  std::string owner_;
};

}  // namespace

std::unique_ptr<Client> open_state_client(Organization& organization, const std::string& workspace) {
  return std::make_unique<StateClient>(organization, workspace);
}

}  // namespace pravo::remote::hosted
