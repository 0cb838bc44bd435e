#include "runtime/exec/guards/root_moves.h"

#include <algorithm>
#include <map>
#include <ranges>

#include <fmt/ranges.h>

#include "ir/diagnostics/guards.h"
#include "ir/program/language_traits.h"
#include "runtime/exec/guards/move_file.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

using DirectoryPair = std::pair<std::string_view, std::string_view>;  // old, new

DirectoryPair directories_of(const ObjectOfRoot& old, const ObjectOfRoot& create) {
  return {old.root->directory, create.root->directory};
}

// A secret key is left out of a published address.
bool can_be_written(const RootObject& object) {
  return !traits_of(object.object.resource).path_addresses && object.address == object.object.to_string();
}

// `creates` has at least one.
void report_move(const ObjectOfRoot& old, std::span<const ObjectOfRoot> creates, std::vector<Hazard>& out) {
  const ObjectOfRoot& other = creates.front();
  const preflight::Sameness same = sameness_of_roots(old, other);
  std::vector<std::string> addresses;
  for (const ObjectOfRoot& one : creates)
    if (one.root == other.root) addresses.push_back(one.object->address);
  const std::string address =
      addresses.size() == 1 ? '`' + addresses.front() + '`' : "one of " + choices({}, std::move(addresses));
  if (old.object->use == RootObject::Use::Destroy) {
    if (same < preflight::Sameness::Possible) report_wanted_as(address, preflight::Sameness::Possible, old, other, out);
    return;
  }
  Diagnostics found;
  found
      .emit({}, diag::ImportMissing, old.object->address, other.root->label,
            fmt::format("{} it again as {}", same == preflight::Sameness::Certain ? "creates" : "seems to create",
                        address))
      .address(old.object->address)
      .help(old.object->can_be_imported
                ? "to keep the object, import it in that root; `-generate-moves-out` writes the block"
                : old.object->advice);
  add_hazard_of_root(*old.object, found, "to forget it anyway", out).sign = Hazard::Sign::Contradiction;
}

// What stands between two directories. The imports of the other objects would hand them a new name or password.
class MoveObstacles {
 public:
  explicit MoveObstacles(const MatchedObjects& matches) {
    std::set<std::pair<const RootObjects*, const RootObjects*>> roots;
    for (const auto& [old, create] : matches.moves) {
      if (roots.emplace(old.root, create.root).second) add_generated(*old.root, *create.root);
      if (!old.object->can_be_imported) add(old, create, "no import brings back the value of");
      if (!create.object->write_only.empty()) add(old, create, "an import would overwrite the write-only value of");
      for (const RootObjects* root : {old.root, create.root})
        if (std::string text = obstacle_in(*root); !text.empty())
          texts_[directories_of(old, create)] = visible_line(text);
    }
    for (const auto& [old, creates] : matches.lookalikes) add(old, creates.front(), "several objects look like");
  }

  // Empty if there is none.
  std::string_view between(const RootMove& move) const {
    const auto found = texts_.find(directories_of(move.first, move.second));
    return found == texts_.end() ? std::string_view() : found->second;
  }

 private:
  static std::string obstacle_in(const RootObjects& root) {
    if (root.selector.expression.empty())
      return fmt::format(
          "the blocks would apply to every environment of `{}`. Its `roots` block in `pravoc.hcl` must declare those, "
          "and tell them apart by `workspace` or by an entry such as `variables = {{ env = environment }}`, also if a "
          "variable file has that value. If there is only one, a block with its backend settings is enough.",
          root.directory);
    return root.is_cut_short
               ? fmt::format("more may move, and the plan of `{}` has ended early. Correct its errors first.",
                             root.label)
               : "";
  }

  // Nothing tells which new value takes the place of a renamed one.
  void add_generated(const RootObjects& from, const RootObjects& to) {
    std::map<std::string_view, const RootObject*> creates;
    for (const RootObject& object : to.objects)
      if (object.use == RootObject::Use::Create && object.keys.is_generated())
        creates.emplace(object.keys.type, &object);
    for (const RootObject& object : from.objects)
      if (const auto create = creates.find(object.keys.type);
          object.use <= RootObject::Use::Forget && create != creates.end())
        add({&from, &object}, {&to, create->second}, "no import brings back the value of");
  }

  void add(const ObjectOfRoot& old, const ObjectOfRoot& create, std::string_view why) {
    if (old.root->policy.confirms(old.object->object)) return;
    texts_.try_emplace(
        directories_of(old, create),
        visible_line(fmt::format("{} `{}`. Leave that in `{}`, or move it by hand; if it may change, pass "
                                 "`-allow-destroy={}`.",
                                 why, old.object->address, old.root->directory, shell_word(old.object->address))));
  }

  std::map<DirectoryPair, std::string> texts_;
};

}  // namespace

std::vector<RootMoves> find_moves_between(std::span<const RootObjects> roots, FindWaiting find_waiting) {
  std::vector<RootMoves> out(roots.size());
  const auto of = [&](const ObjectOfRoot& one) -> RootMoves& {
    return out[static_cast<size_t>(one.root - roots.data())];
  };
  const MatchedObjects matches = match_objects(roots);
  const MoveObstacles obstacles(matches);
  std::map<std::string_view, MoveFile> files;
  std::map<DirectoryPair, std::vector<RootMove>> written;
  std::set<const RootObject*> imported;
  for (const RootMove& move : matches.moves) {
    const RootObject& old = *move.first.object;
    report_move(move.first, {&move.second, 1}, of(move.first).hazards);
    if ((old.import_id.is_null() && old.import_identity.is_null()) || !can_be_written(old) ||
        !can_be_written(*move.second.object))
      continue;
    if (const std::string_view obstacle = obstacles.between(move); !obstacle.empty()) {
      of(move.second).obstacle =
          fmt::format("Some objects seem to move to this root. No `import` is proposed, since {}\n", obstacle);
      continue;
    }
    files[move.second.root->directory].add_import(move);
    if (old.use == RootObject::Use::Destroy) files[move.first.root->directory].add_removal(old);
    written[directories_of(move.first, move.second)].push_back(move);
    imported.insert(&old);
  }
  for (const RootObjects& root : roots)
    for (const RootObject& object : root.objects)
      if (object.use == RootObject::Use::Destroy && !imported.contains(&object))
        files[root.directory].add_destroy(object);
  for (const std::vector<RootMove>& moves : std::views::values(written)) {
    const WaitingEnvironments waiting = find_waiting(moves);
    const auto& [old, create] = moves.front();
    files[old.root->directory].add_waiting(old.root->selector, waiting.in_old, waiting.is_complement);
    files[create.root->directory].add_waiting(create.root->selector, waiting.in_new, waiting.is_complement);
  }
  for (const auto& [old, creates] : matches.lookalikes) report_move(old, creates, of(old).hazards);
  for (const auto& [old, create] : matches.in_other_workspaces) {
    report_wanted_as('`' + create.object->address + '`', preflight::Sameness::Possible, old, create, of(old).hazards);
    of(create).obstacle =
        visible_line(fmt::format("Some blocks seem to move to this root, but it is in the workspace `{}`, and `{}` is "
                                 "in `{}`. Select the same one in both.",
                                 create.root->selector.value, old.root->directory, old.root->selector.value)) +
        '\n';
  }
  for (size_t i = 0; i < roots.size(); ++i)
    if (const auto file = files.find(roots[i].directory); file != files.end()) out[i].blocks = file->second.text();
  return out;
}

std::vector<std::vector<Hazard>> find_unfinished_moves(std::span<const RootObjects> roots) {
  std::vector<std::vector<Hazard>> out(roots.size());
  for (size_t i = 0; i < roots.size(); ++i)
    for (const RootObject& object : roots[i].objects) {
      if (object.use != RootObject::Use::Forget) continue;
      const auto other = std::ranges::find_if(roots, [&](const RootObjects& root) {
        return &root != &roots[i] && !are_other_environments(root, roots[i]) &&
               root.awaited_types.contains(object.object.resource.type);
      });
      if (other == roots.end()) continue;
      Diagnostics found;
      found
          .emit({}, diag::ImportMissing, object.address, other->label,
                "has not imported it yet, so neither destroys it")
          .address(object.address)
          .help("finish the move in this environment first, or destroy it from a commit before the move");
      add_hazard_of_root(object, found, "to leave the object", out[i]).sign = Hazard::Sign::Contradiction;
    }
  return out;
}

}  // namespace pravo::runtime
