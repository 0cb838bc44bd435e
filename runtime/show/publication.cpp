#include "runtime/show/publication.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/program/address_syntax.h"
#include "ir/value/json_codec.h"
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

// In a record, beside the attributes: the positions of the secret ones among instance_keys().
constexpr std::string_view kKeysMember = "[keys]";

std::vector<std::string_view> instance_keys(const InstanceAddress& address) {
  std::vector<std::string_view> out{address.key.text};
  for (const ModulePath::Step& step : llvm::reverse(address.resource.module->steps())) out.push_back(step.key.text);
  return out;
}

// Redacts the changes of a plan, and notes for its apply what was hidden.
class PlanRedactor {
 public:
  PlanRedactor(Plan& plan, SecretFlow& flow, bool is_published, SecretCopies declared = {})
      : plan_(plan),
        flow_(flow),
        is_published_(is_published),
        hidden_(plan.review.hidden.emplace()),
        secrets_{flow, {}, std::move(declared)} {
    for (const std::string& text : flow.secrets)
      if (!flow.outlines.contains(text) && !flow.released.contains(text)) secrets_.copies.add(Value::string(text));
  }

  const SecretCopies& declared() const { return secrets_.declared; }

  void run() {
    for (const InstanceChange& change : plan_.changes) add_object(change, false);
    for (const OutputChange& change : plan_.outputs) add_output(change);
    if (!all_recorded_.value_or(true) && skips_output()) postpone_first_records();
    if (!is_published_) return;
    for (const InstanceChange& change : plan_.drift) add_object(change, true);
    for (const ActionInvocation& invocation : plan_.invocations)
      add(redaction_key(plan_, invocation), {{}, invocation.config, config_of(invocation.address.to_string())}, true);
    flow_.keys.erase("");
    plan_.review.redactions.keys.assign(flow_.keys.begin(), flow_.keys.end());
    // Providers and policies may quote an old value.
    flow_.secrets.merge(old_secrets_);
  }

 private:
  using Attributes = std::vector<std::pair<Str, Value>>;

  Value config_of(const std::string& address) const {
    const auto found = flow_.configs.find(address);
    return found == flow_.configs.end() ? Value() : found->second;
  }

  Attributes add(const std::string& key, const ValueRedactor::Change& change, bool is_news) {
    const bool is_shown = is_news && is_published_;
    // An object that is imported, or that another program has written, may hold a copy.
    const bool may_hold_copy = change.record.is_null() && !change.before.is_null() && !secrets_.copies.empty();
    if (!is_shown && !may_hold_copy && !any(change.config.deep_marks() | change.record.deep_marks())) return {};
    ValueRedactor redactor(secrets_, change);
    std::pair<Value, Value> shown = redactor.redact();
    if (is_shown && (shown.first.bits() != change.before.bits() || shown.second.bits() != change.after.bits())) {
      Redactions& out = plan_.review.redactions;
      out.values[key] = std::move(shown);
      out.secrets += redactor.withheld() - redactor.withheld_in_doubt();
      out.old_values += redactor.withheld_in_doubt();
    }
    old_secrets_.insert(redactor.old_secrets().begin(), redactor.old_secrets().end());
    return change.is_drift ? Attributes() : redactor.record();
  }

  void keep(const std::string& key, Attributes record) {
    if (record.empty()) return;
    const Result<std::string> text = encode_json(Value::object(std::move(record)));
    hidden_[key] = text.ok() ? *text : "";
  }

  void add_object(const InstanceChange& change, bool is_drift) {
    const InstanceObject* prior = prior_object(plan_, change);
    const std::string_view stored = prior == nullptr ? std::string_view() : prior->hidden;
    if (prior != nullptr && change.address.resource.mode == ResourceMode::Managed)
      all_recorded_ = all_recorded_.value_or(true) && !stored.empty();
    if (!(is_published_ && change.is_news()) && flow_.configs.empty() && stored.size() <= kNothingHidden.size()) return;
    const std::string address = change.address.to_string();
    const Value old = parts_of_outline(json_document(stored));
    Attributes record = add(redaction_key(change, is_drift),
                            {change.before, change.after, config_of(address), old, change.address.resource.type,
                             change.address.resource.name, is_drift},
                            change.is_news());
    const bool is_configured = is_drift ? flow_.configs.contains(address) : !change.after.is_null();
    if (const auto earlier =
            change.has_moved() ? plan_.addresses().parse_instance(change.previous_address) : std::nullopt)
      add_old_keys(*earlier, old);
    if (!is_configured) return add_old_keys(change.address, old);
    std::vector<Value> positions;
    for (int64_t position = 0; const std::string_view key : instance_keys(change.address)) {
      if ((flow_.secrets.contains(key) && !passes::is_identifier_text(key)) ||
          (!flow_.is_traced && declared().find(key) != nullptr))
        flow_.keys.emplace(key);
      if (!key.empty() && flow_.keys.contains(key)) positions.push_back(Value::number(position));
      ++position;
    }
    if (!positions.empty()) record.emplace_back(Str(kKeysMember), Value::tuple(std::move(positions)));
    if (!is_drift) keep(address, std::move(record));
  }

  void add_old_keys(const InstanceAddress& address, const Value& record) {
    const Value* positions = record.kind() == ValueKind::Object ? record.find(kKeysMember) : nullptr;
    const std::vector<std::string_view> keys = instance_keys(address);
    for (size_t i = 0; i < keys.size(); ++i) {
      const bool was_hidden = positions != nullptr && positions->is_compound() &&
                              std::ranges::count(positions->elements(), std::to_string(i), scalar_text) > 0;
      if (was_hidden || declared().find(keys[i]) != nullptr ||
          (record.kind() != ValueKind::Object && secrets_.copies.find(keys[i]) != nullptr))
        flow_.keys.emplace(keys[i]);
    }
  }

  bool skips_output() const {
    return std::ranges::any_of(plan_.prior.outputs, [&](const auto& output) {
      return std::ranges::count(plan_.outputs, output.first, &OutputChange::name) == 0;
    });
  }

  // They would make add_output() take an output for public that a targeted apply has not evaluated.
  void postpone_first_records() {
    for (const InstanceChange& change : plan_.changes)
      if (const InstanceObject* prior = prior_object(plan_, change); prior != nullptr && prior->hidden.empty())
        hidden_[change.address.to_string()].clear();
  }

  void add_output(const OutputChange& change) {
    if (change.sensitive) return;
    const auto named = [&](const Value& value) { return Value::object({{Str(change.name), value}}); };
    const auto prior = plan_.prior.outputs.find(change.name);
    Value old = prior == plan_.prior.outputs.end() ? Value() : parts_of_outline(json_document(prior->second.hidden));
    // A public output gets no record. Other programs drop all records, so the objects tell who wrote the state.
    if (old.is_null() && all_recorded_.value_or(false)) old = json_document(kNothingHidden);
    const Value config = config_of(plan_.addresses().named(NameKind::Output, change.name));
    keep(redaction_key(change),
         add(redaction_key(change), {named(change.before), named(change.after), named(config), old},
             change.action != Action::NoOp));
  }

  Plan& plan_;
  SecretFlow& flow_;
  const bool is_published_;
  std::map<std::string, std::string>& hidden_;
  PlanSecrets secrets_;
  TextSet old_secrets_;
  std::optional<bool> all_recorded_;  // nothing if the state has no object
};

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
  for (const std::string& text : flow.secrets)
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

void record_hidden_parts(Plan& plan, SecretFlow& flow) { PlanRedactor(plan, flow, /*is_published=*/false).run(); }

void find_redactions(Plan& plan, SecretFlow& flow, provider::Registry& providers) {
  PlanRedactor redactor(plan, flow, /*is_published=*/true, declared_secrets(plan, providers));
  redactor.run();
  Redactions& out = plan.review.redactions;
  out.is_present = true;
  // Most plans have no such text.
  std::unique_ptr<const MessageRedactor> messages;
  const auto add_text = [&](const std::string& text, std::string_view address) {
    if (!messages) messages = std::make_unique<MessageRedactor>(flow, out.keys);
    std::string shown =
        redactor.declared().find(text) != nullptr ? std::string(SecretFilter::kShown) : messages->shown(text, address);
    if (shown != text) out.texts.emplace(text, std::move(shown));
  };
  for_each_plan_message(plan, add_text);
  for (const InstanceChange& change : plan.changes)
    if (change.is_import()) add_text(change.import.text(), {});
  out.secrets += out.keys.size() + out.texts.size();
  if (out.secrets > 0) out.guesses.assign(flow.guesses.begin(), flow.guesses.end());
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
