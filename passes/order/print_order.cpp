// The result of the order pass as text.
#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "passes/order/order.h"

namespace pravo::passes {

namespace {

class OrderPrinter {
 public:
  explicit OrderPrinter(Order& order)
      : order_(order), graph_(order.graph), position_(graph_.size()), shown_(graph_.size()) {
    for (NodeIndex n = 0; n < graph_.size(); ++n)
      if (graph_[n].is_resource()) resources_.push_back(n);
    std::ranges::sort(resources_, {}, [this](NodeIndex n) { return graph_.rank(n); });
    for (uint32_t i = 0; i < resources_.size(); ++i) position_[resources_[i]] = i;
  }

  std::string print() {
    for (const NodeIndex n : resources_) {
      show_joins_of(n);
      out_ += fmt::format("{} {}", position_[n], graph_.address(n));
      if (const Items needs = items_of(n); !needs.empty()) out_ += " after " + items_text(needs);
      if (graph_.create_before_destroy(n)) out_ += " [create_before_destroy]";
      out_ += '\n';
    }
    find_users();
    for (const NodeIndex n : resources_)
      if (graph_.is_ephemeral(n)) out_ += fmt::format("live {}: {}\n", graph_.address(n), describe(liveness_[n]));
    return std::move(out_);
  }

 private:
  static constexpr uint32_t kEnd = UINT32_MAX;
  // Many resources may depend on the same many others, so no line repeats a longer list.
  static constexpr size_t kLongestList = 12;
  // Sorted: the positions of resources, and then groups, which count on from the last position.
  using Items = std::vector<size_t>;
  struct Liveness {
    std::vector<std::string> users;  // from the last one backwards, and one more than is shown
    uint32_t last = 0;               // the position of the last operation that keeps it open
  };

  Items items_of(NodeIndex node) const {
    Items out;
    for (const NodeIndex n : graph_[node].needs) {
      if (graph_[n].is_resource())
        out.push_back(position_[n]);
      else if (const std::optional<Items>& items = shown_[n])
        out.insert(out.end(), items->begin(), items->end());
    }
    std::ranges::sort(out);
    out.erase(std::unique(out.begin(), out.end()), out.end());
    return out;
  }

  std::string items_text(const Items& items) const {
    std::string out;
    for (const size_t item : items) {
      if (!out.empty()) out += ", ";
      out += item < resources_.size() ? std::to_string(item) : fmt::format("g{}", item - resources_.size());
    }
    return out;
  }

  // Finds the items of the nodes between a resource and its dependencies, and prints the groups among them.
  void show_joins_of(NodeIndex resource) {
    for (std::vector<std::pair<NodeIndex, size_t>> path{{resource, 0}};;) {
      const NodeIndex node = path.back().first;
      if (size_t& next = path.back().second; next < graph_[node].needs.size()) {
        const NodeIndex need = graph_[node].needs[next++];
        if (graph_[need].is_resource() || shown_[need]) continue;
        shown_[need].emplace();
        path.emplace_back(need, 0);
        continue;
      }
      path.pop_back();
      if (path.empty()) return;
      Items items = items_of(node);
      if (items.size() > kLongestList) {
        out_ += fmt::format("g{} = {}\n", groups_, items_text(items));
        items = {resources_.size() + groups_++};
      }
      shown_[node] = std::move(items);
    }
  }

  void add_user(NodeIndex ephemeral, const std::string& user, uint32_t until) {
    Liveness& live = liveness_[ephemeral];
    if (live.users.size() <= kLongestList && std::ranges::count(live.users, user) == 0) live.users.push_back(user);
    live.last = std::max(live.last, until);
  }

  // In reverse order, so that an ephemeral resource passes its own range on to those that it is opened with.
  void find_users() {
    if (!order_.uses.any()) return;
    for (const NodeIndex n : order_.uses.of_checks_and_outputs()) add_user(n, "checks or outputs", kEnd);
    for (size_t i = resources_.size(); i-- > 0;) {
      const NodeIndex user = resources_[i];
      uint32_t until = position_[user];
      if (graph_.is_ephemeral(user)) {
        if (!graph_.info(user).conditions.empty() && liveness_[user].users.empty())
          add_user(user, "its conditions", kEnd);
        if (liveness_[user].users.empty()) continue;
        until = liveness_[user].last;
      }
      for (const NodeIndex n : order_.uses.of_resource(user)) add_user(n, graph_.address(user), until);
      if (const ConfigIndex config = order_.config_of(user); config != kNoConfig)
        for (const NodeIndex n : order_.uses.of_config(config)) add_user(n, order_.configs[config].name, until);
    }
  }

  static std::string describe(Liveness live) {
    if (live.users.empty()) return "never";
    if (live.users.size() > kLongestList) live.users.back() = "...";
    std::ranges::reverse(live.users);
    return fmt::format("until {}, for {}", live.last == kEnd ? "the end" : std::to_string(live.last),
                       fmt::join(live.users, ", "));
  }

  Order& order_;
  const DependencyGraph& graph_;
  std::vector<NodeIndex> resources_;         // in topological order
  std::vector<uint32_t> position_;           // in that order, by node
  std::vector<std::optional<Items>> shown_;  // what stands for a node that is no resource, once it is reached
  size_t groups_ = 0;
  std::map<NodeIndex, Liveness> liveness_;
  std::string out_;
};

}  // namespace

std::string print_order(Order& order) { return OrderPrinter(order).print(); }

}  // namespace pravo::passes
