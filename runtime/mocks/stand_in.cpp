#include "runtime/mocks/stand_in.h"

#include <utility>

#include <fmt/format.h>

#include "ir/value/json_codec.h"
#include "runtime/mocks/object_origin.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

provider::Messages mock_refusal(std::string summary, std::string detail) {
  provider::Message message;
  message.summary = std::move(summary);
  message.detail = std::move(detail);
  message.own_summary = true;
  return {std::move(message)};
}

class Simulator : public provider::Provider {
 public:
  explicit Simulator(StandInOptions options) : options_(std::move(options)) {}

  const ProviderSchema& schema() override { return unconfigured().schema(); }
  bool immediate() const override { return true; }
  bool has_objects() const override { return false; }

  provider::Messages validate_provider(const Value& /*config*/) override { return {}; }
  provider::Messages configure(const Value& /*config*/) override { return {}; }
  // Only validations can be under way.
  void stop() override { unconfigured().stop(); }

  provider::Messages validate_resource(const provider::ConfigRequest& request) override {
    return validate(ResourceMode::Managed, request);
  }
  provider::Messages validate_data(const provider::ConfigRequest& request) override {
    return validate(ResourceMode::Data, request);
  }
  provider::Messages validate_action(const provider::ConfigRequest& request) override {
    return validate(ResourceMode::Action, request);
  }

  provider::StateResponse upgrade_resource_state(const provider::UpgradeRequest& request) override {
    const Schema& type = resource(request.type);
    Result<Value> value = decode_known_attributes(request.json, type.block.type);
    if (request.version != type.version || !value) return unconfigured().upgrade_resource_state(request);
    provider::StateResponse response;
    response.state = std::move(*value);
    return response;
  }
  provider::IdentityResponse upgrade_resource_identity(const provider::UpgradeRequest& request) override {
    return unconfigured().upgrade_resource_identity(request);
  }
  provider::StateResponse move_resource_state(const provider::MoveRequest& request) override {
    return move_with(unconfigured(), request);
  }

  provider::StateResponse read_resource(const provider::ReadRequest& request) override {
    provider::StateResponse response;
    response.state = request.state;
    response.private_data = request.private_data;
    response.identity = request.identity;
    return response;
  }

  // Only the provider knows which changes need a replacement, so all are updates.
  provider::PlanResponse plan_resource_change(const provider::PlanRequest& request) override {
    const SchemaBlock& block = resource(request.type).block;
    provider::PlanResponse response;
    response.planned = without_write_only(block, request.proposed);
    response.planned_private = request.prior.is_null() ? mocked_private_data() : request.prior_private;
    if (!request.prior.is_null()) {
      response.planned_identity = request.prior_identity;
    } else if (values().during_plan) {
      response.planned = fill(block, response.planned, Vacant::Null, response.messages);
    } else {
      response.planned = with_unknown_computed(block, response.planned);
    }
    return response;
  }

  provider::ApplyResponse apply_resource_change(const provider::ApplyRequest& request) override {
    provider::ApplyResponse response;
    if (request.planned.is_null()) {
      response.state = request.planned;
      return response;
    }
    const SchemaBlock& block = resource(request.type).block;
    Value state = request.planned.is_wholly_known() ? request.planned
                                                    : fill(block, request.planned, Vacant::Unknown, response.messages);
    if (provider::has_errors(response.messages)) return response;
    // A real provider may have planned unknown parts of attributes.
    response.state = state.unknown_as_null();
    response.identity = request.planned_identity.unknown_as_null();
    if (request.prior.is_null())
      response.private_data = mocked_private_data();
    else if (object_origin(request.planned_private) == ObjectOrigin::Real)
      response.private_data = altered_private_data({request.prior, std::string(request.planned_private)}, block.type);
    else
      response.private_data = request.planned_private;
    return response;
  }

  provider::ImportResponse import_resource_state(const provider::ImportRequest& request) override {
    provider::ImportResponse response;
    if (options_.imported.is_null()) {
      response.messages = mock_refusal("a mock provider cannot import objects",
                                       "add an `override_resource` block for the resource that is imported");
      return response;
    }
    const SchemaBlock& block = resource(request.type).block;
    Value state = fill(block, without_write_only(block, options_.imported), Vacant::Null, response.messages);
    response.objects.push_back({std::string(request.type), std::move(state), mocked_private_data(), request.identity});
    return response;
  }

  provider::StateResponse read_data(const provider::ConfigRequest& request) override {
    provider::StateResponse response;
    const Schema* type = schema().data_sources.find(request.type);
    PRAVOC_CHECK(type != nullptr);
    response.state = fill(type->block, request.config, Vacant::Null, response.messages);
    return response;
  }

  provider::Messages validate_ephemeral(const provider::ConfigRequest& request) override {
    return validate(ResourceMode::Ephemeral, request);
  }
  provider::OpenResponse open_ephemeral(const provider::ConfigRequest& request) override {
    provider::OpenResponse response;
    const Schema* type = schema().ephemeral_resources.find(request.type);
    PRAVOC_CHECK(type != nullptr);
    response.result = fill(type->block, request.config, Vacant::Null, response.messages);
    return response;
  }
  provider::RenewResponse renew_ephemeral(std::string_view /*type*/, std::string_view /*private_data*/) override {
    return {};
  }
  provider::Messages close_ephemeral(std::string_view /*type*/, std::string_view /*private_data*/) override {
    return {};
  }

  provider::PlanActionResponse plan_action(const provider::ConfigRequest& /*request*/) override { return {}; }
  provider::Messages invoke_action(const provider::ConfigRequest& /*request*/,
                                   const provider::ActionProgress& /*progress*/) override {
    return {};
  }

  Result<Value> call_function(std::string_view name, std::span<const Value> arguments) override {
    return unconfigured().call_function(name, arguments);
  }

 protected:
  // The walks have looked the type up before they call.
  const Schema& resource(std::string_view type) {
    const Schema* found = schema().resources.find(type);
    PRAVOC_CHECK(found != nullptr);
    return *found;
  }

  // The object keeps its origin.
  static provider::StateResponse move_with(provider::Provider& provider, provider::MoveRequest request) {
    const ObjectOrigin origin = object_origin(request.private_data);
    if (origin == ObjectOrigin::Altered) {
      provider::StateResponse response;
      response.messages = mock_refusal("a real object that a mock has updated cannot be moved to another type",
                                       "give the runs with mocks a `state_key` of their own");
      return response;
    }
    if (origin == ObjectOrigin::Mocked) request.private_data = {};
    provider::StateResponse response = provider.move_resource_state(request);
    if (origin == ObjectOrigin::Mocked) response.private_data = mocked_private_data();
    return response;
  }

 private:
  provider::Provider& unconfigured() const { return options_.validator->provider(); }
  provider::Messages validate(ResourceMode mode, const provider::ConfigRequest& request) const {
    provider::Messages messages = options_.validator->validate(mode, request, options_.secret);
    for (provider::Message& message : messages)
      if (message.severity == Severity::Error && !message.attribute.empty())
        message.detail += fmt::format(
            "{}A mock fills computed attributes with random text. If this value comes from one, set it in the "
            "`defaults` of a `mock_resource` or `mock_data` block.",
            message.detail.empty() ? "" : "\n\n");
    return messages;
  }
  const MockValues& values() const {
    static const MockValues kGenerated;
    return options_.values == nullptr ? kGenerated : *options_.values;
  }
  Value fill(const SchemaBlock& block, const Value& object, Vacant vacant, provider::Messages& messages) const {
    return with_mock_values(block, object, vacant, values(), options_.seed, messages);
  }

  const StandInOptions options_;
};

// Applies are those of the base class: the walks create objects without a stand-in.
class Handover : public Simulator {
 public:
  Handover(provider::Provider& real, StandInOptions options) : Simulator(std::move(options)), real_(real) {}

  bool immediate() const override { return real_.immediate(); }
  provider::Capabilities capabilities() override { return real_.capabilities(); }

  provider::Messages validate_resource(const provider::ConfigRequest& request) override {
    return real_.validate_resource(request);
  }
  provider::StateResponse move_resource_state(const provider::MoveRequest& request) override {
    return move_with(real_, request);
  }

  // An altered object is real again after this.
  provider::StateResponse read_resource(const provider::ReadRequest& request) override {
    provider::ReadRequest plain = request;
    if (const std::optional<OriginalObject> original =
            original_object(request.private_data, resource(request.type).block.type)) {
      plain.state = original->value;
      plain.private_data = original->private_data;
      return real_.read_resource(plain);
    }
    plain.private_data = {};
    provider::StateResponse response = real_.read_resource(plain);
    response.private_data = request.private_data;
    return response;
  }

  provider::PlanResponse plan_resource_change(const provider::PlanRequest& request) override {
    if (object_origin(request.prior_private) == ObjectOrigin::Real) return real_.plan_resource_change(request);
    provider::PlanRequest plain = request;
    plain.prior_private = {};
    provider::PlanResponse response = real_.plan_resource_change(plain);
    if (!request.prior.is_null()) response.planned_private = request.prior_private;
    return response;
  }

 private:
  provider::Provider& real_;
};

}  // namespace

std::unique_ptr<provider::Provider> make_simulator(StandInOptions options) {
  return std::make_unique<Simulator>(std::move(options));
}

std::unique_ptr<provider::Provider> make_handover(provider::Provider& real, StandInOptions options) {
  return std::make_unique<Handover>(real, std::move(options));
}

}  // namespace pravo::runtime
