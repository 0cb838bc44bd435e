// The action invocations of a plan, as text and as JSON.
#pragma once

#include <span>
#include <string>

#include "runtime/show/json_parts.h"
#include "runtime/show/show.h"

namespace pravo::runtime {

// The `action` block with its arguments.
std::string invocation_block(const PublishedPlan& plan, const ActionInvocation& invocation,
                             const RenderOptions& options);
// What follows the change of a resource instance. `sequence` is its element of group_by_resource().
std::string render_triggered(const PublishedPlan& plan, std::span<const ActionInvocation* const> sequence,
                             const RenderOptions& options);
// Those of -invoke; empty for any other plan.
std::string render_invoked(const PublishedPlan& plan, const RenderOptions& options);
// "before a.b is created", or "as requested with -invoke".
std::string invocation_reason(const ActionInvocation& invocation);

// The member `action_invocations`, unless there are none.
void write_invocations(JsonWriter& w, std::span<const ActionInvocation> invocations);

}  // namespace pravo::runtime
