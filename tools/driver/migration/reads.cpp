#include "tools/driver/migration/reads.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/base/secret_names.h"

namespace pravo::driver {

namespace {

using hcl::NodeId;
using hcl::NodeKind;

// The result of `ephemeralasnull` changes with the migration itself.
constexpr std::string_view kImpureFunctions =
    "bcrypt ephemeralasnull file filebase64 filebase64sha256 filebase64sha512 fileexists filemd5 fileset filesha1 "
    "filesha256 filesha512 plantimestamp templatefile templatestring timestamp uuid";

// They return an argument, or elements of their arguments under the same keys.
constexpr std::string_view kSelectingFunctions = "coalesce nonsensitive sensitive tolist tomap try";

ValueDemand part_of(const ValueDemand& whole) { return {std::min(whole.secrecy, Secrecy::Part), {}, whole.may_fail}; }
ValueDemand beside(const ValueDemand& other) { return {Secrecy::Unknown, {}, other.may_fail}; }

ValueDemand guarded(ValueDemand demand) {
  demand.may_fail = true;
  return demand;
}

ValueDemand of_element(ValueDemand demand) {
  if (!demand.steps.empty()) demand.steps.erase(demand.steps.begin());
  return demand;
}

ValueDemand of_collection(ValueDemand element) {
  element.steps.emplace(element.steps.begin());
  return element;
}

class ReadSearch {
 public:
  explicit ReadSearch(const tfindex::Item& argument)
      : argument_(argument), file_(*argument.document), tree_(file_.tree) {}

  ExpressionReads run(NodeId expression, const ValueDemand& demand) {
    visit(expression, demand);
    return std::move(out_);
  }

 private:
  struct Loop {
    std::string_view key;
    std::string_view value;
    NodeId collection;
    bool yields_secret = false;
  };

  void visit(NodeId node, const ValueDemand& demand) {
    // Each use of a loop's variable visits the collection again.
    if (!seen_.emplace(node.index, demand.secrecy, demand.steps, demand.may_fail).second) return;
    const NodeKind kind = tree_.kind(node);
    const uint32_t count = tree_.child_count(node);
    if (kind == NodeKind::Variable || is_step(kind)) return traversal(node, demand);
    if (kind == NodeKind::Object) return object(node, demand);
    if (kind == NodeKind::Call) return call(node, demand);
    if (kind == NodeKind::ForTuple || kind == NodeKind::ForObject || kind == NodeKind::TemplateFor)
      return loop(node, demand);
    if (const std::optional<std::string> text = literal(node)) {
      out_.has_secret_literal |= demand.secrecy == Secrecy::Whole && !text->empty();
    } else if (kind == NodeKind::Conditional || kind == NodeKind::TemplateIf) {
      visit(tree_.child(node, 0), beside(demand));
      for (uint32_t i = 1; i < count; ++i) visit(tree_.child(node, i), guarded(demand));
    } else if (kind == NodeKind::Tuple && !demand.steps.empty()) {
      for (uint32_t i = 0; i < count; ++i) visit(tree_.child(node, i), of_element(demand));
    } else {
      ValueDemand inner = count == 1 ? demand : part_of(demand);
      inner.may_fail |= kind == NodeKind::Binary;
      for (uint32_t i = 0; i < count; ++i) visit(tree_.child(node, i), inner);
    }
  }

  static bool is_step(NodeKind kind) {
    return kind == NodeKind::GetAttr || kind == NodeKind::Index || kind == NodeKind::LegacyIndex ||
           kind == NodeKind::Splat;
  }

  std::optional<std::string> literal(NodeId node) const {
    if (tree_.kind(node) != NodeKind::Template && tree_.kind(node) != NodeKind::Name) return std::nullopt;
    if (tree_.kind(node) == NodeKind::Name) return std::string(file_.text(node));
    const std::optional<tfindex::Word> word = file_.word(node);
    return word ? std::optional(word->text) : std::nullopt;
  }

  std::optional<size_t> loop_of(std::string_view name) const {
    for (size_t i = loops_.size(); i-- > 0;)
      if (loops_[i].key == name || loops_[i].value == name) return i;
    return std::nullopt;
  }

  bool uses_loop(NodeId node) const {
    if (tree_.kind(node) == NodeKind::Variable) return loop_of(file_.text(node)).has_value();
    for (uint32_t i = 0; i < tree_.child_count(node); ++i)
      if (uses_loop(tree_.child(node, i))) return true;
    return false;
  }

  void traversal(NodeId node, ValueDemand demand) {
    NodeId copied = node;
    size_t steps_in_text = 0;
    NodeId base = node;
    for (; is_step(tree_.kind(base)); base = tree_.child(base, 0)) {
      const NodeKind kind = tree_.kind(base);
      const NodeId step = tree_.child(base, 1);
      if (kind == NodeKind::Splat) {
        demand.steps.clear();
        steps_in_text = 0;
      }
      const std::string name = literal(step).value_or("");
      if (may_name_secret(name)) demand.secrecy = Secrecy::Whole;
      demand.steps.insert(demand.steps.begin(), name);
      ++steps_in_text;
      if (kind == NodeKind::GetAttr) continue;
      visit(step, beside(demand));
      if (uses_loop(step) || file_.text(step).find('\n') != std::string_view::npos) {
        copied = tree_.child(base, 0);
        steps_in_text = 0;
      }
    }
    if (tree_.kind(base) != NodeKind::Variable) return visit(base, demand);
    if (const std::optional<size_t> loop = loop_of(file_.text(base))) return loop_variable(*loop, base, demand);
    // References are found from the root outwards, so the first is that of the root.
    tfindex::Reference reference = tfindex::references_in(argument_, copied).front();
    const bool has_type = reference.kind == tfindex::Declared::Data || reference.kind == tfindex::Declared::Ephemeral;
    const size_t address = std::min<size_t>(has_type ? 2 : 1, steps_in_text);
    demand.steps.erase(demand.steps.begin(), demand.steps.begin() + static_cast<ptrdiff_t>(address));
    out_.reads.push_back({std::move(reference), file_.text(copied), steps_in_text - address, std::move(demand)});
  }

  void loop_variable(size_t row, NodeId variable, const ValueDemand& demand) {
    if (file_.text(variable) == loops_[row].key) return;
    loops_[row].yields_secret |= demand.secrecy == Secrecy::Whole;
    // The collection does not see the variables of its own loop, or of those within.
    const std::vector<Loop> inner(loops_.begin() + static_cast<ptrdiff_t>(row), loops_.end());
    loops_.resize(row);
    visit(inner.front().collection, of_collection(demand));
    loops_.insert(loops_.end(), inner.begin(), inner.end());
  }

  void loop(NodeId node, const ValueDemand& demand) {
    const bool has_key = tree_.has(node, hcl::kHasKey);
    const uint32_t collection = has_key ? 2 : 1;
    const uint32_t result = collection + (tree_.kind(node) == NodeKind::ForObject ? 2 : 1);
    loops_.push_back({has_key ? file_.text(tree_.child(node, 0)) : "", file_.text(tree_.child(node, collection - 1)),
                      tree_.child(node, collection)});
    visit(tree_.child(node, result), guarded(of_element(demand)));
    // Keys and conditions only decide which elements there are.
    for (uint32_t i = collection + 1; demand.steps.empty() && i < tree_.child_count(node); ++i)
      if (i != result) visit(tree_.child(node, i), guarded(beside(demand)));
    const bool yields_secret = loops_.back().yields_secret;
    loops_.pop_back();
    if (!yields_secret) visit(tree_.child(node, collection), beside(demand));
  }

  void object(NodeId node, const ValueDemand& demand) {
    const auto pairs = file_.pairs(node);
    const bool is_whole = demand.steps.empty();
    for (const auto& [key, value] : pairs) {
      const std::optional<std::string> name = literal(key);
      if (name && !is_whole && !demand.steps.front().empty() && *name != demand.steps.front()) continue;
      if (!name) visit(key, beside(demand));
      ValueDemand inner = is_whole && pairs.size() > 1 ? part_of(demand) : of_element(demand);
      if (name && inner.steps.empty() && may_name_secret(*name)) inner.secrecy = Secrecy::Whole;
      if (!out_.has_literal_setting && inner.secrecy != Secrecy::Whole)
        out_.has_literal_setting = tfindex::references_in(argument_, value).empty() && !uses_loop(value);
      visit(value, inner);
    }
  }

  void call(NodeId node, const ValueDemand& demand) {
    const std::string_view full = file_.text(tree_.child(node, 0));
    const std::string_view name = full.substr(full.rfind(':') + 1);
    if (edit::has_word(kImpureFunctions, name)) out_.impure_function = full;
    const uint32_t count = tree_.child_count(node);
    const bool keeps_steps = !tree_.has(node, hcl::kExpand) &&
                             (edit::has_word(kSelectingFunctions, name) || (name == "merge" && !demand.steps.empty()));
    for (uint32_t i = 1; i < count; ++i) {
      ValueDemand inner = part_of(demand);
      if (keeps_steps || (name == "lookup" && i == 3))
        inner = demand;
      else if (name == "lookup")
        inner = i == 1 ? of_collection(demand) : beside(demand);
      else if (count == 2)
        inner.secrecy = demand.secrecy;
      inner.may_fail |= name == "try" || name == "can";
      visit(tree_.child(node, i), inner);
    }
  }

  const tfindex::Item& argument_;
  const tfindex::Document& file_;
  const hcl::SyntaxTree& tree_;
  std::vector<Loop> loops_;
  std::set<std::tuple<uint32_t, Secrecy, ValueSteps, bool>> seen_;
  ExpressionReads out_;
};

}  // namespace

ExpressionReads find_reads(const tfindex::Item& argument, NodeId expression, const ValueDemand& demand) {
  return ReadSearch(argument).run(expression, demand);
}

bool may_name_secret(std::string_view name) {
  return is_masked_name(name) || name.ends_with("secrets") || name.ends_with("tokens");
}

}  // namespace pravo::driver
