#include "tools/driver/repository/unit_inputs.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>

#include "frontend/hcl/parse.h"

namespace pravo::repository {

using hcl::NodeId;
using hcl::NodeKind;

namespace {

class InputMerger {
 public:
  InputMerger(const InputsOfFile& from, TerragruntUnit& unit) : from_(from), unit_(unit) {}

  void run(bool with_inputs) {
    for (uint32_t i = 0; i < tree_.child_count(tree_.root); ++i) {
      const NodeId item = tree_.child(tree_.root, i);
      if (tree_.kind(item) != NodeKind::Attribute || file_.shapes.name_of(item) != "inputs")
        add_reads(item, {});
      else if (with_inputs)
        add_inputs(tree_.child(item, 1));
    }
  }

 private:
  std::string_view text_of(NodeId node) const { return file_.sources.text(tree_.range(node)); }
  std::string_view function_of(NodeId node) const {
    return tree_.kind(node) == NodeKind::Call ? file_.shapes.name_of(node) : "";
  }

  // Nothing unless it is an object whose keys are all literal.
  std::optional<std::vector<std::string>> keys_of(NodeId node) const {
    if (tree_.kind(node) != NodeKind::Object) return std::nullopt;
    std::vector<std::string> out(tree_.child_count(node));
    for (uint32_t i = 0; i < out.size(); ++i) {
      const NodeId key = tree_.child(tree_.child(node, i), 0);
      if (tree_.kind(key) == NodeKind::Variable || !hcl::literal_text(file_.sources, tree_, key, &out[i]))
        return std::nullopt;
    }
    return out;
  }

  void add_inputs(NodeId node) {
    if (function_of(node) == "merge" && !tree_.has(node, hcl::kExpand)) {
      for (uint32_t i = 1; i < tree_.child_count(node); ++i) add_inputs(tree_.child(node, i));
    } else if (const auto keys = keys_of(node)) {
      for (uint32_t i = 0; i < keys->size(); ++i) {
        const NodeId item = tree_.child(node, i);
        const bool replaces =
            set_input((*keys)[i], from_.values.of(tree_.child(item, 1)), tree_.child(item, 0), from_.is_own);
        add_reads(tree_.child(item, 1), {.input = (*keys)[i], .is_direct = replaces}, true);
      }
    } else if (const Value value = from_.values.of(node); value.is_keyed()) {
      for (size_t i = 0; i < value.length(); ++i)
        set_input(std::string(value.key(i).view()), value.element(i), node, false);
      add_reads(node, {});
    } else {
      unit_.has_other_inputs = true;
      for (auto& [name, input] : unit_.inputs) make_uncertain(name, input);
      add_reads(node, {});
    }
  }

  // False if a deep merge may combine the value with an inherited one.
  bool set_input(const std::string& name, Value value, NodeId place, bool is_own) {
    const auto [entry, is_new] = unit_.inputs.try_emplace(name);
    const bool replaces =
        !from_.merges_deeply || (is_new && !had_other_inputs_) || (value.is_known() && !value.is_compound());
    entry->second = {std::move(value), place_of(file_, place), is_own};
    if (replaces)
      std::erase_if(unit_.reads, [&](const OutputRead& read) { return read.input == name; });
    else
      make_uncertain(name, entry->second);
    return replaces;
  }

  void make_uncertain(const std::string& name, UnitInput& input) {
    input.value = Value::unknown();
    for (OutputRead& read : unit_.reads)
      if (read.input == name) {
        // A deep merge joins lists, but keeps the keys of maps.
        read.target.erase(
            std::ranges::find_if(read.target, [](const std::string& key) { return llvm::all_of(key, llvm::isDigit); }),
            read.target.end());
        read.is_direct = false;
      }
  }

  // `read` says where the value of the node goes. `is_at_target`: no expression stands between the two.
  void add_reads(NodeId node, OutputRead read, bool is_at_target = false) {
    if (add_reference(node, read)) return;
    const NodeKind kind = tree_.kind(node);
    const auto keys = keys_of(node);
    const bool keeps_parts = (is_at_target && keys) || (read.is_direct && kind == NodeKind::Tuple);
    read.is_direct &= keeps_parts || kind == NodeKind::Paren;
    const std::string_view function = function_of(node);
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
      OutputRead inner = read;
      if (keeps_parts) inner.target.push_back(keys ? (*keys)[i] : std::to_string(i));
      inner.is_optional |= i > 0 && (function == "try" || function == "can" || kind == NodeKind::Conditional);
      const size_t first = unit_.reads.size();
      add_reads(keys ? tree_.child(tree_.child(node, i), 1) : tree_.child(node, i), std::move(inner),
                keeps_parts || (is_at_target && kind == NodeKind::Paren));
      if (function == "lookup" && i == 1 && unit_.reads.size() == first + 1) name_looked_up(node, unit_.reads.back());
    }
  }

  void name_looked_up(NodeId call, OutputRead& read) const {
    const bool has_all = selected_key(file_.sources, tree_, tree_.child(call, 1)) == "outputs" && read.path.empty();
    const auto key =
        tree_.child_count(call) > 2 ? hcl::plain_string(file_.sources, tree_, tree_.child(call, 2)) : std::nullopt;
    if (!has_all || !key) return;
    read.path.emplace_back(*key);
    read.is_optional |= tree_.child_count(call) > 3;
    read.place = place_of(file_, call);
  }

  bool add_reference(NodeId node, OutputRead read) {
    std::vector<std::string> keys;
    std::vector<NodeId> steps;
    NodeId base = node;
    for (; const auto key = selected_key(file_.sources, tree_, base); base = tree_.child(base, 0)) {
      keys.insert(keys.begin(), *key);
      steps.insert(steps.begin(), base);
    }
    const std::string_view root = tree_.kind(base) == NodeKind::Variable ? text_of(base) : "";
    unit_.is_template |= root == "values";
    read.place = place_of(file_, keys.size() > 2 ? steps[2] : node);
    if (root == "dependency") {
      if (keys.size() > 1 && keys[1] != "outputs") return true;
      if (!keys.empty()) read.label = keys[0];
      if (keys.size() > 2) read.path.assign(keys.begin() + 2, keys.end());
      read.is_direct &= !read.path.empty();
      unit_.reads.push_back(std::move(read));
      return true;
    }
    // The inputs and dependencies of another file may hold any output.
    const bool is_passed_on = std::ranges::count(keys, "inputs") + std::ranges::count(keys, "dependency") > 0;
    if (is_passed_on && (root == "include" ? had_reads_ : from_.reads_through_config)) {
      read.is_direct = false;
      unit_.reads.push_back(std::move(read));
    }
    return !root.empty();
  }

  const InputsOfFile& from_;
  const TerragruntSyntax& file_ = from_.file;
  const hcl::SyntaxTree& tree_ = file_.tree;
  TerragruntUnit& unit_;
  const bool had_other_inputs_ = unit_.has_other_inputs;
  const bool had_reads_ = !unit_.reads.empty() || !unit_.blocks.empty() || from_.reads_through_config;
};

}  // namespace

void merge_inputs(const InputsOfFile& from, TerragruntUnit& unit) { InputMerger(from, unit).run(true); }

void add_shared_reads(const InputsOfFile& from, TerragruntUnit& unit) {
  const size_t first = unit.reads.size();
  InputMerger(from, unit).run(false);
  // The labels are those of that file.
  for (size_t i = first; i < unit.reads.size(); ++i) unit.reads[i].label.clear();
}

UnitPlace place_of(const TerragruntSyntax& file, NodeId node) {
  return {std::string(file.sources.name(file.tree.file)), file.tree.range(node).begin, file.tree.range(node).end};
}

}  // namespace pravo::repository
