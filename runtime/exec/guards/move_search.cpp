#include "runtime/exec/guards/move_search.h"

#include <algorithm>
#include <functional>
#include <map>
#include <ranges>
#include <set>

#include "runtime/plan/equivalence.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

std::string_view module_of(const ObjectOfRoot& one) { return one.object->object.resource.module->text(); }

// Under another key, one tenant has left and another has joined.
std::vector<std::string> keys_of_renamed(const RootObject& object) {
  if (!object.keys.is_remote) return {};
  return {fmt::format("{} {}{}", object.keys.provider, object.keys.type, object.object.key.to_string())};
}

Value attribute_of(const ObjectOfRoot& one, std::string_view name) {
  const Value* found = one.object->keys.value.is_keyed() ? one.object->keys.value.find(name) : nullptr;
  return found == nullptr ? Value() : *found;
}

class MoveSearch {
 public:
  explicit MoveSearch(std::span<const RootObjects> roots) {
    for (const RootObjects& root : roots)
      for (const RootObject& object : root.objects) {
        if (object.block.empty()) continue;
        if (object.use <= RootObject::Use::Forget) leaving_.push_back({&root, &object});
        if (object.use != RootObject::Use::Create) continue;
        for (const KeysOf keys_of : {search_keys, keys_of_renamed})
          for (std::string& key : keys_of(object)) creates_.emplace(std::move(key), ObjectOfRoot{&root, &object});
      }
  }

  MatchedObjects find() {
    add_unique(search_keys, [](const ObjectOfRoot& old, const ObjectOfRoot& create) {
      return sameness_of_roots(old, create) >= preflight::Sameness::Possible;
    });
    // An object without a name, whose arguments the provider has rewritten, goes with the others of its module.
    std::set<std::tuple<const RootObjects*, std::string_view, const RootObjects*, std::string_view>> modules;
    for (const auto& [old, create] : found_) modules.emplace(old.root, module_of(old), create.root, module_of(create));
    add_unique(search_keys, [&](const ObjectOfRoot& old, const ObjectOfRoot& create) {
      return old.object->block == create.object->block && !module_of(old).empty() &&
             !have_other_names(old.object->keys, create.object->keys) &&
             modules.contains({old.root, module_of(old), create.root, module_of(create)});
    });
    // Its block may be renamed too. Tags tell equal objects apart, and a pair may be the parent of the next.
    for (size_t known = SIZE_MAX; known != found_.size();) {
      known = found_.size();
      add_unique(keys_of_renamed, [this](const ObjectOfRoot& old, const ObjectOfRoot& create) {
        return fits_plan(attribute_of(old, "tags"), attribute_of(create, "tags")) && is_alike(old, create);
      });
      if (known == found_.size()) add_unique(keys_of_renamed, std::bind_front(&MoveSearch::is_alike, this));
    }
    MatchedObjects out{std::move(found_)};
    for (const ObjectOfRoot& old : leaving_)
      if (const auto all = candidates_of(old, keys_of_renamed, std::bind_front(&MoveSearch::is_alike, this));
          !all.empty())
        out.lookalikes.emplace_back(old, std::vector(std::from_range, std::views::values(all)));
    // A new root starts in the workspace `default`, where names that hold the workspace differ.
    const auto is_in_other_workspace = [](const ObjectOfRoot& old, const ObjectOfRoot& create) {
      const EnvironmentSelector& from = old.root->selector;
      const EnvironmentSelector& to = create.root->selector;
      return old.object->use == RootObject::Use::Destroy && old.object->block == create.object->block &&
             old.root->environment.empty() && create.root->environment.empty() && from.expression == to.expression &&
             from.value != to.value;
    };
    for (const ObjectOfRoot& old : leaving_)
      if (const auto all = candidates_of(old, search_keys, is_in_other_workspace); !all.empty())
        out.in_other_workspaces.emplace_back(old, all.begin()->second);
    return out;
  }

 private:
  using KeysOf = std::vector<std::string> (*)(const RootObject&);
  using Matches = llvm::function_ref<bool(const ObjectOfRoot& old, const ObjectOfRoot& create)>;

  // An argument that named an object, and is now unknown, will name another one unless that object moves too.
  bool is_alike(const ObjectOfRoot& old, const ObjectOfRoot& create) const {
    const auto names_moved_object = [&](const std::string& argument) {
      const std::string text = scalar_text(attribute_of(old, argument));
      return !text.empty() && kept_values_.contains(text);
    };
    return !are_other_environments(*old.root, *create.root) &&
           sameness(old.object->keys, create.object->keys) != preflight::Sameness::Different &&
           std::ranges::all_of(create.object->open_arguments, names_moved_object) &&
           has_planned_arguments(*old.object, *create.object);
  }

  std::map<const RootObject*, ObjectOfRoot> candidates_of(const ObjectOfRoot& old, KeysOf keys_of,
                                                          Matches matches) const {
    std::map<const RootObject*, ObjectOfRoot> out;
    for (const std::string& key : paired_.contains(old.object) ? std::vector<std::string>() : keys_of(*old.object))
      for (auto [at, end] = creates_.equal_range(key); at != end; ++at)
        if (const ObjectOfRoot& create = at->second; create.root != old.root && !paired_.contains(create.object) &&
                                                     create.object->keys.type == old.object->keys.type &&
                                                     matches(old, create))
          out.emplace(create.object, create);
    return out;
  }

  void add_unique(KeysOf keys_of, Matches matches) {
    std::vector<RootMove> moves;
    std::map<const RootObject*, size_t> counts;
    for (const ObjectOfRoot& old : leaving_) {
      std::map<const RootObject*, ObjectOfRoot> candidates = candidates_of(old, keys_of, matches);
      // Each instance of a module has the same blocks.
      if (candidates.size() > 1)
        std::erase_if(candidates, [&](const auto& one) { return one.first->address != old.object->address; });
      if (candidates.size() != 1) continue;
      moves.emplace_back(old, candidates.begin()->second);
      ++counts[candidates.begin()->first];
    }
    for (const RootMove& move : moves)
      if (counts[move.second.object] == 1) {
        paired_.insert({move.first.object, move.second.object});
        found_.push_back(move);
        const Value& object = move.first.object->keys.value;
        for (size_t i = 0; object.is_keyed() && i < object.length(); ++i)
          if (attribute_of(move.second, object.key(i).view()).is_unknown())
            kept_values_.insert(scalar_text(object.element(i)));
      }
  }

  std::vector<ObjectOfRoot> leaving_;
  std::multimap<std::string, ObjectOfRoot> creates_;
  std::set<const RootObject*> paired_;
  std::set<std::string> kept_values_;  // the ids and other results of the moved objects, which a create would change
  std::vector<RootMove> found_;
};

}  // namespace

MatchedObjects match_objects(std::span<const RootObjects> roots) { return MoveSearch(roots).find(); }

}  // namespace pravo::runtime
