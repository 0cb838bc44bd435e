#include "runtime/plan/plan.h"

#include <algorithm>

#include <fmt/format.h>

namespace pravo::runtime {

bool Plan::shows_values() const {
  return !drift.empty() || !invocations.empty() || !preflight.checks.empty() ||
         std::ranges::any_of(changes, &InstanceChange::is_news) ||
         std::ranges::any_of(outputs, [](const OutputChange& output) { return output.action != Action::NoOp; });
}

bool Plan::applyable() const {
  if (errored) return false;
  if (!invocations.empty()) return true;
  auto changes_something = [](const auto& change) { return change.action != Action::NoOp; };
  if (mode == PlanMode::RefreshOnly)
    return std::any_of(drift.begin(), drift.end(), changes_something) ||
           // What is not known is not recorded.
           std::ranges::any_of(outputs,
                               [&](const auto& o) { return changes_something(o) && o.after.is_wholly_known(); });
  return std::any_of(changes.begin(), changes.end(), [](const InstanceChange& change) { return change.is_news(); }) ||
         std::any_of(outputs.begin(), outputs.end(), changes_something);
}

const InstanceObject* prior_object(const Plan& plan, const InstanceChange& change) {
  const StateInstance* instance = plan.prior.find(change.address);
  if (instance == nullptr) return nullptr;
  if (change.deposed.empty()) return instance->current ? &*instance->current : nullptr;
  const auto found = instance->deposed.find(change.deposed);
  return found == instance->deposed.end() ? nullptr : &found->second;
}

PlanCounts count_changes(const Plan& plan) {
  PlanCounts counts;
  counts.invoke = static_cast<unsigned>(plan.invocations.size());
  for (const InstanceChange& change : plan.changes) {
    if (change.is_import()) ++counts.import;
    switch (change.action) {
      case Action::Create:
        ++counts.add;
        break;
      case Action::Update:
        ++counts.change;
        break;
      case Action::Delete:
        ++counts.destroy;
        break;
      case Action::DeleteThenCreate:
      case Action::CreateThenDelete:
        ++counts.add;
        if (!change.keeps_deposed) ++counts.destroy;
        break;
      case Action::ForgetThenCreate:
        ++counts.add;
        ++counts.forget;
        break;
      case Action::Forget:
        ++counts.forget;
        break;
      case Action::NoOp:
      case Action::Read:
        break;
    }
  }
  return counts;
}

GraphCounts count_graph(const Plan& plan) {
  uint64_t objects = 0;
  for (const InstanceChange& change : plan.changes)
    objects += change.action != Action::Read || plan.prior.find(change.address) == nullptr ? 1 : 0;
  plan.prior.for_each([&](const StateResource& resource) {
    if (resource.address.mode == ResourceMode::Data) objects += resource.instances.size();
  });
  return {objects, objects - (plan.reading == ReadScope::Incremental ? std::min(plan.unread, objects) : 0),
          plan.unread};
}

std::string GraphCounts::summary() const {
  return fmt::format("Graph: planned {} of {}{}", planned, objects,
                     unread == 0 ? "" : fmt::format(", {} not read", unread));
}

std::string GraphCounts::json() const {
  return fmt::format(R"({{"objects":{},"planned":{},"unread":{}}})", objects, planned, unread);
}

}  // namespace pravo::runtime
