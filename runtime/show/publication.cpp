#include "runtime/show/publication.h"

#include <algorithm>

#include <llvm/ADT/STLExtras.h>

#include "ir/program/address_syntax.h"
#include "ir/value/json_codec.h"
#include "runtime/show/audit.h"
#include "runtime/show/published_plan.h"
#include "runtime/show/value_redactor.h"
#include "runtime/state/registry_schemas.h"

namespace pravo::runtime {

namespace {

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
  PlanRedactor(Plan& plan, provider::Registry& providers)
      : plan_(plan),
        secrets_{flow_, {}, [this](std::string_view text) { return holds_declared(text); }},
        schemas_(providers) {
    for (const std::string& text : flow_.secrets)
      if (!flow_.outlines.contains(text) && !flow_.released.contains(text)) secrets_.copies.add(Value::string(text));
    for (const InstanceChange& change : plan.drift) drifted_.insert(change.address);
  }
  PlanRedactor(const PlanRedactor&) = delete;

  bool holds_declared(std::string_view text) {
    return declared().is_in(text) && (!public_parts_.contains(text) || !flow_.foreign.empty());
  }

  void run() {
    for (const InstanceChange& change : plan_.changes) add_object(change, false);
    for (const OutputChange& change : plan_.outputs) add_output(change);
    for (const InstanceChange& change : plan_.drift) add_object(change, true);
    for (const ActionInvocation& invocation : plan_.invocations)
      add(redaction_key(plan_, invocation), invocation.address.to_string(), {{}, invocation.config, {}}, true);
    flow_.keys.erase("");
    out_.keys.assign(flow_.keys.begin(), flow_.keys.end());
    // Providers and policies may quote an old value.
    flow_.secrets.insert(withheld_.begin(), withheld_.end());
    add_messages();
    // A saved plan has these values anyway, unlike the other secrets of the flow.
    std::ranges::set_union(flow_.foreign, withheld_, std::back_inserter(plan_.review.unmarked_secrets));
    plan_.review.secret_provisioners.assign(flow_.provisioners.begin(), flow_.provisioners.end());
    out_.is_present = true;
    out_.secrets += out_.keys.size() + out_.texts.size();
    for (const std::string& name : flow_.guesses)
      if (out_.secrets > 0 && !name.empty() && !flow_.secrets.contains(name) && !secrets_.copies.is_in(name))
        out_.guesses.push_back(name);
  }

 private:
  using Attributes = std::vector<std::pair<Str, Value>>;

  // Each string in a marked document counts as a secret, unless its record shows that string.
  const SecretCopies& declared() {
    if (declared_) return *declared_;
    for (const InstanceChange& change : plan_.changes)
      if (const InstanceObject* prior = prior_object(plan_, change))
        add_unmarked_texts(parse_record(prior->hidden), public_parts_);
    declared_.emplace(declared_secrets(plan_, schemas_.registry()));
    for (const std::string& text : flow_.foreign) declared_->add(Value::string(text));
    return *declared_;
  }

  void add_messages() {
    std::optional<MessageRedactor> messages;  // most plans have no such text
    const auto add_text = [&](const std::string& text, std::string_view address) {
      if (!messages) messages.emplace(flow_, out_.keys);
      std::string shown = holds_declared(text) ? std::string(SecretFilter::kShown) : messages->shown(text, address);
      if (shown != text) out_.texts.emplace(text, std::move(shown));
    };
    for (const PreflightResult& result : plan_.preflight.checks) add_text(result.message, result.address);
    for (const CheckRecord& check : plan_.checks)
      for (const CheckObject& object : check.objects)
        for (const std::string& message : object.messages) add_text(message, object.address);
    for (const InstanceChange& change : plan_.changes)
      if (change.is_import()) add_text(change.import.text(), {});
  }

  Attributes add(const std::string& key, const std::string& address, ValueRedactor::Change change, bool is_news) {
    if (const auto found = flow_.configs.find(address); found != flow_.configs.end()) change.config = found->second;
    if (const auto found = flow_.received.find(address); found != flow_.received.end()) change.received = found->second;
    // An object that is imported, or that another program has written, may hold a copy.
    const bool may_hold_copy = change.record.is_null() && !change.before.is_null() && !secrets_.copies.empty();
    if (!is_news && !may_hold_copy && !any(change.config.deep_marks() | change.record.deep_marks())) return {};
    ValueRedactor redactor(secrets_, change);
    std::pair<Value, Value> shown = redactor.redact();
    if (is_news && (shown.first.bits() != change.before.bits() || shown.second.bits() != change.after.bits())) {
      out_.values[key] = std::move(shown);
      out_.secrets += redactor.withheld() - redactor.withheld_in_doubt();
      out_.old_values += redactor.withheld_in_doubt();
    }
    withheld_.insert(redactor.secrets().begin(), redactor.secrets().end());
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
    if (!hides_something(stored) && flow_.configs.empty() && !change.is_news()) return;
    const std::string address = change.address.to_string();
    const ResourceAddress& resource = change.address.resource;
    const Value old = parse_record(stored);
    ValueRedactor::Change sides{change.before, change.after, {}, old, resource.type, resource.name, is_drift};
    // The secrets of other roots may not be in the record.
    sides.is_unchanged =
        flow_.foreign.empty() && change.is_news() && !old.is_null() && !drifted_.contains(change.address);
    if (sides.is_unchanged || any(change.before.deep_marks() | change.after.deep_marks()))
      sides.schema = schemas_.schema(change.provider, resource, change.before.is_null() ? change.after : change.before);
    Attributes record = add(redaction_key(change, is_drift), address, sides, change.is_news());
    const bool is_configured = is_drift ? flow_.configs.contains(address) : !change.after.is_null();
    if (const auto earlier =
            change.has_moved() ? plan_.addresses().parse_instance(change.previous_address) : std::nullopt)
      add_old_keys(*earlier, stored);
    if (!is_configured) return add_old_keys(change.address, stored);
    std::vector<Value> positions;
    for (int64_t position = 0; const std::string_view key : instance_keys(change.address)) {
      if (!key.empty() && flow_.keys.contains(key)) positions.push_back(Value::number(position));
      ++position;
    }
    if (!positions.empty()) record.emplace_back(Str(kKeysMember), Value::tuple(std::move(positions)));
    if (!is_drift) keep(address, std::move(record));
  }

  void add_old_keys(const InstanceAddress& address, std::string_view record) {
    for (std::string& key : recorded_secret_keys(address, record)) flow_.keys.insert(std::move(key));
  }

  void add_output(const OutputChange& change) {
    if (change.sensitive) return;
    const auto named = [&](const Value& value) { return Value::object({{Str(change.name), value}}); };
    const auto prior = plan_.prior.outputs.find(change.name);
    const Value old = prior == plan_.prior.outputs.end() ? Value() : parse_record(prior->second.hidden);
    const std::string address = plan_.addresses().named(NameKind::Output, change.name);
    const ValueRedactor::Change sides{named(change.before), named(change.after), {}, old};
    keep(redaction_key(change), add(redaction_key(change), address, sides, change.action != Action::NoOp));
  }

  Plan& plan_;
  SecretFlow& flow_ = *plan_.secret_flow;
  Redactions& out_ = plan_.review.redactions;
  std::map<std::string, std::string>& hidden_ = plan_.review.hidden.emplace();
  PlanSecrets secrets_;
  TextSet withheld_;
  TextSet public_parts_;
  RegistrySchemas schemas_;
  std::optional<SecretCopies> declared_;
  std::set<InstanceAddress> drifted_;
};

}  // namespace

MessageRedactor::MessageRedactor(const SecretFlow& flow, std::vector<std::string> keys)
    : flow_(flow), keys_(std::move(keys)) {
  std::vector<Str> texts;
  for (const std::string& text : flow.secrets)
    if (!flow.outlines.contains(text) && !flow.released.contains(text)) texts.emplace_back(text);
  filter_.add(texts);
}

std::string MessageRedactor::shown(std::string text, std::string_view address) const {
  const Str readable[] = {Str(address.substr(0, address.find('['))), Str(without_keys(std::string(address), keys_))};
  text = without_keys(std::move(text), keys_);
  filter_.hide(text, kWithheldText, {readable, address.empty() ? 0U : 2U});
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
  d.address = without_keys(d.address, keys_);
  return d;
}

std::vector<std::string> recorded_secret_keys(const InstanceAddress& address, std::string_view record) {
  const Value members = record.find(kKeysMember) == std::string_view::npos ? Value() : json_document(record);
  const Value* positions = members.kind() == ValueKind::Object ? members.find(kKeysMember) : nullptr;
  if (positions == nullptr || !positions->is_compound()) return {};
  const std::vector<std::string_view> keys = instance_keys(address);
  std::vector<std::string> out;
  for (size_t i = 0; i < keys.size(); ++i)
    if (std::ranges::count(positions->elements(), std::to_string(i), scalar_text) > 0) out.emplace_back(keys[i]);
  return out;
}

void find_redactions(Plan& plan, provider::Registry& providers) {
  if (!plan.secret_flow) plan.secret_flow = std::make_shared<SecretFlow>();
  PlanRedactor(plan, providers).run();
}

void hide_unmarked_secrets(const Plan& plan, Diagnostics& diags) {
  SecretFlow of_saved_plan;
  of_saved_plan.secrets.insert(plan.review.unmarked_secrets.begin(), plan.review.unmarked_secrets.end());
  const SecretFlow& flow = plan.secret_flow ? *plan.secret_flow : of_saved_plan;
  if (diags.empty() || flow.secrets.empty()) return;
  const SecretCopies secrets(kRepeated, std::vector<Str>(flow.secrets.begin(), flow.secrets.end()));
  const MessageRedactor redactor(flow, {});
  Diagnostics out;
  for (const Diagnostic& d : diags.all()) {
    std::string text = d.message + '\n' + d.help;
    for (const DiagnosticNote& note : d.notes) text += '\n' + note.message;
    for (const TraceStep& step : d.trace) text += '\n' + step.message;
    // An error may quote only the start of a value. A warning has advice, which a chance match would spoil.
    Diagnostic shown = d.severity == Severity::Error || secrets.is_in(text) ? redactor.shown(d) : d;
    shown.address = d.address;
    if (!secrets.is_in(d.help)) shown.help = d.help;
    out.add(std::move(shown));
  }
  diags = std::move(out);
}

}  // namespace pravo::runtime
