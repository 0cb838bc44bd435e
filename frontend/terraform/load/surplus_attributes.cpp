#include "frontend/terraform/load/surplus_attributes.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/StringSet.h>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/checks.h"
#include "frontend/terraform/load/static_expr.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/value/type_shape.h"

namespace pravo::load {

namespace {

class SurplusSearch {
 public:
  SurplusSearch(const SourceManager& sources, const Names& names, Diagnostics& diags)
      : sources_(sources), names_(names), diags_(diags) {}

  // Sets the module whose expressions follow.
  void enter(const Configuration& configuration, const Module& module) {
    configuration_ = &configuration;
    locals_.clear();
    for (const Local& local : module.locals) locals_.try_emplace(local.name.id.index, local.value);
  }

  // `for_each` is that of the call that has the value, if any.
  void check(Expr value, const Variable& variable, bool in_place, Expr for_each = {}) {
    variable_ = &variable;
    for_each_ = for_each;
    visit(value, variable.type.type, {}, in_place);
  }

 private:
  // The keys that lead from an expression to the part that gets the type, the first one last. An empty key stands for
  // every element.
  using Selection = std::vector<std::string>;

  // Locals may refer to each other in long chains and in cycles.
  static constexpr unsigned kMostNesting = 200;
  static constexpr size_t kMostReferences = 100'000;

  static Expr child(Expr parent, uint32_t i) { return {parent.tree, parent.tree->child(parent.node, i)}; }
  static uint32_t child_count(Expr parent) { return parent.tree->child_count(parent.node); }
  static hcl::NodeKind kind_of(Expr value) { return value.tree->kind(value.node); }
  std::string_view text(Expr value) const { return sources_.text(value.range()); }

  void visit(Expr value, const Type& type, Selection selection, bool in_place) {
    if (!value || (!in_place && (!type.has_optional() || depth_ >= kMostNesting))) return;
    ++depth_;
    const hcl::NodeKind kind = kind_of(value);
    if (kind == hcl::NodeKind::Paren)
      visit(child(value, 0), type, std::move(selection), in_place);
    else if (kind != hcl::NodeKind::Tuple && kind != hcl::NodeKind::Object)
      visit_computed(value, type, std::move(selection));
    else if (selection.empty())
      visit_parts(value, type, in_place);
    else
      visit_selected(value, type, std::move(selection));
    --depth_;
  }

  void visit_parts(Expr value, const Type& type, bool in_place) {
    for (uint32_t i = 0; i < child_count(value); ++i) {
      if (kind_of(value) == hcl::NodeKind::Object)
        visit_item(value, child(value, i), type, in_place);
      else if (type.kind() == TypeKind::List || type.kind() == TypeKind::Set)
        visit(child(value, i), type.element(), {}, in_place);
      else if (type.kind() == TypeKind::Tuple && i < type.elements().size())
        visit(child(value, i), type.elements()[i], {}, in_place);
    }
  }

  void visit_selected(Expr value, const Type& type, Selection selection) {
    const std::string key = std::move(selection.back());
    selection.pop_back();
    for (uint32_t i = 0; i < child_count(value); ++i) {
      const Expr part = child(value, i);
      const bool is_item = kind_of(part) == hcl::NodeKind::ObjectItem;
      if (key.empty() || key == (is_item ? literal_key(child(part, 0)) : std::to_string(i)))
        visit(is_item ? child(part, 1) : part, type, selection, false);
    }
  }

  void visit_computed(Expr value, const Type& type, Selection selection) {
    if (!type.has_optional()) return;
    const hcl::NodeKind kind = kind_of(value);
    if (kind == hcl::NodeKind::GetAttr || kind == hcl::NodeKind::Index) {
      visit_traversal(child(value, 0), child(value, 1), type, std::move(selection));
    } else if (kind == hcl::NodeKind::Call && text(child(value, 0)) == "lookup" && child_count(value) > 2) {
      if (child_count(value) > 3) visit(child(value, 3), type, selection, false);
      visit_traversal(child(value, 1), child(value, 2), type, std::move(selection));
    } else if (kind == hcl::NodeKind::Conditional ||
               (kind == hcl::NodeKind::Call && keeps_structure(text(child(value, 0))))) {
      if (value.tree->has(value.node, hcl::kExpand)) return;
      for (uint32_t i = 1; i < child_count(value); ++i) visit(child(value, i), type, selection, false);
    } else if ((kind == hcl::NodeKind::Template || kind == hcl::NodeKind::Interpolation) && child_count(value) == 1) {
      visit(child(value, 0), type, std::move(selection), false);
    } else if (kind == hcl::NodeKind::ForTuple || kind == hcl::NodeKind::ForObject) {
      visit_loop(value, type, std::move(selection));
    }
  }

  static bool keeps_structure(std::string_view function) {
    constexpr std::string_view kFunctions[] = {"coalesce", "concat", "merge", "sensitive",
                                               "tolist",   "tomap",  "toset", "try"};
    return std::ranges::count(kFunctions, function) > 0;
  }

  void visit_loop(Expr loop, const Type& type, Selection selection) {
    if (loop.tree->has(loop.node, hcl::kGroup)) return;
    const Expr result = child(loop, child_count(loop) - (loop.tree->has(loop.node, hcl::kHasCondition) ? 2 : 1));
    if (!selection.empty()) {
      selection.pop_back();
      visit(result, type, std::move(selection), false);
    } else if (type.is_collection()) {
      visit(result, type.element(), {}, false);
    }
  }

  void visit_traversal(Expr base, Expr step, const Type& type, Selection selection) {
    const std::string key =
        kind_of(step) == hcl::NodeKind::Number ? std::string(text(step)) : literal_key(step).value_or("");
    Expr named;
    if (kind_of(base) != hcl::NodeKind::Variable) {
      selection.push_back(key);
      return visit(base, type, std::move(selection), false);
    }
    if (text(base) == "each" && key == "value") {
      selection.emplace_back();
      named = for_each_;
    } else if (const NameId name = names_.find(key); text(base) == "local" && name.valid()) {
      named = locals_.lookup(name.index);
    }
    constexpr size_t kMostKeys = 8;
    if (named && selection.size() <= kMostKeys && followed_.size() < kMostReferences &&
        followed_.emplace(named.tree, named.node.index, &type, selection).second)
      visit(named, type, std::move(selection), false);
  }

  void visit_item(Expr object, Expr item, const Type& type, bool in_place) {
    if (kind_of(item) != hcl::NodeKind::ObjectItem) return;
    const Expr key = child(item, 0);
    if (type.kind() == TypeKind::Map) return visit(child(item, 1), type.element(), {}, in_place);
    const std::optional<std::string> name = type.kind() == TypeKind::Object ? literal_key(key) : std::nullopt;
    if (!name) return;
    if (const size_t at = type.find(*name); at != Type::npos)
      return visit(child(item, 1), type.elements()[at], {}, in_place);
    const std::string_view meant = closest_attribute(*name, type);
    const std::string_view variable = names_.text(variable_->name.id);
    if (!in_place && (meant.empty() || !type.is_optional(type.find(meant)) || may_have_key(object, meant) ||
                      has_other_use(*name) || !reported_.emplace(key.tree, key.node.index).second))
      return;
    auto report = in_place ? diags_.emit(key.range(), diag::SurplusAttribute, *name, "variable", variable)
                           : diags_.emit(key.range(), diag::MisspeltAttribute, variable, meant, "this attribute");
    // The values of an environment are read after the syntax is released.
    const bool has_syntax = variable_->type_expr && variable_->type_expr.tree->root;
    report.note(has_syntax ? variable_->type_expr.range() : variable_->header, "the type is declared here");
    if (!meant.empty()) report.help(fmt::format("did you mean `{}`?", meant)).subject(std::string(meant));
  }

  std::string_view closest_attribute(std::string_view name, const Type& type) {
    if (!guesses_.afford(type.keys().size())) return {};
    std::vector<std::string_view> declared;
    for (const Str& attribute : type.keys().all()) declared.push_back(attribute.view());
    return closest_name(name, declared);
  }

  bool may_have_key(Expr object, std::string_view name) {
    if (!guesses_.afford(child_count(object))) return true;
    for (uint32_t i = 0; i < child_count(object); ++i)
      if (const Expr item = child(object, i);
          kind_of(item) == hcl::NodeKind::ObjectItem && literal_key(child(item, 0)) == name)
        return true;
    return false;
  }

  // Whether the configuration reads an attribute of this name, or has a type with one. Then `ipv6_cidr` is no
  // misspelling of `ipv4_cidr`.
  bool has_other_use(const std::string& name) {
    if (configuration_ == nullptr) return false;
    if (!used_names_) {
      used_names_.emplace();
      for (const hcl::SyntaxTree& tree : configuration_->trees)
        if (tree.root) add_used_names({&tree, tree.root}, false);
    }
    return used_names_->contains(name);
  }

  void add_used_names(Expr value, bool in_type) {
    const hcl::NodeKind kind = kind_of(value);
    const std::string_view function = kind == hcl::NodeKind::Call ? text(child(value, 0)) : "";
    Expr key;
    if (kind == hcl::NodeKind::GetAttr || kind == hcl::NodeKind::Index) key = child(value, 1);
    if (kind == hcl::NodeKind::ObjectItem && in_type) key = child(value, 0);
    if (function == "lookup" && child_count(value) > 2) key = child(value, 2);
    if (const std::optional<std::string> name = key ? literal_key(key) : std::nullopt) used_names_->insert(*name);
    for (uint32_t i = 0; i < child_count(value); ++i) add_used_names(child(value, i), in_type || function == "object");
  }

  std::optional<std::string> literal_key(Expr key) const {
    if (key.tree->kind(key.node) == hcl::NodeKind::Name) return std::string(sources_.text(key.range()));
    if (!hcl::is_json_string(*key.tree, key.node)) return as_quoted_text(sources_, key);
    std::string text = hcl::json_string_text(sources_, *key.tree, key.node);
    if (text.find("${") != std::string::npos || text.find("%{") != std::string::npos) return std::nullopt;
    return text;
  }

  const SourceManager& sources_;
  const Names& names_;
  Diagnostics& diags_;
  Guesses guesses_;
  const Configuration* configuration_ = nullptr;  // null for a variable file, whose values have no other user
  llvm::DenseMap<uint32_t, Expr> locals_;         // by name
  const Variable* variable_ = nullptr;
  Expr for_each_;
  unsigned depth_ = 0;
  std::set<std::tuple<const hcl::SyntaxTree*, uint32_t, const Type*, Selection>> followed_;
  std::set<std::pair<const hcl::SyntaxTree*, uint32_t>> reported_;
  std::optional<llvm::StringSet<>> used_names_;
};

}  // namespace

void check_surplus_attributes(const Configuration& configuration, const SourceManager& sources, const Names& names,
                              Diagnostics& diags) {
  SurplusSearch search(sources, names, diags);
  // Only variables whose type has parts, by module and name.
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, const Variable*> variables;
  for (uint32_t i = 0; i < configuration.modules.size(); ++i)
    for (const Variable& variable : configuration.modules[i].variables)
      if (has_shape(variable.type.type)) variables.try_emplace({i, variable.name.id.index}, &variable);
  if (variables.empty()) return;
  for (const Module& module : configuration.modules) {
    if (&module != &configuration.root() && module.directory.find(".terraform/modules/") != std::string::npos) continue;
    search.enter(configuration, module);
    for (const Variable& variable : module.variables) search.check(variable.default_value, variable, /*in_place=*/true);
    for (const ModuleCall& call : module.calls) {
      if (call.status != ModuleStatus::Loaded) continue;
      for (const Attribute& argument : call.arguments.attributes)
        if (const Variable* variable = variables.lookup({call.target, argument.name.id.index}))
          search.check(argument.value, *variable, /*in_place=*/true, call.for_each);
    }
  }
}

void check_misspelt_attributes(Expr value, const Variable& variable, const SourceManager& sources, const Names& names,
                               Diagnostics& diags) {
  SurplusSearch(sources, names, diags).check(value, variable, /*in_place=*/false);
}

}  // namespace pravo::load
