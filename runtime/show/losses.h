// What a plan loses, for the head of its text and for the prompt.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/show/published_plan.h"

namespace pravo::runtime {

inline constexpr std::string_view kDestroysData = "This plan destroys objects that hold data or keys:";
inline constexpr std::string_view kPlanRefused = "This plan is refused.";

// Each address with its cause.
std::vector<std::string> data_destroy_lines(const Plan& plan);
std::vector<std::string> protected_destroys(const Plan& plan);
// The first lines of a plan that destroys either; empty for another.
std::string loss_banner(const Plan& plan, bool color);
// What the `lifecycle` blocks of `pravoc.hcl` keep out of the plan; empty if there is nothing.
std::string hidden_differences_text(const Plan& plan);
// The first sentences of a plan that has errors.
std::string failure_heading(const Plan& plan);

// For the screen on which the user answers. `others` are left out if they are many.
std::string destroy_reminder(const std::vector<std::string>& losses, const std::vector<std::string>& others,
                             bool color);
std::string destroy_reminder(const PublishedPlan& published, bool color);

}  // namespace pravo::runtime
