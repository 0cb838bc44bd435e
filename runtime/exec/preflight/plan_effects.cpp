#include "runtime/exec/preflight/plan_effects.h"

#include <algorithm>
#include <array>
#include <utility>

#include <llvm/ADT/StringRef.h>

#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"

namespace pravo::preflight {

namespace {

using runtime::Action;

// Attributes that are equal for one object, however its name was spelled.
constexpr std::array<std::string_view, 3> kIdAttributes = {"id", "arn", "self_link"};

std::vector<std::string> id_keys(const BoundRule& rule, const Value& object) {
  std::vector<std::string> keys;
  for (const std::string_view name : kIdAttributes) {
    const Value* id = object.is_compound() ? object.find(name) : nullptr;
    if (id != nullptr && id->kind() == ValueKind::String && !id->as_string().empty())
      keys.push_back(rule->name + "#" + std::string(id->as_string()));
  }
  return keys;
}

bool lists_dependency(const runtime::DependencyList& list, const std::string& address) {
  return list && std::ranges::any_of(*list, [&](const Str& name) { return name.view() == address; });
}

}  // namespace

void PlanEffects::index_claims() {
  if (std::exchange(has_claims_, true)) return;
  for (const Change& change : plan_.changes) {
    if (!change.before.is_compound() || change.action == Action::Forget) continue;
    const TypeRules& rules = rules_of_(change);
    if (rules.unique() == nullptr) continue;
    const std::optional<Claim> before = claim_of_existing(rules, change.before);
    bool releases = is_destroy(change.action);
    if (change.action == Action::Update) {
      const std::optional<Claim> after = claim_of_existing(rules, change.after);
      releases = before && (!after || after->key != before->key || after->location != before->location);
    }
    const Holder holder{&change, before ? before->location : std::string()};
    if (!releases) {
      if (before) kept_.emplace(before->key, holder);
      continue;
    }
    if (before) released_.emplace(llvm::StringRef(before->key).lower(), holder);
    for (std::string& key : id_keys(*rules.unique(), change.before)) released_.emplace(std::move(key), holder);
  }
}

const PlanEffects::Change* PlanEffects::keeper(const Claim& claim, passes::ConfigIndex config) {
  index_claims();
  for (auto [at, end] = kept_.equal_range(claim.key); at != end; ++at)
    if (at->second.location == claim.location && at->second.change->provider == order_.configs[config].recorded &&
        at->second.change->provider_key == order_.configs[config].key)
      return at->second.change;
  return nullptr;
}

std::vector<const PlanEffects::Change*> PlanEffects::releasers(const BoundRule& rule, const Claim& claim,
                                                               const Value& found) {
  index_claims();
  std::vector<const Change*> out;
  std::vector<std::string> keys = id_keys(rule, found);
  keys.push_back(llvm::StringRef(claim.key).lower());
  for (const std::string& key : keys)
    for (auto [at, end] = released_.equal_range(key); at != end; ++at)
      if (const Holder& holder = at->second;
          holder.location.empty() || claim.location.empty() || holder.location == claim.location)
        out.push_back(holder.change);
  std::ranges::sort(out, [](const Change* a, const Change* b) { return a->address < b->address; });
  return out;
}

// The rules of docs/internals/planning.md, "Order of operations".
bool PlanEffects::frees_first(const Change& releaser, const Change& create, passes::NodeIndex node) {
  // The apply orders these two, or report_late_handovers refuses the plan.
  if (&releaser != &create && releaser.provider == create.provider && releaser.provider_key == create.provider_key) {
    const std::optional<Claim> freed = claim_of_existing(rules_of_(releaser), releaser.before);
    const std::optional<Claim> taken = claim_of_existing(rules_of_(create), create.after);
    if (freed && taken && freed->key == taken->key && freed->location == taken->location) return true;
  }
  const runtime::InstanceObject* object = prior_object(plan_, releaser);
  if (releaser.action == Action::CreateThenDelete || !releaser.deposed.empty() ||
      (releaser.action == Action::Delete && object != nullptr && object->create_before_destroy))
    return false;
  if (&releaser == &create) return true;
  const ResourceAddress& other = releaser.address.resource;
  if (traits_of(plan_.addresses()).path_addresses && superseded_path(other.name) == create.address.resource.name)
    return true;
  if (other.static_text() == create.address.resource.static_text()) return false;
  if (lists_dependency(dependencies_.of(node), other.static_text())) return true;
  return releaser.action != Action::Update && object != nullptr &&
         lists_dependency(object->dependencies, create.address.resource.static_text());
}

void PlanEffects::propagate(std::vector<passes::NodeIndex> sources, bool Upstream::*flag) {
  while (!sources.empty()) {
    const passes::NodeIndex node = sources.back();
    sources.pop_back();
    for (const passes::NodeIndex next : order_.graph[node].needed_by)
      if (!std::exchange(upstream_[next].*flag, true)) sources.push_back(next);
  }
}

const PlanEffects::Upstream& PlanEffects::upstream(passes::NodeIndex node) {
  if (upstream_.empty()) {
    upstream_.resize(order_.graph.size());
    std::vector<passes::NodeIndex> changing;
    std::vector<passes::NodeIndex> removing;
    for (const Change& change : plan_.changes) {
      if (change.action == Action::NoOp || change.action == Action::Forget) continue;
      const passes::NodeIndex source = order_.graph.find(change.address.resource.static_text());
      if (source == passes::kNoNode) continue;
      changing.push_back(source);
      if (is_destroy(change.action) ||
          (change.action == Action::Create && !order_.graph.info(source).provisioners.empty()))
        removing.push_back(source);
    }
    propagate(std::move(changing), &Upstream::changes);
    propagate(std::move(removing), &Upstream::removes);
  }
  return upstream_[node];
}

void PlanEffects::index_attributes() {
  if (std::exchange(has_attributes_, true)) return;
  for (const Change& change : plan_.changes) {
    if (!change.after.is_compound()) continue;
    for (size_t i = 0; i < change.after.length(); ++i) {
      const Value& value = change.after.element(i);
      if (value.kind() != ValueKind::String) continue;
      if (change.after.key(i).view() == "id") ids_.insert(value.as_string());
      if (change.action != Action::NoOp && change.action != Action::Read)
        pending_attributes_[value.as_string()].push_back({&change, change.after.key(i).view()});
    }
  }
}

bool PlanEffects::is_managed_id(const Value& value) {
  index_attributes();
  return value.kind() == ValueKind::String && ids_.contains(value.as_string());
}

bool PlanEffects::may_create(const BoundRule& rule, const Value& value, passes::NodeIndex node) {
  index_attributes();
  if (value.kind() != ValueKind::String) return false;
  const auto found = pending_attributes_.find(value.as_string());
  if (found == pending_attributes_.end()) return false;
  return std::ranges::any_of(found->second, [&](const Attribute& attribute) {
    const std::string& type = attribute.change->address.resource.type;
    const bool only_refers = std::ranges::any_of(rule->targets, [&](const RuleTarget& target) {
      return target.type == type && target.path[0] == attribute.name;
    });
    if (only_refers) return false;
    // A dependency may grant access to what exists already, as to an image of another account.
    if (rule->preexisting)
      return lists_dependency(dependencies_.of(node), attribute.change->address.resource.static_text());
    return type == rule->data || follows_changes(node);
  });
}

bool PlanEffects::follows_sharing(const Change& change, passes::NodeIndex node) {
  const std::string_view source =
      std::string_view(change.address.resource.type).substr(0, change.address.resource.type.find('_'));
  return std::ranges::any_of(plan_.changes, [&](const Change& other) {
    const ResourceAddress& resource = other.address.resource;
    return other.action != Action::NoOp && other.action != Action::Read && resource.type.starts_with(source) &&
           (other.provider != change.provider || other.provider_key != change.provider_key ||
            resource.type.ends_with("_accepter")) &&
           lists_dependency(dependencies_.of(node), resource.static_text());
  });
}

}  // namespace pravo::preflight
