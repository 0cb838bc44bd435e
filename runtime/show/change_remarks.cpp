#include "runtime/show/change_remarks.h"

#include <ranges>

#include <fmt/ranges.h>

#include "runtime/plan/equivalence.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

ChangeRemarks::ChangeRemarks(const PublishedPlan& published) {
  const Plan& plan = published.whole();
  for (const InstanceChange& change : plan.drift)
    if (change.deposed.empty()) drift_.emplace(change.address, &change);
  for (const PreflightResult& result : plan.preflight.checks)
    if (result.status == PreflightStatus::Failed || result.status == PreflightStatus::Warned)
      findings_.emplace(result.address, published.message(result.message));
  for (const bool is_indirect : {false, true})
    for (const InstanceChange& change : plan.changes)
      if (change.reread.is_indirect == is_indirect)
        for (const std::string& replaced : change.reread.after)
          rereads_[{replaced, change.reread.holds_data}].push_back(change.address.to_string());
}

std::vector<std::string> ChangeRemarks::of(const InstanceChange& change) const {
  std::vector<std::string> out;
  if (!change.deposed.empty()) return out;
  if (const auto found = drift_.find(change.address); found != drift_.end()) {
    const InstanceChange& drift = *found->second;
    if (drift.action == Action::Delete && change.action == Action::Create)
      out.emplace_back("the object in the state no longer exists");
    if (drift.action == Action::Update && change.after.is_keyed() &&
        overwrites_drift(drift.before, without_former_default_tags(drift.before, drift.after), change.after))
      out.emplace_back("undoes a change that was made outside of this configuration");
  }
  for (const bool holds_data : {false, true}) {
    const auto found = rereads_.empty() ? rereads_.end() : rereads_.find({change.address.to_string(), holds_data});
    if (found == rereads_.end()) continue;
    constexpr size_t kMostNamed = 8;
    const std::vector<std::string>& kept = found->second;
    out.push_back(visible_line(
        fmt::format("read again afterwards, {}: {}{}",
                    holds_data ? "but their data or keys cannot be restored" : "and restored if needed",
                    fmt::join(kept | std::views::take(kMostNamed), ", "),
                    kept.size() > kMostNamed ? fmt::format(" and {} more", kept.size() - kMostNamed) : "")));
  }
  if (findings_.empty()) return out;
  for (auto [at, end] = findings_.equal_range(change.address.to_string()); at != end; ++at)
    out.push_back(visible_line("pre-flight: " + at->second));
  return out;
}

}  // namespace pravo::runtime
