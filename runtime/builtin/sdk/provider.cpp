// A Definition as a provider::Provider: the schemas, and each call taken to the code that is declared for it.
#include <algorithm>

#include <fmt/format.h>

#include "runtime/builtin/sdk/definition.h"
#include "runtime/builtin/sdk/resource_calls.h"
#include "runtime/builtin/sdk/rules.h"

namespace pravo::sdk {

namespace {

using provider::Messages;

template <class Kind>
const Kind* find_type(const std::vector<Kind>& kinds, std::string_view type) {
  auto found = std::find_if(kinds.begin(), kinds.end(), [&](const Kind& kind) { return kind.type == type; });
  return found == kinds.end() ? nullptr : &*found;
}

Messages no_such(std::string_view what, std::string_view type) {
  return {{Severity::Error, fmt::format("this provider has no {} `{}`", what, type), "", {}}};
}

class SdkProvider : public provider::Provider {
 public:
  SdkProvider(Definition definition, Environment environment)
      : d_(std::move(definition)), environment_(std::move(environment)) {
    schema_.provider = d_.body.schema();
    for (const Resource& r : d_.resources) {
      schema_.resources.add(r.type, {r.version, r.body.schema()});
      const auto added = resources_.try_emplace(r.type, r, schema_.resources.find(r.type)->block, stop_, environment_);
      if (const DeclaredIdentity& identity = added.first->second.identity(); identity.exists())
        schema_.identities.add(r.type, identity.schema());
      if (r.list.run) schema_.list_resources.add(r.type, {0, r.list.body.schema()});
    }
    for (const DataSource& s : d_.data_sources) schema_.data_sources.add(s.type, {0, s.body.schema()});
    for (const Ephemeral& e : d_.ephemerals) schema_.ephemeral_resources.add(e.type, {0, e.body.schema()});
    for (const ActionType& a : d_.actions) schema_.actions.add(a.type, {0, a.body.schema()});
    for (const Function& f : d_.functions) schema_.functions[f.name] = f.signature;
  }

  const ProviderSchema& schema() override { return schema_; }
  bool immediate() const override { return d_.immediate; }
  bool has_objects() const override { return d_.has_objects; }
  void stop() override { stop_ = 1; }

  Messages validate_provider(const Value& config) override { return validate(d_.body, d_.validate, config); }

  Messages configure(const Value& config) override {
    Call call(stop_, environment_);
    run_code(call, d_.configure, call, Object(config));
    return std::move(call.messages);
  }

  // --- resources

  Messages validate_resource(const provider::ConfigRequest& request) override {
    return validate(d_.resources, "resource", request);
  }
  provider::StateResponse upgrade_resource_state(const provider::UpgradeRequest& request) override {
    return on_resource<provider::StateResponse>(request, &ResourceCalls::upgrade);
  }
  provider::IdentityResponse upgrade_resource_identity(const provider::UpgradeRequest& request) override {
    return on_resource<provider::IdentityResponse>(request, &ResourceCalls::upgrade_identity);
  }
  provider::StateResponse read_resource(const provider::ReadRequest& request) override {
    return on_resource<provider::StateResponse>(request, &ResourceCalls::read);
  }
  provider::PlanResponse plan_resource_change(const provider::PlanRequest& request) override {
    return on_resource<provider::PlanResponse>(request, &ResourceCalls::plan);
  }
  provider::ApplyResponse apply_resource_change(const provider::ApplyRequest& request) override {
    return on_resource<provider::ApplyResponse>(request, &ResourceCalls::apply);
  }
  provider::ImportResponse import_resource_state(const provider::ImportRequest& request) override {
    return on_resource<provider::ImportResponse>(request, &ResourceCalls::import);
  }

  // --- lists

  Messages validate_list(const provider::ValidateListRequest& request) override {
    if (schema_.list_resources.find(request.type) == nullptr) return no_such("list resource", request.type);
    return validate(find_type(d_.resources, request.type)->list.body, {}, request.config);
  }

  Messages list_resource(const provider::ListRequest& request, const provider::ListReceiver& receive) override {
    if (schema_.list_resources.find(request.type) == nullptr) return no_such("list resource", request.type);
    return resources_.find(request.type)->second.list(request, receive);
  }

  // --- data sources

  Messages validate_data(const provider::ConfigRequest& request) override {
    return validate(d_.data_sources, "data source", request);
  }

  provider::StateResponse read_data(const provider::ConfigRequest& request) override {
    provider::StateResponse response;
    const DataSource* source = find_type(d_.data_sources, request.type);
    if (source == nullptr) {
      response.messages = no_such("data source", request.type);
      return response;
    }
    const SchemaBlock& schema = schema_.data_sources.find(request.type)->block;
    Call call(stop_, environment_);
    const Object config(request.config);
    Object state(request.config);
    apply_defaults(source->body, config, state);
    run_code(call, source->read, call, config, state);
    response.state = call.failed() ? Value::null(schema.type) : finished(source->body, schema, state, call);
    response.messages = std::move(call.messages);
    return response;
  }

  // --- actions

  Messages validate_action(const provider::ConfigRequest& request) override {
    return validate(d_.actions, "action", request);
  }

  provider::PlanActionResponse plan_action(const provider::ConfigRequest& request) override {
    return {find_type(d_.actions, request.type) == nullptr ? no_such("action", request.type) : Messages(), {}};
  }

  Messages invoke_action(const provider::ConfigRequest& request, const provider::ActionProgress& progress) override {
    const ActionType* action = find_type(d_.actions, request.type);
    if (action == nullptr) return no_such("action", request.type);
    // The plan validated it with unknown values.
    if (Messages faults = validate_action(request); provider::has_errors(faults)) return faults;
    Object config(request.config);
    apply_defaults(action->body, Object(request.config), config);
    Invocation invocation{Call(stop_, environment_), config, progress};
    run_code(invocation, action->invoke, invocation);
    return std::move(invocation.messages);
  }

  // --- ephemeral resources

  Messages validate_ephemeral(const provider::ConfigRequest& request) override {
    return validate(d_.ephemerals, "ephemeral resource", request);
  }

  provider::OpenResponse open_ephemeral(const provider::ConfigRequest& request) override {
    provider::OpenResponse response;
    const Ephemeral* ephemeral = find_type(d_.ephemerals, request.type);
    if (ephemeral == nullptr) {
      response.messages = no_such("ephemeral resource", request.type);
      return response;
    }
    const SchemaBlock& schema = schema_.ephemeral_resources.find(request.type)->block;
    const Object config(request.config);
    Opening opening{Call(stop_, environment_), config, Object(request.config), {}, {}};
    apply_defaults(ephemeral->body, config, opening.result);
    run_code(opening, ephemeral->open, opening);
    response.result =
        opening.failed() ? Value::null(schema.type) : finished(ephemeral->body, schema, opening.result, opening);
    response.private_data = opening.private_data.bytes();
    response.renew_at = opening.renew_at;
    response.messages = std::move(opening.messages);
    return response;
  }

  provider::RenewResponse renew_ephemeral(std::string_view type, std::string_view private_data) override {
    provider::RenewResponse response;
    const Ephemeral* ephemeral = find_type(d_.ephemerals, type);
    if (ephemeral == nullptr || !ephemeral->renew) {
      response.messages = no_such("renewable ephemeral resource", type);
      return response;
    }
    Renewal renewal{Call(stop_, environment_), PrivateData(private_data), {}};
    run_code(renewal, ephemeral->renew, renewal);
    response.private_data = renewal.private_data.bytes();
    response.renew_at = renewal.renew_at;
    response.messages = std::move(renewal.messages);
    return response;
  }

  Messages close_ephemeral(std::string_view type, std::string_view private_data) override {
    const Ephemeral* ephemeral = find_type(d_.ephemerals, type);
    if (ephemeral == nullptr) return no_such("ephemeral resource", type);
    Call call(stop_, environment_);
    run_code(call, ephemeral->close, call, PrivateData(private_data));
    return std::move(call.messages);
  }

  // --- functions

  Result<Value> call_function(std::string_view name, std::span<const Value> arguments) override {
    for (const Function& function : d_.functions) {
      if (function.name != name) continue;
      try {
        return function.run_in ? function.run_in(environment_, arguments) : function.run(arguments);
      } catch (const std::exception& fault) {
        return fail(EvalErrorKind::Host, fmt::format("internal error in the provider: {}", fault.what()));
      }
    }
    return fail(EvalErrorKind::Call, fmt::format("this provider has no function `{}`", name));
  }

 private:
  Messages validate(const Body& body, const std::function<void(Call&, const Object&)>& more, const Value& value) {
    Call call(stop_, environment_);
    const Object config(value);
    check_config(body, config, call);
    if (config.exists()) run_code(call, more, call, config);
    return std::move(call.messages);
  }

  template <class Kind>
  Messages validate(const std::vector<Kind>& kinds, std::string_view what, const provider::ConfigRequest& request) {
    const Kind* kind = find_type(kinds, request.type);
    return kind == nullptr ? no_such(what, request.type) : validate(kind->body, kind->validate, request.config);
  }

  template <class Response, class Request>
  Response on_resource(const Request& request, Response (ResourceCalls::*method)(const Request&)) {
    auto found = resources_.find(request.type);
    if (found != resources_.end()) return (found->second.*method)(request);
    Response response;
    response.messages = no_such("resource", request.type);
    return response;
  }

  const Definition d_;
  const Environment environment_;
  ProviderSchema schema_;
  std::atomic<int> stop_{0};
  std::map<std::string, ResourceCalls, std::less<>> resources_;
};

}  // namespace

std::unique_ptr<provider::Provider> make_provider(Definition definition, const Environment& environment) {
  return std::make_unique<SdkProvider>(std::move(definition), environment);
}

}  // namespace pravo::sdk
