#include "runtime/show/published_plan.h"

#include <fmt/format.h>

#include "ir/value/with_elements.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

PublishedPlan::PublishedPlan(const Plan& plan, View view) : plan_(plan), redactions_(&plan.review.redactions) {
  static const Redactions kNone;
  if (view == View::Sensitive) redactions_ = &kNone;
}

InstanceChange PublishedPlan::shown(InstanceChange change, bool is_drift) const {
  if (change.is_import() && redactions_->texts.contains(change.import.text()))
    change.import = {message(change.import.text()), Value()};
  const auto& values = redactions_->values;
  const auto found = values.empty() ? values.end() : values.find(redaction_key(change, is_drift));
  if (found == values.end()) return change;
  auto [before, after] = found->second;
  // The caller may have left out some attributes of the drift.
  if (is_drift && change.action == Action::Update) {
    std::vector<Value> attributes(after.elements().begin(), after.elements().end());
    for (size_t i = 0; i < attributes.size(); ++i)
      if (change.after.element(i).equals_raw(change.before.element(i))) attributes[i] = before.element(i);
    after = with_elements(after, std::move(attributes));
  }
  change.before = std::move(before);
  change.after = std::move(after);
  return change;
}

OutputChange PublishedPlan::shown(OutputChange change) const {
  if (const auto found = redactions_->values.find(redaction_key(change)); found != redactions_->values.end()) {
    change.before = found->second.first.element(0);
    change.after = found->second.second.element(0);
  }
  return change;
}

Value PublishedPlan::config_of(const ActionInvocation& invocation) const {
  const auto found = redactions_->values.find(redaction_key(plan_, invocation));
  return found == redactions_->values.end() ? invocation.config : found->second.second;
}

std::string PublishedPlan::message(const std::string& text) const {
  const auto found = redactions_->texts.find(text);
  return found == redactions_->texts.end() ? text : found->second;
}

std::string redaction_key(const InstanceChange& change, bool is_drift) {
  return fmt::format("{} {} {}", is_drift ? "drift" : "change", change.address.to_string(), change.deposed);
}
std::string redaction_key(const OutputChange& change) { return "output " + change.name; }
std::string redaction_key(const Plan& plan, const ActionInvocation& invocation) {
  return fmt::format("invocation {}", &invocation - plan.invocations.data());
}

std::string without_keys(std::string text, const std::vector<std::string>& keys) {
  for (const std::string& key : keys) {
    const std::string step = InstanceKey::named(key).to_string();
    // The path of a specification has a key as a label.
    const std::pair<std::string, std::string_view> forms[] = {
        {step, R"(["..."])"}, {'.' + step.substr(1, step.size() - 2), R"(."...")"}, {'.' + key, R"(."...")"}};
    for (const auto& [form, shown] : std::span(forms).first(passes::is_identifier_text(key) ? 2 : 3))
      text = with_replaced(text, form, shown);
  }
  return text;
}

}  // namespace pravo::runtime
