#include "runtime/exec/plan/rereads.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "runtime/exec/core/data_types.h"
#include "runtime/exec/core/value_tracer.h"

namespace pravo::runtime {

namespace {

class RereadSearch {
 public:
  RereadSearch(const PlanParts& parts, Plan& plan) : with_(parts), plan_(plan) {}

  void run() {
    std::set<std::pair<std::string_view, std::string_view>> deleted;
    for (const InstanceChange& change : plan_.changes)
      if (change.action == Action::Delete) deleted.emplace(change.provider, change.address.resource.type);
    // A renamed block replaces its object too, at another address.
    for (InstanceChange& change : plan_.changes)
      if (change.action == Action::DeleteThenCreate ||
          (change.action == Action::Create && deleted.contains({change.provider, change.address.resource.type})))
        if (const std::optional<Placed> one = place(change); one && one->is_remote) add_replacement(*one);
    if (parents_.empty()) return;
    std::vector<Placed> dependents;
    for (InstanceChange& change : plan_.changes)
      if (const std::optional<Placed> one = place(change);
          one && upstream_.contains(one->node) &&
          (!one->is_remote || change.action == Action::NoOp || change.action == Action::Update))
        dependents.push_back(*one);
    std::ranges::stable_sort(dependents, {}, [&](const Placed& one) { return with_.graph.rank(one.node); });
    for (const Placed& one : dependents) add_dependent(one);
  }

 private:
  // Both keep the search and the plan linear where each instance refers to all instances of a block.
  static constexpr size_t kMostSteps = 2000;
  static constexpr size_t kMostReplacements = 8;

  struct Placed {
    InstanceChange* change;
    ValueRef instance;
    NodeIndex node;
    bool is_remote;  // else it only passes values and order on, as a `time_sleep` or a data source does
  };

  std::optional<Placed> place(InstanceChange& change) const {
    const ValueRef instance = find_in_walk(with_.interpreter, with_.graph, change.address).instance;
    if (instance.module == nullptr || !change.deposed.empty()) return std::nullopt;
    const NodeIndex node = with_.walk.node(*instance.module, instance.instruction().payload);
    const std::string& provider = with_.graph.info(node).provider_address;
    return Placed{&change, instance, node,
                  change.address.resource.mode == ResourceMode::Managed && !is_safe_to_create_twice(provider) &&
                      with_.registry.unconfigured(provider)->has_objects()};
  }

  void add_replacement(const Placed& replaced) {
    const Reread& reread = parents_[replaced.instance.key()] = {{replaced.change->address.to_string()}};
    for (std::vector<NodeIndex> todo{replaced.node}; !todo.empty();) {
      const NodeIndex n = todo.back();
      todo.pop_back();
      if (upstream_.emplace(n, &reread).second) todo.append_range(with_.graph[n].needed_by);
    }
  }

  // Of the instances that its arguments or its `depends_on` name.
  std::vector<const Reread*> parents_of(const Placed& dependent) {
    if (too_wide_.contains(dependent.node)) return {upstream_.at(dependent.node)};
    const ResourceInfo& info = with_.graph.info(dependent.node);
    const ModuleBody& body = dependent.instance.module->body();
    std::vector<InstId> values{body.operand(info.inst, 0)};
    for (const InstId named : info.after)
      if (const Inst& inst = body.inst(named); inst.kind == OpKind::Resource || inst.kind == OpKind::Collect)
        values.push_back(inst.kind == OpKind::Resource && inst.domain.valid() ? body.resources[inst.payload].collect
                                                                              : named);
    std::vector<const Reread*> out;
    ValueTracer tracer(with_.interpreter, kMostSteps);
    for (const InstId value : values) {
      tracer.trace({dependent.instance.module, value, dependent.instance.row}, {},
                   [&](const ValueTracer::Step& source) {
                     if (const auto found = parents_.find(source.value.key()); found != parents_.end())
                       out.push_back(&found->second);
                   });
      if (tracer.reached_limit()) too_wide_.insert(dependent.node);
    }
    if (too_wide_.contains(dependent.node)) out.push_back(upstream_.at(dependent.node));
    return out;
  }

  void add_dependent(const Placed& dependent) {
    std::set<std::string> direct;
    std::set<std::string> indirect;
    for (const Reread* parent : parents_of(dependent))
      (parent->is_indirect ? indirect : direct).insert_range(parent->after);
    Reread reread{
        .after = {std::from_range, (direct.empty() ? indirect : direct) | std::views::take(kMostReplacements)},
        .is_indirect = direct.empty()};
    if (reread.empty()) return;
    parents_[dependent.instance.key()] = {reread.after, reread.is_indirect || dependent.is_remote};
    if (!dependent.is_remote) return;
    const auto is_confirmed = [&](const std::string& replaced) {
      const std::optional<InstanceAddress> address = plan_.addresses().parse_instance(replaced);
      return address && plan_.policy.confirms(*address);
    };
    const Stake stake = stake_of_type(dependent.change->address.resource.type,
                                      &with_.walk.schema(with_.graph.info(dependent.node))->block, plan_.policy);
    reread.holds_data = is_lasting(stake) && std::ranges::none_of(reread.after, is_confirmed);
    dependent.change->reread = std::move(reread);
  }

  const PlanParts& with_;
  Plan& plan_;
  std::map<ValueRef::Key, Reread> parents_;      // what each gives to an instance that refers to it
  std::map<NodeIndex, const Reread*> upstream_;  // that of a replacement on which the node depends
  std::set<NodeIndex> too_wide_;
};

}  // namespace

void plan_rereads(const PlanParts& parts, Plan& plan) {
  if (plan.mode == PlanMode::Normal && parts.context.test == nullptr) RereadSearch(parts, plan).run();
}

}  // namespace pravo::runtime
