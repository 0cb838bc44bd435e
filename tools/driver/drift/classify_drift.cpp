#include "tools/driver/drift/classify_drift.h"

#include <map>

#include "ir/value/with_elements.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/show/change_remarks.h"
#include "tools/driver/drift/read_attributes.h"

namespace pravo::driver {

namespace {

class DriftJudge {
 public:
  DriftJudge(const runtime::Plan& plan, const runtime::Order& order) : plan_(plan), reads_(order, plan) {
    for (const runtime::InstanceChange& change : plan.changes)
      if (change.deposed.empty() && change.after.kind() == ValueKind::Object)
        planned_.emplace(change.address, &change.after);
  }

  // The provider's plan knows the defaults, the equal spellings and `ignore_changes`, which the configuration's text
  // does not.
  bool is_drift(const runtime::InstanceChange& change, size_t attribute) const {
    const std::string_view name = change.after.key(attribute).view();
    if (!change.deposed.empty()) return false;
    if (reads_.has(change, name)) return true;
    const auto object = planned_.find(change.address);
    // After an error, or for a deferred object, there is no plan to ask.
    if (object == planned_.end()) return is_set(change, name);
    const Value& planned = *object->second->find(name);
    return (!planned.is_wholly_known() && is_set(change, name)) ||
           runtime::overwrites_drift(change.before.element(attribute), change.after.element(attribute), planned);
  }

 private:
  bool is_set(const runtime::InstanceChange& change, std::string_view name) const {
    const auto config = plan_.secret_flow->configs.find(change.address.to_string());
    if (config == plan_.secret_flow->configs.end() || config->second.kind() != ValueKind::Object) return false;
    const Value* argument = config->second.find(name);
    // The trace has null for a declared secret.
    return argument != nullptr && (!argument->is_null() || any(change.after.find(name)->deep_marks()));
  }

  const runtime::Plan& plan_;
  ReadAttributes reads_;
  std::map<InstanceAddress, const Value*> planned_;
};

}  // namespace

ClassifiedDrift classify_drift(const runtime::Plan& plan, const runtime::Order& order,
                               runtime::RegistrySchemas& schemas) {
  const DriftJudge judge(plan, order);
  const auto rows = [&](bool of_drift) {
    std::vector<runtime::InstanceChange> parts;
    for (const runtime::InstanceChange& change : plan.drift) {
      if (change.action == runtime::Action::Delete && change.deposed.empty() == of_drift) parts.push_back(change);
      if (change.action != runtime::Action::Update) continue;
      std::vector<Value> attributes(change.before.elements().begin(), change.before.elements().end());
      bool has_any = false;
      for (size_t i = 0; i < attributes.size(); ++i) {
        if (runtime::same_but_for_unset(attributes[i], change.after.element(i)) ||
            judge.is_drift(change, i) != of_drift)
          continue;
        attributes[i] = change.after.element(i);
        has_any = true;
      }
      if (has_any) parts.emplace_back(change).after = with_elements(change.after, std::move(attributes));
    }
    return review_drift(plan, parts, schemas);
  };
  return {rows(true), rows(false)};
}

}  // namespace pravo::driver
