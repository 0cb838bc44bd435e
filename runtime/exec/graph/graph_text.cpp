#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/check.h"
#include "ir/value/json_shapes.h"
#include "runtime/exec/graph/operation_graph.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

using Kind = OperationNode::Kind;

std::string_view operation_kind_text(Kind kind) {
  switch (kind) {
    case Kind::Resource:
      return "resource";
    case Kind::Plan:
      return "plan";
    case Kind::Read:
      return "read";
    case Kind::Create:
      return "create";
    case Kind::Update:
      return "update";
    case Kind::Destroy:
      return "destroy";
    case Kind::Forget:
      return "forget";
    case Kind::Invoke:
      return "invoke";
    case Kind::Open:
      return "open";
    case Kind::Close:
      return "close";
    case Kind::Configure:
      return "configure";
    case Kind::Stop:
      return "stop";
    case Kind::Group:
      return "all";
  }
  PRAVOC_UNREACHABLE();
}

namespace {

// A string of the dot language. Line breaks are written as such; a backslash of the text stays one.
void append_dot_string(std::string& out, std::string_view text) {
  out += '"';
  for (char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    if (c == '\n')
      out += "\\n";
    else
      out += c;
  }
  out += '"';
}

std::string node_id(const OperationNode& node) {
  if (node.kind == Kind::Resource) return node.address;
  std::string out = node.address;
  if (!node.deposed.empty()) out += " deposed " + node.deposed;
  if (!node.trigger.empty()) out += " for " + node.trigger;
  return fmt::format("{} ({})", out, operation_kind_text(node.kind));
}

std::string node_label(const OperationNode& node) {
  std::string_view local = node.address;
  if (!node.module.empty() && local.starts_with(node.module)) local.remove_prefix(node.module.size() + 1);
  if (node.kind == Kind::Resource) return std::string(local);
  std::string deposed = node.deposed.empty() ? "" : fmt::format(" (deposed {})", node.deposed);
  return fmt::format("{}\n{}{}", operation_kind_text(node.kind), local, deposed);
}

// Even inside quotes, Mermaid interprets Markdown, HTML, formulas, icons and directives. So only characters that are
// known to be inert stay, and the others become entity codes.
std::string mermaid_string(std::string_view label) {
  const std::string escaped = escape_controls(label);
  const std::string_view text = escaped;
  auto is_word = [&](size_t i) { return i < text.size() && llvm::isAlnum(text[i]); };
  std::string out = "\"";
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool in_word = i > 0 && is_word(i - 1) && is_word(i + 1);
    const bool starts_link = text.substr(0, i).ends_with("www");
    if (c == '\n')
      out += "<br>";
    else if (is_word(i) || !llvm::isASCII(c) || c == '[' || c == ']' || (c == '.' && !starts_link) ||
             ((c == '_' || c == '-') && in_word))
      out += c;
    else
      out += fmt::format("#{};", static_cast<int>(c));
    // Mermaid looks for `\n`, `$$` and icons after it has decoded the entities. A word joiner is invisible.
    const std::string_view rest = text.substr(i);
    if (rest.starts_with("\\n") || rest.starts_with("$$") || rest.starts_with(":fa-")) out += "#8288;";
  }
  return out + '"';
}

}  // namespace

std::string graph_mermaid(const OperationGraph& graph) {
  std::string out = "flowchart RL\n";
  const std::vector<OperationNode>& nodes = graph.nodes;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const bool inside = !nodes[i].module.empty();
    if (inside && (i == 0 || nodes[i - 1].module != nodes[i].module))
      out += fmt::format("  subgraph m{}[{}]\n", i, mermaid_string(nodes[i].module));
    out += fmt::format("{}n{}", inside ? "    " : "  ", i);
    out += nodes[i].kind == Kind::Group ? "((\"all\"))\n" : fmt::format("[{}]\n", mermaid_string(node_label(nodes[i])));
    if (inside && (i + 1 == nodes.size() || nodes[i + 1].module != nodes[i].module)) out += "  end\n";
  }
  for (size_t i = 0; i < nodes.size(); ++i)
    for (uint32_t need : nodes[i].needs) out += fmt::format("  n{} --> n{}\n", i, need);
  return out;
}

std::string graph_dot(const OperationGraph& graph) {
  std::string out = "digraph G {\n  rankdir = \"RL\";\n  node [shape = rect, fontname = \"sans-serif\"];\n";
  const std::vector<OperationNode>& nodes = graph.nodes;
  std::vector<std::string> ids;
  ids.reserve(nodes.size());
  for (const OperationNode& node : nodes) {
    std::string& id = ids.emplace_back();
    append_dot_string(id, node_id(node));
  }
  // Nodes of a module stand together.
  for (size_t i = 0; i < nodes.size(); ++i) {
    const bool inside = !nodes[i].module.empty();
    const std::string indent = inside ? "    " : "  ";
    if (inside && (i == 0 || nodes[i - 1].module != nodes[i].module)) {
      out += "  subgraph ";
      append_dot_string(out, "cluster_" + nodes[i].module);
      out += " {\n    label = ";
      append_dot_string(out, nodes[i].module);
      out += "\n    fontname = \"sans-serif\"\n";
    }
    out += indent + ids[i];
    if (nodes[i].kind == Kind::Group) {
      out += " [shape=point];\n";
    } else {
      out += " [label=";
      append_dot_string(out, node_label(nodes[i]));
      out += "];\n";
    }
    if (inside && (i + 1 == nodes.size() || nodes[i + 1].module != nodes[i].module)) out += "  }\n";
  }
  for (size_t i = 0; i < nodes.size(); ++i)
    for (uint32_t need : nodes[i].needs) out += fmt::format("  {} -> {};\n", ids[i], ids[need]);
  return out + "}\n";
}

std::string graph_json(const OperationGraph& graph) {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("format_version", "1.0");
  w.key("nodes");
  w.open('[');
  for (size_t i = 0; i < graph.nodes.size(); ++i) {
    const OperationNode& node = graph.nodes[i];
    w.open('{');
    w.key("id");
    w.number(i);
    w.member("kind", operation_kind_text(node.kind));
    w.member("address", node.address);
    if (!node.module.empty()) w.member("module", node.module);
    if (!node.deposed.empty()) w.member("deposed", node.deposed);
    if (!node.trigger.empty()) w.member("trigger", node.trigger);
    w.key("needs");
    w.open('[');
    for (uint32_t need : node.needs) w.number(need);
    w.close(']');
    w.close('}');
  }
  w.close(']');
  w.close('}');
  return out + "\n";
}

}  // namespace pravo::runtime
