#include "runtime/exec/guards/root_moves.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "ir/diagnostics/guards.h"
#include "ir/program/language_traits.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/preflight/findings.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

using Move = std::pair<ObjectOfRoot, ObjectOfRoot>;  // old, new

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

  std::vector<Move> find() {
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
    return std::move(found_);
  }

  // After find(): each object that several others fit equally well, with one of those.
  std::vector<Move> lookalikes() const {
    std::vector<Move> out;
    for (const ObjectOfRoot& old : leaving_)
      if (const auto all = candidates_of(old, keys_of_renamed, std::bind_front(&MoveSearch::is_alike, this));
          !all.empty())
        out.emplace_back(old, all.begin()->second);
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
    std::vector<Move> moves;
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
    for (const Move& move : moves)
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
  std::vector<Move> found_;
};

// A secret key is left out of a published address.
bool can_be_written(const RootObject& object) {
  return !traits_of(object.object.resource).path_addresses && object.address == object.object.to_string();
}

void report_forget(const Move& move, std::vector<Hazard>& out) {
  const auto& [old, other] = move;
  const bool is_certain = sameness_of_roots(old, other) == preflight::Sameness::Certain;
  Diagnostics found;
  found
      .emit({}, diag::ImportMissing, old.object->address, other.root->label,
            fmt::format("{} it again as `{}`", is_certain ? "creates" : "seems to create", other.object->address))
      .address(old.object->address)
      .help(old.object->can_be_imported
                ? "to keep the object, import it in that root; `-generate-moves-out` writes the block"
                : old.object->advice);
  add_hazard_of_root(*old.object, found, "to forget it anyway", out).sign = Hazard::Sign::Contradiction;
}

void report_move(const Move& move, std::vector<Hazard>& out) {
  if (move.first.object->use == RootObject::Use::Forget)
    report_forget(move, out);
  else if (sameness_of_roots(move.first, move.second) < preflight::Sameness::Possible)
    report_wanted_as(preflight::Sameness::Possible, move.first, move.second, out);
}

// An id is that of one environment, so the others must pass over the block.
std::string import_source(const Move& move, const std::string& condition) {
  const auto& [old, create] = move;
  std::string out = preflight::import_block(create.object->object, old.object->import_id, old.object->import_identity);
  if (!condition.empty()) out.insert(out.find('\n'), fmt::format("\n  for_each = {} ? [1] : []\n", condition));
  return out + "\n\n";
}

}  // namespace

std::vector<RootMoves> find_moves_between(std::span<const RootObjects> roots) {
  std::vector<RootMoves> out(roots.size());
  const auto of = [&](const ObjectOfRoot& one) -> RootMoves& {
    return out[static_cast<size_t>(one.root - roots.data())];
  };
  std::set<std::pair<const RootObjects*, std::string>> removed;
  MoveSearch search(roots);
  for (const Move& move : search.find()) {
    const RootObject& old = *move.first.object;
    const RootObject& create = *move.second.object;
    report_move(move, of(move.first).hazards);
    if ((old.import_id.is_null() && old.import_identity.is_null()) || !can_be_written(old) || !can_be_written(create))
      continue;
    const std::optional<std::string>& condition = move.second.root->condition;
    of(move.second).lacks_condition = !condition;
    if (!condition) continue;
    of(move.second).blocks += import_source(move, *condition);
    if (old.use == RootObject::Use::Forget) continue;
    if (!old.is_undeclared)
      of(move.first).blocks +=
          fmt::format("# Before the apply, run: pravoc state rm {}\n\n", visible_line(shell_word(old.address)));
    else if (const std::string block = old.object.resource.static_text();
             removed.emplace(move.first.root, block).second)
      of(move.first).blocks +=
          fmt::format("removed {{\n  from = {}\n\n  lifecycle {{\n    destroy = false\n  }}\n}}\n\n", block);
  }
  for (const Move& move : search.lookalikes()) report_move(move, of(move.first).hazards);
  return out;
}

}  // namespace pravo::runtime
