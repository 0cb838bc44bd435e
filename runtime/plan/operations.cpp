#include "runtime/plan/operations.h"

#include <fmt/format.h>

#include "ir/value/convert.h"
#include "ir/value/json_codec.h"
#include "runtime/plan/answer_messages.h"
#include "runtime/plan/unknown_provider.h"

namespace pravo::runtime {

namespace {

void report_inconsistent_result(provider::Messages& messages, const std::vector<std::string>& errors) {
  provider_fault(messages, "after apply", errors, DiagnosticCause::InconsistentAfterApply);
}

// What the provider is to take as the configuration, given the prior object.
Value effective_config(const SchemaBlock& schema, const Value& prior, const Value& config,
                       const ChangeOptions& options) {
  if (prior.is_null()) return config;
  if (options.ignore_all) return ignore_all_changes(schema, prior);
  return options.ignore.empty() ? config : ignore_changes(prior, config, options.ignore);
}

const Schema* identity_schema(provider::Provider& provider, std::string_view type) {
  return provider.schema().identities.find(type);
}

// What a provider keeps about an object beside its attributes, and is told again in a plan.
struct PriorNotes {
  std::string_view private_data;
  Value identity;
  std::string_view planned_private{};
};

// One PlanResourceChange with its checks. False: it failed.
bool plan_once(provider::Provider& provider, std::string_view type, const SchemaBlock& schema, const Value& prior,
               const Value& config, const PriorNotes& notes, const Value& provider_meta, provider::Messages& messages,
               provider::PlanResponse& response) {
  provider::PlanRequest request;
  request.type = type;
  request.prior = prior;
  request.config = without_empty_computed_blocks(schema, config);
  request.proposed = proposed_new(schema, prior, request.config);
  request.prior_private = notes.private_data;
  request.prior_identity = notes.identity;
  request.planned_private = notes.planned_private;
  request.provider_meta = provider_meta;
  response = provider.plan_resource_change(request);
  bool failed = provider::has_errors(response.messages);
  append(messages, std::move(response.messages));
  response.messages.clear();
  if (failed || refuse_deferral(messages, response.deferred)) return false;
  std::vector<std::string> faults = shape_faults(schema, response.planned);
  // Providers of the old SDK cannot always tell null from empty, and say so. What is to be there must be planned.
  if (faults.empty() && response.legacy_type_system && response.planned.is_null() != config.is_null())
    faults.push_back("`the object`: planned as absent, but it is configured");
  provider_fault(messages, "during plan", faults, DiagnosticCause::InvalidPlan);
  if (faults.empty() && !response.legacy_type_system) {
    faults = plan_faults(schema, prior, config, response.planned, true);
    size_t next = messages.size();
    provider_fault(messages, "during plan", faults, DiagnosticCause::InvalidPlan);
    if (!faults.empty())
      for (std::string& fault : plan_faults(schema, prior, config, response.planned))
        messages[next++].detail_without_values = std::move(fault);
  }
  if (!faults.empty() || response.planned_identity.is_null()) return faults.empty();
  return checked_identity(identity_schema(provider, type), response.planned_identity, "during plan", messages)
      .has_value();
}

// Gives the private data for the destroy of `prior`. False: it failed.
bool plan_destroy(provider::Provider& provider, std::string_view type, const Value& prior, const PriorNotes& notes,
                  const Value& provider_meta, provider::Messages& messages, std::string& planned_private) {
  planned_private = notes.private_data;
  if (!provider.capabilities().plan_destroy) return true;
  const Value none = Value::null(prior.type());
  provider::PlanResponse response =
      provider.plan_resource_change({type, prior, none, none, notes.private_data, provider_meta, notes.identity});
  const bool failed = provider::has_errors(response.messages);
  append(messages, std::move(response.messages));
  if (refuse_deferral(messages, response.deferred) || failed) return false;
  if (!response.planned.is_null()) {
    provider_fault(messages, "during plan", {"the planned state is not null for an object that is to be destroyed"},
                   DiagnosticCause::InvalidPlan);
    return false;
  }
  planned_private = std::move(response.planned_private);
  return true;
}

// Without each `x` whose write-only twin is sent, because `x_wo_version` changes, as it does after an import.
Value without_rewritten(const Value& planned, const Value& prior, const Value& config) {
  if (!has_withheld(planned)) return planned;
  std::vector<Value> parts(planned.elements().begin(), planned.elements().end());
  for (size_t i = 0; i < parts.size(); ++i) {
    const std::string twin = std::string(planned.key(i).view()) + "_wo";
    const Value* secret = config.find(twin);
    const Value* version = planned.find(twin + "_version");
    if (secret != nullptr && !secret->is_null() && version != nullptr && version->is_known() && !version->is_null() &&
        !version->equals_raw(*prior.find(twin + "_version")))
      parts[i] = Value::null(parts[i].type());
  }
  return Value::object(planned.keys(), std::move(parts));
}

struct Planned {
  bool good = false;
  bool is_deferred = false;
  Action action = Action::NoOp;
  Value planned;
  Value unguarded;  // as the provider planned it, which is what it must be asked to apply
  std::vector<Path> replace_paths;
  std::string planned_private;
  Value planned_identity;
};

// From the object that is there to the planned one: the second call for a replacement included.
Planned plan_change(provider::Provider& provider, std::string_view type, const SchemaBlock& schema, const Value& prior,
                    const Value& config, const PriorNotes& notes, const Value& provider_meta,
                    const ChangeOptions& options, provider::Messages& messages) {
  Planned out;
  Value effective = effective_config(schema, prior, config, options);
  provider::PlanResponse response;
  const auto failure = [&] {
    out.is_deferred = response.deferred.has_value();
    return out;
  };
  if (!plan_once(provider, type, schema, prior, effective, notes, provider_meta, messages, response)) return failure();
  // Such a provider may change what it was given, and with it what is to be ignored.
  if (response.legacy_type_system && !prior.is_null()) {
    if (options.ignore_all)
      response.planned = prior;
    else
      response.planned = ignore_changes(prior, response.planned, options.ignore);
  }
  out.unguarded = response.planned;
  // Reported when it is applied.
  options.guard.withhold_from(response.planned, prior);
  std::vector<std::string> faults;
  out.replace_paths = effective_replace_paths(schema, response.requires_replace, prior, response.planned, faults);
  provider_fault(messages, "during plan", faults, DiagnosticCause::InvalidPlan);
  if (!faults.empty()) return out;
  bool replace = !prior.is_null() && (!out.replace_paths.empty() || options.replace != ActionReason::None);
  if (prior.is_null()) {
    out.action = Action::Create;
  } else if (replace) {
    out.action = options.create_before_destroy ? Action::CreateThenDelete : Action::DeleteThenCreate;
    std::string first_private = std::move(response.planned_private);
    if (!plan_once(provider, type, schema, Value::null(schema.type), config, {first_private, response.planned_identity},
                   provider_meta, messages, response))
      return failure();
    options.guard.withhold_from(response.planned, Value());
  } else {
    out.action = response.planned.equals_raw(prior) ? Action::NoOp : Action::Update;
    if (out.action == Action::Update &&
        refuse_withheld(messages, withheld_argument(schema, without_rewritten(out.unguarded, prior, config))))
      return out;
  }
  out.planned = std::move(response.planned);
  out.planned_private = std::move(response.planned_private);
  out.planned_identity = std::move(response.planned_identity);
  out.good = true;
  return out;
}

}  // namespace

RefreshOutput refresh_object(provider::Provider& provider, const RefreshInput& input) {
  RefreshOutput out;
  const SchemaBlock& schema = input.schema->block;
  out.recorded = Value::null(schema.type);
  out.current = out.recorded;
  if (input.recorded == nullptr) return out;
  out.private_data = input.recorded->private_data;
  auto take = [&](provider::StateResponse response, std::string_view what, DiagnosticCause cause) {
    out.failed = provider::has_errors(response.messages);
    append(out.messages, std::move(response.messages));
    if (out.failed) return false;
    std::vector<std::string> faults = shape_faults(schema, response.state);
    if (faults.empty() && !response.state.is_wholly_known()) faults.push_back("it contains unknown values");
    if (faults.empty() && response.state.is_null()) faults.push_back("the object is missing");
    provider_fault(out.messages, what, faults, cause);
    out.failed = !faults.empty();
    if (!out.failed) out.recorded = std::move(response.state);
    return !out.failed;
  };
  const Schema* identities = identity_schema(provider, input.type);
  auto take_identity = [&](std::optional<ObjectIdentity> identity) {
    out.failed = !identity;
    if (identity) out.identity = std::move(*identity);
    return !out.failed;
  };
  if (!input.source_type.empty()) {
    provider::StateResponse response = provider.move_resource_state(
        {input.type, input.source_provider, input.source_type, input.recorded->schema_version,
         input.recorded->attributes_json, input.recorded->private_data, input.recorded->identity_json,
         input.recorded->identity_schema_version.value_or(0)});
    const Value identity = response.identity;
    out.private_data = response.private_data;
    if (!take(std::move(response), "when moving the object", DiagnosticCause::InvalidMove)) return out;
    if (!take_identity(checked_identity(identities, identity, "when moving the object", out.messages))) return out;
    out.new_identity = true;
  } else if (input.recorded->value) {
    out.recorded = input.recorded->value->without_deep_marks();
  } else {
    if (input.recorded->schema_version > input.schema->version) {
      provider::Message message;
      message.summary =
          fmt::format("the state was written with schema version {}, but this provider supports version {}",
                      input.recorded->schema_version, input.schema->version);
      message.detail = "use the version of the provider that wrote it, or a newer one";
      out.messages.push_back(std::move(message));
      out.failed = true;
      return out;
    }
    provider::UpgradeRequest request{input.type, input.recorded->schema_version, input.recorded->attributes_json};
    if (!take(provider.upgrade_resource_state(request), "when upgrading the state", DiagnosticCause::InvalidUpgrade))
      return out;
    // To decode the record again costs little beside the call of a plugin. Built-in providers correct nothing.
    if (!provider.immediate() && input.recorded->schema_version == input.schema->version) {
      const Result<Value> stored = decode_object(*input.recorded, schema);
      out.corrected = !stored.ok() || !stored->without_deep_marks().equals_raw(out.recorded);
    }
  }
  // A provider without identities leaves the record as a later release wrote it.
  if (input.source_type.empty() && identities != nullptr) {
    if (!take_identity(recorded_identity(provider, input.type, *identities, *input.recorded, out.messages))) return out;
    out.new_identity = out.identity.version != input.recorded->identity_schema_version.value_or(0);
  }
  out.current = out.recorded;
  if (!input.refresh) return out;
  provider::StateResponse response =
      provider.read_resource({input.type, out.recorded, out.private_data, input.provider_meta, out.identity.value});
  out.failed = provider::has_errors(response.messages);
  append(out.messages, std::move(response.messages));
  if (out.failed || refuse_deferral(out.messages, response.deferred)) {
    out.failed = true;
    return out;
  }
  if (!response.state.is_null()) {
    std::vector<std::string> faults = shape_faults(schema, response.state);
    if (faults.empty() && !response.state.is_wholly_known()) faults.push_back("it contains unknown values");
    provider_fault(out.messages, "when reading the object", faults, DiagnosticCause::InvalidObject);
    out.failed = !faults.empty();
    if (out.failed) return out;
  }
  const Value earlier = out.identity.value;
  const Value identity = response.state.is_null() ? Value() : response.identity;
  if (!take_identity(checked_identity(identities, identity, "when reading the object", out.messages))) return out;
  out.new_identity |= !out.identity.value.equals_raw(earlier);
  out.current = response.state.is_null() ? Value::null(schema.type) : with_block_defaults(schema, response.state);
  out.private_data = std::move(response.private_data);
  return out;
}

InstanceObject refreshed_record(InstanceObject object, Value value, const Schema& schema,
                                const RefreshOutput& refreshed) {
  object.value = std::move(value);
  object.attributes_json.clear();
  object.sensitive.clear();
  object.schema_version = schema.version;
  object.private_data = refreshed.private_data;
  if (refreshed.new_identity || !refreshed.identity.json.empty()) refreshed.identity.record_in(object);
  return object;
}

ImportOutput import_object(provider::Provider& provider, std::string_view type, const Schema& schema,
                           const ImportKey& key, const Value& provider_meta, bool drops_others) {
  const std::string_view by = key.identity.is_null() ? "id" : "identity";
  ImportOutput out;
  out.failed = true;
  auto refuse = [&](std::string summary, std::string detail) {
    provider::Message message;
    message.summary = std::move(summary);
    message.detail = std::move(detail);
    out.messages.push_back(std::move(message));
  };
  provider::ImportResponse response = provider.import_resource_state({type, key.id, key.identity});
  const bool errors = provider::has_errors(response.messages);
  append(out.messages, std::move(response.messages));
  if (errors) return out;
  const auto is_other = [&](const provider::ImportResponse::Object& object) { return object.type != type; };
  if (const size_t others = drops_others ? std::erase_if(response.objects, is_other) : 0; others > 0)
    out.messages.push_back({Severity::Warning,
                            fmt::format("{} related {} not imported", others,
                                        others == 1 ? "object of another type was" : "objects of other types were"),
                            "declare and import each one that you want to manage",
                            {}});
  if (response.objects.size() != 1 || response.objects[0].type != type || response.objects[0].state.is_null()) {
    refuse(response.objects.empty()
               ? fmt::format("the provider found no object to import with this {}", by)
               : fmt::format("the provider did not return exactly one object of this type for this {}", by),
           fmt::format("see the provider's documentation for the import {} format of this resource type", by));
    return out;
  }
  provider::ImportResponse::Object& found = response.objects[0];
  std::vector<std::string> faults = shape_faults(schema.block, found.state);
  const bool has_write_only = !faults.empty() && conforms(found.state.type(), schema.block.type) &&
                              !without_write_only(schema.block, found.state).equals_raw(found.state);
  // A provider that ignored the identity may have found another object.
  if (faults.empty() && !key.identity.is_null() && found.identity.is_null()) faults.push_back("it has no identity");
  provider_fault(out.messages, "when importing the object", faults,
                 has_write_only ? DiagnosticCause::WriteOnlyImported : DiagnosticCause::InvalidObject);
  if (!faults.empty()) return out;
  out.object.schema_version = schema.version;
  // What the provider leaves open at first, reading it tells.
  out.object.value = found.state.unknown_as_null();
  out.object.private_data = std::move(found.private_data);
  const std::optional<ObjectIdentity> identity = checked_identity(
      identity_schema(provider, type), found.identity.unknown_as_null(), "when importing the object", out.messages);
  if (!identity) return out;
  identity->record_in(out.object);
  RefreshInput read;
  read.type = type;
  read.schema = &schema;
  read.recorded = &out.object;
  read.provider_meta = provider_meta;
  RefreshOutput current = refresh_object(provider, read);
  append(out.messages, std::move(current.messages));
  if (current.failed) return out;
  if (current.current.is_null()) {
    refuse(fmt::format("no remote object exists with this {}", by),
           fmt::format(
               "the provider found nothing when reading the object; check the {}, and the account and region in the "
               "provider configuration",
               by));
    return out;
  }
  out.object.value = std::move(current.current);
  out.object.private_data = std::move(current.private_data);
  current.identity.record_in(out.object);
  out.failed = false;
  return out;
}

PlanOutput plan_object(provider::Provider& provider, const PlanInput& input) {
  if (input.doubt != ProviderDoubt::None) return plan_with_unknown_provider(provider, input);
  if (input.only_reads_changes) {
    PlanInput attempt = input;
    attempt.only_reads_changes = attempt.refresh.refresh = false;
    PlanOutput of_record = plan_object(provider, attempt);
    of_record.unread = !of_record.failed && of_record.action == Action::NoOp;
    if (of_record.unread) return of_record;
  }
  PlanOutput out;
  const SchemaBlock& schema = input.schema->block;
  RefreshInput refresh = input.refresh;
  ImportOutput imported;
  out.import = input.import;
  if (!input.import.empty()) {
    imported =
        import_object(provider, input.type, *input.schema, input.import, refresh.provider_meta, input.only_reads);
    append(out.messages, std::move(imported.messages));
    out.failed = imported.failed;
    if (out.failed) return out;
    refresh.recorded = &imported.object;
    refresh.refresh = false;
  }
  out.refreshed = input.refreshed ? *input.refreshed : refresh_object(provider, refresh);
  append(out.messages, std::move(out.refreshed.messages));
  out.refreshed.messages.clear();
  if (out.refreshed.failed) {
    out.failed = true;
    return out;
  }
  const Value stored = input.import.empty() ? out.refreshed.recorded : Value();
  report_echoes(input.options.guard.withhold_from(out.refreshed.current, stored), true, out.messages);
  const Value& current = out.refreshed.current;

  if (input.only_reads) return out;
  if (input.config.is_null()) {
    out.planned = Value::null(schema.type);
    out.action = current.is_null() ? Action::NoOp : Action::Delete;
    if (out.action == Action::Delete)
      out.failed =
          !plan_destroy(provider, input.type, current, {out.refreshed.private_data, out.refreshed.identity.value},
                        refresh.provider_meta, out.messages, out.planned_private);
    return out;
  }

  append(out.messages, provider.validate_resource({input.type, input.config}));
  if (provider::has_errors(out.messages)) {
    out.failed = true;
    return out;
  }
  // A tainted object is as good as none: what is planned is a new one in its place.
  bool tainted = input.refresh.recorded != nullptr && input.refresh.recorded->tainted && !current.is_null();
  Value prior = tainted ? Value::null(schema.type) : current;
  Planned planned =
      plan_change(provider, input.type, schema, prior, input.config,
                  tainted ? PriorNotes() : PriorNotes{out.refreshed.private_data, out.refreshed.identity.value},
                  refresh.provider_meta, input.options, out.messages);
  if (!planned.good) {
    out.failed = true;
    out.is_deferred = planned.is_deferred;
    return out;
  }
  out.action = planned.action;
  out.planned = std::move(planned.planned);
  out.replace_paths = std::move(planned.replace_paths);
  out.planned_private = std::move(planned.planned_private);
  out.planned_identity = std::move(planned.planned_identity);
  if (tainted) {
    out.action = input.options.create_before_destroy ? Action::CreateThenDelete : Action::DeleteThenCreate;
    out.reason = ActionReason::ReplaceBecauseTainted;
  } else if (is_replace(out.action)) {
    out.reason =
        input.options.replace != ActionReason::None ? input.options.replace : ActionReason::ReplaceBecauseCannotUpdate;
  }
  return out;
}

namespace {

// The identity of what an apply left. An object that stays despite an error keeps its own, unless it got another.
void take_applied_identity(provider::Provider& provider, const ApplyInput& input, const Value& returned,
                           ApplyOutput& out) {
  const Schema* schema = identity_schema(provider, input.type);
  if (schema == nullptr) return;
  std::optional<ObjectIdentity> identity = checked_identity(schema, returned, "after apply", out.messages);
  out.failed |= !identity;
  if (out.failed && (!identity || identity->value.is_null())) {
    provider::Messages ignored;
    identity = checked_identity(schema, input.identity, "after apply", ignored);
  }
  out.identity = std::move(identity).value_or(ObjectIdentity());
}

// The plan has upgraded the object already, but Terraform repeats the call, and providers rely on its side effects.
// Kubernetes lists the CRDs only once; if that were after their destroy, it could not create their objects again.
bool upgrade_before_destroy(provider::Provider& provider, const ApplyInput& input, provider::Messages& messages) {
  if (provider.immediate()) return true;
  const std::string json = encode_typed_json(input.before, input.schema->block.type);
  provider::StateResponse response = provider.upgrade_resource_state({input.type, input.schema->version, json});
  if (!provider::has_errors(response.messages)) return true;
  append(messages, std::move(response.messages));
  return false;
}

ApplyOutput destroy_object(provider::Provider& provider, const ApplyInput& input) {
  ApplyOutput out;
  const SchemaBlock& schema = input.schema->block;
  std::string planned_private = input.planned_private;
  out.called = true;
  out.failed = !upgrade_before_destroy(provider, input, out.messages);
  if (out.failed) return out;
  // The plan of a replacement is that of the new object, so its private data does not describe the deposed one.
  if (input.deposed && !plan_destroy(provider, input.type, input.before, {input.prior_private, input.identity},
                                     input.provider_meta, out.messages, planned_private)) {
    out.failed = true;
    return out;
  }
  const Value none = Value::null(schema.type);
  provider::ApplyRequest request{input.type,      input.before,        none,          none,
                                 planned_private, input.provider_meta, input.identity};
  provider::ApplyResponse response = provider.apply_resource_change(request);
  out.failed = provider::has_errors(response.messages);
  append(out.messages, std::move(response.messages));
  out.private_data = std::move(response.private_data);
  if (out.failed) {
    // What the provider still knows of it is recorded. Silence is no news, and neither is null: many return that with
    // an error.
    if (response.state && !response.state->is_null() && response.state->is_wholly_known() &&
        shape_faults(schema, *response.state).empty())
      out.state = std::move(*response.state);
    if (out.state) take_applied_identity(provider, input, response.identity, out);
    return out;
  }
  if (response.state && !response.state->is_null()) {
    provider_fault(out.messages, "after destroy", {"the object still exists"});
    out.failed = true;
    out.state = response.state->unknown_as_null();
    take_applied_identity(provider, input, response.identity, out);
    return out;
  }
  out.state = Value::null(schema.type);
  return out;
}

// The plan is made again, now that more is known; it must keep to what was promised.
bool plan_again(provider::Provider& provider, const ApplyInput& input, ApplyOutput& out, Planned& planned) {
  const SchemaBlock& schema = input.schema->block;
  append(out.messages, provider.validate_resource({input.type, input.config}));
  if (provider::has_errors(out.messages)) return false;
  ChangeOptions options = input.options;
  options.replace = ActionReason::None;
  planned = plan_change(provider, input.type, schema, input.before, input.config,
                        {input.prior_private, input.identity, input.planned_private}, input.provider_meta, options,
                        out.messages);
  if (!planned.good) return false;
  bool create = input.before.is_null();
  bool as_planned =
      create ? planned.action == Action::Create : planned.action == Action::Update || planned.action == Action::NoOp;
  if (!as_planned) {
    provider::Message message;
    message.summary = "the provider's final plan has a different action than the original plan";
    message.detail = "this object was not changed; run `pravoc plan` again";
    out.messages.push_back(std::move(message));
    return false;
  }
  std::vector<std::string> faults =
      compatibility_faults(schema, without_placeholders(schema, input.planned, input.config), planned.planned);
  for (const std::string& fault : faults) {
    provider::Message message;
    message.summary = "the provider's final plan differs from the original plan";
    message.detail = fault;
    out.messages.push_back(std::move(message));
  }
  return faults.empty();
}

}  // namespace

ApplyOutput apply_object(provider::Provider& provider, const ApplyInput& input) {
  if (input.action == Action::Delete) return destroy_object(provider, input);
  ApplyOutput out;
  const SchemaBlock& schema = input.schema->block;
  PRAVOC_CHECK(input.config.is_wholly_known());
  Planned planned;
  if (!plan_again(provider, input, out, planned)) {
    out.failed = true;
    return out;
  }
  if (planned.action == Action::NoOp) {
    // Only marks change, or the change that was planned turned out to be none.
    out.state = input.before;
    out.private_data = input.prior_private;
    take_applied_identity(provider, input, input.identity, out);
    return out;
  }
  provider::ApplyRequest request{input.type,
                                 input.before,
                                 planned.unguarded,
                                 without_empty_computed_blocks(schema, input.config),
                                 planned.planned_private,
                                 input.provider_meta,
                                 planned.planned_identity};
  out.called = true;
  provider::ApplyResponse response = provider.apply_resource_change(request);
  out.failed = provider::has_errors(response.messages);
  out.unanswered = response.unanswered && provider.has_objects();
  append(out.messages, std::move(response.messages));
  out.private_data = std::move(response.private_data);
  if (!response.state) {
    if (!out.failed) {
      report_inconsistent_result(out.messages, {"the new state is missing"});
      out.failed = true;
    }
    return out;
  }
  Value state = std::move(*response.state);
  // With an error null means nothing: the object is as it was.
  if (out.failed && state.is_null()) return out;
  std::vector<std::string> faults = shape_faults(schema, state);
  if (!faults.empty()) {
    provider_fault(out.messages, "after apply", faults, DiagnosticCause::InvalidObject);
    out.failed = true;
    // Of an object of another type nothing can be recorded; one that keeps what is write-only is there.
    if (!conforms(state.type(), schema.type)) {
      out.unanswered = provider.has_objects();
      return out;
    }
    state = without_write_only(schema, state);
  }
  report_echoes(input.options.guard.withhold_from(state, input.before), true, out.messages);
  if (!state.is_wholly_known()) {
    if (!out.failed) provider_fault(out.messages, "after apply", {"the new state still contains unknown values"});
    out.failed = true;
    state = state.unknown_as_null();
  } else if (!out.failed && state.is_null()) {
    report_inconsistent_result(out.messages, {"the new state is null, but the object should exist"});
    out.failed = true;
    return out;
  } else if (!out.failed && !response.legacy_type_system) {
    faults = compatibility_faults(schema, planned.planned, state);
    report_inconsistent_result(out.messages, faults);
    out.failed = !faults.empty();
  }
  take_applied_identity(provider, input, response.identity, out);
  // An object that came half way into being is there, but nobody can rely on it.
  out.tainted = out.failed && input.before.is_null() && !state.is_null();
  out.state = std::move(state);
  return out;
}

}  // namespace pravo::runtime
