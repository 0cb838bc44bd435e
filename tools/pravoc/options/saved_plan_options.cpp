#include "tools/pravoc/options/saved_plan_options.h"

#include <algorithm>
#include <set>

namespace pravo::cli {

namespace {

bool same_selection(const std::vector<std::string>& given, const std::vector<TargetAddress>& planned,
                    const AddressSyntax& syntax) {
  std::set<std::string> of_options;
  std::set<std::string> of_plan;
  for (const std::string& text : given) {
    const auto address = TargetAddress::parse(text, syntax);
    of_options.insert(address ? address->to_string() : text);
  }
  for (const TargetAddress& address : planned) of_plan.insert(address.to_string());
  return given.empty() || of_options == of_plan;
}

bool keeps_object(const runtime::Plan& plan, const InstanceAddress& address) {
  return std::ranges::any_of(plan.changes, [&](const runtime::InstanceChange& change) {
    return change.address == address &&
           (change.action == runtime::Action::NoOp || change.action == runtime::Action::Update);
  });
}

}  // namespace

std::string option_not_planned(const RunOptions& options, const runtime::Plan& plan) {
  const AddressSyntax& syntax = plan.addresses();
  if (!options.tags.empty() && !std::ranges::is_permutation(options.tags, plan.tags)) return "these -t options";
  if (options.destroy && plan.mode != runtime::PlanMode::Destroy) return "-destroy";
  if (options.refresh_only &&
      (plan.mode != runtime::PlanMode::RefreshOnly || (plan.is_invoke() && options.invoke.empty())))
    return "-refresh-only";
  if (!same_selection(options.targets, plan.targets, syntax)) return "these -target options";
  if (!options.invoke.empty() && !(plan.is_invoke() && same_selection(options.invoke, plan.targets, syntax)))
    return "-invoke=" + options.invoke[0];
  if (!same_selection(options.excludes, plan.excludes, syntax)) return "these -exclude options";
  for (const std::string& text : options.replace) {
    const auto address = syntax.parse_instance(text);
    if (!address || plan.mode != runtime::PlanMode::Normal || keeps_object(plan, *address)) return "-replace=" + text;
  }
  return {};
}

}  // namespace pravo::cli
