#include "tools/driver/repository/unit_values.h"

#include <llvm/ADT/StringRef.h>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/literal.h"
#include "ir/eval/eval_host.h"
#include "ir/functions/functions.h"
#include "ir/value/convert.h"

namespace pravo::repository {

using hcl::NodeId;
using hcl::NodeKind;

namespace {

// Nothing unless it is a known string, number or boolean.
std::optional<std::string> text_of(const Value& value) {
  if (!value.is_known() || value.is_null() || value.is_compound()) return std::nullopt;
  const Result<Value> text = convert(value, Type::string());
  return text.ok() ? std::optional(std::string(text->as_string())) : std::nullopt;
}

}  // namespace

std::optional<std::string> selected_key(const SourceManager& sources, const hcl::SyntaxTree& tree, NodeId node) {
  const NodeKind kind = tree.kind(node);
  if (kind != NodeKind::GetAttr && kind != NodeKind::Index && kind != NodeKind::LegacyIndex) return std::nullopt;
  const NodeId key = tree.child(node, 1);
  if (kind == NodeKind::GetAttr || tree.kind(key) == NodeKind::Number)
    return std::string(sources.text(tree.range(key)));
  const std::optional<std::string_view> text = hcl::plain_string(sources, tree, key);
  return text ? std::optional(std::string(*text)) : std::nullopt;
}

const Value* part_with_key(const Value& value, const std::string& key) {
  if (value.is_keyed()) return value.find(key);
  size_t index = 0;
  const bool is_ordered = value.kind() == ValueKind::List || value.kind() == ValueKind::Tuple;
  const bool has_index = is_ordered && !llvm::StringRef(key).getAsInteger(10, index) && index < value.length();
  return has_index ? &value.element(index) : nullptr;
}

Value UnitValues::of(NodeId node) {
  switch (tree_.kind(node)) {
    case NodeKind::Paren:
    case NodeKind::Interpolation:
    case NodeKind::Attribute:
      return of(file_.shapes.last_child(node));
    case NodeKind::Tuple:
      return Value::tuple(children(node, 0));
    case NodeKind::Object:
      return of_object(node);
    case NodeKind::Template:
      return of_template(node);
    case NodeKind::Call:
      return of_call(node);
    case NodeKind::GetAttr:
    case NodeKind::Index:
    case NodeKind::LegacyIndex:
      return of_selection(node);
    case NodeKind::Conditional: {
      const Value condition = of(tree_.child(node, 0));
      return condition.kind() == ValueKind::Bool ? of(tree_.child(node, condition.as_bool() ? 1 : 2))
                                                 : Value::unknown();
    }
    default:
      Diagnostics ignored;
      return load::evaluate_constant(file_.sources, {&tree_, node}, ignored).value_or(Value::unknown());
  }
}

Value UnitValues::all_locals() {
  std::vector<std::pair<Str, Value>> out;
  out.reserve(file_.locals.size());
  for (const auto& [name, node] : file_.locals) out.emplace_back(Str(name), local(name));
  return Value::object(std::move(out));
}

Value UnitValues::local(std::string_view name) {
  constexpr unsigned kLongestChain = 50;
  // Locals may refer to each other in a cycle, or double a value with each step.
  constexpr size_t kMostParts = 10'000;
  const auto [entry, is_new] = locals_.try_emplace(name, Value::unknown());
  if (!is_new || !file_.locals.contains(name) || depth_ == kLongestChain) return entry->second;
  ++depth_;
  const Value value = of(file_.locals.at(name));
  --depth_;
  size_t parts = 0;
  value.walk([&](std::span<const PathStep>, const Value& part) {
    parts += 1 + (part.kind() == ValueKind::String ? part.as_string().size() / 100 : 0);
    return parts < kMostParts;
  });
  return entry->second = parts < kMostParts ? value : Value::unknown();
}

Value UnitValues::of_selection(NodeId node) {
  const NodeId base = tree_.child(node, 0);
  std::optional<std::string> key = selected_key(file_.sources, tree_, node);
  if (!key) key = text_of(of(tree_.child(node, 1)));
  if (!key) return Value::unknown();
  const std::string_view root = tree_.kind(base) == NodeKind::Variable ? file_.sources.text(tree_.range(base)) : "";
  if (root == "local") {
    const auto found = file_.locals.find(*key);
    return found == file_.locals.end() ? Value::unknown() : local(found->first);
  }
  const Value whole = root == "include" ? includes_ : of(base);
  const Value* part = part_with_key(whole, *key);
  return part == nullptr ? Value::unknown() : *part;
}

Value UnitValues::of_template(NodeId node) {
  const std::vector<hcl::TemplatePart> parts = hcl::template_parts(file_.sources, tree_, node);
  if (parts.size() == 1 && parts[0].node && tree_.kind(parts[0].node) == NodeKind::Interpolation)
    return of(parts[0].node);
  std::string out;
  for (const hcl::TemplatePart& part : parts) {
    if (part.node && tree_.kind(part.node) != NodeKind::Interpolation) return Value::unknown();
    const std::optional<std::string> text = part.node ? text_of(of(part.node)) : part.text;
    if (!text) return Value::unknown();
    out += *text;
  }
  return Value::string(out);
}

Value UnitValues::of_object(NodeId node) {
  std::map<std::string, Value> members;
  for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
    const NodeId key = tree_.child(tree_.child(node, i), 0);
    const std::optional<std::string> name =
        tree_.kind(key) == NodeKind::Name ? std::string(file_.sources.text(tree_.range(key))) : text_of(of(key));
    if (!name) return Value::unknown();
    members[*name] = of(tree_.child(tree_.child(node, i), 1));
  }
  std::vector<std::pair<Str, Value>> out;
  out.reserve(members.size());
  for (const auto& [name, value] : members) out.emplace_back(Str(name), value);
  return Value::object(std::move(out));
}

Value UnitValues::of_call(NodeId node) {
  if (tree_.has(node, hcl::kExpand)) return Value::unknown();
  const std::string_view name = file_.shapes.name_of(node);
  const std::optional<FunctionId> function = find_function(name);
  if (!function) {
    // The shapes know the paths that Terragrunt's own functions give.
    const bool reads = name == "read_terragrunt_config" && tree_.child_count(node) > 1;
    if (!reads && tree_.child_count(node) > 1) return Value::unknown();
    const Shape text = file_.shapes.of(reads ? tree_.child(node, 1) : node);
    return text.exact() == nullptr ? Value::unknown()
           : reads                 ? read_config_(*text.exact())
                                   : Value::string(*text.exact());
  }
  const std::vector<Value> arguments = children(node, 1);
  if (name == "try") return !arguments.empty() && arguments[0].is_wholly_known() ? arguments[0] : Value::unknown();
  if (name == "can" || function_info(*function).purity != Purity::Pure) return Value::unknown();
  RefusingHost host;
  const EvalHost::Budget budget(host);
  const Result<Value> result = call_function(*function, arguments, host);
  return result.ok() && !any(result->deep_marks()) ? *result : Value::unknown();
}

std::vector<Value> UnitValues::children(NodeId node, uint32_t first) {
  std::vector<Value> out;
  for (uint32_t i = first; i < tree_.child_count(node); ++i) out.push_back(of(tree_.child(node, i)));
  return out;
}

}  // namespace pravo::repository
