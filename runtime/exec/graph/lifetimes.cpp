#include "runtime/exec/graph/lifetimes.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "ir/value/json_shapes.h"

namespace pravo::runtime {

namespace {

using Kind = OperationNode::Kind;

bool is_operation(Kind kind) {
  switch (kind) {
    case Kind::Resource:
    case Kind::Plan:
    case Kind::Read:
    case Kind::Create:
    case Kind::Update:
    case Kind::Destroy:
    case Kind::Forget:
    case Kind::Invoke:
      return true;
    case Kind::Open:
    case Kind::Close:
    case Kind::Configure:
    case Kind::Stop:
    case Kind::Group:
      return false;
  }
  PRAVOC_UNREACHABLE();
}

// Marks everything that the nodes in `todo` need, directly or not.
std::vector<bool> needed_by(const std::vector<std::vector<uint32_t>>& needs, std::vector<uint32_t> todo) {
  std::vector<bool> out(needs.size(), false);
  while (!todo.empty()) {
    uint32_t n = todo.back();
    todo.pop_back();
    for (uint32_t need : needs[n]) {
      if (out[need]) continue;
      out[need] = true;
      todo.push_back(need);
    }
  }
  return out;
}

}  // namespace

std::vector<Lifetime> lifetimes(const OperationGraph& graph) {
  const std::vector<OperationNode>& nodes = graph.nodes;
  std::vector<std::vector<uint32_t>> needs(nodes.size());
  std::vector<std::vector<uint32_t>> users(nodes.size());
  for (uint32_t n = 0; n < nodes.size(); ++n) {
    needs[n] = nodes[n].needs;
    for (uint32_t need : nodes[n].needs) users[need].push_back(n);
  }
  std::vector<Lifetime> out;
  for (uint32_t end = 0; end < nodes.size(); ++end) {
    if (nodes[end].kind != Kind::Close) continue;
    Lifetime lifetime;
    lifetime.address = nodes[end].address;
    // Who holds it is what its end waits for; the operations among those, and those of providers, are what it is there
    // for.
    std::vector<uint32_t> operations;
    std::vector<uint32_t> todo{end};
    std::vector<bool> seen(nodes.size(), false);
    while (!todo.empty()) {
      uint32_t n = todo.back();
      todo.pop_back();
      for (uint32_t need : nodes[n].needs) {
        if (seen[need]) continue;
        seen[need] = true;
        if (is_operation(nodes[need].kind))
          operations.push_back(need);
        else if (nodes[need].kind != Kind::Open && nodes[need].kind != Kind::Configure)
          todo.push_back(need);
      }
    }
    for (uint32_t need : nodes[end].needs)
      if (nodes[need].kind != Kind::Open) lifetime.holders.push_back(need);
    std::sort(operations.begin(), operations.end());
    const std::vector<bool> before = needed_by(needs, operations);
    const std::vector<bool> after = needed_by(users, operations);
    for (uint32_t n : operations) {
      if (!after[n]) lifetime.first.push_back(n);
      if (!before[n]) lifetime.last.push_back(n);
    }
    out.push_back(std::move(lifetime));
  }
  std::stable_sort(out.begin(), out.end(), [](const Lifetime& a, const Lifetime& b) { return a.address < b.address; });
  return out;
}

std::string lifetimes_text(const OperationGraph& graph) {
  constexpr size_t kMostNames = 3;
  std::string out;
  auto list = [&](std::string_view what, const std::vector<uint32_t>& nodes) {
    if (nodes.empty()) return;
    out += fmt::format("      {} ", what);
    for (size_t i = 0; i < std::min(nodes.size(), kMostNames); ++i) {
      const OperationNode& node = graph.nodes[nodes[i]];
      // What ends a provider or an ephemeral resource stands for it here.
      const bool is_end = node.kind == Kind::Stop || node.kind == Kind::Close;
      if (i > 0) out += ", ";
      out += is_end ? node.address : fmt::format("{} {}", operation_kind_text(node.kind), node.address);
    }
    if (nodes.size() > kMostNames) out += fmt::format(" and {} more", nodes.size() - kMostNames);
    out += '\n';
  };
  for (const Lifetime& lifetime : lifetimes(graph)) {
    out += fmt::format("  {}\n", lifetime.address);
    list("opened before", lifetime.first);
    list("closed after ", lifetime.last);
    list("held by      ", lifetime.holders);
  }
  return out;
}

std::string lifetimes_json(const OperationGraph& graph) {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("format_version", "1.0");
  w.key("lifetimes");
  w.open('[');
  auto list = [&](std::string_view name, const std::vector<uint32_t>& nodes) {
    w.key(name);
    w.open('[');
    for (uint32_t n : nodes) {
      const OperationNode& node = graph.nodes[n];
      const bool provider = node.kind == Kind::Stop;
      const bool ephemeral = node.kind == Kind::Close;
      w.open('{');
      w.member("kind", provider ? "provider" : ephemeral ? "ephemeral" : operation_kind_text(node.kind));
      w.member("address", node.address);
      if (!node.deposed.empty()) w.member("deposed", node.deposed);
      w.close('}');
    }
    w.close(']');
  };
  for (const Lifetime& lifetime : lifetimes(graph)) {
    w.open('{');
    w.member("address", lifetime.address);
    list("opened_before", lifetime.first);
    list("closed_after", lifetime.last);
    list("held_by", lifetime.holders);
    w.close('}');
  }
  w.close(']');
  w.close('}');
  return out + "\n";
}

// The graph without what no ephemeral resource has to do with.
OperationGraph lifetimes_graph(const OperationGraph& graph) {
  std::vector<bool> kept(graph.nodes.size(), false);
  for (uint32_t end = 0; end < graph.nodes.size(); ++end) {
    if (graph.nodes[end].kind != Kind::Close) continue;
    kept[end] = true;
    for (uint32_t holder : graph.nodes[end].needs) kept[holder] = true;
  }
  for (uint32_t n = 0; n < graph.nodes.size(); ++n) {
    const Kind kind = graph.nodes[n].kind;
    if (kind == Kind::Configure || kind == Kind::Stop) kept[n] = true;
  }
  OperationGraph out;
  std::vector<uint32_t> index(graph.nodes.size(), 0);
  for (uint32_t n = 0; n < graph.nodes.size(); ++n) {
    if (!kept[n]) continue;
    index[n] = static_cast<uint32_t>(out.nodes.size());
    out.nodes.push_back(graph.nodes[n]);
  }
  for (OperationNode& node : out.nodes) {
    std::vector<uint32_t> inner;
    for (uint32_t need : node.needs)
      if (kept[need]) inner.push_back(index[need]);
    node.needs = std::move(inner);
  }
  return out;
}

}  // namespace pravo::runtime
