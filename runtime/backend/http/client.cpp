#include "runtime/backend/http/client.h"

#include <algorithm>
#include <chrono>
#include <mutex>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/url_text.h"
#include "ir/value/json_codec.h"
#include "runtime/backend/lock_info.h"
#include "runtime/net/http.h"
#include "runtime/state/state.h"
#include "runtime/support/digest.h"
#include "runtime/support/utc.h"

namespace pravo::remote::http {

namespace {

// A query may hold a token, but may also be all that tells two states apart.
std::string public_name(const std::string& url) {
  const UrlParts parts = split_url(url);
  std::string name = fmt::format("{}://{}{}", parts.scheme, parts.host, parts.path);
  if (!parts.query.empty()) name += fmt::format(" (query {:.6})", runtime::sha256_hex(parts.query));
  return name;
}

// A server that keeps JSON in a database may return it with other spacing or another order of keys.
bool is_same_state(const std::optional<std::string>& stored, const std::optional<std::string>& expected) {
  if (!stored || !expected || stored == expected) return stored == expected;
  const Result<Value> a = decode_json(*stored), b = decode_json(*expected);
  return a.ok() && b.ok() && a->equals_raw(*b);
}

bool is_lock_refusal(const WebResponse& response) { return response.status == 409 || response.status == 423; }

// Some servers answer 202 and may then drop the request.
bool is_done(const WebResponse& response) {
  return response.status == 200 || response.status == 201 || response.status == 204;
}

class HttpClient final : public Client {
 public:
  HttpClient(Connection& connection, Endpoints endpoints)
      : connection_(connection), endpoints_(std::move(endpoints)), name_(public_name(endpoints_.update.url)) {}

  std::string name() const override { return name_; }

  // The version is a strong ETag, if there is one.
  std::expected<Stored, Failure> get() override {
    std::expected<WebResponse, Failure> answer = connection_.send({"GET", endpoints_.update.url});
    if (!answer) return std::unexpected(answer.error());
    WebResponse& response = *answer;
    if (response.status == 404 || response.status == 204) return Stored();
    if (response.status != 200) return std::unexpected(response.failure(action("read")));
    if (const std::string sum = response.header("content-md5"); !sum.empty() && !is_md5_of(sum, response.body))
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("`{}` does not match its Content-MD5", name_)});
    if (response.body.empty()) return Stored();
    const std::string tag = response.header("etag");
    return Stored{std::move(response.body), tag.starts_with('"') ? tag : ""};
  }

  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    // The second round is for a server that refuses the very ETag that it gives.
    for (std::string refused_tag;;) {
      const std::expected<Stored, Failure> now = get();
      if (!now) return std::unexpected(now.error());
      if (!is_same_state(now->data, base.data))
        return std::unexpected(Failure{Failure::Kind::Conflict, fmt::format("`{}` has changed", name_)});
      WebRequest request{endpoints_.update.method, update_url(), {}, data};
      // Only for PUT does HTTP say that the address names what the body replaces.
      const std::string& tag = now->version;
      if (request.method == "PUT" && !tag.empty() && tag != refused_tag) request.headers.emplace_back("If-Match", tag);
      const std::expected<WebResponse, Failure> answer = connection_.send(request);
      if (!answer) return std::unexpected(answer.error());
      if (is_done(*answer)) return std::string();
      if (is_lock_refusal(*answer))
        return std::unexpected(
            Failure{Failure::Kind::Conflict, answer->failure(action("write"), "this run does not hold the lock").what});
      if (answer->status != 412 || request.headers.empty() || !refused_tag.empty())
        return std::unexpected(answer->failure(action("write")));
      refused_tag = tag;
    }
  }

  Status remove() override {
    const std::expected<WebResponse, Failure> answer = connection_.send({"DELETE", update_url()});
    if (!answer || is_done(*answer) || answer->status == 404) return status_of(answer);
    return answer->failure(action("delete"));
  }

  bool has_lock() const override { return !endpoints_.lock.url.empty(); }

  std::expected<LockAttempt, Failure> lock(const LockInfo& info) override {
    const std::lock_guard guard(mutex_);
    std::expected<LockAttempt, Failure> attempt = take(info);
    if (!attempt || !attempt->acquired) return attempt;
    lost_ = false;
    // A plan changes nothing, so it does without the further requests.
    usual_echo_ = info.operation == "OperationTypePlan" ? Echo::Unclear : repeat_lock();
    return attempt;
  }

  // The protocol's only way to ask is to lock again, and to compare the answer with that just after the first lock.
  std::expected<bool, Failure> holds_lock() override {
    const std::lock_guard guard(mutex_);
    const bool can_tell = usual_echo_ == Echo::OwnId || usual_echo_ == Echo::Granted;
    if (lost_ || !can_tell || own_.id.empty() || Clock::now() < next_repeat_) return !lost_;
    const Echo echo = repeat_lock();
    lost_ = echo == Echo::OtherId || (echo == Echo::Granted && usual_echo_ == Echo::OwnId);
    if (echo == Echo::OtherId) own_ = {};
    return !lost_;
  }

  std::expected<std::optional<LockInfo>, Failure> holder() override { return std::optional<LockInfo>(); }

  Status unlock() override {
    const std::lock_guard guard(mutex_);
    return release();
  }

  Status force_unlock(const std::string& id) override {
    if (endpoints_.unlock.url.empty()) return Failure{Failure::Kind::Permanent, "`unlock_address` is not set"};
    const std::lock_guard guard(mutex_);
    // Not every server compares the id, and only an attempt to lock shows the holder.
    LockInfo info{own_.id.empty() ? runtime::new_uuid() : own_.id, "force-unlock", "",
                  runtime::format_utc(std::chrono::system_clock::now())};
    const std::expected<LockAttempt, Failure> probe = take(info);
    if (!probe) return probe.error();
    if (probe->acquired) return release().value_or(Failure{Failure::Kind::Conflict, "the state is not locked"});
    if (const std::string& other = probe->holder.id; !other.empty() && other != id)
      return Failure{Failure::Kind::Conflict, fmt::format("the lock has the id {}", other)};
    info.id = id;
    return send_unlock(info);
  }

 private:
  using Clock = std::chrono::steady_clock;
  // The answer to a repeated request for the lock.
  enum class Echo : uint8_t { Unclear, Granted, OwnId, OtherId };

  static bool is_md5_of(const std::string& sum, const std::string& body) {
    const std::string digest = runtime::md5(body);
    return sum == to_base64(digest) || sum == to_hex(digest);
  }

  std::string action(std::string_view verb) const { return fmt::format("{} `{}`", verb, name_); }

  std::string update_url() {
    const std::lock_guard guard(mutex_);
    const std::string& url = endpoints_.update.url;
    if (own_.id.empty()) return url;
    return fmt::format("{}{}ID={}", url, url.find('?') == std::string::npos ? '?' : '&', escape_component(own_.id));
  }

  std::expected<WebResponse, Failure> send_info(const Endpoint& endpoint, const LockInfo& info) {
    const std::string body = runtime::format_lock_info(info, "");
    return connection_.send({endpoint.method, endpoint.url, {}, body});
  }

  std::expected<LockAttempt, Failure> take(const LockInfo& info) {
    own_ = info;
    uncertain_ = true;
    const std::expected<WebResponse, Failure> answer = send_info(endpoints_.lock, info);
    if (!answer) return std::unexpected(answer.error());
    if (!is_done(*answer) && !is_lock_refusal(*answer)) return std::unexpected(answer->failure(action("lock")));
    uncertain_ = false;
    if (is_done(*answer)) return LockAttempt{true, {}};
    LockInfo other = runtime::parse_lock_info(answer->body);
    if (other.id == info.id) return LockAttempt{true, {}};
    own_ = {};
    return LockAttempt{false, std::move(other)};
  }

  Echo repeat_lock() {
    const Clock::time_point start = Clock::now();
    const std::expected<WebResponse, Failure> answer = send_info(endpoints_.lock, own_);
    // For some servers a lock is much work, such as a push to Git.
    constexpr int kRestFactor = 5;
    next_repeat_ = Clock::now() + (Clock::now() - start) * kRestFactor;
    if (!answer) return Echo::Unclear;
    if (is_done(*answer)) return Echo::Granted;
    const std::string id = runtime::parse_lock_info(answer->body).id;
    if (!is_lock_refusal(*answer) || id.empty()) return Echo::Unclear;
    return id == own_.id ? Echo::OwnId : Echo::OtherId;
  }

  Status release() {
    if (own_.id.empty() || endpoints_.unlock.url.empty()) return std::nullopt;
    const LockInfo info = own_;
    // After a lost reply the lock may be another run's, and not every server compares the id.
    if (uncertain_) {
      const std::expected<LockAttempt, Failure> probe = take(info);
      if (!probe || !probe->holder.id.empty()) return status_of(probe);
    }
    Status failure = send_unlock(info);
    if (failure && failure->kind == Failure::Kind::Conflict) failure.reset();
    uncertain_ = failure.has_value();
    own_ = failure ? info : LockInfo();
    return failure;
  }

  Status send_unlock(const LockInfo& info) {
    const std::expected<WebResponse, Failure> answer = send_info(endpoints_.unlock, info);
    if (!answer || is_done(*answer)) return status_of(answer);
    if (is_lock_refusal(*answer)) return Failure{Failure::Kind::Conflict, "the lock has another id"};
    return answer->failure(action("unlock"));
  }

  Connection& connection_;
  const Endpoints endpoints_;
  const std::string name_;
  std::mutex mutex_;
  LockInfo own_;            // without an id if this client holds no lock
  bool uncertain_ = false;  // the last request about the lock failed
  bool lost_ = false;
  Echo usual_echo_ = Echo::Unclear;
  Clock::time_point next_repeat_;
};

}  // namespace

std::unique_ptr<Client> make_client(Connection& connection, Endpoints endpoints) {
  return std::make_unique<HttpClient>(connection, std::move(endpoints));
}

}  // namespace pravo::remote::http
