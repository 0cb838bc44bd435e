#include "runtime/builtin/sdk/resource_calls.h"

#include <fmt/format.h>

#include "ir/value/convert.h"
#include "ir/value/json_codec.h"
#include "runtime/builtin/sdk/rules.h"

namespace pravo::sdk {

// Attributes that today's schema does not have were of an earlier one.
void ResourceCalls::take_what_fits(Upgrade& upgrade) const {
  for (size_t i = 0; i < schema_.keys.size(); ++i) {
    std::string_view name = schema_.keys[i];
    const Value* old = upgrade.record.find(name);
    if (old == nullptr || old->is_null()) continue;
    Result<Value> value = convert(*old, schema_.type.elements()[i]);
    if (value)
      upgrade.state.set(name, *std::move(value));
    else
      upgrade.error(at(name), "the stored state does not match the schema", value.error().text());
  }
}

provider::StateResponse ResourceCalls::upgrade(const provider::UpgradeRequest& request) {
  provider::StateResponse response;
  response.state = null_state();
  Result<Value> record = decode_json(request.json);
  if (!record || record->kind() != ValueKind::Object) {
    response.messages.push_back({Severity::Error, "the stored state is not an object", "", {}});
    return response;
  }
  Upgrade upgrade{Call(stop_, environment_), request.version, *record, Object(empty_block(schema_))};
  if (Result<Value> same = decode_known_attributes(request.json, schema_.type))
    upgrade.state = Object(*std::move(same));
  else
    take_what_fits(upgrade);
  if (request.version < r_.version) {
    for (const Attribute& attribute : r_.body.attributes)
      if (attribute.by_default && upgrade.state[attribute.schema.name].is_null())
        upgrade.state.set(attribute.schema.name, *attribute.by_default);
    if (!upgrade.failed()) run_code(upgrade, r_.upgrade, upgrade);
  }
  if (!upgrade.failed()) response.state = finished(r_.body, schema_, upgrade.state, upgrade);
  response.messages = std::move(upgrade.messages);
  if (r_.check_create && !response.state.is_null()) recorded_.add(response.state);
  return response;
}

provider::IdentityResponse ResourceCalls::upgrade_identity(const provider::UpgradeRequest& request) {
  return identity_.upgrade(request, Call(stop_, environment_));
}

provider::StateResponse ResourceCalls::read(const provider::ReadRequest& request) {
  provider::StateResponse response;
  response.state = request.state;
  response.private_data = request.private_data;
  if ((!r_.read && !identity_.exists()) || request.state.is_null()) return response;
  Reading reading{Call(stop_, environment_), Object(request.state), PrivateData(request.private_data)};
  run_code(reading, r_.read, reading);
  if (reading.gone)
    response.state = null_state();
  else if (!reading.failed())
    response.state = finished(r_.body, schema_, reading.state, reading);
  if (!reading.failed()) response.identity = identity_.of(response.state, reading);
  response.private_data = reading.private_data.bytes();
  response.messages = std::move(reading.messages);
  return response;
}

provider::PlanResponse ResourceCalls::plan(const provider::PlanRequest& request) {
  provider::PlanResponse response;
  response.planned = request.proposed;
  response.planned_private = request.prior_private;
  if (request.proposed.is_null()) return response;
  const Object config(request.config);
  const Object prior(request.prior);
  Planning planning{Call(stop_, environment_), config, prior, Object(request.proposed)};
  apply_defaults(r_.body, config, planning.planned);
  run_code(planning, r_.plan, planning);
  plan_computed(r_.body, config, prior, planning.planned);
  response.planned = planning.planned.value();
  response.messages = std::move(planning.messages);
  if (prior.exists()) {
    // Where that is not empty, another plan is asked for, from nothing.
    response.requires_replace = paths_that_replace(r_.body, prior, planning.planned);
    if (response.requires_replace.empty()) response.planned_identity = request.prior_identity;
  } else if (r_.check_create && !provider::has_errors(response.messages)) {
    CreateCheck check{Call(stop_, environment_), planning.planned, recorded_};
    run_code(check, r_.check_create, check);
    response.messages.insert(response.messages.end(), check.messages.begin(), check.messages.end());
  }
  return response;
}

provider::ApplyResponse ResourceCalls::apply(const provider::ApplyRequest& request) {
  provider::ApplyResponse response;
  const bool removal = request.planned.is_null();
  const bool creation = request.prior.is_null();
  const Object config(request.config);
  const Object prior(request.prior);
  Change change{Call(stop_, environment_), config, prior, Object(removal ? request.prior : request.planned),
                PrivateData(request.planned_private)};
  const auto& act = removal ? r_.remove : creation ? r_.create : r_.update;
  run_code(change, act, change);
  if (removal)
    response.state = change.failed() ? request.prior : null_state();
  else if (change.failed() && !(creation && change.exists))
    response.state = creation ? null_state() : request.prior;
  else
    response.state = finished(r_.body, schema_, change.state, change);
  response.identity = identity_.of(*response.state, change);
  response.private_data = change.private_data.bytes();
  response.messages = std::move(change.messages);
  return response;
}

provider::ImportResponse ResourceCalls::import(const provider::ImportRequest& request) {
  provider::ImportResponse response;
  const bool by_identity = !request.identity.is_null();
  const bool takes_identity = identity_.exists() && (r_.identity.import || r_.read);
  if (by_identity ? !takes_identity : !r_.import) {
    const std::string_view by = by_identity ? " by identity" : takes_identity ? " by id, only by identity" : "";
    response.messages.push_back({Severity::Error, fmt::format("`{}` does not support import{}", r_.type, by), "", {}});
    return response;
  }
  Reading reading{Call(stop_, environment_), Object(empty_block(schema_)), {}};
  if (by_identity)
    identity_.import(request.identity, reading);
  else
    run_code(reading, r_.import, reading, request.id);
  if (!reading.failed() && !reading.gone) {
    Value state = finished(r_.body, schema_, reading.state, reading);
    response.objects.push_back({r_.type, std::move(state), reading.private_data.bytes(), request.identity});
  }
  response.messages = std::move(reading.messages);
  return response;
}

provider::Messages ResourceCalls::list(const provider::ListRequest& request, const provider::ListReceiver& receive) {
  Listing listing{Call(stop_, environment_), Object(request.config), Object(empty_block(schema_)), {}};
  int64_t count = 0;
  listing.found = [&](const Object& object, std::string display_name) {
    const Value state = finished(r_.body, schema_, object, listing);
    Value identity = identity_.of(state, listing);
    return !listing.failed() &&
           receive({std::move(identity), std::move(display_name), request.include_resource ? state : Value()}) &&
           ++count < request.limit;
  };
  run_code(listing, r_.list.run, listing);
  return std::move(listing.messages);
}

}  // namespace pravo::sdk
