// Finds the generated ephemeral secrets that a plan writes to only some of their recipients.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// The ephemeral resources that generate the values of a managed resource's write-only arguments. With `change`, only
// of the arguments that it sends.
std::set<NodeIndex> generators_of(NodeIndex resource, Order& order, provider::Registry& providers,
                                  const InstanceChange* change = nullptr);

// Fills in Plan::ephemeral_inputs. The walk must still have its values.
void trace_ephemeral_inputs(const PlanParts& parts, Plan& plan);

// Each run generates another value, and nothing stores it, so the other recipients keep one that no longer matches.
void refuse_diverging_secrets(const Plan& plan, Order& order, provider::Registry& providers, Diagnostics& diags);
// The same for a plan that was accepted. After a failed apply, `applied` is its state and `diags` has its errors.
void warn_of_diverging_secrets(const Plan& plan, Order& order, provider::Registry& providers, Diagnostics& diags,
                               const State* applied = nullptr);

}  // namespace pravo::runtime
