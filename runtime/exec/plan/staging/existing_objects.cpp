#include "runtime/exec/plan/staging/existing_objects.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "ir/diagnostics/staging.h"
#include "ir/program/language_traits.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/deferred_part.h"
#include "runtime/exec/plan/parts/dependents.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/rules.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// Unlike a `Name` tag or a parent's id, such a name tells objects apart.
bool has_name_attribute(const Value& object) {
  const std::string_view name = own_name(object);
  return !name.empty() && std::ranges::any_of(object.elements(), [&](const Value& attribute) {
    return attribute.kind() == ValueKind::String && attribute.as_string() == name;
  });
}

class ExistingObjects {
 public:
  ExistingObjects(const Round& round, const std::vector<bool>& required, Diagnostics& diags)
      : round_(round), graph_(round.order.graph), plan_(round.plan), diags_(diags), required_(required) {}

  std::vector<Obstacle> protect() {
    note_deferred_objects();
    for (size_t i = 0; i < plan_.changes.size(); ++i)
      if (!required_[i]) postpone_change_of_existing(plan_.changes[i]);
    for (size_t i = 0; i < plan_.changes.size(); ++i)
      required_[i] ? report_conflicts(plan_.changes[i]) : postpone_for_others(plan_.changes[i]);
    if (const std::string* address = round_.deferred_by_provider()) refuse_destroys_beside(*address);
    return std::move(found_);
  }

 private:
  using Identity = std::tuple<std::string, std::string, std::set<std::string>>;  // provider, type and likely names

  // Null if its objects are nowhere but in the state.
  const SchemaBlock* schema_of_remote(std::string_view provider_config, const std::string& type) const {
    const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(provider_config);
    provider::Provider* provider = config ? round_.providers.unconfigured(config->provider) : nullptr;
    const auto* schema =
        provider != nullptr && provider->has_objects() ? provider->schema().resources.find(type) : nullptr;
    return schema == nullptr ? nullptr : &schema->block;
  }

  void defer(const InstanceChange& change, std::string why) {
    if (const NodeIndex block = declared_block(graph_, change.address.resource); block != kNoNode)
      found_.push_back({.resource = block, .why = std::move(why)});
    else
      found_.push_back({.instance = change.address, .why = std::move(why)});
  }

  void note_waiting(const InstanceAddress& address, const InstanceObject& object, std::string_view provider_config,
                    bool is_removed) {
    users_.add(address, object);
    const SchemaBlock* schema = schema_of_remote(provider_config, address.resource.type);
    if (schema == nullptr) return;
    const std::string text = address.to_string();
    if (remote_.empty()) remote_ = text;
    if (is_removed && !object.create_before_destroy) removed_users_.add(address, object);
    by_type_.emplace(address.resource.type, text);
    const Result<Value> value = decode_object(object, *schema);
    if (!value.ok() || !has_name_attribute(*value)) nameless_by_type_.emplace(address.resource.type, text);
    if (!value.ok()) return;
    const std::set<std::string> names = likely_names(*schema, value->without_deep_marks());
    for (const std::string& name : names) by_name_.emplace(llvm::StringRef(name).lower(), text);
    if (is_removed) removed_.emplace(Identity{provider_config, address.resource.type, names}, text);
  }

  void note_deferred_objects() {
    const DeferredPart part(round_.order, plan_.deferrals);
    std::set<std::string_view> removed;
    for (const DeferredChange& change : plan_.deferrals.changes)
      if (change.action == "delete") removed.insert(change.address);
    for (const StateResource* resource : plan_.prior.address_order()) {
      if (resource->address.mode != ResourceMode::Managed) continue;
      const NodeIndex block = declared_block(graph_, resource->address);
      for (const StateInstance& instance : resource->instances) {
        const InstanceAddress address{resource->address, instance.key};
        const bool is_removed = !removed.empty() && removed.contains(address.to_string());
        if (instance.current && (is_removed || part.has(block, address)))
          note_waiting(address, *instance.current, resource->provider, is_removed);
      }
    }
  }

  // A later round may yet be declined, or fail a validation that would have stopped a plain plan before any change.
  void postpone_change_of_existing(const InstanceChange& change) {
    const bool is_removal = change.action == Action::Delete;
    if (!change.deposed.empty() || !(is_removal || change.action == Action::Update || is_replace(change.action)))
      return;
    const NodeIndex block = declared_block(graph_, change.address.resource);
    // It has neither a remote object nor a generated secret to lose.
    if (change.address.resource.type == "terraform_data" && (block == kNoNode || !round_.has_effects(block))) return;
    const std::string what =
        block == kNoNode ? "it is no longer declared, and will be destroyed"
                         : fmt::format("no deferred block needs it, so `{}` will be {}", change.address.to_string(),
                                       is_removal                        ? "destroyed"
                                       : change.action == Action::Update ? "updated"
                                                                         : "replaced");
    defer(change, what + " only once all else can be planned");
    if (const InstanceObject* object = prior_object(plan_, change))  // an import has none
      note_waiting(change.address, *object, change.provider, is_removal);
  }

  // The address of a waiting object that has one of its likely names, or its type where a name is missing; or empty.
  std::string namesake_of(const InstanceChange& change, const SchemaBlock& schema) const {
    for (const std::string& name : likely_names(schema, change.after.without_deep_marks()))
      if (const auto found = by_name_.find(llvm::StringRef(name).lower()); found != by_name_.end())
        return found->second;
    const auto& others = has_name_attribute(change.after) ? nameless_by_type_ : by_type_;
    const auto found = others.find(change.address.resource.type);
    return found == others.end() ? std::string() : found->second;
  }

  // A destroy in a later round can undo a create: of an object with the same name, or of the same tag or policy
  // through another type. No rule knows all such pairs.
  void postpone_for_others(const InstanceChange& change) {
    if (const std::string user = change.action == Action::DeleteThenCreate ? users_.of(change.address.resource) : "";
        !user.empty())
      defer(change, fmt::format("its replacement would destroy what `{}` uses", user));
    else if (change.action == Action::Create && !remote_.empty() &&
             schema_of_remote(change.provider, change.address.resource.type) != nullptr)
      defer(change, fmt::format("no deferred block needs it, so it shares the round that plans `{}`", remote_));
  }

  // True if the create is refused, since the destroy in a later round would delete its object.
  bool refuse_takeover(const InstanceChange& change, const SchemaBlock& schema, SourceRange range) {
    const Value after = change.after.without_deep_marks();
    const auto old = removed_.find({change.provider, change.address.resource.type, likely_names(schema, after)});
    if (old == removed_.end() || !has_name_attribute(after)) return false;
    diags_
        .emit(range, diag::DeferralRefused, old->second,
              fmt::format("its destroy would delete `{}`, which takes its name and cannot wait",
                          change.address.to_string()))
        .help(fmt::format("if it was renamed, add {}; otherwise first destroy it with `apply -target={}`",
                          traits_of(change.address.resource).path_addresses ? "`$from`" : "a `moved` block",
                          shell_word(old->second)));
    return true;
  }

  // The provider may never plan that block, and the destroy of a CRD or a namespace deletes deferred objects that
  // declare no dependency on it.
  void refuse_destroys_beside(const std::string& unplannable) {
    for (size_t i = 0; i < plan_.changes.size(); ++i) {
      const InstanceChange& change = plan_.changes[i];
      if (!required_[i] || !is_destroy(change.action) ||
          schema_of_remote(change.provider, change.address.resource.type) == nullptr)
        continue;
      const NodeIndex block = declared_block(graph_, change.address.resource);
      const std::string address = change.address.to_string();
      diags_
          .emit(block == kNoNode ? SourceRange() : graph_.info(block).range, diag::DeferralRefused, unplannable,
                fmt::format("its provider cannot plan it, so it is not safe to {} `{}` first",
                            is_replace(change.action) ? "replace" : "destroy", address))
          .note({}, "a plan without `-allow-deferral` shows the provider's error")
          .help(fmt::format("if `{}` was only renamed, declare the move; otherwise leave it as it was until a later "
                            "apply; if its successor is needed now, declare that at another address",
                            address));
    }
  }

  void report_conflicts(const InstanceChange& change) {
    const ResourceAddress& resource = change.address.resource;
    const SchemaBlock* schema = remote_.empty() ? nullptr : schema_of_remote(change.provider, resource.type);
    const bool is_create = change.action == Action::Create;
    if (schema == nullptr || !(is_create || change.action == Action::Update)) return;
    const SourceRange range = graph_.info(declared_block(graph_, resource)).range;
    if (is_create && refuse_takeover(change, *schema, range)) return;
    const std::string other = is_create ? namesake_of(change, *schema) : removed_users_.of(resource);
    if (other.empty() || !warned_.emplace(resource.static_text(), change.action).second) return;
    if (is_create)
      diags_.emit(range, diag::CreatedBeforeDeferred, change.address.to_string(), other);
    else
      diags_.emit(range, diag::UpdatedBeforeDeferred, change.address.to_string(), other);
  }

  const Round& round_;
  const DependencyGraph& graph_;
  const Plan& plan_;
  Diagnostics& diags_;
  const std::vector<bool>& required_;
  // Of the objects that wait for a later round.
  Dependents users_;
  // Of those that are remote.
  std::string remote_;        // the address of one
  Dependents removed_users_;  // that one plan would destroy before it updates their dependencies
  std::map<std::string, std::string> by_type_;
  std::map<std::string, std::string> nameless_by_type_;
  std::map<std::string, std::string> by_name_;  // the keys hold marked values
  std::map<Identity, std::string> removed_;     // so do these

  std::set<std::pair<std::string, Action>> warned_;
  std::vector<Obstacle> found_;
};

}  // namespace

std::vector<Obstacle> protect_existing_objects(const Round& round, const std::vector<bool>& required,
                                               Diagnostics& diags) {
  return ExistingObjects(round, required, diags).protect();
}

}  // namespace pravo::runtime
