// provider::Provider over the plugin protocol: values and messages of ours on one side, the protocol's on the other.
#include <fmt/format.h>
#include <tfplugin6.pb.h>

#include "ir/value/json_codec.h"
#include "runtime/provider/msgpack.h"
#include "runtime/provider/plugin/plugin.h"
#include "runtime/provider/protocol/convert.h"
#include "runtime/provider/protocol/session.h"
#include "runtime/provider/terraform_version.h"

namespace pravo::provider {

namespace {

using tfplugin6::DynamicValue;

template <class Request>
void add_capabilities(Request& request) {
  request.mutable_client_capabilities()->set_write_only_attributes_allowed(true);
  request.mutable_client_capabilities()->set_store_planned_private(true);
  request.mutable_client_capabilities()->set_computed_blocks_allowed(true);
}

// Modules tell some providers who they are, in `provider_meta` blocks. Those providers need at least a null there.
template <class Request>
void add_meta(const Plugin& plugin, const Value& meta, Request& request) {
  if (!meta.is_null())
    write_value(meta, plugin.schema().provider_meta->type, request.mutable_provider_meta());
  else if (plugin.has_meta())
    request.mutable_provider_meta()->set_msgpack("\xc0");
}

template <class T>
std::chrono::system_clock::time_point to_time(const T& time) {
  using namespace std::chrono;
  return system_clock::time_point(
      duration_cast<system_clock::duration>(seconds(time.seconds()) + nanoseconds(time.nanos())));
}

class Client : public Provider {
 public:
  explicit Client(std::shared_ptr<Plugin> plugin) : plugin_(std::move(plugin)) {}

  const Messages& load_schemas() override { return plugin_->load(); }
  bool has_objects() const override { return plugin_->options().has_objects; }
  const ProviderSchema& schema() override {
    static const ProviderSchema kNone;
    return has_errors(plugin_->load()) ? kNone : plugin_->schema();
  }
  Capabilities capabilities() override {
    return has_errors(plugin_->load()) ? Capabilities() : plugin_->facts().capabilities;
  }

  Messages validate_provider(const Value& config) override {
    tfplugin6::ValidateProviderConfig::Request request;
    write_value(config, schema().provider.type, request.mutable_config());
    return ask<tfplugin6::ValidateProviderConfig>(Method::ValidateProviderConfig, request);
  }

  Messages configure(const Value& config) override {
    tfplugin6::ConfigureProvider::Request request;
    request.set_terraform_version(std::string(runtime::kTerraformVersion));
    write_value(config, schema().provider.type, request.mutable_config());
    add_capabilities(request);
    return ask<tfplugin6::ConfigureProvider>(Method::ConfigureProvider, request);
  }

  void stop() override {
    std::lock_guard lock(mutex_);
    if (session_ != nullptr) session_->stop();
  }
  bool broken() override {
    std::lock_guard lock(mutex_);
    return session_ != nullptr && session_->broken();
  }
  void forget_output() override {
    std::lock_guard lock(mutex_);
    if (session_ != nullptr) session_->forget_output();
  }

  Messages validate_resource(const ConfigRequest& in) override {
    tfplugin6::ValidateResourceConfig::Request request;
    add_capabilities(request);
    return validate<tfplugin6::ValidateResourceConfig>(Method::ValidateResourceConfig, schema().resources, in, request);
  }
  Messages validate_data(const ConfigRequest& in) override {
    tfplugin6::ValidateDataResourceConfig::Request request;
    return validate<tfplugin6::ValidateDataResourceConfig>(Method::ValidateDataResourceConfig, schema().data_sources,
                                                           in, request);
  }
  Messages validate_ephemeral(const ConfigRequest& in) override {
    tfplugin6::ValidateEphemeralResourceConfig::Request request;
    return validate<tfplugin6::ValidateEphemeralResourceConfig>(Method::ValidateEphemeralResourceConfig,
                                                                schema().ephemeral_resources, in, request);
  }

  StateResponse upgrade_resource_state(const UpgradeRequest& in) override {
    StateResponse out;
    const Schema* schema = find(this->schema().resources, in.type, out.messages);
    if (schema == nullptr) return out;
    tfplugin6::UpgradeResourceState::Request request;
    request.set_type_name(std::string(in.type));
    request.set_version(static_cast<int64_t>(in.version));
    // Of a state that has this version a plugin expects no attributes but its own.
    std::optional<std::string> stripped;
    if (in.version == schema->version) stripped = without_unknown_attributes(in.json, schema->block.type);
    request.mutable_raw_state()->set_json(stripped ? std::move(*stripped) : std::string(in.json));
    tfplugin6::UpgradeResourceState::Response response;
    if (!call(Method::UpgradeResourceState, request, response, out.messages)) return out;
    out.state = value(Method::UpgradeResourceState, response.upgraded_state(), schema->block.type, out.messages);
    return out;
  }

  IdentityResponse upgrade_resource_identity(const UpgradeRequest& in) override {
    IdentityResponse out;
    tfplugin6::UpgradeResourceIdentity::Request request;
    request.set_type_name(std::string(in.type));
    request.set_version(static_cast<int64_t>(in.version));
    request.mutable_raw_identity()->set_json(std::string(in.json));
    tfplugin6::UpgradeResourceIdentity::Response response;
    if (!call(Method::UpgradeResourceIdentity, request, response, out.messages)) return out;
    out.identity = identity(Method::UpgradeResourceIdentity, in.type, response.upgraded_identity(), out.messages);
    return out;
  }

  StateResponse move_resource_state(const MoveRequest& in) override {
    StateResponse out;
    const Schema* schema = find(this->schema().resources, in.type, out.messages);
    if (schema == nullptr) return out;
    if (!capabilities().move_resource_state) return Provider::move_resource_state(in);
    tfplugin6::MoveResourceState::Request request;
    request.set_source_provider_address(std::string(in.source_provider));
    request.set_source_type_name(std::string(in.source_type));
    request.set_source_schema_version(static_cast<int64_t>(in.source_version));
    request.mutable_source_state()->set_json(std::string(in.json));
    request.set_target_type_name(std::string(in.type));
    request.set_source_private(std::string(in.private_data));
    if (!in.identity_json.empty()) {
      request.mutable_source_identity()->set_json(std::string(in.identity_json));
      request.set_source_identity_schema_version(static_cast<int64_t>(in.identity_version));
    }
    tfplugin6::MoveResourceState::Response response;
    if (!call(Method::MoveResourceState, request, response, out.messages)) return out;
    out.state = value(Method::MoveResourceState, response.target_state(), schema->block.type, out.messages);
    out.private_data = response.target_private();
    out.identity = identity(Method::MoveResourceState, in.type, response.target_identity(), out.messages);
    return out;
  }

  StateResponse read_resource(const ReadRequest& in) override {
    StateResponse out;
    const Schema* schema = find(this->schema().resources, in.type, out.messages);
    if (schema == nullptr) return out;
    tfplugin6::ReadResource::Request request;
    add_meta(*plugin_, in.provider_meta, request);
    request.set_type_name(std::string(in.type));
    write_value(in.state, schema->block.type, request.mutable_current_state());
    request.set_private_(std::string(in.private_data));
    add_capabilities(request);
    add_identity(in.type, in.identity, request, &decltype(request)::mutable_current_identity);
    tfplugin6::ReadResource::Response response;
    if (!call(Method::ReadResource, request, response, out.messages, in.timeout)) return out;
    out.state = value(Method::ReadResource, response.new_state(), schema->block.type, out.messages);
    out.identity = identity(Method::ReadResource, in.type, response.new_identity(), out.messages);
    out.private_data = response.private_();
    out.deferred = read_deferred(response.has_deferred(), response.deferred());
    return out;
  }

  PlanResponse plan_resource_change(const PlanRequest& in) override {
    PlanResponse out;
    const Schema* schema = find(this->schema().resources, in.type, out.messages);
    if (schema == nullptr) return out;
    const Type& type = schema->block.type;
    tfplugin6::PlanResourceChange::Request request;
    add_meta(*plugin_, in.provider_meta, request);
    request.set_type_name(std::string(in.type));
    write_value(in.prior, type, request.mutable_prior_state());
    write_value(in.proposed, type, request.mutable_proposed_new_state());
    write_value(in.config, type, request.mutable_config());
    request.set_prior_private(std::string(in.prior_private));
    request.set_planned_private(std::string(in.planned_private));
    add_capabilities(request);
    add_identity(in.type, in.prior_identity, request, &decltype(request)::mutable_prior_identity);
    tfplugin6::PlanResourceChange::Response response;
    if (!call(Method::PlanResourceChange, request, response, out.messages)) return out;
    out.planned = value(Method::PlanResourceChange, response.planned_state(), type, out.messages);
    for (const auto& path : response.requires_replace()) out.requires_replace.push_back(read_path(path));
    out.planned_private = response.planned_private();
    out.planned_identity = identity(Method::PlanResourceChange, in.type, response.planned_identity(), out.messages);
    out.legacy_type_system = response.legacy_type_system();
    // Some providers defer what they could plan, so deferral is offered only after an error.
    if (Messages ignored; has_errors(out.messages) && !in.config.is_null()) {
      request.mutable_client_capabilities()->set_deferral_allowed(true);
      if (!call(Method::PlanResourceChange, request, response, ignored)) return out;
    }
    out.deferred = read_deferred(response.has_deferred(), response.deferred());
    return out;
  }

  ApplyResponse apply_resource_change(const ApplyRequest& in) override {
    ApplyResponse out;
    const Schema* schema = find(this->schema().resources, in.type, out.messages);
    if (schema == nullptr) return out;
    const Type& type = schema->block.type;
    tfplugin6::ApplyResourceChange::Request request;
    add_meta(*plugin_, in.provider_meta, request);
    request.set_type_name(std::string(in.type));
    write_value(in.prior, type, request.mutable_prior_state());
    write_value(in.planned, type, request.mutable_planned_state());
    write_value(in.config, type, request.mutable_config());
    request.set_planned_private(std::string(in.planned_private));
    add_identity(in.type, in.planned_identity, request, &decltype(request)::mutable_planned_identity);
    tfplugin6::ApplyResourceChange::Response response;
    // What had ended before was not asked.
    const bool had_ended = broken();
    if (!call(Method::ApplyResourceChange, request, response, out.messages)) {
      std::lock_guard lock(mutex_);
      out.unanswered = session_ != nullptr && !had_ended;
      return out;
    }
    const DynamicValue& state = response.new_state();
    if (!state.msgpack().empty() || !state.json().empty()) {
      size_t before = out.messages.size();
      Value read = value(Method::ApplyResourceChange, state, type, out.messages);
      out.unanswered = out.messages.size() != before;
      if (!out.unanswered) out.state = std::move(read);
    }
    out.identity = identity(Method::ApplyResourceChange, in.type, response.new_identity(), out.messages);
    out.private_data = response.private_();
    out.legacy_type_system = response.legacy_type_system();
    return out;
  }

  ImportResponse import_resource_state(const ImportRequest& in) override {
    ImportResponse out;
    tfplugin6::ImportResourceState::Request request;
    request.set_type_name(std::string(in.type));
    request.set_id(std::string(in.id));
    add_capabilities(request);
    add_identity(in.type, in.identity, request, &decltype(request)::mutable_identity);
    tfplugin6::ImportResourceState::Response response;
    if (!call(Method::ImportResourceState, request, response, out.messages, in.timeout)) return out;
    for (const auto& imported : response.imported_resources()) {
      const Schema* schema = find(this->schema().resources, imported.type_name(), out.messages);
      if (schema == nullptr) return out;
      ImportResponse::Object object;
      object.type = imported.type_name();
      object.state = value(Method::ImportResourceState, imported.state(), schema->block.type, out.messages);
      object.private_data = imported.private_();
      object.identity = identity(Method::ImportResourceState, object.type, imported.identity(), out.messages);
      out.objects.push_back(std::move(object));
    }
    return out;
  }

  StateResponse read_data(const ConfigRequest& in) override {
    StateResponse out;
    const Schema* schema = find(this->schema().data_sources, in.type, out.messages);
    if (schema == nullptr) return out;
    tfplugin6::ReadDataSource::Request request;
    add_meta(*plugin_, in.provider_meta, request);
    request.set_type_name(std::string(in.type));
    write_value(in.config, schema->block.type, request.mutable_config());
    add_capabilities(request);
    tfplugin6::ReadDataSource::Response response;
    if (!call(Method::ReadDataSource, request, response, out.messages, in.timeout)) return out;
    out.state = value(Method::ReadDataSource, response.state(), schema->block.type, out.messages);
    out.deferred = read_deferred(response.has_deferred(), response.deferred());
    return out;
  }

  OpenResponse open_ephemeral(const ConfigRequest& in) override {
    OpenResponse out;
    const Schema* schema = find(this->schema().ephemeral_resources, in.type, out.messages);
    if (schema == nullptr) return out;
    tfplugin6::OpenEphemeralResource::Request request;
    request.set_type_name(std::string(in.type));
    write_value(in.config, schema->block.type, request.mutable_config());
    tfplugin6::OpenEphemeralResource::Response response;
    if (!call(Method::OpenEphemeralResource, request, response, out.messages)) return out;
    out.result = value(Method::OpenEphemeralResource, response.result(), schema->block.type, out.messages);
    out.private_data = response.private_();
    if (response.has_renew_at()) out.renew_at = to_time(response.renew_at());
    out.deferred = read_deferred(response.has_deferred(), response.deferred());
    return out;
  }

  RenewResponse renew_ephemeral(std::string_view type, std::string_view private_data) override {
    RenewResponse out;
    tfplugin6::RenewEphemeralResource::Request request;
    request.set_type_name(std::string(type));
    request.set_private_(std::string(private_data));
    tfplugin6::RenewEphemeralResource::Response response;
    if (!call(Method::RenewEphemeralResource, request, response, out.messages)) return out;
    out.private_data = response.private_();
    if (response.has_renew_at()) out.renew_at = to_time(response.renew_at());
    return out;
  }

  Messages close_ephemeral(std::string_view type, std::string_view private_data) override {
    tfplugin6::CloseEphemeralResource::Request request;
    request.set_type_name(std::string(type));
    request.set_private_(std::string(private_data));
    return ask<tfplugin6::CloseEphemeralResource>(Method::CloseEphemeralResource, request);
  }

  Messages validate_action(const ConfigRequest& in) override {
    tfplugin6::ValidateActionConfig::Request request;
    return validate<tfplugin6::ValidateActionConfig>(Method::ValidateActionConfig, schema().actions, in, request);
  }

  PlanActionResponse plan_action(const ConfigRequest& in) override {
    PlanActionResponse out;
    tfplugin6::PlanAction::Request request;
    if (!set_config(schema().actions, in.type, in.config, request, out.messages)) return out;
    add_capabilities(request);
    tfplugin6::PlanAction::Response response;
    if (call(Method::PlanAction, request, response, out.messages))
      out.deferred = read_deferred(response.has_deferred(), response.deferred());
    return out;
  }

  Messages invoke_action(const ConfigRequest& in, const ActionProgress& progress) override {
    using Event = tfplugin6::InvokeAction::Event;
    Messages out;
    tfplugin6::InvokeAction::Request request;
    if (!set_config(schema().actions, in.type, in.config, request, out)) return out;
    add_capabilities(request);
    bool completed = false;
    stream<Event>(Method::InvokeAction, request, out, [&](const Event& event) {
      if (event.has_progress()) progress(event.progress().message());
      if (event.has_completed()) read_diagnostics(event.completed().diagnostics(), out);
      completed |= event.has_completed();
    });
    if (!completed && !has_errors(out))
      out.emplace_back().summary =
          fmt::format("the provider `{}` did not report the result of the action", plugin_->options().address);
    return out;
  }

  Messages validate_list(const ValidateListRequest& in) override {
    tfplugin6::ValidateListResourceConfig::Request request;
    if (Messages out; !set_config(schema().list_resources, in.type, in.config, request, out)) return out;
    write_value(in.include_resource, Type::boolean(), request.mutable_include_resource_object());
    write_value(in.limit, Type::number(), request.mutable_limit());
    return ask<tfplugin6::ValidateListResourceConfig>(Method::ValidateListResourceConfig, request);
  }

  Messages list_resource(const ListRequest& in, const ListReceiver& receive) override {
    using Event = tfplugin6::ListResource::Event;
    Messages out;
    tfplugin6::ListResource::Request request;
    const Schema* resource = find(schema().resources, in.type, out);
    if (resource == nullptr || !set_config(schema().list_resources, in.type, in.config, request, out)) return out;
    request.set_include_resource_object(in.include_resource);
    request.set_limit(in.limit);
    bool wanted = true;
    stream<Event>(Method::ListResource, request, out, [&](const Event& event) {
      if (!wanted) return;
      read_diagnostics(event.diagnostics(), out);
      ListResult result{identity(Method::ListResource, in.type, event.identity(), out), event.display_name(), {}};
      if (in.include_resource && event.has_resource_object())
        result.resource = value(Method::ListResource, event.resource_object(), resource->block.type, out);
      const bool only_messages = !event.diagnostics().empty() && !event.has_identity();
      wanted = !has_errors(out) && (only_messages || receive(std::move(result)));
    });
    return out;
  }

  GenerateConfigResponse generate_resource_config(std::string_view type, const Value& state) override {
    if (!capabilities().generate_resource_config) return Provider::generate_resource_config(type, state);
    GenerateConfigResponse out;
    const Schema* schema = find(this->schema().resources, type, out.messages);
    if (schema == nullptr) return out;
    tfplugin6::GenerateResourceConfig::Request request;
    request.set_type_name(std::string(type));
    write_value(state, schema->block.type, request.mutable_state());
    tfplugin6::GenerateResourceConfig::Response response;
    if (call(Method::GenerateResourceConfig, request, response, out.messages))
      out.config = value(Method::GenerateResourceConfig, response.config(), schema->block.type, out.messages);
    return out;
  }

  Result<Value> call_function(std::string_view name, std::span<const Value> arguments) override {
    auto found = schema().functions.find(name);
    if (found == schema().functions.end())
      return fail(EvalErrorKind::Call, fmt::format("the provider has no function `{}`", name));
    const SchemaFunction& function = found->second;
    tfplugin6::CallFunction::Request request;
    request.set_name(std::string(name));
    for (size_t i = 0; i < arguments.size(); ++i) {
      const SchemaParameter* parameter = i < function.parameters.size() ? &function.parameters[i]
                                         : function.variadic            ? &*function.variadic
                                                                        : nullptr;
      if (parameter == nullptr) return fail(EvalErrorKind::Call, fmt::format("too many arguments for `{}`", name));
      write_value(arguments[i], parameter->type, request.add_arguments());
    }
    tfplugin6::CallFunction::Response response;
    Messages messages;
    if (!call(Method::CallFunction, request, response, messages))
      return fail(EvalErrorKind::Host, messages.back().summary);
    if (response.has_error()) {
      int argument =
          response.error().has_function_argument() ? static_cast<int>(response.error().function_argument()) : -1;
      return fail(EvalErrorKind::Value, response.error().text(), argument);
    }
    Result<Value> result = read_value(response.result(), function.result);
    if (!result)
      return fail(EvalErrorKind::Host,
                  fmt::format("the result does not match the function's return type: {}", result.error().text()));
    return result;
  }

 private:
  // The running plugin, started by the first call. Null, after errors.
  PluginSession* session(Messages& messages) {
    std::lock_guard lock(mutex_);
    if (session_ == nullptr) session_ = plugin_->start(messages);
    return session_.get();
  }

  // One call with what both sides say. False: there are errors.
  template <class Request, class Response>
  bool call(Method method, const Request& request, Response& response, Messages& messages,
            std::chrono::milliseconds timeout = {}) {
    PluginSession* session = this->session(messages);
    std::string answer;
    if (session == nullptr || !session->call(method, request.SerializeAsString(), answer, messages, nullptr, timeout))
      return false;
    if (!response.ParseFromString(answer)) {
      messages.push_back(malformed_answer(plugin_->options().address, method));
      return false;
    }
    if constexpr (requires { response.diagnostics(); }) read_diagnostics(response.diagnostics(), messages);
    return true;
  }

  // A call that is answered with events.
  template <class Event, class Request, class Take>
  void stream(Method method, const Request& request, Messages& messages, const Take& take) {
    PluginSession* session = this->session(messages);
    if (session == nullptr) return;
    bool malformed = false;
    const auto on_event = [&](std::string_view bytes) {
      Event event;
      malformed = malformed || !event.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
      if (!malformed) take(event);
    };
    session->stream(method, request.SerializeAsString(), on_event, messages);
    if (malformed) messages.push_back(malformed_answer(plugin_->options().address, method));
  }

  // False, with an error, for a type that the provider does not have.
  template <class Request>
  bool set_config(const SchemaTable& schemas, std::string_view type, const Value& config, Request& request,
                  Messages& messages) {
    const Schema* schema = find(schemas, type, messages);
    if (schema == nullptr) return false;
    request.set_type_name(std::string(type));
    write_value(config, schema->block.type, request.mutable_config());
    return true;
  }

  // A call that answers with messages alone.
  template <class Pair, class Request>
  Messages ask(Method method, const Request& request) {
    Messages out;
    typename Pair::Response response;
    call(method, request, response, out);
    return out;
  }

  template <class Pair, class Request>
  Messages validate(Method method, const SchemaTable& schemas, const ConfigRequest& in, Request& request) {
    if (Messages out; !set_config(schemas, in.type, in.config, request, out)) return out;
    return ask<Pair>(method, request);
  }

  const Schema* find(const SchemaTable& schemas, std::string_view type, Messages& messages) {
    if (const Schema* found = schemas.find(type)) return found;
    Message message;
    message.summary = fmt::format("the provider `{}` has no `{}`", plugin_->options().address, type);
    messages.push_back(std::move(message));
    return nullptr;
  }

  // A value of an answer. Where the provider reported errors it may leave values out, which is null then.
  Value value(Method method, const DynamicValue& message, const Type& type, Messages& messages) {
    Result<Value> read = read_value(message, type);
    if (read) return *std::move(read);
    Message fault;
    fault.summary = fmt::format("the provider `{}` returned a value that does not match its schema when asked {}",
                                plugin_->options().address, method_words(method));
    fault.detail = fmt::format("{}; this is a bug in the provider", read.error().text());
    messages.push_back(std::move(fault));
    return Value::null(type);
  }

  // `field` is called only for an identity: a provider tells a field that is absent from one that is empty.
  template <class Request>
  void add_identity(std::string_view type, const Value& identity, Request& request,
                    tfplugin6::ResourceIdentityData* (Request::*field)()) {
    if (identity.is_null()) return;
    if (const Schema* found = schema().identities.find(type); is_identity_of(found, identity))
      write_value(identity, found->block.type, (request.*field)()->mutable_identity_data());
  }

  // The identity in an answer, or null.
  Value identity(Method method, std::string_view type, const tfplugin6::ResourceIdentityData& message,
                 Messages& messages) {
    const Schema* found = message.has_identity_data() ? schema().identities.find(type) : nullptr;
    return found == nullptr ? Value() : value(method, message.identity_data(), found->block.type, messages);
  }

  std::shared_ptr<Plugin> plugin_;
  std::mutex mutex_;
  std::unique_ptr<PluginSession> session_;
};

}  // namespace

std::unique_ptr<Provider> make_plugin_client(std::shared_ptr<Plugin> plugin) {
  return std::make_unique<Client>(std::move(plugin));
}

}  // namespace pravo::provider
