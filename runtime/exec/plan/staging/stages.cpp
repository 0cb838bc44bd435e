#include "runtime/exec/plan/staging/stages.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/staging.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/deferred_part.h"
#include "runtime/exec/plan/parts/triggers.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/exec/plan/staging/endangered_objects.h"
#include "runtime/exec/plan/staging/existing_objects.h"
#include "runtime/exec/plan/staging/required_changes.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

class Companions {
 public:
  Companions(const Round& round, Diagnostics& diags)
      : round_(round),
        order_(round.order),
        graph_(round.order.graph),
        providers_(round.providers),
        plan_(round.plan),
        part_(round.order, round.plan.deferrals),
        diags_(diags),
        required_(required_changes(round)) {
    for (size_t i = 0; i < required_.size(); ++i)
      if (required_[i]) required_blocks_.insert(declared_block(graph_, plan_.changes[i].address.resource));
  }

  std::vector<Obstacle> find() {
    // These only put changes in a safer order, and a preview should show all that it can.
    if (!round_.is_preview) {
      add_uncertain_replacements();
      if (!found_.empty()) return std::move(found_);
      found_ = protect_existing_objects(round_, required_, diags_);
      add_volatile_blocks();
    }
    if (!found_.empty() || round_.has_conflicts || diags_.has_errors()) return std::move(found_);
    add_recipients();
    add_triggers();
    return std::move(found_);
  }

 private:
  void add(NodeIndex resource, std::string why) { found_.push_back({.resource = resource, .why = std::move(why)}); }
  void add_uncertain_replacements();
  void add_recipients();
  void add_volatile_blocks();
  void add_triggers();

  const Round& round_;
  Order& order_;
  const DependencyGraph& graph_;
  provider::Registry& providers_;
  const Plan& plan_;
  const DeferredPart part_;
  Diagnostics& diags_;
  const std::vector<bool> required_;
  std::set<NodeIndex> required_blocks_;
  std::vector<Obstacle> found_;
};

// Another round follows anyway, and it may find that the value is the same.
void Companions::add_uncertain_replacements() {
  std::set<NodeIndex> uncertain;
  std::set<NodeIndex> changed;
  std::set<NodeIndex> destroyed_first;
  for (const InstanceChange& change : plan_.changes) {
    const NodeIndex n = declared_block(graph_, change.address.resource);
    if (n == kNoNode || change.action == Action::NoOp || change.action == Action::Read) continue;
    if (change.action == Action::DeleteThenCreate && round_.has_effects(n)) destroyed_first.insert(n);
    if (is_replace(change.action) && is_forced_by_unknowns(change)) uncertain.insert(n);
    if (!change.after.is_null()) changed.insert(n);
  }
  for (const NodeIndex n : uncertain) {
    const auto is_dependency = [&](NodeIndex other) { return other != n && graph_.depends_on(n, other); };
    // An API or a provisioner may need the dependent destroyed before its dependency is.
    const bool goes_first = round_.has_effects(n) && std::ranges::any_of(destroyed_first, is_dependency);
    if (!goes_first && std::ranges::any_of(changed, is_dependency))
      add(n, "a value that is known only after apply decides whether it is replaced");
  }
}

// Each round generates another secret.
void Companions::add_recipients() {
  std::map<NodeIndex, NodeIndex> later;  // by generator, a deferred recipient
  for (NodeIndex n = 0; order_.uses.any() && n < graph_.size() && graph_[n].is_resource(); ++n)
    if (part_.touches(n) && graph_.info(n).mode == ResourceMode::Managed)
      for (const NodeIndex generator : generators_of(n, order_, providers_)) later.emplace(generator, n);
  if (later.empty()) return;
  std::map<NodeIndex, std::set<NodeIndex>> now;  // by recipient, the generators of what it is sent
  for (const InstanceChange& change : plan_.changes)
    if (const NodeIndex n = declared_block(graph_, change.address.resource); n != kNoNode)
      now[n].merge(generators_of(n, order_, providers_, &change));
  for (const auto& [recipient, generators] : now) {
    for (const NodeIndex generator : generators) {
      const auto other = later.find(generator);
      if (other == later.end()) continue;
      const std::string secret = graph_.address(generator);
      if (!round_.awaits(recipient))
        add(recipient,
            fmt::format("it must get the same value of `{}` as `{}`", secret, graph_.address(other->second)));
      else
        diags_
            .emit(graph_.info(generator).range, diag::DeferralRefused, graph_.address(other->second),
                  fmt::format("it must get the same value of `{}` as `{}`, which has to be applied first", secret,
                              graph_.address(recipient)))
            .help("each round generates another value; store it once, and read it back with an ephemeral resource");
    }
  }
}

// It would change again in the next round, and its provisioners would run twice.
void Companions::add_volatile_blocks() {
  for (const NodeIndex n : round_.volatile_blocks)
    if (!required_blocks_.contains(n))
      add(n, "its arguments differ in every plan, so it is applied once, in the last round");
}

// Only within one round does a trigger outlast a failure or a kill.
void Companions::add_triggers() {
  std::set<NodeIndex> changed;
  for (const InstanceChange& change : plan_.changes)
    if (change.action == Action::Update || is_replace(change.action))
      changed.insert(declared_block(graph_, change.address.resource));
  for (const StateResource* resource : plan_.prior.address_order()) {
    const NodeIndex n = declared_block(graph_, resource->address);
    if (n == kNoNode || !part_.touches(n) || resource->instances.empty()) continue;
    for (const uint32_t named : triggering_resources(order_.modules.body(graph_[n].module), graph_.info(n)))
      if (const NodeIndex trigger = graph_.resource(graph_[n].module, named);
          changed.contains(trigger) && !required_blocks_.contains(trigger))
        add(trigger, fmt::format("its change may replace `{}`", graph_.address(n)));
  }
}

}  // namespace

bool is_forced_by_unknowns(const InstanceChange& change) {
  const auto is_unknown = [&](const Path& path) {
    const Value* after = follow_path(change.after, path);
    return after != nullptr ? !after->is_wholly_known() : !change.after.is_wholly_known();
  };
  return change.reason == ActionReason::ReplaceBecauseCannotUpdate &&
         std::ranges::all_of(change.replace_paths, is_unknown);
}

Stages assign_stages(const Round& round) {
  Stages out;
  refuse_replacements_under_protected(round, out.findings);
  out.later = Companions(round, out.findings).find();
  return out;
}

}  // namespace pravo::runtime
