// The provider `ledger` as it is served: the types of define_ledger(), those with nested values, which the SDK cannot
// declare, and a schedule for all replies.
#include <algorithm>
#include <cstdlib>
#include <string>
#include <utility>

#include "ir/value/json_codec.h"
#include "runtime/testing/providers/nested_values.h"
#include "runtime/testing/providers/providers.h"
#include "runtime/testing/providers/reply_schedule.h"

namespace pravo::testing {

namespace {

constexpr std::string_view kFlatType = "ledger_object";
constexpr std::string_view kTreeType = "ledger_tree";
constexpr std::string_view kBlocksType = "ledger_blocks";

bool is_nested_type(std::string_view type) { return type == kTreeType || type == kBlocksType; }

std::string_view label_of(const Value& object) {
  const Value* label = object.is_compound() ? object.find("label") : nullptr;
  return label != nullptr && label->kind() == ValueKind::String ? label->as_string() : "";
}

// The private data of a nested type has a letter for each of the last calls: import, read, plan and apply.
std::string with_call(std::string_view private_data, char call) {
  constexpr size_t kKept = 15;
  return std::string(private_data.substr(private_data.size() - std::min(private_data.size(), kKept))) + call;
}

// An object of a nested type is a `ledger_object` with more attributes, which exist only in the state.
class Ledger : public provider::Provider {
 public:
  Ledger() : flat_(sdk::make_provider(define_ledger())), schema_(flat_->schema()) {
    // The nested schemas are large, and most tests do not use them.
    auto table = [this](const SchemaTable& flat, bool managed) {
      std::vector<std::string> names{std::string(kBlocksType), std::string(kTreeType)};
      for (const std::string_view name : flat.names()) names.emplace_back(name);
      std::ranges::sort(names);
      return SchemaTable(std::move(names), [flat, managed, own = flat_schema().attributes](std::string_view name) {
        if (!is_nested_type(name)) return flat.find(name) == nullptr ? std::nullopt : std::optional(*flat.find(name));
        return std::optional(
            nested_schema(name == kTreeType ? Nesting::Everything : Nesting::BlocksOnly, managed, own));
      });
    };
    schema_.resources = table(flat_->schema().resources, true);
    schema_.data_sources = table(flat_->schema().data_sources, false);
  }

  const ProviderSchema& schema() override { return schema_; }
  bool immediate() const override { return schedule_.next_is_immediate(); }
  void stop() override { flat_->stop(); }

  provider::Messages validate_provider(const Value& config) override { return flat_->validate_provider(config); }
  provider::Messages configure(const Value& config) override {
    schedule_.delay("configure", "");
    return flat_->configure(config);
  }

  provider::Messages validate_resource(const provider::ConfigRequest& request) override {
    return is_nested_type(request.type) ? provider::Messages() : flat_->validate_resource(request);
  }

  provider::StateResponse upgrade_resource_state(const provider::UpgradeRequest& request) override {
    if (!is_nested_type(request.type)) return flat_->upgrade_resource_state(request);
    provider::StateResponse response;
    if (Result<Value> state = decode_typed_json(request.json, schema_of(request.type).type))
      response.state = *std::move(state);
    else
      response.messages.push_back({Severity::Error, "the recorded object does not match the schema", "", {}});
    return response;
  }

  provider::IdentityResponse upgrade_resource_identity(const provider::UpgradeRequest& request) override {
    return flat_->upgrade_resource_identity(request);
  }

  provider::StateResponse read_resource(const provider::ReadRequest& request) override {
    schedule_.delay("read", label_of(request.state));
    if (!is_nested_type(request.type)) return flat_->read_resource(request);
    provider::StateResponse response = flat_->read_resource({kFlatType, flat_part(request.state), ""});
    response.state = with_flat_part(request.type, request.state, response.state);
    response.private_data = request.private_data;
    if (!request.private_data.ends_with('r')) response.private_data = with_call(request.private_data, 'r');
    return response;
  }

  provider::PlanResponse plan_resource_change(const provider::PlanRequest& request) override {
    schedule_.delay("plan", label_of(request.config));
    if (!is_nested_type(request.type)) return flat_->plan_resource_change(request);
    provider::PlanResponse response = flat_->plan_resource_change(
        {kFlatType, flat_part(request.prior), flat_part(request.proposed), flat_part(request.config), ""});
    const Value nested = plan_nested_values(schema_of(request.type), request.prior, request.proposed);
    response.planned = with_flat_part(request.type, nested, response.planned);
    for (Path& path : changed_pins(request.prior, response.planned))
      response.requires_replace.push_back(std::move(path));
    response.planned_private = request.prior_private;
    if (!response.planned.equals_raw(request.prior)) response.planned_private = with_call(request.prior_private, 'p');
    return response;
  }

  provider::ApplyResponse apply_resource_change(const provider::ApplyRequest& request) override {
    schedule_.delay("apply", label_of(request.planned.is_null() ? request.prior : request.planned));
    if (!is_nested_type(request.type)) return flat_->apply_resource_change(request);
    provider::ApplyResponse response = flat_->apply_resource_change(
        {kFlatType, flat_part(request.prior), flat_part(request.planned), flat_part(request.config), ""});
    const bool unchanged = provider::has_errors(response.messages) && !request.prior.is_null();
    const Value nested = unchanged ? request.prior : complete_nested_values(schema_of(request.type), request.planned);
    response.state = with_flat_part(request.type, nested, response.state.value_or(Value()));
    response.private_data = with_call(request.planned_private, 'a');
    return response;
  }

  provider::ImportResponse import_resource_state(const provider::ImportRequest& request) override {
    schedule_.delay("import", request.id);
    if (!is_nested_type(request.type)) return flat_->import_resource_state(request);
    provider::ImportResponse response = flat_->import_resource_state({kFlatType, request.id});
    const SchemaBlock& nested = schema_of(request.type);
    for (provider::ImportResponse::Object& object : response.objects) {
      object.type = request.type;
      object.state = with_flat_part(request.type, complete_nested_values(nested, empty_block(nested)), object.state);
      object.private_data = "i";
    }
    return response;
  }

  provider::Messages validate_data(const provider::ConfigRequest& /*request*/) override { return {}; }

  provider::StateResponse read_data(const provider::ConfigRequest& request) override {
    schedule_.delay("read-data", label_of(request.config));
    if (!is_nested_type(request.type)) return flat_->read_data(request);
    provider::StateResponse response;
    response.state = complete_nested_values(schema_.data_sources.find(request.type)->block, request.config);
    return response;
  }

  provider::Messages validate_ephemeral(const provider::ConfigRequest& request) override {
    return flat_->validate_ephemeral(request);
  }
  provider::OpenResponse open_ephemeral(const provider::ConfigRequest& request) override {
    return flat_->open_ephemeral(request);
  }
  provider::RenewResponse renew_ephemeral(std::string_view type, std::string_view private_data) override {
    return flat_->renew_ephemeral(type, private_data);
  }
  provider::Messages close_ephemeral(std::string_view type, std::string_view private_data) override {
    return flat_->close_ephemeral(type, private_data);
  }
  Result<Value> call_function(std::string_view name, std::span<const Value> arguments) override {
    return flat_->call_function(name, arguments);
  }

 private:
  const SchemaBlock& flat_schema() const { return flat_->schema().resources.find(kFlatType)->block; }
  const SchemaBlock& schema_of(std::string_view type) const { return schema_.resources.find(type)->block; }

  Value flat_part(const Value& object) const {
    const SchemaBlock& flat = flat_schema();
    if (object.is_null()) return Value::null(flat.type);
    std::vector<Value> parts;
    for (const Str& key : flat.keys.all()) parts.push_back(*object.find(key.view()));
    return Value::object(flat.keys, std::move(parts));
  }

  Value with_flat_part(std::string_view type, const Value& object, const Value& flat) const {
    if (flat.is_null()) return Value::null(schema_of(type).type);
    sdk::Object out(object);
    for (size_t i = 0; i < flat.length(); ++i) out.set(flat.key(i).view(), flat.element(i));
    return out.value();
  }

  std::unique_ptr<provider::Provider> flat_;
  ProviderSchema schema_;
  ReplySchedule schedule_{std::getenv("REPLY_SCHEDULE")};
};

}  // namespace

std::unique_ptr<provider::Provider> make_ledger() { return std::make_unique<Ledger>(); }

}  // namespace pravo::testing
