#include "tools/driver/compare/order_differences.h"

#include <bit>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "tools/driver/compare/deviations.h"

namespace pravo::compare {

namespace {

// Reachability is computed for this many operations at a time, so that memory stays linear.
constexpr size_t kBatch = 64;

class Reachability {
 public:
  enum class Paths : uint8_t { All, Direct, DirectWithoutProviders };  // direct: through no other operation

  Reachability(const ApplyGraph& graph, const std::vector<SharedOperation>& operations)
      : graph_(graph), operation_at_(graph.nodes.size(), kNone), count_(operations.size()) {
    for (size_t i = 0; i < count_; ++i) operation_at_[graph.operations.at(operations[i].operation)] = i;
  }

  // For each operation, bit N says that it waits for operation `first + N`.
  std::vector<uint64_t> waits_for(size_t first, Paths paths) const {
    std::vector<uint64_t> passed_on(graph_.nodes.size());
    std::vector<uint64_t> out(count_);
    for (const uint32_t n : graph_.sorted) {
      if (paths == Paths::DirectWithoutProviders && graph_.nodes[n].is_provider) continue;
      for (const uint32_t need : graph_.nodes[n].needs) passed_on[n] |= passed_on[need];
      const size_t operation = operation_at_[n];
      if (operation == kNone) continue;
      out[operation] = passed_on[n];
      if (paths != Paths::All) passed_on[n] = 0;
      if (operation >= first && operation < first + kBatch) passed_on[n] |= uint64_t{1} << (operation - first);
    }
    return out;
  }

 private:
  static constexpr size_t kNone = SIZE_MAX;
  const ApplyGraph& graph_;
  std::vector<size_t> operation_at_;
  size_t count_;
};

}  // namespace

std::vector<SharedOperation> shared_operations(const ChangesByAddress& peer, const ChangesByAddress& ours) {
  std::vector<SharedOperation> out;
  for (const auto& [object, change] : peer) {
    const auto own = ours.find(object);
    if (own == ours.end() || own->second.actions != change.actions) continue;
    for (const std::string verb : {"create", "update", "read", "delete"})
      if (change.actions.find(verb) != std::string::npos) out.push_back({{object, verb == "delete"}, verb});
  }
  return out;
}

// The peer's direct pairs imply all its others.
std::vector<Difference> order_differences(const std::vector<SharedOperation>& operations, const ApplyGraph& peer,
                                          const ApplyGraph& ours) {
  using Paths = Reachability::Paths;
  const Reachability in_peer(peer, operations);
  const Reachability in_ours(ours, operations);
  std::map<size_t, Difference> by_operation;
  for (size_t first = 0; first < operations.size(); first += kBatch) {
    const std::vector<uint64_t> required = in_peer.waits_for(first, Paths::Direct);
    const std::vector<uint64_t> by_reference = in_peer.waits_for(first, Paths::DirectWithoutProviders);
    const std::vector<uint64_t> awaited = in_ours.waits_for(first, Paths::All);
    for (size_t i = 0; i < operations.size(); ++i)
      for (uint64_t missing = required[i] & ~awaited[i]; missing != 0; missing &= missing - 1) {
        // A documented deviation must not hide another difference.
        if (by_operation.contains(i) && by_operation[i].deviation.empty()) break;
        const int bit = std::countr_zero(missing);
        const SharedOperation& later = operations[i];
        const SharedOperation& earlier = operations[first + bit];
        const bool is_reversed = (in_ours.waits_for(i, Paths::All)[first + bit] & 1) != 0;
        const bool is_for_provider = ((by_reference[i] >> bit) & 1) == 0;
        by_operation[i] = {Difference::Kind::Order,
                           later.operation.object,
                           {},
                           fmt::format("{} after the {} of {}", later.verb, earlier.verb, earlier.operation.object),
                           later.verb + (is_reversed ? " before it" : " without waiting for it"),
                           later.operation.deletes && is_reversed && is_for_provider ? kDestroysAtOldEndpoint : ""};
      }
  }
  std::vector<Difference> out;
  out.reserve(by_operation.size());
  for (auto& entry : by_operation) out.push_back(std::move(entry.second));
  return out;
}

}  // namespace pravo::compare
