#include "runtime/show/losses.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kDestroysProtected = "Warning: this plan destroys objects that had `prevent_destroy`:";

std::vector<std::string> within_a_screen(std::vector<std::string> lines) {
  constexpr size_t kMostLines = 20;
  if (const size_t all = lines.size(); all > kMostLines) {
    lines.resize(kMostLines);
    lines.push_back(fmt::format("and {} more", all - kMostLines));
  }
  return lines;
}

std::string titled_list(std::string_view title, const std::vector<std::string>& lines, bool color) {
  if (lines.empty()) return {};
  std::string out = color ? fmt::format("\033[1;31m{}\033[0m\n", title) : fmt::format("{}\n", title);
  for (const std::string& line : lines) out += "  " + visible_line(line) + '\n';
  return out + '\n';
}

// What cannot be brought back comes first, so that logs do not push it out of the list.
std::vector<std::string> all_loss_lines(const Plan& plan) {
  std::vector<std::string> out;
  for (const bool lasts : {true, false})
    for (const Hazard& hazard : plan.review.hazards)
      if (hazard.is_loss() && is_lasting(hazard.stake) == lasts)
        out.push_back(hazard.cause.empty() ? hazard.address : fmt::format("{} ({})", hazard.address, hazard.cause));
  return out;
}

}  // namespace

std::vector<std::string> data_destroy_lines(const Plan& plan) { return within_a_screen(all_loss_lines(plan)); }

std::vector<std::string> protected_destroys(const Plan& plan) {
  std::vector<std::string> out;
  for (const Hazard& hazard : plan.review.hazards)
    if (hazard.sign == Hazard::Sign::Protection) out.push_back(hazard.finding.address);
  return out;
}

std::string loss_banner(const Plan& plan, bool color) {
  return titled_list(kDestroysProtected, protected_destroys(plan), color) +
         titled_list(kDestroysData, data_destroy_lines(plan), color);
}

std::string hidden_differences_text(const Plan& plan) {
  std::vector<std::string> lines;
  for (const InstanceChange& change : plan.changes)
    for (const HiddenDifference& one : change.hidden_differences)
      lines.push_back(fmt::format("{}: {}", change.address.to_string(), one.text()));
  return titled_list("Settings hide these differences, which Terraform would plan:", within_a_screen(std::move(lines)),
                     false);
}

std::string failure_heading(const Plan& plan) {
  return plan.review.is_refused() ? fmt::format("{} The errors after it tell why.\n\n", kPlanRefused)
                                  : "Planning failed. These changes were planned before the errors occurred:\n\n";
}

std::string destroy_reminder(const std::vector<std::string>& losses, const std::vector<std::string>& others,
                             bool color) {
  constexpr size_t kMostOthers = 5;
  const std::string_view title = losses.empty() ? "This plan destroys or replaces:" : "It also destroys or replaces:";
  return titled_list(kDestroysData, within_a_screen(losses), color) +
         (others.size() <= kMostOthers ? titled_list(title, others, false) : "");
}

std::string destroy_reminder(const PublishedPlan& published, bool color) {
  const Plan& plan = published.whole();
  const std::set<std::string_view> lost = plan.review.lost_objects();
  std::vector<std::string> others;
  for (const InstanceChange& change : plan.changes)
    if (is_destroy(change.action) && change.address.resource.mode == ResourceMode::Managed)
      if (std::string address = change.address.to_string(); !lost.contains(address))
        others.push_back(std::move(address));
  return published.without_keys(titled_list(kDestroysProtected, within_a_screen(protected_destroys(plan)), color) +
                                destroy_reminder(all_loss_lines(plan), others, color));
}

}  // namespace pravo::runtime
