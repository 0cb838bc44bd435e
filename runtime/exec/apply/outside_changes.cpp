#include "runtime/exec/apply/outside_changes.h"

#include <algorithm>

#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/plan/equivalence.h"

namespace pravo::runtime {

namespace {

bool is_read_first(const InstanceChange& change) { return !change.reread.empty() && !change.reread.is_indirect; }

// Configures providers as a destroy does, so that it waits for no change.
class OutsideChangesWalk : public Walk {
 public:
  OutsideChangesWalk(const RunContext& context, provider::Registry& providers, Diagnostics& diags, const Plan& plan)
      : Walk(context, providers, diags, plan, WalkKind::Apply), plan_(plan) {}

  ObjectsByAddress read() && {
    std::vector<ProviderUse> held;
    for (const InstanceChange& change : plan_.changes) {
      if (!is_read_first(change)) continue;
      const NodeIndex block = declared_block(graph_, change.address.resource);
      if (block == kNoNode) continue;
      const ProviderUse use = held.emplace_back(configs_.instance(config_of(block), change.provider_key), true);
      providers_.hold(use);
      tasks_.spawn([this, &change, block, use](TaskId task) { return read_one(task, change, graph_.info(block), use); },
                   0);
    }
    scheduler_.run();
    for (const ProviderUse use : held) providers_.release(use);
    scheduler_.run();
    end();
    return std::move(found_);
  }

 private:
  Step<> read_one(TaskId task, const InstanceChange& change, const ResourceInfo& info, ProviderUse use) {
    if (context_.stopping()) return Halt::Failed;
    provider::Provider* provider = PRAVO_AWAIT(provider_for(task, use));
    RefreshInput input;
    input.type = change.address.resource.type;
    input.schema = schema(info);
    input.recorded = prior_object(plan_, change);
    input.provider_meta = metas_.find(change.address.resource, info.provider_address);
    const auto read = std::make_shared<RefreshOutput>();
    call(
        *provider, [provider, input, read] { *read = refresh_object(*provider, input); },
        [this, &change, read] {
          if (!read->failed && !equivalent(read->current, change.before)) found_[change.address] = read->current;
        });
    return {};
  }

  const Plan& plan_;
  ObjectsByAddress found_;
};

}  // namespace

ObjectsByAddress read_outside_changes(const RunContext& context, provider::Registry& providers, const Plan& plan) {
  if (std::ranges::none_of(plan.changes, is_read_first)) return {};
  RunContext quiet = context;
  quiet.observer = nullptr;
  Diagnostics repeated_by_apply;
  return OutsideChangesWalk(quiet, providers, repeated_by_apply, plan).read();
}

}  // namespace pravo::runtime
