#include "runtime/builtin/terraform/other_states.h"

#include <filesystem>

#include <fmt/format.h>

#include "ir/base/text_encoding.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/value/json_codec.h"
#include "runtime/backend/clients/clients.h"
#include "runtime/plan/plan_file.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/state/cue/file_bundle.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/state/legacy_outputs.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"

namespace pravo::builtin {

struct OtherStates::Location {
  std::string backend;
  Value settings;
  std::string workspace;
};

namespace {

constexpr std::string_view kLocalBackend = "local";
constexpr std::string_view kDefaultWorkspace = "default";
constexpr std::string_view kInvalidSettings = "invalid backend configuration";
constexpr std::string_view kUnreadableState = "cannot read the remote state";

provider::Message location_error(std::string_view attribute, std::string_view summary, std::string detail) {
  provider::Message out;
  out.summary = summary;
  out.detail = std::move(detail);
  if (!attribute.empty()) out.attribute.push_back(PathStep::attribute(Str(attribute)));
  return out;
}

OtherState failed_read(std::string_view attribute, std::string_view summary, std::string detail) {
  OtherState out;
  out.error = location_error(attribute, summary, std::move(detail));
  return out;
}

// It may be a path or a key with a mistake in it, so it is not taken for a state without outputs.
OtherState missing_state(std::string_view name, std::string_view workspace) {
  OtherState out = failed_read(workspace == kDefaultWorkspace ? "" : "workspace", "remote state not found",
                               fmt::format("`{}` does not exist", name));
  out.name = name;
  out.is_missing = true;
  return out;
}

bool holds_settings(const Value& config) { return config.is_keyed(); }

// Empty where it is absent.
std::string setting_text(const Value& config, std::string_view name) {
  const Value* found = holds_settings(config) ? config.find(name) : nullptr;
  return found != nullptr && found->kind() == ValueKind::String ? std::string(found->as_string()) : std::string();
}

void validate_local_settings(const Value& config, provider::Messages& out) {
  for (size_t i = 0; holds_settings(config) && i < config.length(); ++i) {
    const std::string_view name = config.key(i).view();
    const Value& value = config.element(i);
    if (name != "path" && name != "workspace_dir")
      out.push_back(
          location_error("config", kInvalidSettings, fmt::format("the `local` backend has no argument `{}`", name)));
    else if (!value.is_null() && !value.is_unknown() && value.kind() != ValueKind::String)
      out.push_back(location_error("config", kInvalidSettings, fmt::format("`{}` must be a string", name)));
    if (value.kind() != ValueKind::String || !value.as_string().empty()) continue;
    // With the default in its place, the root would read its own state.
    out.push_back(location_error("config", kInvalidSettings,
                                 fmt::format("`{}` must not be empty; write null for the default", name)));
  }
}

std::string local_state_path(const Value& config, std::string_view workspace) {
  if (workspace == kDefaultWorkspace || workspace.empty()) {
    const std::string path = setting_text(config, "path");
    return path.empty() ? "terraform.tfstate" : path;
  }
  const std::string folder = setting_text(config, "workspace_dir");
  return fmt::format("{}/{}/terraform.tfstate", folder.empty() ? "terraform.tfstate.d" : folder, workspace);
}

// The same for an object and a map, and whether a setting is null or left out.
std::string settings_key(const remote::BackendKind* kind, const Value& config, std::string_view workspace) {
  if (kind == nullptr) return local_state_path(config, workspace);
  const Value all = remote::conform_settings(kind->settings, config).value_or({}).without_deep_marks();
  return encode_typed_json(all, all.type());
}

}  // namespace

provider::Messages validate_state_location(const Value& arguments) {
  provider::Messages out;
  const Value& backend = *arguments.find("backend");
  const Value& config = *arguments.find("config");
  if (!holds_settings(config) && !config.is_null() && !config.is_unknown())
    out.push_back(location_error("config", kInvalidSettings, "`config` must be an object"));
  if (backend.kind() != ValueKind::String) return out;
  if (backend.as_string() == kLocalBackend) {
    validate_local_settings(config, out);
    return out;
  }
  const remote::BackendKind* kind = remote::find_backend_kind(backend.as_string());
  if (kind == nullptr)
    out.push_back(location_error(
        "backend", fmt::format("backend `{}` is not available", runtime::visible_line(backend.as_string())),
        fmt::format("the supported backends are {}", remote::backend_names())));
  else if (holds_settings(config))
    if (const remote::Status failure = status_of(remote::conform_settings(kind->settings, config)))
      out.push_back(location_error("config", kInvalidSettings, failure->what));
  if (const Value& workspace = *arguments.find("workspace");
      workspace.kind() == ValueKind::String && workspace.as_string().empty())
    out.push_back(location_error("workspace", "invalid workspace", "the name is empty"));
  return out;
}

bool is_remote_location(const Value& arguments) {
  const Value* backend = arguments.find("backend");
  return backend != nullptr && backend->kind() == ValueKind::String && backend->as_string() != kLocalBackend;
}

Value recorded_read(const runtime::StateResource& resource, const runtime::StateInstance& instance) {
  if (resource.address.type != "terraform_remote_state" || !instance.current) return {};
  const Schema& schema = *find_builtin_provider(kBuiltinProvider)->data_sources.find(resource.address.type);
  const Result<Value> object = runtime::decode_object(*instance.current, schema.block);
  return object.ok() && object->is_compound() ? *object : Value();
}

std::map<InstanceAddress, Value> recorded_remote_outputs(const runtime::State& state) {
  std::map<InstanceAddress, Value> out;
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances)
      if (const Value object = recorded_read(resource, instance); !object.is_null())
        out[{resource.address, instance.key}] = *object.find("outputs");
  });
  return out;
}

std::shared_ptr<const OtherState> OtherStates::look_up(const Value& arguments, bool may_fetch) {
  // `#RemoteOutputs` may name a directory instead.
  if (!may_fetch && arguments.find("backend")->is_null()) return nullptr;
  const Value& workspace = *arguments.find("workspace");
  const Location location{setting_text(arguments, "backend"), *arguments.find("config"),
                          std::string(workspace.is_null() ? kDefaultWorkspace : workspace.as_string())};
  // Client::name() would not do: another endpoint or account may have another state under the same name.
  const std::string key =
      fmt::format("{} {:x} {}{}", location.backend, location.workspace.size(), location.workspace,
                  settings_key(remote::find_backend_kind(location.backend), location.settings, location.workspace));
  std::promise<std::shared_ptr<const OtherState>> promise;
  std::unique_lock lock(mutex_);
  if (!may_fetch && !fetches_.contains(key)) {
    const auto earlier = expired_.find(key);
    return earlier == expired_.end() ? nullptr : earlier->second.get();
  }
  const auto [entry, is_first] = fetches_.try_emplace(key, promise.get_future());
  const auto result = entry->second;
  lock.unlock();
  if (is_first) promise.set_value(std::make_shared<const OtherState>(fetch(location)));
  return result.get();
}

void OtherStates::expire() {
  const std::lock_guard lock(mutex_);
  for (auto& [key, fetch] : std::exchange(fetches_, {})) expired_.insert_or_assign(key, std::move(fetch));
}

OtherState OtherStates::fetch(const Location& location) {
  std::string name;
  std::optional<std::string> document;
  if (const remote::BackendKind* kind = remote::find_backend_kind(location.backend)) {
    const auto backend = remote::configure_backend(*kind, location.settings, options_.environment);
    if (!backend) return failed_read("config", kInvalidSettings, backend.error().what);
    if (location.workspace != kDefaultWorkspace && !(*backend)->has_workspaces())
      return failed_read("workspace", "invalid workspace",
                         fmt::format("the `{}` backend has no workspaces", location.backend));
    const std::unique_ptr<remote::Client> client = (*backend)->open(location.workspace);
    std::expected<remote::Stored, remote::Failure> stored = remote::with_retries((*backend)->retry_policy(), [&] {
      std::expected<remote::Stored, remote::Failure> attempt = client->get();
      if (!attempt && options_.stop != nullptr && *options_.stop > 0)
        attempt.error().kind = remote::Failure::Kind::Permanent;
      return attempt;
    });
    if (!stored) return failed_read({}, kUnreadableState, stored.error().what);
    name = client->name();
    document = std::move(stored->data);
  } else {
    name = local_state_path(location.settings, location.workspace);
    auto text = runtime::read_file_or_empty((std::filesystem::path(options_.directory) / name).string());
    if (!text) return failed_read({}, kUnreadableState, text.error().what);
    document = std::move(*text);
  }
  std::optional<OtherState> state;
  if (document && !document->empty()) state = decode(name, std::move(*document));
  return state ? std::move(*state) : missing_state(name, location.workspace);
}

std::optional<OtherState> OtherStates::decode(const std::string& name, std::string document) {
  std::call_once(cipher_asked_, [this] { cipher_ = options_.cipher ? options_.cipher() : nullptr; });
  if (cipher_ == nullptr && runtime::looks_encrypted(document))
    return failed_read({}, kUnreadableState,
                       fmt::format("`{}` is encrypted; name its method in `remote_state_data_sources` of the "
                                   "encryption settings",
                                   name));
  Diagnostics diags;
  const std::optional<std::string> text = runtime::decrypted(std::move(document), name, cipher_.get(), diags);
  if (!text) return failed_read({}, kUnreadableState, diags.all().front().message);
  const bool of_specification = runtime::looks_like_specification_state(*text);
  const runtime::StateCodec& codec =
      of_specification ? runtime::specification_state_codec() : runtime::state_v4_codec();
  // All of it is decoded, so that a document that was cut off after its outputs is an error too.
  std::optional<runtime::State> state = codec.decode(*text, name, diags);
  if (!state) {
    if (auto outputs = runtime::parse_legacy_outputs(*text))
      return OtherState{std::nullopt, name, std::move(*outputs), std::nullopt};
    return failed_read({}, kUnreadableState, diags.all().front().message);
  }
  if (state->lineage.empty() && state->empty()) return std::nullopt;
  OtherState out{std::nullopt, name, std::move(state->outputs), std::nullopt, state->lineage};
  out.inputs = recorded_remote_outputs(*state);
  if (!of_specification) return out;
  const auto files = runtime::split_bundle(without_byte_order_mark(*text));
  for (const runtime::BundledFile& file : files.value_or(std::vector<runtime::BundledFile>()))
    if (file.name == runtime::kOutputsFile) out.outputs_file = file.text;
  return out;
}

std::vector<Value> StateReadingProvider::secret_outputs(const Value& arguments) const {
  std::vector<Value> secrets;
  if (const auto state = states_->find(arguments))
    for (const auto& [name, output] : state->outputs)
      secrets.push_back(output.sensitive ? output.value.with_marks(MarkSet::Sensitive)
                                         : runtime::with_recorded_secrets(output.value, output.hidden));
  return secrets;
}

}  // namespace pravo::builtin
