#include "runtime/exec/plan/moves/moves.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "ir/base/dialect.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/staging.h"
#include "runtime/exec/plan/moves/implied_module_moves.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

constexpr size_t kMostNamed = 20;

// Each is moved as the only object of a state, so that nothing blocks it.
std::map<std::string, std::string> moves_of_unconfirmed(const std::vector<ImportCandidate>& candidates,
                                                        std::span<const passes::MoveStatement> moves,
                                                        const RepetitionOf& repetition) {
  std::map<std::string, std::string> out;
  for (const ImportCandidate& candidate : candidates) {
    const std::optional<InstanceAddress> where = InstanceAddress::parse(candidate.object.address);
    if (!where) continue;
    State alone;
    alone.get(where->resource, "").get(where->key).current.emplace();
    for (const auto& [now, before] : apply_moves(alone, moves, repetition).previous) out[before] = now;
  }
  return out;
}

// The same for a specification, whose addresses are paths. `moves` are in topological order.
std::map<std::string, std::string> new_paths_of_unconfirmed(const std::vector<ImportCandidate>& candidates,
                                                            std::span<const passes::MoveStatement> moves) {
  std::map<std::string, std::string> out;
  for (const ImportCandidate& candidate : candidates) {
    std::string& path = out[candidate.object.address] = candidate.object.address;
    for (const passes::MoveStatement& move : moves)
      if (move.from.name == path) path = move.to.name;
  }
  return out;
}

// A `moved` block into a resource of another provider converts the object, even if both types have the same name.
void note_moves_between_providers(std::span<const passes::MoveStatement> moves, const DependencyGraph& graph,
                                  const State& state, MoveRecord& moved) {
  if (moved.previous.empty()) return;
  std::set<std::string> destinations;
  for (const passes::MoveStatement& move : moves)
    if (move.to.is_resource) destinations.insert(move.to.static_text());
  state.for_each([&](const StateResource& resource) {
    const std::string block = resource.address.static_text();
    const NodeIndex node = destinations.contains(block) ? graph.find(block) : kNoNode;
    if (node == kNoNode || resource.address.mode != ResourceMode::Managed) return;
    const std::optional<ProviderConfigAddress> recorded = ProviderConfigAddress::parse(resource.provider);
    const std::string& configured = graph.info(node).provider_address;
    if (!recorded || recorded->provider == configured || in_other_registry(recorded->provider) == configured) return;
    for (const StateInstance& instance : resource.instances) {
      const std::string address = InstanceAddress{resource.address, instance.key}.to_string();
      if (moved.previous.contains(address))
        moved.retyped.try_emplace(address, SourceType{resource.address.type, resource.provider});
    }
  });
}

}  // namespace

bool Moves::apply() {
  size_t errors = with_.diags.error_count();
  if (with_.context.refactorings != nullptr) moves_ = passes::find_moves(with_.modules, *with_.context.refactorings);
  add_implied_module_moves(with_.modules, with_.plan.prior, moves_);
  moves_ = passes::order_moves(std::move(moves_), with_.modules, with_.diags);
  if (with_.diags.error_count() > errors) return false;
  auto repetition = [&](const ResourceAddress& address) -> std::optional<InstanceKey::Kind> {
    NodeIndex n = with_.graph.find(address.static_text());
    if (n == kNoNode) return std::nullopt;
    return key_kind(with_.modules.body(with_.graph[n].module), with_.graph.info(n).expand);
  };
  if (paths_)
    moves_ = group_moves_.emplace(moves_).expand(with_.graph, with_.plan.prior, with_.options.unconfirmed, with_.diags);
  if (with_.diags.error_count() > errors) return false;
  if (paths_) paths_->resolve_moves(moves_);
  moved_ = apply_moves(with_.builder.prior(), moves_, repetition);
  if (!paths_) note_moves_between_providers(moves_, with_.graph, with_.plan.prior, moved_);
  if (with_.options.unconfirmed != nullptr)
    with_.builder.move_unconfirmed(paths_ ? new_paths_of_unconfirmed(*with_.options.unconfirmed, moves_)
                                          : moves_of_unconfirmed(*with_.options.unconfirmed, moves_, repetition));
  if (!moved_.previous.empty()) with_.builder.set_ahead();
  if (paths_ && !moved_.previous.empty()) paths_->settle_paths(moved_);
  if (paths_) paths_->follow_renamed_instances();
  for (const BlockedMove& blocked : moved_.blocked)
    with_.diags.emit({}, diag::MoveBlocked, blocked.from, blocked.to).address(blocked.from);
  return true;
}

// A plan for a part can leave out no object that moves: at its old address it would be destroyed one day, and at the
// new one made again.
bool Moves::are_all_selected() const {
  if (!with_.selection.active()) return true;
  std::vector<std::string> missing;
  for (const auto& [now, before] : moved_.previous)
    for (const std::string& text : {before, now})
      if (!with_.selection.names(*with_.context.program.addresses->parse_instance(text))) missing.push_back(text);
  if (missing.empty()) return true;
  std::sort(missing.begin(), missing.end());
  std::string add;
  for (const std::string& address : missing) add += (add.empty() ? "-target=" : " -target=") + shell_word(address);
  auto report = with_.diags.emit({}, diag::MoveNotTargeted, name_some(missing), add);
  // A wider selection would destroy them, or change what the user has excluded. A shortened list would not work.
  if (with_.plan.mode == PlanMode::Destroy || !with_.selection.has_targets() || missing.size() > kMostNamed)
    report.help("record the moves first with `pravoc apply -refresh-only`");
  for (size_t shown = 0; const auto& [now, before] : moved_.previous) {
    if (++shown > kMostNamed) break;
    report.note({}, fmt::format("`{}` has moved to `{}`", before, now));
  }
  return false;
}

// Only its plan converts an object to another type.
bool Moves::can_defer() const {
  const size_t errors = with_.diags.error_count();
  for (const auto& [now, source] : moved_.retyped) {
    const std::optional<InstanceAddress> address = with_.plan.addresses().parse_instance(now);
    if (address &&
        with_.selection.deferred().has(with_.graph.find_or_match(address->resource.static_text(), ""), *address))
      with_.diags.emit({}, diag::DeferralRefused, now, fmt::format("it moves from the type `{}`", source.type))
          .help("apply the move and the other changes one after the other");
  }
  return with_.diags.error_count() == errors;
}

void Moves::note_deferred(Deferrals& deferrals) const {
  if (deferrals.empty()) return;
  for (const auto& [now, before] : std::map<std::string, std::string>(moved_.previous.begin(), moved_.previous.end())) {
    const std::optional<InstanceAddress> address = with_.plan.addresses().parse_instance(now);
    const NodeIndex n = address ? with_.graph.find_or_match(address->resource.static_text(), "") : kNoNode;
    const std::string block = n == kNoNode ? now : with_.graph.address(n);
    for (DeferredChange& change : deferrals.changes)
      if (change.address == (change.is_instance ? now : block))
        change.notes.push_back(fmt::format("this round records that `{}` has moved to `{}`", before, now));
  }
}

// The address that the state had an object at before this run; empty where it has not moved.
std::string Moves::previous_address(const InstanceAddress& now) const {
  if ((moved_.previous.empty() && !paths_) || with_.plan.mode == PlanMode::Destroy) return {};
  if (auto found = moved_.previous.find(now.to_string()); found != moved_.previous.end()) return found->second;
  return paths_ ? paths_->previous_address(now.resource.name) : std::string();
}

const SourceType* Moves::source_type(const InstanceAddress& address) const {
  const auto found = moved_.retyped.empty() ? moved_.retyped.end() : moved_.retyped.find(address.to_string());
  return found == moved_.retyped.end() ? nullptr : &found->second;
}

std::string name_some(std::vector<std::string> names) {
  std::sort(names.begin(), names.end());
  std::string out;
  for (size_t i = 0; i < names.size() && i < kMostNamed; ++i)
    out += fmt::format("{}`{}`", i == 0 ? "" : ", ", names[i]);
  if (names.size() > kMostNamed) out += fmt::format(" and {} more", names.size() - kMostNamed);
  return out;
}

}  // namespace pravo::runtime
