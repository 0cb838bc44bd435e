// The parts of a plan's text, for formats that arrange them differently. They are defined in plan_text.cpp.
#pragma once

#include <string>
#include <string_view>

#include "runtime/plan/change.h"
#include "runtime/plan/plan.h"
#include "runtime/show/show.h"

namespace pravo::runtime {

// "will be created"
std::string_view action_sentence(Action action);
// Empty if the values explain the action.
std::string reason_sentence(const InstanceChange& change);
// Whether only the sensitivity of values changes.
bool only_marks_change(const InstanceChange& change);
// Whether an object is imported only to be replaced.
bool destroys_imported(const InstanceChange& change);
inline constexpr std::string_view kDestroysImported = "this will destroy the imported resource";
inline constexpr std::string_view kKeepsDeposed = "deferred objects use the old one, so a later round destroys it";
inline constexpr std::string_view kUnreadDrift = "This plan does not show the drift of objects that were not read.";

// The block of a resource with its marks, without the comments above it.
std::string change_diff(const PublishedPlan& plan, const InstanceChange& change, bool is_drift,
                        const RenderOptions& options);
std::string output_diff(const PublishedPlan& plan, const OutputChange& change, const RenderOptions& options);

// The proposed moves, with a blank line after them; empty if there are none.
std::string render_likely_moves(const Plan& plan);

}  // namespace pravo::runtime
