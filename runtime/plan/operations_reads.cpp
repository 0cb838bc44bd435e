// The operations of data sources and ephemeral resources.
#include "runtime/plan/answer_messages.h"
#include "runtime/plan/operations.h"

namespace pravo::runtime {

DataOutput read_data(provider::Provider& provider, const DataInput& input) {
  DataOutput out;
  const SchemaBlock& schema = input.schema->block;
  append(out.messages, provider.validate_data({input.type, input.config}));
  if (provider::has_errors(out.messages)) {
    out.failed = true;
    return out;
  }
  provider::StateResponse response = provider.read_data({input.type, input.config, input.provider_meta});
  out.failed = provider::has_errors(response.messages);
  append(out.messages, std::move(response.messages));
  if (out.failed || refuse_deferral(out.messages, response.deferred)) {
    out.failed = true;
    return out;
  }
  std::vector<std::string> faults;
  if (response.state.is_null())
    faults.push_back("the result is null");
  else
    faults = shape_faults(schema, response.state);
  if (faults.empty() && !response.state.is_wholly_known()) faults.push_back("the result contains unknown values");
  provider_fault(out.messages, "when reading the data source", faults, DiagnosticCause::InvalidObject);
  out.failed = !faults.empty();
  out.state = response.state;
  if (!out.failed) report_echoes(input.guard.withhold_from(response.state, Value()), false, out.messages);
  return out;
}

OpenOutput open_ephemeral(provider::Provider& provider, const DataInput& input, const provider::OpenContext& context) {
  OpenOutput out;
  const SchemaBlock& schema = input.schema->block;
  append(out.messages, provider.validate_ephemeral({input.type, input.config}));
  if (provider::has_errors(out.messages)) {
    out.failed = true;
    return out;
  }
  provider::OpenResponse response =
      provider.open_ephemeral({.type = input.type, .config = input.config, .opening = &context});
  out.failed = provider::has_errors(response.messages);
  append(out.messages, std::move(response.messages));
  out.is_postponed = !out.failed && response.deferred && context.follows_change && !context.is_apply;
  if (out.is_postponed) return out;
  if (out.failed || refuse_deferral(out.messages, response.deferred)) {
    out.failed = true;
    return out;
  }
  out.open = true;
  out.private_data = std::move(response.private_data);
  out.renew_at = response.renew_at;
  std::vector<std::string> faults;
  if (response.result.is_null())
    faults.push_back("the result is null");
  else
    faults = shape_faults(schema, response.result);
  if (faults.empty() && !response.result.is_wholly_known()) faults.push_back("the result contains unknown values");
  if (faults.empty()) faults = plan_faults(schema, Value::null(schema.type), input.config, response.result);
  provider_fault(out.messages, "when opening the ephemeral resource", faults);
  out.failed = !faults.empty();
  out.result = std::move(response.result);
  return out;
}

}  // namespace pravo::runtime
