#include "ir/cue/pending/order_fields.h"

#include "ir/base/sizes.h"

#include <algorithm>
#include <set>
#include <unordered_map>

namespace pravo::cue {

namespace {

class LabelGraph {
 public:
  // Node i lies between the points 2i and 2i + 1, which have no label.
  LabelGraph(const Data::List& nodes, const Data::List& parts) : points_(2 * nodes.size()) {
    for (size_t i = 0; i < nodes.size(); ++i) {
      if (!nodes[i].is(kList) || nodes[i].elements().size() != 2 || !nodes[i].elements()[1].is(kList)) continue;
      bool chained = false;
      for (const Data& successor : nodes[i].elements()[1].elements()) {
        const auto next = to_size(successor.is(kInt) ? successor.number().to_int64().value_or(-1) : -1);
        chained |= next == i;
        if (next != i && next < nodes.size()) link(2 * i + 1, 2 * next);
      }
      if (const Data& label = nodes[i].elements()[0]; label.is(kString))
        link(append(2 * i, label.text()), 2 * i + 1);
      else if (i < parts.size() && parts[i].is(kList))
        add_part(i, parts[i].elements(), chained);
    }
  }

  // The labels in and behind a cycle have none.
  std::unordered_map<std::string_view, size_t> ranks() && {
    std::set<std::pair<std::optional<std::string_view>, size_t>> ready;
    for (size_t i = 0; i < points_.size(); ++i)
      if (points_[i].waiting == 0) ready.emplace(points_[i].label, i);
    std::unordered_map<std::string_view, size_t> ranks;
    while (!ready.empty()) {
      const Point& point = points_[ready.extract(ready.begin()).value().second];
      if (point.label) ranks.try_emplace(*point.label, ranks.size());
      for (const size_t next : point.successors)
        if (--points_[next].waiting == 0) ready.emplace(points_[next].label, next);
    }
    return ranks;
  }

 private:
  struct Point {
    std::optional<std::string_view> label;
    std::vector<size_t> successors;
    size_t waiting = 0;
  };

  void link(size_t from, size_t to) {
    points_[from].successors.push_back(to);
    ++points_[to].waiting;
  }

  size_t append(size_t previous, std::string_view label) {
    points_.emplace_back().label = label;
    link(previous, points_.size() - 1);
    return points_.size() - 1;
  }

  void add_part(size_t node, const Data::List& structs, bool chained) {
    size_t last = 2 * node;
    link(last, 2 * node + 1);
    for (const Data& one : structs) {
      if (!one.is(kStruct)) continue;
      if (!chained) last = 2 * node;
      for (const auto& field : one.fields()) last = append(last, field.first);
      link(last, 2 * node + 1);
    }
  }

  std::vector<Point> points_;
};

}  // namespace

Data order_fields(const Data& value, const Data& nodes, const Data& parts) {
  const auto ranks = LabelGraph(nodes.elements(), parts.elements()).ranks();
  Data::Fields fields = value.fields();
  std::ranges::stable_sort(fields, {}, [&](const auto& field) {
    const auto rank = ranks.find(field.first);
    return rank != ranks.end() ? rank->second : ranks.size();
  });
  return Data::structure(std::move(fields));
}

}  // namespace pravo::cue
