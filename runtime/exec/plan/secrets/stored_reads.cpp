#include "runtime/exec/plan/secrets/stored_reads.h"

#include "runtime/builtin/terraform/sensitive_outputs.h"
#include "runtime/exec/core/selected_outputs.h"

namespace pravo::runtime {

void drop_unread_secrets(const RunContext& context, provider::Registry& providers, const ResourceAddress& reader,
                         InstanceObject& record) {
  // The assertions of a test may read any output.
  if (reader.type != "terraform_remote_state" || !record.value || !record.value->is_wholly_known() ||
      context.test != nullptr)
    return;
  builtin::OtherStates* states = builtin::other_states_of(providers);
  const auto state = states == nullptr ? nullptr : states->find(record.value->without_deep_marks());
  if (state == nullptr || state->error) return;
  std::optional<SelectedOutputs> selected;
  record.value = builtin::without_unread_secrets(*record.value, *state, [&](std::string_view name) {
    if (!selected) selected = selected_outputs(*context.order, reader);
    return selected->may_include(name);
  });
  record.hidden = builtin::record_of_sensitive_outputs(*record.value, *state);
}

void drop_unread_secrets(const RunContext& context, provider::Registry& providers, Plan& plan) {
  plan.prior.for_each([&](StateResource& resource) {
    for (StateInstance& instance : resource.instances)
      if (instance.current) drop_unread_secrets(context, providers, resource.address, *instance.current);
  });
  // A data source in a `check` block has been read, and is read again.
  for (InstanceChange& change : plan.changes) {
    if (change.action != Action::Read) continue;
    InstanceObject read;
    read.value = change.after;
    drop_unread_secrets(context, providers, change.address.resource, read);
    change.after = *read.value;
  }
}

}  // namespace pravo::runtime
