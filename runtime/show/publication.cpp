#include "runtime/show/publication.h"

#include <algorithm>

#include <llvm/ADT/STLExtras.h>
#include <llvm/Support/SaveAndRestore.h>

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
  // Without `out` it only records.
  PlanRedactor(Plan& plan, SecretFlow& flow, Redactions* out, provider::Registry& providers)
      : plan_(plan),
        flow_(flow),
        out_(out),
        hidden_(plan.review.hidden ? *plan.review.hidden : plan.review.hidden.emplace()),
        secrets_{flow, {}, [this](std::string_view text) { return holds_declared(text); }},
        schemas_(providers) {
    for (const std::string& text : flow.secrets)
      if (!flow.outlines.contains(text) && !flow.released.contains(text)) secrets_.copies.add(Value::string(text));
    for (const InstanceChange& change : plan.drift) drifted_.insert(change.address);
  }
  PlanRedactor(const PlanRedactor&) = delete;

  bool holds_declared(std::string_view text) {
    return seeks_declared_ && declared().is_in(text) && (!public_parts_.contains(text) || !flow_.foreign.empty());
  }

  void run() {
    for (const InstanceChange& change : plan_.changes) add_object(change, false);
    for (const OutputChange& change : plan_.outputs) add_output(change);
    if (out_ == nullptr) return;
    for (const InstanceChange& change : plan_.drift) add_object(change, true);
    for (const ActionInvocation& invocation : plan_.invocations)
      add(redaction_key(plan_, invocation), invocation.address.to_string(), {{}, invocation.config, {}}, true);
    flow_.keys.erase("");
    if (flow_.has_guesses) out_->keys.assign(flow_.keys.begin(), flow_.keys.end());
    // Providers and policies may quote an old value.
    flow_.secrets.insert(old_secrets_.begin(), old_secrets_.end());
    add_messages();
    // A saved plan has these values anyway, unlike the other secrets of the flow.
    if (!is_review()) {
      std::ranges::set_union(flow_.foreign, old_secrets_, std::back_inserter(plan_.review.unmarked_secrets));
      return;
    }
    out_->is_present = true;
    out_->secrets += out_->keys.size() + out_->texts.size();
    for (const std::string& name : flow_.guesses)
      if (out_->secrets > 0 && !name.empty() && !flow_.secrets.contains(name) && !secrets_.copies.is_in(name))
        out_->guesses.push_back(name);
  }

 private:
  using Attributes = std::vector<std::pair<Str, Value>>;

  bool is_review() const { return out_ == &plan_.review.redactions; }

  // Each string in a marked document counts as a secret, unless its record shows that string.
  const SecretCopies& declared() {
    if (declared_) return *declared_;
    for (const InstanceChange& change : plan_.changes)
      if (const InstanceObject* prior = prior_object(plan_, change))
        add_unmarked_texts(parse_record(prior->hidden, true), public_parts_);
    declared_.emplace(declared_secrets(plan_, schemas_.registry()));
    for (const std::string& text : flow_.foreign) declared_->add(Value::string(text));
    return *declared_;
  }

  void add_messages() {
    std::optional<MessageRedactor> messages;  // most plans have no such text
    const auto add_text = [&](const std::string& text, std::string_view address) {
      if (!flow_.has_guesses && secrets_.copies.find(text) == nullptr) return;
      if (!messages) messages.emplace(flow_, out_->keys);
      std::string shown = holds_declared(text) ? std::string(SecretFilter::kShown) : messages->shown(text, address);
      if (shown != text) out_->texts.emplace(text, std::move(shown));
    };
    for (const PreflightResult& result : plan_.preflight.checks) add_text(result.message, result.address);
    for (const CheckRecord& check : plan_.checks)
      for (const CheckObject& object : check.objects)
        for (const std::string& message : object.messages) add_text(message, object.address);
    for (const InstanceChange& change : plan_.changes)
      if (change.is_import()) add_text(change.import.text(), {});
  }

  // Whether something may be hidden of values that neither the configuration nor the record calls secret.
  bool needs_search(const Value& before, const Value& after, bool is_news) const {
    // An apply must record the copies of an object's own secrets, whether or not its plan was published.
    if (out_ == nullptr) return is_news && any(after.deep_marks());
    return is_news && (flow_.has_guesses || seeks_declared_ || repeats_own_secret(before) ||
                       (plan_.declared_flow != nullptr && repeats_own_secret(after)));
  }

  Attributes add(const std::string& key, const std::string& address, ValueRedactor::Change change, bool is_news) {
    if (const auto found = flow_.configs.find(address); found != flow_.configs.end()) change.config = found->second;
    if (const auto found = flow_.received.find(address); found != flow_.received.end()) change.received = found->second;
    const bool is_shown = is_news && out_ != nullptr;
    // An object that is imported, or that another program has written, may hold a copy.
    const bool may_hold_copy = change.record.is_null() && !change.before.is_null() && !secrets_.copies.empty();
    if (!may_hold_copy && !any(change.config.deep_marks() | change.record.deep_marks()) &&
        !needs_search(change.before, change.after, is_news))
      return {};
    ValueRedactor redactor(secrets_, change);
    if (!is_shown && change.before.is_null()) return redactor.record();
    std::pair<Value, Value> shown = redactor.redact();
    if (is_shown && (shown.first.bits() != change.before.bits() || shown.second.bits() != change.after.bits())) {
      out_->values[key] = std::move(shown);
      out_->secrets += redactor.withheld() - redactor.withheld_in_doubt();
      out_->old_values += redactor.withheld_in_doubt();
    }
    old_secrets_.insert(redactor.old_secrets().begin(), redactor.old_secrets().end());
    return change.is_drift ? Attributes() : redactor.record();
  }

  void keep(const std::string& key, Attributes record) {
    if (record.empty()) return;
    if (!flow_.has_guesses) {
      // The outlines of this view would put guessed secrets into the record.
      std::vector<Value> names(record.size());
      for (size_t i = 0; i < names.size(); ++i) names[i] = Value::string(record[i].first);
      record = {{Str(kDeclaredMember), Value::tuple(std::move(names))}};
    } else if (const Value of_text = json_document(hidden_[key]); of_text.is_compound()) {
      record.emplace_back(of_text.key(0), of_text.element(0));
    }
    const Result<std::string> text = encode_json(Value::object(std::move(record)));
    hidden_[key] = text.ok() ? *text : "";
  }

  void add_object(const InstanceChange& change, bool is_drift) {
    // The text of a destroy prints every attribute, also those that no earlier plan has shown.
    const llvm::SaveAndRestore seeks(
        seeks_declared_, is_review() || (out_ != nullptr && change.action == Action::Delete && !declared().empty()));
    const InstanceObject* prior = prior_object(plan_, change);
    const std::string_view stored = prior == nullptr ? std::string_view() : prior->hidden;
    const bool hid_something = flow_.has_guesses ? stored.size() > kNothingHidden.size() : hides_declared(stored);
    if (!hid_something && flow_.configs.empty() && !needs_search(change.before, change.after, change.is_news())) return;
    const std::string address = change.address.to_string();
    const ResourceAddress& resource = change.address.resource;
    const Value old = parse_record(stored, flow_.has_guesses);
    ValueRedactor::Change sides{change.before, change.after, {}, old, resource.type, resource.name, is_drift};
    // The text does not use the outlines of a record, which may hide a declared secret behind `nonsensitive`. Those of
    // other roots may not be in it.
    sides.is_unchanged = seeks_declared_ && flow_.foreign.empty() && change.is_news() && !old.is_null() &&
                         !drifted_.contains(change.address) &&
                         (flow_.has_guesses || stored.find(kWithheldText) == std::string_view::npos);
    if (sides.is_unchanged || any(change.before.deep_marks() | change.after.deep_marks()))
      sides.schema = schemas_.schema(change.provider, resource, change.before.is_null() ? change.after : change.before);
    Attributes record = add(redaction_key(change, is_drift), address, sides, change.is_news());
    // The text has all addresses, since commands need them.
    if (!flow_.has_guesses) return keep(address, std::move(record));
    const bool is_configured = is_drift ? flow_.configs.contains(address) : !change.after.is_null();
    if (const auto earlier =
            change.has_moved() ? plan_.addresses().parse_instance(change.previous_address) : std::nullopt)
      add_old_keys(*earlier, old);
    if (!is_configured) return add_old_keys(change.address, old);
    std::vector<Value> positions;
    for (int64_t position = 0; const std::string_view key : instance_keys(change.address)) {
      if (!key.empty() && flow_.keys.contains(key)) positions.push_back(Value::number(position));
      ++position;
    }
    if (!positions.empty()) record.emplace_back(Str(kKeysMember), Value::tuple(std::move(positions)));
    if (!is_drift) keep(address, std::move(record));
  }

  void add_old_keys(const InstanceAddress& address, const Value& record) {
    const Value* positions = record.kind() == ValueKind::Object ? record.find(kKeysMember) : nullptr;
    const std::vector<std::string_view> keys = instance_keys(address);
    for (size_t i = 0; positions != nullptr && positions->is_compound() && i < keys.size(); ++i)
      if (std::ranges::count(positions->elements(), std::to_string(i), scalar_text) > 0) flow_.keys.emplace(keys[i]);
  }

  void add_output(const OutputChange& change) {
    if (change.sensitive) return;
    const auto named = [&](const Value& value) { return Value::object({{Str(change.name), value}}); };
    const auto prior = plan_.prior.outputs.find(change.name);
    const Value old =
        prior == plan_.prior.outputs.end() ? Value() : parse_record(prior->second.hidden, flow_.has_guesses);
    const std::string address = plan_.addresses().named(NameKind::Output, change.name);
    const ValueRedactor::Change sides{named(change.before), named(change.after), {}, old};
    keep(redaction_key(change), add(redaction_key(change), address, sides, change.action != Action::NoOp));
  }

  Plan& plan_;
  SecretFlow& flow_;
  Redactions* out_;
  std::map<std::string, std::string>& hidden_;
  PlanSecrets secrets_;
  TextSet old_secrets_;
  TextSet public_parts_;
  RegistrySchemas schemas_;
  std::optional<SecretCopies> declared_;
  bool seeks_declared_ = is_review();  // copies of all sensitive values of the plan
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

void redact_text(Plan& plan, provider::Registry& providers) {
  SecretFlow untraced;
  untraced.has_guesses = false;
  SecretFlow& flow = plan.declared_flow ? *plan.declared_flow : untraced;
  PlanRedactor(plan, flow, &plan.review.in_text, providers).run();
  plan.review.secret_provisioners.assign(flow.provisioners.begin(), flow.provisioners.end());
}

void find_redactions(Plan& plan, SecretFlow& flow, provider::Registry& providers, bool is_reviewed) {
  PlanRedactor(plan, flow, is_reviewed ? &plan.review.redactions : nullptr, providers).run();
}

void hide_unmarked_secrets(const Plan& plan, Diagnostics& diags) {
  if (diags.empty() || plan.review.unmarked_secrets.empty()) return;
  SecretFlow of_saved_plan;
  of_saved_plan.secrets.insert(plan.review.unmarked_secrets.begin(), plan.review.unmarked_secrets.end());
  const SecretFlow& flow = plan.declared_flow ? *plan.declared_flow : of_saved_plan;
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
