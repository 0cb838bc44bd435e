#include "runtime/exec/plan/moves/group_moves.h"

#include <algorithm>
#include <utility>

#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"

namespace pravo::runtime {

namespace {

// The path and those around it, innermost first. A cut inside a quoted label gives a text that equals no path.
std::vector<std::string_view> enclosing_paths(std::string_view path) {
  std::vector<std::string_view> paths;
  for (size_t end = path.size(); end != std::string_view::npos && end > 0; end = path.find_last_of(".[", end - 1))
    paths.push_back(path.substr(0, end));
  return paths;
}

// Nested loops give a pattern several placeholders.
bool matches_nested_pattern(std::string_view pattern, std::string_view path) {
  if (pattern == path || match_cue_pattern(pattern, path)) return true;
  const size_t first = std::min(pattern.find("[*]"), pattern.find("[#]"));
  if (first == std::string_view::npos || !path.starts_with(pattern.substr(0, first))) return false;
  const size_t end = pattern.find(']', first) + 1;
  return std::ranges::any_of(enclosing_paths(path), [&](std::string_view element) {
    return match_cue_pattern(pattern.substr(0, end), element) &&
           matches_nested_pattern(std::string(element).append(pattern.substr(end)), path);
  });
}

const GroupProtection* innermost_protection(std::string_view path, std::string_view type,
                                            std::span<const GroupProtection> groups) {
  std::vector<std::string_view> paths = enclosing_paths(path);
  paths.emplace_back();
  for (const std::string_view outer : paths)
    for (const GroupProtection& group : groups)
      if ((group.type.empty() || (group.type == type && outer == path)) && matches_nested_pattern(group.path, outer))
        return group.prevent_destroy ? &group : nullptr;
  return nullptr;
}

// Nothing tells which of two objects in one `$from` list is meant, and the other would be destroyed.
void refuse_two_origins(std::span<const passes::MoveStatement> moves,
                        const std::map<std::string, std::string>& recorded, Diagnostics& diags) {
  std::map<std::string_view, const passes::MoveStatement*> by_destination;
  for (const passes::MoveStatement& move : moves) {
    if (!recorded.contains(move.from.name)) continue;
    const passes::MoveStatement& first = *by_destination.emplace(move.to.name, &move).first->second;
    if (first.range == move.range && first.from.name != move.from.name)
      diags.emit(move.range, diag::CollidingMoves, first.from.name, move.from.name, move.to.name);
  }
}

}  // namespace

GroupMoves::GroupMoves(std::vector<passes::MoveStatement> moves) : moves_(std::move(moves)) {
  for (size_t i = 0; i < moves_.size(); ++i) {
    if (is_cue_pattern(moves_[i].from.name))
      in_elements_.push_back(i);
    else
      origins_.emplace(moves_[i].from.name, i);
  }
  for (bool grew = true; std::exchange(grew, false);)
    for (const auto& [origin, move] : origins_)
      for (Successor& later : successors(origin, {moves_[move].to.name}))
        grew |= later_origins_.emplace(std::move(later.path), move).second;
}

std::vector<GroupMoves::Successor> GroupMoves::successors(const std::string& path,
                                                          std::vector<std::string_view> used) const {
  std::vector<Successor> found;
  follow(path, used, found);
  return found;
}

void GroupMoves::follow(const std::string& path, std::vector<std::string_view>& used,
                        std::vector<Successor>& found) const {
  // A record that already has the later name of an origin is another object.
  const bool has_moved = !found.empty();
  for (const std::string_view outer : enclosing_paths(path)) {
    const auto step = [&](size_t move, const std::string& destination) {
      const std::string next = destination + path.substr(outer.size());
      if (std::ranges::count(used, moves_[move].to.name) > 0 || std::ranges::count(found, next, &Successor::path) > 0)
        return;
      found.push_back({next, move});
      used.emplace_back(moves_[move].to.name);
      follow(next, used, found);
      used.pop_back();
    };
    if (const auto own = origins_.find(outer); own != origins_.end()) step(own->second, moves_[own->second].to.name);
    if (const auto later = later_origins_.find(outer); has_moved && later != later_origins_.end())
      step(later->second, moves_[later->second].to.name);
    for (const size_t move : in_elements_)
      if (const std::optional<std::string> key = match_cue_pattern(moves_[move].from.name, outer))
        step(move, fill_cue_pattern(moves_[move].to.name, *key));
  }
}

std::vector<passes::MoveStatement> GroupMoves::expand(const DependencyGraph& graph, const State& state,
                                                      const std::vector<ImportCandidate>* unconfirmed,
                                                      Diagnostics& diags) const {
  if (moves_.empty()) return {};
  const auto is_of_object = [&](const passes::MoveStatement& move) {
    return !is_cue_pattern(move.to.name) && graph.find(move.to.name) != kNoNode;
  };
  std::vector<passes::MoveStatement> moves;
  std::ranges::copy_if(moves_, std::back_inserter(moves), is_of_object);
  std::map<std::string, std::string> types;  // by path
  state.for_each([&](const StateResource& record) {
    if (record.address.mode == ResourceMode::Managed) types.emplace(record.address.name, record.address.type);
  });
  if (unconfirmed != nullptr)
    for (const ImportCandidate& candidate : *unconfirmed) types.emplace(candidate.object.address, "");
  for (const auto& [recorded, type] : types) {
    if (const auto own = origins_.find(recorded); own != origins_.end() && is_of_object(moves_[own->second])) continue;
    // What gets to no declaration stays where it is: it was removed, or is not a part of the group any more.
    for (const Successor& successor : successors(recorded)) {
      if (graph.find_or_match(successor.path, type) == kNoNode) continue;
      if (successor.path == recorded) break;
      passes::MoveStatement& one = moves.emplace_back(moves_[successor.move]);
      one.from.name = recorded;
      one.to.name = successor.path;
      break;
    }
  }
  refuse_two_origins(moves, types, diags);
  return moves;
}

const GroupProtection* GroupMoves::protection_of(const std::string& path, std::string_view type,
                                                 std::span<const GroupProtection> groups) const {
  if (groups.empty()) return nullptr;
  for (const Successor& successor : successors(path))
    if (const GroupProtection* group = innermost_protection(successor.path, type, groups)) return group;
  return innermost_protection(path, type, groups);
}

}  // namespace pravo::runtime
