#include "runtime/exec/guards/side_effects.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/program/language_traits.h"
#include "runtime/exec/guards/lost_addresses.h"
#include "runtime/exec/guards/renames.h"
#include "runtime/exec/guards/stakes.h"
#include "runtime/exec/plan/causes/causes.h"
#include "runtime/plan/object_name.h"

namespace pravo::runtime {

namespace {

// Its only purpose is to replace the object.
bool is_trigger_argument(const Path& path) {
  const std::string_view name = path.empty() ? "" : path[0].name.view();
  return name == "keepers" || name == "rotate_when_changed" || name.find("trigger") != std::string_view::npos;
}

// The keys of its block or of a module around it are of another kind.
bool has_other_repetition(const FinishedPlan& with, const InstanceChange& destroy) {
  return destroy.reason == ActionReason::DeleteBecauseWrongRepetition ||
         std::ranges::any_of(modules_around(with, destroy.address.resource),
                             [](const CalledModule& module) { return module.step.key.kind != module.keys; });
}

InstanceKey outermost_key(const InstanceAddress& address) {
  for (const ModulePath::Step& step : address.resource.module->steps())
    if (!step.key.is_none()) return step.key;
  return address.key;
}

bool has_moved_into_or_out_of_module(const ResourceAddress& old, const ResourceAddress& now) {
  const std::string a = old.module->static_text() + '.';
  const std::string b = now.module->static_text() + '.';
  return old.name == now.name &&
         (old.module->is_root() || now.module->is_root() || a.starts_with(b) || b.starts_with(a));
}

// No block of the state is declared, and renames explain few of them. A root with one small service may just get
// another.
bool has_foreign_state(const FinishedPlan& with) {
  std::set<std::string> blocks;
  std::set<std::string_view> old_types;
  std::set<std::string_view> new_types;
  for (const InstanceChange& change : with.plan.changes) {
    if (change.address.resource.mode != ResourceMode::Managed) continue;
    (change.action == Action::Create ? new_types : old_types).insert(change.address.resource.type);
    if (change.action == Action::Create) continue;
    if (!can_move(change) || declared_block(with.graph, change.address.resource) != kNoNode) return false;
    blocks.insert(change.address.resource.static_text());
  }
  const size_t all = blocks.size();
  for (const Rename& rename : with.renames) blocks.erase(rename.destroy->address.resource.static_text());
  const size_t fewest = std::ranges::includes(new_types, old_types) ? 4 : 2;
  return !new_types.empty() && blocks.size() >= fewest && 2 * blocks.size() > all;
}

}  // namespace

SideEffects::SideEffects(const FinishedPlan& with) : with_(with) {
  if (with.plan.mode != PlanMode::Normal) return;
  is_foreign_ = !with.plan.partial() && has_foreign_state(with);
  const auto dependencies_of = [&](const InstanceChange& change) {
    const InstanceObject* record = prior_object(with.plan, change);
    return record != nullptr && record->dependencies ? std::span<const Str>(*record->dependencies)
                                                     : std::span<const Str>();
  };
  std::set<const InstanceChange*> explained;
  for (const Rename& rename : with.renames) explained.insert(rename.create);
  for (const InstanceChange& change : with.plan.changes) {
    BlockChanges& counts = blocks_[change.address.resource.static_text()];
    if (change.action == Action::Delete)
      counts.dropped.insert(outermost_key(change.address));
    else
      ++(change.action == Action::Create ? counts.created : counts.kept);
    if (change.action == Action::Update || is_replace(change.action)) {
      for (const Str& dependency : dependencies_of(change))
        users_[dependency.view()].insert(declared_block(with.graph, change.address.resource));
      if (const std::string_view name = conventional_name(change.after); name != conventional_name(change.before))
        counts.new_names.insert(name);
    }
    if (can_move(change) && declared_block(with.graph, change.address.resource) == kNoNode)
      gone_types_.insert(change.address.resource.type);
    if (change.action == Action::Create && !explained.contains(&change)) {
      const StateResource* earlier = with.plan.prior.find(change.address.resource);
      if (earlier == nullptr || earlier->instances.empty()) new_block_creates_.emplace(name_scope(change), &change);
    }
  }
  for (const InstanceChange& change : with.plan.changes) {
    const std::string_view name = change.action == Action::Delete ? conventional_name(change.before) : "";
    if (!name.empty() && blocks_[change.address.resource.static_text()].new_names.contains(name))
      for (const Str& dependency : dependencies_of(change))
        shifted_users_.emplace(std::pair(dependency.view(), change.address.key), &change);
  }
}

std::optional<SideEffect> SideEffects::of(const InstanceChange& destroy) const {
  if (with_.plan.mode != PlanMode::Normal || !destroy.deposed.empty()) return std::nullopt;
  if (const std::set<std::string> lost = fallen_back(destroy); !lost.empty()) {
    // A replacement may as well come from an edit beside the variable.
    const bool is_replaced = is_replace(destroy.action);
    return SideEffect{is_replaced ? unset_text(lost) : "",
                      fmt::format("to keep the object, {}set {}; a `-var-file` may be missing, since the state does "
                                  "not record that the last apply used the default",
                                  is_replaced ? "undo the edit that replaces it, or " : "", fmt::join(lost, ", "))};
  }
  if (is_replace(destroy.action)) return of_replacement(destroy);
  if (has_other_repetition(with_, destroy))
    return SideEffect{"", fmt::format("to keep the object, {} to its new key",
                                      traits_of(destroy.address.resource).words.move_advice)};
  if (!with_.options.dropped_tag.empty())
    return SideEffect{fmt::format("the last apply had the tag `{}`", with_.options.dropped_tag),
                      "to keep the object, pass that tag with `-t`"};
  return declared_block(with_.graph, destroy.address.resource) == kNoNode ? of_undeclared(destroy)
                                                                          : of_dropped_key(destroy);
}

std::optional<SideEffect> SideEffects::of_replacement(const InstanceChange& destroy) const {
  const auto origin = with_.plan.origins.find(destroy.address);
  const bool is_triggered = destroy.reason != ActionReason::ReplaceBecauseCannotUpdate ||
                            std::ranges::any_of(destroy.replace_paths, is_trigger_argument);
  if (origin != with_.plan.origins.end())
    for (const auto& [address, action] : origin->second.upstream) {
      if (is_triggered && action == Action::Create && has_predecessor(address))
        return SideEffect{fmt::format("its trigger `{}` seems only to have a new address", address.to_string()),
                          fmt::format("to keep the object, look up the trigger's earlier address, and {}",
                                      traits_of(address.resource).words.move_advice)};
      // With `ignore_changes`, the next plan would look for the object in the old place.
      if (!is_triggered && action == Action::Update)
        return SideEffect{"", fmt::format("to keep the object, undo the change of `{}`; if the object moves with that "
                                          "one, forget it before the apply, and import it afterwards",
                                          address.to_string())};
    }
  if (is_triggered) return std::nullopt;
  return SideEffect{"", "to keep the object, restore or ignore the arguments that force the replacement"};
}

// The create has a new block, and a block of its type is gone.
bool SideEffects::has_predecessor(const InstanceAddress& created) const {
  const StateResource* earlier = with_.plan.prior.find(created.resource);
  return (earlier == nullptr || earlier->instances.empty()) && gone_types_.contains(created.resource.type);
}

std::optional<SideEffect> SideEffects::of_dropped_key(const InstanceChange& destroy) const {
  const std::string block = destroy.address.resource.static_text();
  const std::string_view move = traits_of(destroy.address.resource).words.move_advice;
  if (const auto user = shifted_users_.find({block, destroy.address.key});
      user != shifted_users_.end() && !destroy.address.key.is_none())
    return SideEffect{fmt::format("its user `{}` only gets another key", user->second->address.to_string()),
                      fmt::format("to keep the object, restore the keys, or {} together with its user", move)};
  const BlockChanges& counts = blocks_.at(block);
  if (counts.kept > 0 || counts.dropped.size() < 2 || with_.plan.partial()) return std::nullopt;
  if (counts.created > 0)
    return SideEffect{"every key of its block changes",
                      fmt::format("check the inputs; to keep the object, {} to its new key", move)};
  const auto origin = with_.plan.origins.find(destroy.address);
  if (origin == with_.plan.origins.end() || !origin->second.comes_from_outside) return std::nullopt;
  return SideEffect{"files or data sources no longer give its block any key", "check those files and data sources"};
}

std::optional<SideEffect> SideEffects::of_undeclared(const InstanceChange& destroy) const {
  const std::string to_move =
      fmt::format("to keep the object, {}", traits_of(destroy.address.resource).words.move_advice);
  for (const CalledModule& module : modules_around(with_, destroy.address.resource))
    if (module.call->remote)
      return SideEffect{fmt::format("this version of `{}` no longer declares it", module.text()),
                        to_move + ", or keep the earlier version of the module"};
  if (const InstanceChange* create = likely_successor(destroy))
    return SideEffect{fmt::format("`{}` may be this object at a new address", create->address.to_string()), to_move};
  if (is_foreign_)
    return SideEffect{"the configuration declares nothing that is in this state",
                      "check the backend and the workspace, since the state may be that of another root"};
  return std::nullopt;
}

// Without a record, as after an apply of Terraform, each variable that is not set may have been set then.
std::set<std::string> SideEffects::fallen_back(const InstanceChange& destroy) const {
  const auto origin = with_.plan.origins.find(destroy.address);
  if (origin == with_.plan.origins.end()) return {};
  std::set<std::string> out = origin->second.unset;
  for (const std::string& name : with_.plan.prior.applies.defaulted)
    out.erase(fmt::format("`{}`", with_.plan.addresses().named(NameKind::Variable, name)));
  return out;
}

bool SideEffects::has_switching_user(const InstanceChange& destroy, const InstanceChange& create) const {
  const auto users = users_.find(destroy.address.resource.static_text());
  const NodeIndex block = declared_block(with_.graph, create.address.resource);
  return users != users_.end() && block != kNoNode && std::ranges::any_of(users->second, [&](NodeIndex user) {
           return user != kNoNode && with_.graph.depends_on(user, block);
         });
}

// A rename that also edits an argument. Unless a user links them, another name tells two objects apart.
const InstanceChange* SideEffects::likely_successor(const InstanceChange& destroy) const {
  constexpr size_t kMostCompared = 100;
  preflight::ObjectIdentifier identifier = with_.identifier();
  auto [at, end] = new_block_creates_.equal_range(name_scope(destroy));
  if (at == end) return nullptr;
  const preflight::ObjectKeys old = identifier.before(destroy);
  const std::vector<std::string_view> old_texts = required_texts(old);
  for (size_t tried = 0; at != end && tried < kMostCompared; ++at, ++tried) {
    const InstanceChange& create = *at->second;
    if (has_moved_into_or_out_of_module(destroy.address.resource, create.address.resource) ||
        has_switching_user(destroy, create))
      return &create;
    const preflight::ObjectKeys keys = identifier.after(create);
    const std::vector<std::string_view> texts = required_texts(keys);
    const bool has_its_name = !old.name.empty() && old.name == keys.name;
    if (old.is_remote && !have_other_names(old, keys) && (has_its_name || texts.empty() || texts == old_texts))
      return &create;
  }
  return nullptr;
}

std::optional<std::set<std::string>> variables_to_record(const FinishedPlan& with) {
  const Plan& plan = with.plan;
  if (plan.mode == PlanMode::RefreshOnly) return std::nullopt;
  std::set<std::string> out;
  for (const VariableInfo& variable : with.context.program.body(ModuleId(0)).variables) {
    const std::string name(with.context.program.text(variable.name));
    // The objects that a partial plan leaves out are as the earlier values have made them.
    if (std::ranges::count(with.context.variables, variable.name, &RootVariable::name) == 0 &&
        (!plan.partial() || plan.prior.applies.defaulted.contains(name)))
      out.insert(name);
  }
  Stakes stakes(with);
  const auto keeps_data = [&](const InstanceChange& change) {
    return !change.after.is_null() && change.address.resource.mode == ResourceMode::Managed &&
           is_lasting(stakes.of_type(change.provider, change.address.resource.type));
  };
  if (!out.empty() && !plan.partial() && std::ranges::none_of(plan.changes, keeps_data)) out.clear();
  if (out == plan.prior.applies.defaulted) return std::nullopt;
  return out;
}

}  // namespace pravo::runtime
