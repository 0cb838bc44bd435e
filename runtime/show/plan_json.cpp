#include <algorithm>
#include <map>

#include <llvm/ADT/STLExtras.h>

#include "runtime/show/invocations.h"
#include "runtime/show/json_parts.h"
#include "runtime/show/show.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

namespace {

void write_path_json(JsonWriter& w, const Path& path) {
  w.open('[');
  for (const PathStep& step : path) {
    if (step.kind == PathStep::Kind::Index)
      w.number(step.index);
    else
      w.text(step.name.view());
  }
  w.close(']');
}

// The block alone, as Terraform has it: without the remark above it and the line break at its end.
std::string_view generated_block(std::string_view text) {
  while (text.starts_with('#')) text.remove_prefix(std::min(text.size(), text.find('\n') + 1));
  while (text.ends_with('\n')) text.remove_suffix(1);
  return text;
}

void write_identity(JsonWriter& w, std::string_view name, const Value& identity) {
  if (identity.is_null()) return;
  w.key(name);
  write_plain(w, identity);
}

void write_change(JsonWriter& w, const InstanceChange& change, const std::vector<GeneratedConfig>& generated) {
  w.open('{');
  w.key("actions");
  w.open('[');
  for (std::string_view word : action_words(change.action)) w.text(word);
  w.close(']');
  w.key("before");
  write_plain(w, change.before);
  w.key("after");
  write_plain(w, change.after);
  w.key("after_unknown");
  // As Terraform: a shape of nothing but known parts is left out.
  if (change.after.is_wholly_known())
    w.raw("{}");
  else
    write_unknown_shape(w, change.after);
  w.key("before_sensitive");
  write_sensitive_shape(w, change.before);
  w.key("after_sensitive");
  write_sensitive_shape(w, change.after);
  if (!change.replace_paths.empty()) {
    w.key("replace_paths");
    w.open('[');
    for (const Path& path : change.replace_paths) write_path_json(w, path);
    w.close(']');
  }
  if (change.is_import()) {
    w.key("importing");
    w.open('{');
    // Terraform shows the identity as it was read, with the attributes that the import left out.
    if (change.import.id.empty())
      write_identity(w, "identity", change.before_identity.is_null() ? change.import.identity : change.before_identity);
    else
      w.member("id", change.import.id);
    w.close('}');
    const std::string address = change.address.to_string();
    for (const GeneratedConfig& block : generated)
      if (block.address == address) w.member("generated_config", generated_block(block.text));
  }
  write_identity(w, "before_identity", change.before_identity);
  write_identity(w, "after_identity", change.after_identity);
  w.close('}');
}

void write_changes(JsonWriter& w, std::string_view name, const std::vector<InstanceChange>& changes,
                   const std::vector<GeneratedConfig>& generated, const std::vector<InstanceChange>& assumed = {},
                   const std::set<std::string_view>& lost = {}) {
  if (changes.empty() && assumed.empty()) return;
  w.key(name);
  w.open('[');
  for (const InstanceChange& change : llvm::concat<const InstanceChange>(changes, assumed)) {
    w.open('{');
    w.member("address", change.address.to_string());
    if (change.has_moved()) w.member("previous_address", change.previous_address);
    if (!change.address.resource.module->is_root()) w.member("module_address", change.address.resource.module->text());
    w.member("mode", change.address.resource.mode == ResourceMode::Data ? "data" : "managed");
    w.member("type", change.address.resource.type);
    w.member("name", change.address.resource.name);
    if (!change.address.key.is_none()) {
      w.key("index");
      write_plain(w, change.address.key.to_value());
    }
    std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(change.provider);
    w.member("provider_name", config ? config->provider : change.provider);
    if (!change.deposed.empty()) w.member("deposed", change.deposed);
    w.key("change");
    write_change(w, change, generated);
    if (change.reason != ActionReason::None) w.member("action_reason", action_reason_text(change.reason));
    if (!change.cause.empty()) w.member("cause", change.cause);
    if (is_destroy(change.action) && lost.contains(change.address.to_string())) {
      w.key("holds_data");
      w.flag(true);
    }
    if (!change.reread.empty()) {
      w.key("restored_after");
      w.raw(json_list(change.reread.after, json_text));
    }
    if (!change.hidden_differences.empty()) {
      w.key("hidden_differences");
      w.raw(json_list(change.hidden_differences, [](const HiddenDifference& one) {
        return format_text_fields({{"argument", one.argument}, {"setting", one.setting}});
      }));
    }
    if (change.unread) {
      w.key("unread");
      w.flag(true);
    }
    w.close('}');
  }
  w.close(']');
}

// Nothing is known of the objects yet, so the change is only a placeholder.
void write_deferred_changes(JsonWriter& w, const Plan& plan) {
  if (plan.deferrals.changes.empty()) return;
  w.key("deferred_changes");
  w.open('[');
  for (const DeferredChange& change : plan.deferrals.changes) {
    w.open('{');
    w.member("reason", deferral_reason_text(change.reason));
    w.member("explanation", change.why);
    w.key("notes");
    w.raw(json_list(change.notes, json_text));
    w.key("resource_change");
    w.open('{');
    w.member("address", change.address);
    if (!change.module.empty()) w.member("module_address", change.module);
    w.member("mode", change.action == "read" ? "data" : "managed");
    w.member("type", change.type);
    w.member("name", change.name);
    w.member("provider_name", change.provider);
    w.key("change");
    w.raw(R"({"actions":[)" + json_text(change.action) +
          R"(],"before":null,"after":null,"after_unknown":true,"before_sensitive":false,"after_sensitive":false})");
    w.close('}');
    w.close('}');
  }
  w.close(']');
}

void write_output_changes(JsonWriter& w, const std::vector<OutputChange>& outputs) {
  if (outputs.empty()) return;
  w.key("output_changes");
  w.open('{');
  for (const OutputChange& change : outputs) {
    w.key(change.name);
    w.open('{');
    w.key("actions");
    w.open('[');
    for (std::string_view word : action_words(change.action)) w.text(word);
    w.close(']');
    w.key("before");
    write_plain(w, change.before);
    if (!change.after.is_unknown()) {
      w.key("after");
      write_plain(w, change.after);
    }
    w.key("after_unknown");
    if (change.after.is_wholly_known())
      w.flag(false);
    else
      write_unknown_shape(w, change.after);
    w.key("before_sensitive");
    w.flag(change.sensitive);
    w.key("after_sensitive");
    w.flag(change.sensitive);
    w.close('}');
  }
  w.close('}');
}

void write_planned_identity(JsonWriter& w, const InstanceChange& change, RegistrySchemas& schemas) {
  if (change.after_identity.is_null()) return;
  if (const Schema* schema = schemas.identity(change.provider, change.address.resource.type)) {
    w.key("identity_schema_version");
    w.number(schema->version);
  }
  write_identity(w, "identity", change.after_identity);
}

// The state as it will be, as far as the plan knows.
void write_planned_values(JsonWriter& w, const Plan& plan, RegistrySchemas& schemas) {
  w.open('{');
  std::vector<const OutputChange*> outputs;
  for (const OutputChange& change : plan.outputs)
    if (change.action != Action::Delete) outputs.push_back(&change);
  if (!outputs.empty()) {
    w.key("outputs");
    w.open('{');
    for (const OutputChange* change : outputs) {
      w.key(change->name);
      w.open('{');
      w.key("sensitive");
      w.flag(change->sensitive);
      if (change->after.is_wholly_known()) {
        w.key("type");
        // Terraform's plans keep no type for a null.
        w.raw(change->after.is_null() ? Type::dynamic().to_json() : change->after.type().to_json());
        w.key("value");
        write_plain(w, change->after);
      }
      w.close('}');
    }
    w.close('}');
  }
  std::vector<ModuleResource> resources;
  for (const InstanceChange& change : plan.changes) {
    if (change.after.is_null()) continue;
    resources.push_back({change.address, change.deposed, [&change, &schemas](JsonWriter& out) {
                           out.open('{');
                           write_resource_head(out, change.address, change.provider);
                           out.key("schema_version");
                           out.number(change.schema_version);
                           std::string values;
                           JsonWriter inner(values);
                           write_plain(inner, change.after);
                           if (values != "{}") {
                             out.key("values");
                             out.raw(values);
                           }
                           out.key("sensitive_values");
                           write_sensitive_shape(out, change.after);
                           write_planned_identity(out, change, schemas);
                           out.close('}');
                         }});
  }
  w.key("root_module");
  write_modules(w, std::move(resources), ModuleOrder::ByText);
  w.close('}');
}

// Planning computes outputs anew: what is known of them counts as what there is before the apply, as in Terraform's.
StateOutputs prior_outputs(const Plan& plan) {
  StateOutputs out = plan.prior.outputs;
  for (const OutputChange& change : plan.outputs) {
    if (change.action == Action::Delete || !change.after.is_wholly_known()) continue;
    if (change.after.is_null()) {
      out.erase(change.name);
      continue;
    }
    StateOutput& output = out[change.name];
    output.value = change.after;
    output.sensitive = change.sensitive;
  }
  return out;
}

void write_variables(JsonWriter& w, const Plan& plan) {
  // In the order of names; of an ephemeral variable only that it has none can be said.
  std::map<std::string_view, const Value*> shown;
  static const Value null;
  for (const PlanVariable& variable : plan.variables) shown.emplace(variable.name, &variable.shown);
  for (const std::string& name : plan.ephemeral_null) shown.emplace(name, &null);
  if (shown.empty()) return;
  w.key("variables");
  w.open('{');
  for (const auto& [name, value] : shown) {
    w.key(name);
    w.open('{');
    w.key("value");
    write_plain(w, *value);
    w.close('}');
  }
  w.close('}');
}

void write_losses(JsonWriter& w, const Plan& plan) {
  if (std::ranges::none_of(plan.review.hazards, &Hazard::is_reported)) return;
  w.key("safeguards");
  w.open('[');
  for (const Hazard& hazard : plan.review.hazards) {
    if (!hazard.is_reported()) continue;
    const Diagnostic& finding = hazard.finding;
    w.open('{');
    w.member("code", diagnostic_id(finding.kind));
    w.member("severity", finding.severity == Severity::Error ? "error" : "warning");
    w.member("address", finding.address);
    w.member("message", finding.message);
    w.member("help", finding.help);
    w.key("allow_destroy");
    w.raw(json_list(hazard.confirmations, json_text));
    w.close('}');
  }
  w.close(']');
}

}  // namespace

std::string plan_json(const Plan& plan, RegistrySchemas& schemas, const PlanSources& sources,
                      const std::vector<InstanceChange>& assumed) {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("format_version", "1.2");
  w.member("terraform_version", kTerraformVersion);
  write_variables(w, plan);
  w.key("planned_values");
  write_planned_values(w, plan, schemas);
  write_changes(w, "resource_drift", plan.drift, {});
  write_changes(w, "resource_changes", plan.changes, plan.generated, assumed, plan.review.lost_objects());
  write_deferred_changes(w, plan);
  if (!plan.deferrals.replacements.empty()) {
    w.key("deferred_replacements");
    w.raw(json_list(plan.deferrals.replacements, json_text));
  }
  write_output_changes(w, plan.outputs);
  write_invocations(w, plan.invocations);
  const StateOutputs outputs = prior_outputs(plan);
  if (!plan.prior.empty() || !outputs.empty()) {
    w.key("prior_state");
    w.open('{');
    w.member("format_version", "1.0");
    w.member("terraform_version", kTerraformVersion);
    w.key("values");
    write_state_values(w, plan.prior, outputs, schemas);
    w.close('}');
  }
  if (!sources.configuration.empty()) {
    w.key("configuration");
    w.raw(sources.configuration);
  }
  if (!sources.relevant.empty()) {
    w.key("relevant_attributes");
    w.open('[');
    for (const RelevantAttribute& relevant : sources.relevant) {
      w.open('{');
      w.member("resource", relevant.resource);
      w.key("attribute");
      write_path_json(w, relevant.attribute);
      w.close('}');
    }
    w.close(']');
  }
  if (!plan.changed_tags.empty()) {
    w.key("changed_tags");
    w.raw(json_list(plan.changed_tags, json_text));
  }
  if (!plan.checks.empty()) {
    w.key("checks");
    write_checks(w, plan.checks, plan.addresses());
  }
  write_losses(w, plan);
  if (!plan.preflight.empty()) {
    w.key("preflight");
    w.raw(plan.preflight.json());
  }
  if (plan.reading != ReadScope::All) {
    w.key("graph");
    w.raw(count_graph(plan).json());
  }
  w.member("timestamp", plan.created);
  w.key("applyable");
  w.flag(plan.applyable());
  w.key("complete");
  w.flag(!plan.errored && (!plan.partial() || plan.is_invoke()));
  w.key("errored");
  w.flag(plan.errored);
  w.close('}');
  return out + "\n";
}

}  // namespace pravo::runtime
