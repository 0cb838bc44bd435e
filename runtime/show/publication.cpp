#include "runtime/show/publication.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/program/address_syntax.h"
#include "runtime/show/audit.h"
#include "runtime/show/value_redactor.h"

namespace pravo::runtime {

namespace {

std::string redaction_key(const InstanceChange& change, bool is_drift) {
  return fmt::format("{} {} {}", is_drift ? "drift" : "change", change.address.to_string(), change.deposed);
}
std::string redaction_key(const OutputChange& change) { return "output " + change.name; }
std::string redaction_key(const Plan& plan, const ActionInvocation& invocation) {
  return fmt::format("invocation {}", &invocation - plan.invocations.data());
}

// The state records the dependencies of each object, also the indirect ones.
bool may_hold_remote_secret(const Plan& plan, const SecretFlow& flow, const InstanceChange& change) {
  const InstanceObject* record = prior_object(plan, change);
  if (record == nullptr) return flow.has_other_readers;
  return record->dependencies && std::ranges::any_of(*record->dependencies, [&](const Str& address) {
           return address.view().find("data.terraform_remote_state.") != std::string_view::npos &&
                  !flow.trusted_readers.contains(address.view());
         });
}

std::map<std::string, ValueRedactor::Change> published_changes(const Plan& plan, const SecretFlow& flow) {
  std::map<std::string, ValueRedactor::Change> out;
  const auto config_of = [&](const std::string& address) {
    const auto found = flow.configs.find(address);
    return found == flow.configs.end() ? Value() : found->second;
  };
  for (const bool is_drift : {false, true})
    for (const InstanceChange& change : is_drift ? plan.drift : plan.changes)
      if (change.is_news())
        out[redaction_key(change, is_drift)] = {change.before,
                                                change.after,
                                                config_of(change.address.to_string()),
                                                change.address.resource.type,
                                                change.address.resource.name,
                                                may_hold_remote_secret(plan, flow, change),
                                                is_drift};
  for (const ActionInvocation& invocation : plan.invocations)
    out[redaction_key(plan, invocation)] = {{}, invocation.config, config_of(invocation.address.to_string())};
  for (const OutputChange& change : plan.outputs) {
    const auto named = [&](const Value& value) { return Value::object({{Str(change.name), value}}); };
    if (!change.sensitive && change.action != Action::NoOp)
      out[redaction_key(change)] = {.before = named(change.before),
                                    .after = named(change.after),
                                    .config = named(config_of(plan.addresses().named(NameKind::Output, change.name))),
                                    .is_doubted = flow.has_other_readers};
  }
  return out;
}

std::vector<std::string> secret_instance_keys(const Plan& plan, const PlanSecrets& secrets) {
  TextSet keys = secrets.flow.keys;
  const auto add = [&](const InstanceAddress& address, bool is_configured) {
    const auto judge = [&](std::string_view key) {
      const bool is_likely = is_configured ? secrets.flow.secrets.contains(key) && !passes::is_identifier_text(key)
                                           : secrets.likely.find(key) != nullptr;
      if (is_likely || secrets.declared.find(key) != nullptr) keys.emplace(key);
    };
    judge(address.key.text);
    for (const ModulePath::Step& step : address.resource.module->steps()) judge(step.key.text);
  };
  for (const InstanceChange& change : plan.drift)
    add(change.address, secrets.flow.configs.contains(change.address.to_string()));
  for (const InstanceChange& change : plan.changes) {
    add(change.address, !change.after.is_null());
    if (const auto earlier =
            change.has_moved() ? plan.addresses().parse_instance(change.previous_address) : std::nullopt)
      add(*earlier, false);
  }
  keys.erase("");
  return {keys.begin(), keys.end()};
}

template <class AnyPlan, class Visit>
void for_each_plan_message(AnyPlan& plan, const Visit& visit) {
  for (auto& result : plan.preflight.checks) visit(result.message, result.address);
  for (auto& check : plan.checks)
    for (auto& object : check.objects)
      for (auto& message : object.messages) visit(message, object.address);
}

}  // namespace

MessageRedactor::MessageRedactor(const SecretFlow& flow, std::vector<std::string> keys)
    : flow_(flow), keys_(std::move(keys)) {
  std::vector<Str> texts;
  for (const TextSet* set : {&flow.secrets, &flow.former})
    for (const std::string& text : *set)
      if (!flow.outlines.contains(text) && !flow.released.contains(text)) texts.emplace_back(text);
  filter_.add(texts);
}

std::string MessageRedactor::shown(std::string text, std::string_view address) const {
  const Str block(address.substr(0, address.find('[')));
  text = without_keys(std::move(text), keys_);
  filter_.hide(text, kWithheldText, {&block, block.empty() ? 0U : 1U});
  return text;
}

Diagnostic MessageRedactor::shown(Diagnostic d) const {
  const Diagnostic* reworded = nullptr;
  for (const Diagnostic& other : flow_.failures.all())
    if (other.kind == d.kind && other.range == d.range && (reworded == nullptr || other.message == d.message))
      reworded = &other;
  d.message = shown(reworded != nullptr ? reworded->message : d.message, d.address);
  d.help = shown(d.help, d.address);
  for (DiagnosticNote& note : d.notes) note.message = shown(note.message, d.address);
  for (TraceStep& step : d.trace) step.message = shown(step.message, d.address);
  d.address = shown(d.address, d.address);
  return d;
}

Redactions find_redactions(const Plan& plan, const SecretFlow& flow, provider::Registry& providers) {
  PlanSecrets secrets{flow, declared_secrets(plan, providers)};
  for (const TextSet* set : {&flow.secrets, &flow.former})
    for (const std::string& text : *set)
      if (!flow.outlines.contains(text) && !flow.released.contains(text)) secrets.likely.add(Value::string(text));
  const auto changes = published_changes(plan, flow);
  // The earlier value of one secret argument may have copies in any other change.
  for (const auto& [key, change] : changes)
    if (any(change.config.deep_marks()) && !change.before.is_null()) ValueRedactor(secrets, change).redact();
  Redactions out;
  out.is_present = true;
  for (const auto& [key, change] : changes) {
    ValueRedactor redactor(secrets, change);
    redactor.redact();
    if (redactor.withheld() == 0) continue;
    out.values[key] = redactor.redact();
    out.secrets += redactor.withheld() - redactor.withheld_in_doubt();
    out.old_values += redactor.withheld_in_doubt();
  }
  out.keys = secret_instance_keys(plan, secrets);
  const MessageRedactor messages(flow, out.keys);
  const auto add_text = [&](const std::string& text, std::string_view address) {
    std::string shown =
        secrets.declared.find(text) != nullptr ? std::string(SecretFilter::kShown) : messages.shown(text, address);
    if (shown != text) out.texts.emplace(text, std::move(shown));
  };
  for_each_plan_message(plan, add_text);
  for (const InstanceChange& change : plan.changes)
    if (change.is_import()) add_text(change.import.text(), {});
  out.secrets += out.keys.size() + out.texts.size();
  return out;
}

InstanceChange as_published(const Plan& plan, InstanceChange change, bool is_drift) {
  const auto& values = plan.review.redactions.values;
  if (const auto found = values.find(redaction_key(change, is_drift)); found != values.end())
    std::tie(change.before, change.after) = found->second;
  return change;
}

OutputChange as_published(const Plan& plan, OutputChange change) {
  const auto& values = plan.review.redactions.values;
  if (const auto found = values.find(redaction_key(change)); found != values.end()) {
    change.before = found->second.first.element(0);
    change.after = found->second.second.element(0);
  }
  return change;
}

ActionInvocation as_published(const Plan& plan, const ActionInvocation& invocation) {
  ActionInvocation out = invocation;
  const auto& values = plan.review.redactions.values;
  if (const auto found = values.find(redaction_key(plan, invocation)); found != values.end())
    out.config = found->second.second;
  return out;
}

void redact_messages(Plan& plan) {
  const auto& texts = plan.review.redactions.texts;
  for_each_plan_message(plan, [&](std::string& text, std::string_view /*address*/) {
    if (const auto found = texts.find(text); found != texts.end()) text = found->second;
  });
  for (InstanceChange& change : plan.changes)
    if (const auto found = change.is_import() ? texts.find(change.import.text()) : texts.end(); found != texts.end())
      change.import = {found->second, Value()};
}

std::string without_keys(std::string text, const std::vector<std::string>& keys) {
  for (const std::string& key : keys) {
    const std::string step = InstanceKey::named(key).to_string();
    // The path of a specification has a key as a label.
    const std::pair<std::string, std::string_view> forms[] = {
        {step, R"(["..."])"}, {'.' + step.substr(1, step.size() - 2), R"(."...")"}, {'.' + key, R"(."...")"}};
    for (const auto& [form, shown] : std::span(forms).first(passes::is_identifier_text(key) ? 2 : 3))
      for (size_t at = text.find(form); at != std::string::npos; at = text.find(form, at + shown.size()))
        text.replace(at, form.size(), shown);
  }
  return text;
}

}  // namespace pravo::runtime
