// Calls of protocol 6, answered by a provider::Provider: the reverse of client.cpp.
#include <map>
#include <type_traits>

#include <fmt/format.h>
#include <tfplugin6.pb.h>

#include "runtime/provider/protocol/convert.h"
#include "runtime/provider/serve.h"

namespace pravo::provider {

namespace {

using tfplugin6::DynamicValue;

// --- schemas

tfplugin6::StringKind text_kind(bool markdown) { return markdown ? tfplugin6::MARKDOWN : tfplugin6::PLAIN; }

void write_attribute(const SchemaAttribute& in, tfplugin6::Schema::Attribute* out) {
  out->set_name(in.name);
  out->set_description(in.description);
  out->set_description_kind(text_kind(in.markdown));
  out->set_required(in.required);
  out->set_optional(in.optional);
  out->set_computed(in.computed);
  out->set_sensitive(in.sensitive);
  out->set_write_only(in.write_only);
  out->set_deprecated(in.deprecated);
  out->set_deprecation_message(in.deprecation_message);
  if (in.nested == nullptr) {
    out->set_type(in.type.to_json());
    return;
  }
  static const std::map<NestingMode, tfplugin6::Schema::Object::NestingMode> kModes = {
      {NestingMode::Single, tfplugin6::Schema::Object::SINGLE},
      {NestingMode::List, tfplugin6::Schema::Object::LIST},
      {NestingMode::Set, tfplugin6::Schema::Object::SET},
      {NestingMode::Map, tfplugin6::Schema::Object::MAP}};
  out->mutable_nested_type()->set_nesting(kModes.at(in.nested->nesting));
  for (const SchemaAttribute& attribute : in.nested->block.attributes)
    write_attribute(attribute, out->mutable_nested_type()->add_attributes());
}

void write_block(const SchemaBlock& in, tfplugin6::Schema::Block* out) {
  static const std::map<NestingMode, tfplugin6::Schema::NestedBlock::NestingMode> kModes = {
      {NestingMode::Single, tfplugin6::Schema::NestedBlock::SINGLE},
      {NestingMode::Group, tfplugin6::Schema::NestedBlock::GROUP},
      {NestingMode::List, tfplugin6::Schema::NestedBlock::LIST},
      {NestingMode::Set, tfplugin6::Schema::NestedBlock::SET},
      {NestingMode::Map, tfplugin6::Schema::NestedBlock::MAP}};
  out->set_description(in.description);
  out->set_description_kind(text_kind(in.markdown));
  out->set_deprecated(in.deprecated);
  out->set_deprecation_message(in.deprecation_message);
  for (const SchemaAttribute& attribute : in.attributes) write_attribute(attribute, out->add_attributes());
  for (const SchemaNestedBlock& nested : in.blocks) {
    auto* block = out->add_block_types();
    block->set_type_name(nested.name);
    block->set_nesting(kModes.at(nested.nesting));
    block->set_min_items(static_cast<int64_t>(nested.min_items));
    block->set_max_items(static_cast<int64_t>(nested.max_items));
    write_block(nested.block, block->mutable_block());
  }
}

std::string to_message(uint64_t version, const SchemaBlock& block) {
  tfplugin6::Schema out;
  out.set_version(static_cast<int64_t>(version));
  write_block(block, out.mutable_block());
  return out.SerializeAsString();
}

std::string to_message(const SchemaFunction& function) {
  tfplugin6::Function out;
  auto write = [](const SchemaParameter& in, tfplugin6::Function::Parameter* parameter) {
    parameter->set_name(in.name);
    parameter->set_type(in.type.to_json());
    parameter->set_allow_null_value(in.nullable);
    parameter->set_description(in.description);
  };
  for (const SchemaParameter& parameter : function.parameters) write(parameter, out.add_parameters());
  if (function.variadic) write(*function.variadic, out.mutable_variadic_parameter());
  out.mutable_return_()->set_type(function.result.to_json());
  out.set_summary(function.summary);
  out.set_description(function.description);
  out.set_deprecation_message(function.deprecation);
  return out.SerializeAsString();
}

void write_schemas(Provider& provider, tfplugin6::GetProviderSchema::Response& out) {
  const ProviderSchema& schema = provider.schema();
  out.set_provider(to_message(0, schema.provider));
  auto write = [](const SchemaTable& in, google::protobuf::Map<std::string, std::string>* messages) {
    for (std::string_view name : in.names()) {
      const Schema* one = in.find(name);
      if (one != nullptr) (*messages)[std::string(name)] = to_message(one->version, one->block);
    }
  };
  write(schema.resources, out.mutable_resource_schemas());
  write(schema.data_sources, out.mutable_data_source_schemas());
  write(schema.ephemeral_resources, out.mutable_ephemeral_resource_schemas());
  write(schema.list_resources, out.mutable_list_resource_schemas());
  for (std::string_view name : schema.actions.names())
    if (const Schema* action = schema.actions.find(name))
      (*out.mutable_action_schemas())[std::string(name)].set_schema(to_message(action->version, action->block));
  for (const auto& [name, function] : schema.functions) (*out.mutable_functions())[name] = to_message(function);
  Capabilities capabilities = provider.capabilities();
  out.mutable_server_capabilities()->set_plan_destroy(capabilities.plan_destroy);
  out.mutable_server_capabilities()->set_move_resource_state(capabilities.move_resource_state);
  out.mutable_server_capabilities()->set_generate_resource_config(capabilities.generate_resource_config);
  out.mutable_server_capabilities()->set_get_provider_schema_optional(true);
}

void write_identity_schemas(const SchemaTable& identities, tfplugin6::GetResourceIdentitySchemas::Response& out) {
  for (std::string_view name : identities.names()) {
    const Schema* schema = identities.find(name);
    if (schema == nullptr) continue;
    tfplugin6::ResourceIdentitySchema message;
    message.set_version(static_cast<int64_t>(schema->version));
    for (const SchemaAttribute& in : schema->block.attributes) {
      auto* attribute = message.add_identity_attributes();
      attribute->set_name(in.name);
      attribute->set_type(in.type.to_json());
      attribute->set_required_for_import(in.required);
      attribute->set_optional_for_import(in.optional);
      attribute->set_description(in.description);
    }
    (*out.mutable_identity_schemas())[std::string(name)] = message.SerializeAsString();
  }
}

// --- parts of answers

void write_path(const Path& path, tfplugin6::AttributePath* out) {
  for (const PathStep& step : path) {
    auto* to = out->add_steps();
    switch (step.kind) {
      case PathStep::Kind::Attribute:
        to->set_attribute_name(std::string(step.name.view()));
        break;
      case PathStep::Kind::Key:
        to->set_element_key_string(std::string(step.name.view()));
        break;
      case PathStep::Kind::Index:
        to->set_element_key_int(static_cast<int64_t>(step.index));
        break;
    }
  }
}

void write_messages(const Messages& messages, google::protobuf::RepeatedPtrField<tfplugin6::Diagnostic>* out) {
  for (const Message& message : messages) {
    auto* to = out->Add();
    to->set_severity(message.severity == Severity::Error ? tfplugin6::Diagnostic::ERROR
                                                         : tfplugin6::Diagnostic::WARNING);
    to->set_summary(message.summary);
    to->set_detail(message.detail);
    if (!message.attribute.empty()) write_path(message.attribute, to->mutable_attribute());
  }
}

template <class Time>
void write_time(std::chrono::system_clock::time_point time, Time* out) {
  using namespace std::chrono;
  auto nanos = duration_cast<nanoseconds>(time.time_since_epoch()).count();
  out->set_seconds(nanos / 1000000000);
  out->set_nanos(static_cast<int32_t>(nanos % 1000000000));
}

// --- calls

class Answer {
 public:
  Answer(Provider& provider, std::string_view request, std::string& response, SendEvent send = {})
      : provider_(provider), in_(request), out_(response), send_(std::move(send)) {}

  CallStatus call(Method method) {
    switch (method) {
      case Method::GetProviderSchema:
        return with<tfplugin6::GetProviderSchema>(
            [&](const auto&, auto& response) { write_schemas(provider_, response); });
      case Method::GetResourceIdentitySchemas:
        return with<tfplugin6::GetResourceIdentitySchemas>(
            [&](const auto&, auto& response) { write_identity_schemas(provider_.schema().identities, response); });
      case Method::ValidateProviderConfig:
        return with<tfplugin6::ValidateProviderConfig>([&](const auto& request, auto& response) {
          Value config = value(request.config(), provider_.schema().provider.type);
          if (good()) write_messages(provider_.validate_provider(config), response.mutable_diagnostics());
        });
      case Method::ConfigureProvider:
        return with<tfplugin6::ConfigureProvider>([&](const auto& request, auto& response) {
          Value config = value(request.config(), provider_.schema().provider.type);
          if (good()) write_messages(provider_.configure(config), response.mutable_diagnostics());
        });
      case Method::StopProvider:
        return with<tfplugin6::StopProvider>([&](const auto&, auto&) { provider_.stop(); });
      case Method::ValidateResourceConfig:
        return validate<tfplugin6::ValidateResourceConfig>(provider_.schema().resources, &Provider::validate_resource);
      case Method::ValidateDataResourceConfig:
        return validate<tfplugin6::ValidateDataResourceConfig>(provider_.schema().data_sources,
                                                               &Provider::validate_data);
      case Method::ValidateEphemeralResourceConfig:
        return validate<tfplugin6::ValidateEphemeralResourceConfig>(provider_.schema().ephemeral_resources,
                                                                    &Provider::validate_ephemeral);
      case Method::UpgradeResourceState:
        return upgrade();
      case Method::UpgradeResourceIdentity:
        return upgrade_identity();
      case Method::MoveResourceState:
        return move();
      case Method::ReadResource:
        return read();
      case Method::PlanResourceChange:
        return plan();
      case Method::ApplyResourceChange:
        return apply();
      case Method::ImportResourceState:
        return import();
      case Method::ReadDataSource:
        return read_data();
      case Method::OpenEphemeralResource:
        return open();
      case Method::RenewEphemeralResource:
        return with<tfplugin6::RenewEphemeralResource>([&](const auto& request, auto& response) {
          RenewResponse renewed = provider_.renew_ephemeral(request.type_name(), request.private_());
          response.set_private_(std::move(renewed.private_data));
          if (renewed.renew_at) write_time(*renewed.renew_at, response.mutable_renew_at());
          write_messages(renewed.messages, response.mutable_diagnostics());
        });
      case Method::CloseEphemeralResource:
        return with<tfplugin6::CloseEphemeralResource>([&](const auto& request, auto& response) {
          write_messages(provider_.close_ephemeral(request.type_name(), request.private_()),
                         response.mutable_diagnostics());
        });
      case Method::CallFunction:
        return call_function();
      case Method::ValidateActionConfig:
        return validate<tfplugin6::ValidateActionConfig>(provider_.schema().actions, &Provider::validate_action);
      case Method::PlanAction:
        return plan_action();
      case Method::InvokeAction:
        return invoke_action();
      case Method::ValidateListResourceConfig:
        return validate_list();
      case Method::ListResource:
        return list();
      case Method::GenerateResourceConfig:
        return generate_config();
    }
    PRAVOC_UNREACHABLE();
  }

 private:
  template <class Pair, class Do>
  CallStatus with(Do act) {
    typename Pair::Request request;
    if (!request.ParseFromArray(in_.data(), static_cast<int>(in_.size())))
      return {CallCode::InvalidArgument, "the request is malformed"};
    typename Pair::Response response;
    act(request, response);
    out_ = response.SerializeAsString();
    return status_;
  }

  bool good() const { return status_.ok(); }
  void refuse(std::string why) {
    if (good()) status_ = {CallCode::InvalidArgument, std::move(why)};
  }
  Value value(const DynamicValue& message, const Type& type) {
    Result<Value> read = read_value(message, type);
    if (read) return *std::move(read);
    refuse(read.error().text());
    return Value::null(type);
  }
  // Of a type that there is none of, an empty one, after a refusal.
  const SchemaBlock& block(const SchemaTable& schemas, const std::string& type) {
    static const SchemaBlock kNone;
    if (const Schema* found = schemas.find(type)) return found->block;
    refuse(fmt::format("unknown type `{}`", type));
    return kNone;
  }

  // The identity in a request, or null.
  Value identity(const std::string& type, const tfplugin6::ResourceIdentityData& message) {
    if (!message.has_identity_data()) return {};
    return value(message.identity_data(), block(provider_.schema().identities, type).type);
  }
  // `field` is called only for an identity, so that it is absent otherwise.
  template <class Response>
  void add_identity(std::string_view type, const Value& identity, Response& response,
                    tfplugin6::ResourceIdentityData* (Response::*field)()) {
    if (const Schema* found = provider_.schema().identities.find(type); is_identity_of(found, identity))
      write_value(identity, found->block.type, (response.*field)()->mutable_identity_data());
  }

  template <class Pair>
  CallStatus validate(const SchemaTable& schemas, Messages (Provider::*method)(const ConfigRequest&)) {
    return with<Pair>([&](const auto& request, auto& response) {
      Value config = value(request.config(), block(schemas, request.type_name()).type);
      if (good()) write_messages((provider_.*method)({request.type_name(), config}), response.mutable_diagnostics());
    });
  }

  CallStatus upgrade() {
    return with<tfplugin6::UpgradeResourceState>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().resources, request.type_name()).type;
      if (!good()) return;
      StateResponse state = provider_.upgrade_resource_state(
          {request.type_name(), static_cast<uint64_t>(request.version()), request.raw_state().json()});
      write_value(state.state, type, response.mutable_upgraded_state());
      write_messages(state.messages, response.mutable_diagnostics());
    });
  }

  CallStatus upgrade_identity() {
    return with<tfplugin6::UpgradeResourceIdentity>([&](const auto& request, auto& response) {
      IdentityResponse upgraded = provider_.upgrade_resource_identity(
          {request.type_name(), static_cast<uint64_t>(request.version()), request.raw_identity().json()});
      add_identity(request.type_name(), upgraded.identity, response,
                   &std::decay_t<decltype(response)>::mutable_upgraded_identity);
      write_messages(upgraded.messages, response.mutable_diagnostics());
    });
  }

  CallStatus move() {
    return with<tfplugin6::MoveResourceState>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().resources, request.target_type_name()).type;
      if (!good()) return;
      StateResponse state = provider_.move_resource_state(
          {request.target_type_name(), request.source_provider_address(), request.source_type_name(),
           static_cast<uint64_t>(request.source_schema_version()), request.source_state().json(),
           request.source_private(), request.source_identity().json(),
           static_cast<uint64_t>(request.source_identity_schema_version())});
      add_identity(request.target_type_name(), state.identity, response,
                   &std::decay_t<decltype(response)>::mutable_target_identity);
      write_value(state.state, type, response.mutable_target_state());
      response.set_target_private(std::move(state.private_data));
      write_messages(state.messages, response.mutable_diagnostics());
    });
  }

  CallStatus read() {
    return with<tfplugin6::ReadResource>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().resources, request.type_name()).type;
      ReadRequest in{request.type_name(), value(request.current_state(), type), request.private_()};
      in.identity = identity(request.type_name(), request.current_identity());
      if (!good()) return;
      StateResponse state = provider_.read_resource(in);
      add_identity(request.type_name(), state.identity, response,
                   &std::decay_t<decltype(response)>::mutable_new_identity);
      write_value(state.state, type, response.mutable_new_state());
      response.set_private_(std::move(state.private_data));
      write_messages(state.messages, response.mutable_diagnostics());
    });
  }

  CallStatus plan() {
    return with<tfplugin6::PlanResourceChange>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().resources, request.type_name()).type;
      PlanRequest in{request.type_name(), value(request.prior_state(), type), value(request.proposed_new_state(), type),
                     value(request.config(), type), request.prior_private()};
      in.prior_identity = identity(request.type_name(), request.prior_identity());
      if (!good()) return;
      PlanResponse planned = provider_.plan_resource_change(in);
      add_identity(request.type_name(), planned.planned_identity, response,
                   &std::decay_t<decltype(response)>::mutable_planned_identity);
      write_value(planned.planned, type, response.mutable_planned_state());
      for (const Path& path : planned.requires_replace) write_path(path, response.add_requires_replace());
      response.set_planned_private(std::move(planned.planned_private));
      response.set_legacy_type_system(planned.legacy_type_system);
      write_messages(planned.messages, response.mutable_diagnostics());
    });
  }

  CallStatus apply() {
    return with<tfplugin6::ApplyResourceChange>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().resources, request.type_name()).type;
      ApplyRequest in{request.type_name(), value(request.prior_state(), type), value(request.planned_state(), type),
                      value(request.config(), type), request.planned_private()};
      in.planned_identity = identity(request.type_name(), request.planned_identity());
      if (!good()) return;
      ApplyResponse applied = provider_.apply_resource_change(in);
      add_identity(request.type_name(), applied.identity, response,
                   &std::decay_t<decltype(response)>::mutable_new_identity);
      if (applied.state) write_value(*applied.state, type, response.mutable_new_state());
      response.set_private_(std::move(applied.private_data));
      response.set_legacy_type_system(applied.legacy_type_system);
      write_messages(applied.messages, response.mutable_diagnostics());
    });
  }

  CallStatus import() {
    return with<tfplugin6::ImportResourceState>([&](const auto& request, auto& response) {
      const ImportRequest in{request.type_name(), request.id(), identity(request.type_name(), request.identity())};
      if (!good()) return;
      ImportResponse imported = provider_.import_resource_state(in);
      for (ImportResponse::Object& object : imported.objects) {
        auto* out = response.add_imported_resources();
        out->set_type_name(object.type);
        write_value(object.state, block(provider_.schema().resources, object.type).type, out->mutable_state());
        out->set_private_(std::move(object.private_data));
        add_identity(object.type, object.identity, *out,
                     &tfplugin6::ImportResourceState::ImportedResource::mutable_identity);
      }
      write_messages(imported.messages, response.mutable_diagnostics());
    });
  }

  CallStatus read_data() {
    return with<tfplugin6::ReadDataSource>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().data_sources, request.type_name()).type;
      Value config = value(request.config(), type);
      if (!good()) return;
      StateResponse state = provider_.read_data({request.type_name(), config});
      write_value(state.state, type, response.mutable_state());
      write_messages(state.messages, response.mutable_diagnostics());
    });
  }

  CallStatus open() {
    return with<tfplugin6::OpenEphemeralResource>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().ephemeral_resources, request.type_name()).type;
      Value config = value(request.config(), type);
      if (!good()) return;
      OpenResponse opened = provider_.open_ephemeral({request.type_name(), config});
      write_value(opened.result, type, response.mutable_result());
      response.set_private_(std::move(opened.private_data));
      if (opened.renew_at) write_time(*opened.renew_at, response.mutable_renew_at());
      write_messages(opened.messages, response.mutable_diagnostics());
    });
  }

  CallStatus call_function() {
    return with<tfplugin6::CallFunction>([&](const auto& request, auto& response) {
      auto found = provider_.schema().functions.find(request.name());
      if (found == provider_.schema().functions.end())
        return refuse(fmt::format("unknown function `{}`", request.name()));
      const SchemaFunction& function = found->second;
      std::vector<Value> arguments;
      for (int i = 0; i < request.arguments_size(); ++i) {
        auto index = static_cast<size_t>(i);
        bool variadic = index >= function.parameters.size();
        if (variadic && !function.variadic) return refuse("too many arguments");
        arguments.push_back(
            value(request.arguments(i), variadic ? function.variadic->type : function.parameters[index].type));
      }
      if (!good()) return;
      Result<Value> result = provider_.call_function(request.name(), arguments);
      if (result) return write_value(*result, function.result, response.mutable_result());
      response.mutable_error()->set_text(result.error().text());
      if (result.error().argument >= 0) response.mutable_error()->set_function_argument(result.error().argument);
    });
  }

  CallStatus plan_action() {
    return with<tfplugin6::PlanAction>([&](const auto& request, auto& response) {
      Value config = value(request.config(), block(provider_.schema().actions, request.type_name()).type);
      if (good())
        write_messages(provider_.plan_action({request.type_name(), config}).messages, response.mutable_diagnostics());
    });
  }

  // A call that is answered with events.
  template <class Pair, class Do>
  CallStatus with_events(Do act) {
    if (!send_) return {CallCode::Unimplemented, "the method needs a stream"};
    typename Pair::Request request;
    if (!request.ParseFromArray(in_.data(), static_cast<int>(in_.size())))
      return {CallCode::InvalidArgument, "the request is malformed"};
    act(request);
    return status_;
  }

  CallStatus invoke_action() {
    return with_events<tfplugin6::InvokeAction>([&](const auto& request) {
      Value config = value(request.config(), block(provider_.schema().actions, request.type_name()).type);
      if (!good()) return;
      tfplugin6::InvokeAction::Event event;
      const Messages messages = provider_.invoke_action({request.type_name(), config}, [&](std::string_view text) {
        event.mutable_progress()->set_message(std::string(text));
        send_(event.SerializeAsString());
      });
      write_messages(messages, event.mutable_completed()->mutable_diagnostics());
      send_(event.SerializeAsString());
    });
  }

  CallStatus validate_list() {
    return with<tfplugin6::ValidateListResourceConfig>([&](const auto& request, auto& response) {
      const ValidateListRequest in{
          request.type_name(),
          value(request.config(), block(provider_.schema().list_resources, request.type_name()).type),
          value(request.include_resource_object(), Type::boolean()), value(request.limit(), Type::number())};
      if (good()) write_messages(provider_.validate_list(in), response.mutable_diagnostics());
    });
  }

  CallStatus list() {
    return with_events<tfplugin6::ListResource>([&](const auto& request) {
      using Event = tfplugin6::ListResource::Event;
      const std::string& name = request.type_name();
      const Type& type = block(provider_.schema().resources, name).type;
      const ListRequest in{name, value(request.config(), block(provider_.schema().list_resources, name).type),
                           request.include_resource_object(), request.limit()};
      if (!good()) return;
      const Messages messages = provider_.list_resource(in, [&](const ListResult& result) {
        Event event;
        add_identity(name, result.identity, event, &Event::mutable_identity);
        event.set_display_name(result.display_name);
        if (!result.resource.is_null()) write_value(result.resource, type, event.mutable_resource_object());
        return send_(event.SerializeAsString());
      });
      if (messages.empty()) return;
      Event event;
      write_messages(messages, event.mutable_diagnostics());
      send_(event.SerializeAsString());
    });
  }

  CallStatus generate_config() {
    return with<tfplugin6::GenerateResourceConfig>([&](const auto& request, auto& response) {
      const Type& type = block(provider_.schema().resources, request.type_name()).type;
      Value state = value(request.state(), type);
      if (!good()) return;
      GenerateConfigResponse generated = provider_.generate_resource_config(request.type_name(), state);
      write_value(generated.config, type, response.mutable_config());
      write_messages(generated.messages, response.mutable_diagnostics());
    });
  }

  Provider& provider_;
  std::string_view in_;
  std::string& out_;
  SendEvent send_;
  CallStatus status_;
};

}  // namespace

CallStatus answer(Provider& provider, const std::string& method, std::string_view request, std::string& response) {
  for (auto m = Method::GetProviderSchema;; m = static_cast<Method>(static_cast<uint8_t>(m) + 1)) {
    if (method == method_path(m, 6)) return Answer(provider, request, response).call(m);
    if (m == Method::GenerateResourceConfig) return {CallCode::Unimplemented, "unknown method"};
  }
}

std::optional<CallStatus> answer_stream(Provider& provider, const std::string& method, std::string_view request,
                                        const SendEvent& send) {
  std::string unused;
  for (Method m : {Method::InvokeAction, Method::ListResource})
    if (method == method_path(m, 6)) return Answer(provider, request, unused, send).call(m);
  return std::nullopt;
}

}  // namespace pravo::provider
