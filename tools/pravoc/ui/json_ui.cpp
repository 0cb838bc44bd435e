#include "tools/pravoc/ui/json_ui.h"

#include <chrono>

#include <fmt/format.h>

#include "frontend/terraform/load/version.h"
#include "runtime/backend/state_manager.h"
#include "runtime/show/change_text.h"
#include "runtime/show/show.h"
#include "runtime/support/utc.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/terminal/program_name.h"

namespace pravo::cli {

namespace {

using Json = nlohmann::ordered_json;
using Operation = runtime::Observer::Operation;
using runtime::Action;

constexpr std::string_view kUiVersion = "1.3";

std::string timestamp() {
  const auto now = std::chrono::system_clock::now();
  std::string text = runtime::format_utc(now);
  text.pop_back();  // the Z
  const auto micros = std::chrono::duration_cast<std::chrono::microseconds>(now.time_since_epoch()).count() % 1'000'000;
  return fmt::format("{}.{:06}Z", text, micros);
}

Json key_json(const InstanceKey& key) {
  switch (key.kind) {
    case InstanceKey::Kind::None:
      return nullptr;
    case InstanceKey::Kind::Number:
      return key.number;
    case InstanceKey::Kind::String:
      return std::string(key.text.view());
  }
  PRAVOC_UNREACHABLE();
}

Json resource_json(const InstanceAddress& address) {
  const ResourceAddress& resource = address.resource;
  return Json{{"addr", address.to_string()},
              {"module", resource.module->text()},
              {"resource", resource.local_text() + address.key.to_string()},
              {"implied_provider", resource.type.substr(0, resource.type.find('_'))},
              {"resource_type", resource.type},
              {"resource_name", resource.name},
              {"resource_key", key_json(address.key)}};
}

Json action_json(const InstanceAddress& address) {
  const ResourceAddress& action = address.resource;
  return Json{{"addr", address.to_string()},
              {"module", action.module->text()},
              {"action", action.local_text() + address.key.to_string()},
              {"implied_provider", action.type.substr(0, action.type.find('_'))},
              {"action_type", action.type},
              {"action_name", action.name},
              {"action_key", key_json(address.key)}};
}

Json invocation_json(const runtime::ActionInvocation& invocation) {
  Json out{{"action_addr", action_json(invocation.address)}};
  if (const std::optional<runtime::LifecycleTrigger>& trigger = invocation.trigger)
    out["lifecycle_trigger"] = {{"triggering_resource", resource_json(trigger->resource)},
                                {"triggering_event", runtime::trigger_event_text(trigger->event)},
                                {"action_trigger_block_index", trigger->block},
                                {"actions_list_index", trigger->position}};
  else
    out["action_trigger"] = Json::object();
  return out;
}

std::string_view action_word(Action action) {
  switch (action) {
    case Action::NoOp:
      return "noop";
    case Action::Create:
      return "create";
    case Action::Read:
      return "read";
    case Action::Update:
      return "update";
    case Action::DeleteThenCreate:
    case Action::CreateThenDelete:
    case Action::ForgetThenCreate:
      return "replace";
    case Action::Delete:
      return "delete";
    case Action::Forget:
      return "remove";
  }
  PRAVOC_UNREACHABLE();
}

// The words of this format: those of plans without `replace_because_`.
std::string reason_text(runtime::ActionReason reason) {
  switch (reason) {
    case runtime::ActionReason::ReplaceBecauseTainted:
      return "tainted";
    case runtime::ActionReason::ReplaceByRequest:
      return "requested";
    case runtime::ActionReason::ReplaceByTriggers:
      return "replace_triggered_by";
    case runtime::ActionReason::ReplaceBecauseCannotUpdate:
      return "cannot_update";
    default:
      return std::string(runtime::action_reason_text(reason));
  }
}

Json counts_json(size_t add, size_t change, size_t import, size_t remove, size_t invoke, std::string_view operation) {
  return Json{{"add", add},
              {"change", change},
              {"import", import},
              {"remove", remove},
              {"action_invocation", invoke},
              {"operation", operation}};
}

int64_t seconds_of(std::chrono::steady_clock::duration elapsed) {
  return std::chrono::duration_cast<std::chrono::seconds>(elapsed).count();
}

// The lines of an operation on an object are of one family: `apply_start`, `apply_complete`...
std::string line_type(Operation operation, std::string_view what) {
  switch (operation) {
    case Operation::Refresh:
    case Operation::Import:
      return fmt::format("refresh_{}", what);
    case Operation::Open:
    case Operation::Renew:
    case Operation::Close:
      return fmt::format("ephemeral_op_{}", what);
    case Operation::Read:
    case Operation::Create:
    case Operation::Update:
    case Operation::Delete:
      return fmt::format("apply_{}", what);
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace

void JsonUi::write(std::string_view level, const std::string& message, std::string_view type, Json payload) {
  const char* module = stands_in_for() == Dialect::OpenTofu ? "tofu.ui" : "terraform.ui";
  Json line{{"@level", level}, {"@message", message}, {"@module", module}, {"@timestamp", timestamp()}};
  for (auto& [key, value] : payload.items()) line[key] = value;
  line["type"] = type;
  // What is not UTF-8 has come from outside; a line must be readable all the same.
  session_.out().write(line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
}

JsonUi::JsonUi(Session& session) : session_(session) {
  Json versions{{"pravoc", PRAVO_VERSION}, {"terraform", load::kLanguageVersion}, {"ui", kUiVersion}};
  if (stands_in_for() == Dialect::OpenTofu) versions["tofu"] = kOpenTofuVersion;
  write("info", fmt::format("pravoc {}", PRAVO_VERSION), "version", std::move(versions));
}

void JsonUi::report(const driver::Compilation& compilation, const Diagnostics& diags) {
  JsonContext context{compilation.sources, compilation.prefix,
                      [&](SourceRange range) { return compilation.enclosing_block(range); }};
  for (const Diagnostic& diagnostic : diags.all()) {
    if (is_lint(diagnostic.kind)) continue;
    const bool error = diagnostic.severity == Severity::Error;
    const std::string message = context.findings.make(diagnostic).message;
    write(error ? "error" : "warn", fmt::format("{}: {}", error ? "Error" : "Warning", message), "diagnostic",
          {{"diagnostic", diagnostic_to_json(context, diagnostic)}});
  }
}

void JsonUi::say(Severity severity, std::string_view text) {
  const bool error = severity == Severity::Error;
  write(error ? "error" : "warn", fmt::format("{}: {}", error ? "Error" : "Warning", text), "diagnostic",
        {{"diagnostic", {{"severity", error ? "error" : "warning"}, {"summary", text}, {"detail", ""}}}});
}

void JsonUi::error(DiagnosticKind kind, std::string_view text) {
  write("error", fmt::format("Error: {}", text), "diagnostic",
        {{"diagnostic", {{"severity", "error"}, {"summary", text}, {"detail", ""}, {"code", diagnostic_id(kind)}}}});
}

void JsonUi::usage_error(std::string_view text) { say(Severity::Error, text); }

void JsonUi::warning(std::string_view text) { say(Severity::Warning, text); }

void JsonUi::event(std::string_view type, const std::string& message, Json details) {
  write("info", message, type, {{type, std::move(details)}});
}

void JsonUi::log(std::string_view text) { write("info", std::string(text), "log", Json::object()); }

void JsonUi::init_output(std::string_view code, std::string_view text) {
  write("info", std::string(text), "init_output", Json{{"message_code", code}});
}

// --- what is planned

void JsonUi::round_started(unsigned round) { event("round", fmt::format("Round {}", round), round); }

void JsonUi::partly_planned(const runtime::Plan& plan) { changes(plan); }

void JsonUi::changes(const runtime::Plan& plan) {
  auto word = [](const runtime::InstanceChange& change) {
    if (change.action != Action::NoOp) return action_word(change.action);
    return change.is_import() ? std::string_view("import") : change.has_moved() ? "move" : "noop";
  };
  auto describe = [&](const runtime::InstanceChange& change) {
    Json payload{{"resource", resource_json(change.address)}};
    if (change.has_moved()) {
      InstanceAddress previous = *plan.addresses().parse_instance(change.previous_address);
      // The address of a specification's resource has no type.
      if (previous.resource.type.empty()) previous.resource.type = change.address.resource.type;
      payload["previous_resource"] = resource_json(previous);
    }
    payload["action"] = word(change);
    // The identity as configured: what the provider adds to it may repeat a sensitive attribute.
    if (!change.import.identity.is_null())
      payload["importing"]["identity"] = Json::parse(change.import.text(), nullptr, false);
    else if (change.is_import())
      payload["importing"] = {{"id", change.import.id}};
    return payload;
  };
  if (!plan.preflight.empty())
    write("info", "Pre-flight: " + plan.preflight.summary(), "preflight",
          {{"preflight", Json::parse(plan.preflight.json(), nullptr, false)}});
  for (const runtime::InstanceChange& change : plan.drift)
    write("info", fmt::format("{}: drift detected ({})", change.address.to_string(), word(change)), "resource_drift",
          {{"change", describe(change)}});
  const std::set<std::string_view> lost = plan.review.lost_objects();
  for (const runtime::InstanceChange& change : plan.changes) {
    if (!change.is_news()) continue;
    Json payload = describe(change);
    if (change.reason != runtime::ActionReason::None) payload["reason"] = reason_text(change.reason);
    if (!change.cause.empty()) payload["cause"] = change.cause;
    if (is_destroy(change.action) && lost.contains(change.address.to_string())) payload["holds_data"] = true;
    std::string message = fmt::format("{}: plan to {}", object_label(change.address, change.deposed), word(change));
    if (runtime::destroys_imported(change)) message += fmt::format(" (warning: {})", runtime::kDestroysImported);
    write("info", message, "planned_change", {{"change", std::move(payload)}});
  }
  for (const runtime::DeferredChange& change : plan.deferrals.changes)
    event("deferred_change", fmt::format("{}: deferred, because {}", change.address, change.why),
          {{"address", change.address},
           {"reason", runtime::deferral_reason_text(change.reason)},
           {"notes", change.notes}});
}

void JsonUi::planned(const runtime::Plan& plan) {
  changes(plan);
  for (const runtime::ActionInvocation& invocation : plan.invocations)
    write("info", "planned action invocation: " + invocation.address.to_string(), "planned_action_invocation",
          {{"invocation", invocation_json(invocation)}});
  if (!summaries_) return;
  runtime::PlanCounts counts = runtime::count_changes(plan);
  Json changes = counts_json(counts.add, counts.change, counts.import, counts.destroy, counts.invoke, "plan");
  if (plan.dialect == Dialect::OpenTofu) changes["forget"] = counts.forget;
  if (!plan.deferrals.empty()) changes["complete"] = false;
  if (plan.reading != runtime::ReadScope::All) {
    const runtime::GraphCounts graph = runtime::count_graph(plan);
    event("graph", graph.summary(), Json::parse(graph.json()));
  }
  write("info", runtime::plan_summary(plan), "change_summary", {{"changes", changes}});
  if (plan.outputs.empty()) return;
  Json outputs = Json::object();
  for (const runtime::OutputChange& change : plan.outputs)
    outputs[change.name] = {{"sensitive", change.sensitive}, {"action", action_word(change.action)}};
  write_outputs(std::move(outputs));
}

void JsonUi::write_outputs(Json outputs) {
  // Before they are moved away: arguments are evaluated in any order.
  const std::string message = fmt::format("Outputs: {}", outputs.size());
  write("info", message, "outputs", {{"outputs", std::move(outputs)}});
}

// --- what is done

void JsonUi::started(const Event& event) {
  std::string label = object_label(event.address, event.deposed);
  Json hook{{"resource", resource_json(event.address)}};
  const bool refresh = event.operation == Operation::Refresh || event.operation == Operation::Import;
  if (!refresh) hook["action"] = runtime::operation_text(event.operation);
  if (!event.id.empty()) {
    hook["id_key"] = "id";
    hook["id_value"] = std::string(event.id);
  }
  write("info", fmt::format("{}: {} started", label, runtime::operation_text(event.operation)),
        line_type(event.operation, "start"), {{"hook", hook}});
  running_.add(event);
}

void JsonUi::completed(const Event& event) {
  std::string label = object_label(event.address, event.deposed);
  running_.remove(event);
  const bool refresh = event.operation == Operation::Refresh || event.operation == Operation::Import;
  Json hook{{"resource", resource_json(event.address)}};
  if (!refresh) hook["action"] = runtime::operation_text(event.operation);
  if (!event.id.empty() && event.operation != Operation::Delete) {
    hook["id_key"] = "id";
    hook["id_value"] = std::string(event.id);
  }
  if (!refresh) hook["elapsed_seconds"] = seconds_of(event.elapsed);
  write("info",
        fmt::format("{}: {} complete after {}s", label, runtime::operation_text(event.operation),
                    seconds_of(event.elapsed)),
        line_type(event.operation, "complete"), {{"hook", std::move(hook)}});
}

void JsonUi::errored(const Event& event) {
  std::string label = object_label(event.address, event.deposed);
  running_.remove(event);
  // A refresh that fails ends in a diagnostic, and in no line of its own.
  if (event.operation == Operation::Refresh || event.operation == Operation::Import) return;
  write("info",
        fmt::format("{}: {} failed after {}s", label, runtime::operation_text(event.operation),
                    seconds_of(event.elapsed)),
        line_type(event.operation, "errored"),
        {{"hook",
          {{"resource", resource_json(event.address)},
           {"action", runtime::operation_text(event.operation)},
           {"elapsed_seconds", seconds_of(event.elapsed)}}}});
}

void JsonUi::provisioner(const ProvisionerEvent& event, std::string_view type, std::string_view what) {
  Json hook{{"resource", resource_json(event.address)}, {"provisioner", event.provisioner}};
  if (type == "provision_progress") hook["output"] = event.text;
  write("info", fmt::format("{}: {}", event.address.to_string(), what), type, {{"hook", std::move(hook)}});
}

void JsonUi::ephemeral_progress(const InstanceAddress& address, std::string_view line) {
  write("info", fmt::format("{}: {}", address.to_string(), line), "log", Json::object());
}

void JsonUi::provisioning(const ProvisionerEvent& event) {
  provisioner(event, "provision_start", fmt::format("Provisioning with '{}'...", event.provisioner));
}

void JsonUi::provisioner_said(const ProvisionerEvent& event) {
  provisioner(event, "provision_progress", fmt::format("({}): {}", event.provisioner, event.text));
}

void JsonUi::provisioned(const ProvisionerEvent& event, bool good) {
  provisioner(event, good ? "provision_complete" : "provision_errored",
              fmt::format("({}) Provisioning {}", event.provisioner, good ? "complete" : "errored"));
}

void JsonUi::action(const runtime::ActionInvocation& invocation, std::string_view type, std::string_view what,
                    Json fields) {
  Json hook{{"action", action_json(invocation.address)}};
  hook.update(fields);
  if (const std::optional<runtime::LifecycleTrigger>& trigger = invocation.trigger)
    hook["lifecycle"] = {{"resource", resource_json(trigger->resource)},
                         {"trigger_index", trigger->block},
                         {"actions_index", trigger->position},
                         {"trigger_event", runtime::trigger_event_text(trigger->event)}};
  else
    hook["invoke"] = Json::object();
  write("info", fmt::format("{}: {}", invocation.address.to_string(), what), type, {{"hook", std::move(hook)}});
}

void JsonUi::action_started(const runtime::ActionInvocation& invocation) {
  action(invocation, "action_start", "action started", Json::object());
}

void JsonUi::action_progress(const runtime::ActionInvocation& invocation, std::string_view message) {
  action(invocation, "action_progress", message, {{"message", message}});
}

void JsonUi::action_completed(const runtime::ActionInvocation& invocation) {
  action(invocation, "action_complete", "action complete", Json::object());
}

void JsonUi::action_errored(const runtime::ActionInvocation& invocation, std::string_view error) {
  action(invocation, "action_errored", "action failed", {{"error", error}});
}

void JsonUi::tick() {
  if (int count = interrupts_.take(); count > 0)
    write("warn",
          count == 1 ? "interrupted: starting no new operations, stopping provisioner commands and waiting for running "
                       "operations"
                     : "interrupted again: asking providers to stop",
          "log", Json::object());
  for (const RunningOperation& running : running_.take_long_ones()) {
    // There is no line for a refresh that takes long.
    if (running.operation == Operation::Refresh) continue;
    std::string_view action = runtime::operation_text(running.operation);
    write("info", fmt::format("{}: {} in progress, {}s elapsed", running.label(), action, running.told.count()),
          line_type(running.operation, "progress"),
          {{"hook",
            {{"resource", resource_json(running.address)},
             {"action", action},
             {"elapsed_seconds", running.told.count()}}}});
  }
}

void JsonUi::applied(const runtime::ApplyResult& result, bool destroy) {
  std::string_view how = result.interrupted     ? "interrupted"
                         : !result.ok           ? "stopped after errors"
                         : result.is_incomplete ? "incomplete"
                                                : "complete";
  Json changes = counts_json(result.added, result.changed, result.imported, result.destroyed, result.invoked,
                             destroy ? "destroy" : "apply");
  if (dialect == Dialect::OpenTofu) changes["forget"] = result.forgotten;
  if (result.is_incomplete) changes["complete"] = false;
  if (summaries_)
    write("info",
          fmt::format("{} {}: {} added, {} changed, {} destroyed", destroy ? "Destroy" : "Apply", how, result.added,
                      result.changed, result.destroyed),
          "change_summary", {{"changes", changes}});
  if (!result.ok || destroy || result.state.outputs.empty()) return;
  Json outputs = Json::object();
  for (const auto& [name, output] : result.state.outputs) {
    Json shown{{"sensitive", output.sensitive}};
    // The names of an object's attributes are part of its value.
    const std::string type = output.value.type().to_json();
    if (!output.sensitive || type.find("\"object\"") == std::string::npos) shown["type"] = Json::parse(type);
    if (!output.sensitive) shown["value"] = Json::parse(runtime::output_json(output));
    outputs[name] = std::move(shown);
  }
  write_outputs(std::move(outputs));
}

}  // namespace pravo::cli
