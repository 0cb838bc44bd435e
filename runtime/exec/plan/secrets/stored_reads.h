// Keeps the sensitive outputs of other states out of plans and states, unless the configuration reads them.
#pragma once

#include "runtime/exec/core/run_context.h"
#include "runtime/provider/provider.h"

namespace pravo::runtime {

// For the record of a data source that this run has just read. It must still have its credentials.
void drop_unread_secrets(const RunContext& context, provider::Registry& providers, const ResourceAddress& reader,
                         InstanceObject& record);
// The same for all records and changes of a finished plan.
void drop_unread_secrets(const RunContext& context, provider::Registry& providers, Plan& plan);

}  // namespace pravo::runtime
