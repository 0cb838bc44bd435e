#include "runtime/exec/guards/contents.h"

#include <algorithm>
#include <map>

#include "runtime/exec/guards/stakes.h"
#include "runtime/plan/object_parts.h"
#include "runtime/state/object_id.h"

namespace pravo::runtime {

namespace {

bool has_path_as_id(const Value& outer) {
  const Value* path = outer.find("path");
  return path != nullptr && path->kind() == ValueKind::String && path->as_string() == id_of(outer);
}

// As `namespace = "shop"` names the `kubernetes_namespace_v1` with that id.
bool names_container(const Value& inner, std::string_view outer_type, const Value& outer) {
  const std::string_view type = preflight::without_first_version(outer_type);
  bool is_named = false;
  inner.walk([&](std::span<const PathStep> path, const Value& part) {
    is_named |= !path.empty() && path.back().name.view() == type.substr(type.rfind('_') + 1) &&
                part.kind() == ValueKind::String && part.as_string() == id_of(outer);
    return !is_named;
  });
  return is_named;
}

class ContentSearch {
 public:
  ContentSearch(const FinishedPlan& with, std::span<Verdict> verdicts) : with_(with) {
    for (Verdict& verdict : verdicts)
      if (const std::string_view id = id_of(verdict.destroy->before); !id.empty()) containers_.emplace(id, &verdict);
  }

  void run() {
    for (const StateResource* resource : with_.plan.prior.address_order())
      for (const StateInstance& instance : resource->instances) {
        if (!instance.current) continue;
        const InstanceObject& record = *instance.current;
        const std::string id = record.value ? std::string(id_of(*record.value)) : id_in_file(record);
        for (const std::string_view outer_id : enclosing_ids(id))
          for (auto [at, last] = containers_.equal_range(outer_id); at != last; ++at)
            if (const InstanceChange& outer = *at->second->destroy;
                outer.provider == resource->provider && outer.provider_key == record.provider_key &&
                outer.address.resource.type != resource->address.type)
              judge({resource->address, instance.key}, record, *at->second);
      }
  }

 private:
  // The id of the record lies below that of the destroyed object.
  void judge(const InstanceAddress& where, const InstanceObject& record, Verdict& verdict) {
    const InstanceChange& outer = *verdict.destroy;
    const InstanceChange* change = change_at(where);
    if (change != nullptr && is_destroy(change->action)) return;
    const NodeIndex block = declared_block(with_.graph, where.resource);
    // A reference to the object whose id encloses its own, as that of an Azure storage account to its resource group.
    const bool is_child = change != nullptr && std::ranges::contains(change->reread.after, outer.address.to_string());
    const bool is_child_with_data = is_child && is_lasting(stakes_.of_type(outer.provider, where.resource.type));
    const bool is_inside =
        is_child_with_data || lies_inside(change != nullptr ? change->before : record.value.value_or(Value()),
                                          outer.address.resource.type, outer.before);
    const auto object = [&](Objection::Kind kind) {
      verdict.objections.push_back({kind, false, with_.range_of(outer), where.to_string()});
    };
    if (record.prevent_destroy || (block != kNoNode && with_.graph.info(block).prevent_destroy) ||
        (with_.options.is_protected_in_base && with_.options.is_protected_in_base(where.resource))) {
      if (is_inside || has_path_as_id(outer.before) || depends_on(block, record, outer))
        object(Objection::Kind::ProtectedContent);
      return;
    }
    const bool is_kept = block != kNoNode || (change != nullptr && is_forget(change->action));
    // The contents of an object that holds data explain its refusal.
    const bool is_restored = is_child && !is_child_with_data && !is_lasting(verdict.stake);
    if (!is_inside || !is_kept || is_restored || with_.plan.mode != PlanMode::Normal) return;
    object(Objection::Kind::Content);
    verdict.stake = std::max(verdict.stake, stakes_.of_type(outer.provider, where.resource.type));
  }

  // By its record, or through the block that takes the other's place.
  bool depends_on(NodeIndex block, const InstanceObject& record, const InstanceChange& other) const {
    const std::string name = other.address.resource.static_text();
    if (record.dependencies && std::ranges::count(*record.dependencies, name, &Str::view) > 0) return true;
    const NodeIndex successor = with_.successor_of(other);
    return block != kNoNode && successor != kNoNode && with_.graph.depends_on(block, successor);
  }

  const InstanceChange* change_at(const InstanceAddress& where) {
    if (changes_.empty())
      for (const InstanceChange& change : with_.plan.changes)
        if (change.deposed.empty()) changes_.emplace(change.address, &change);
    const auto found = changes_.find(where);
    return found == changes_.end() ? nullptr : found->second;
  }

  const FinishedPlan& with_;
  Stakes stakes_{with_};
  std::multimap<std::string_view, Verdict*> containers_;  // by id
  std::map<InstanceAddress, const InstanceChange*> changes_;
};

}  // namespace

std::vector<std::string_view> enclosing_ids(std::string_view id) {
  std::vector<std::string_view> out;
  for (size_t end = id.find_first_of("/."); end != std::string_view::npos; end = id.find_first_of("/.", end + 1))
    out.push_back(id.substr(0, end));
  return out;
}

// Vault gives each mount an accessor.
bool lies_inside(const Value& inner, std::string_view outer_type, const Value& outer) {
  return names_container(inner, outer_type, outer) || (has_path_as_id(outer) && outer.find("accessor") != nullptr);
}

void object_for_contents(const FinishedPlan& with, std::span<Verdict> verdicts) {
  if (with.context.test == nullptr) ContentSearch(with, verdicts).run();
}

}  // namespace pravo::runtime
