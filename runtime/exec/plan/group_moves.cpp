#include "runtime/exec/plan/group_moves.h"

#include <algorithm>
#include <map>
#include <set>

#include "ir/program/cue_addresses.h"

namespace pravo::runtime {

namespace {

using MovesByOrigin = std::map<std::string, passes::MoveStatement, std::less<>>;

// The innermost group that was around a path, other than those in `used`. Null if there is none.
const passes::MoveStatement* move_around(const MovesByOrigin& groups, std::string_view path,
                                         const std::set<const passes::MoveStatement*>& used) {
  for (size_t end = path.size(); end != std::string_view::npos && end > 0; end = path.find_last_of(".[", end - 1))
    if (const auto found = groups.find(path.substr(0, end)); found != groups.end() && !used.contains(&found->second))
      return &found->second;
  return nullptr;
}

}  // namespace

void expand_group_moves(std::vector<passes::MoveStatement>& moves, const DependencyGraph& graph, const State& state,
                        const std::vector<ImportCandidate>* unconfirmed) {
  MovesByOrigin groups;
  MovesByOrigin objects;
  for (const passes::MoveStatement& move : moves)
    (graph.find(move.to.name) == kNoNode ? groups : objects).emplace(move.from.name, move);
  if (groups.empty()) return;
  std::erase_if(moves, [&](const passes::MoveStatement& move) { return groups.contains(move.from.name); });
  std::map<std::string, std::string> types;  // by path
  state.for_each([&](const StateResource& record) {
    if (record.address.mode == ResourceMode::Managed) types.emplace(record.address.name, record.address.type);
  });
  if (unconfirmed != nullptr)
    for (const ImportCandidate& candidate : *unconfirmed) types.emplace(candidate.object.address, "");
  for (const auto& [recorded, type] : types) {
    if (objects.contains(recorded)) continue;
    // A group may be renamed together with a group or an object in it. What gets to no declaration stays where it is:
    // it was removed, or is not a part of the group any more.
    std::set<const passes::MoveStatement*> used;
    std::string path = recorded;
    while (const passes::MoveStatement* move = move_around(groups, path, used)) {
      used.insert(move);
      path = move->to.name + path.substr(move->from.name.size());
      if (const auto own = objects.find(path); own != objects.end()) path = own->second.to.name;
      if (graph.find_or_match(path, type) == kNoNode) continue;
      passes::MoveStatement& one = moves.emplace_back(*move);
      one.from.name = recorded;
      one.to.name = path;
      break;
    }
  }
}

}  // namespace pravo::runtime
