#include "frontend/cue/syntax/resolve.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/cue/syntax/children.h"
#include "frontend/cue/syntax/predeclared.h"
#include "frontend/cue/syntax/static_checks.h"
#include "ir/cue/library/library.h"
#include "ir/diagnostics/cue_load.h"

namespace pravo::cue {

namespace {

class NameResolver {
 public:
  NameResolver(const SourceManager& sources, SyntaxArena& arena, Diagnostics& diags)
      : sources_(sources), arena_(arena), diags_(diags) {}

  // Makes the top-level fields of the file visible to those that are resolved later.
  void share_fields(const File& file) {
    for (const Import& import : file.imports) package_imports_.push_back(&import);
    for (const Node* declaration : file.body->declarations)
      if (const auto* field = declaration->get_if<syntax::Field>(); field && field->form == Form::Identifier)
        package_fields_.try_emplace(arena_.name(field->label), field);
  }

  void allow_any_field(std::string_view package_key, llvm::function_ref<const Import*(std::string_view)> find_import) {
    package_key_ = package_key;
    find_import_ = find_import;
  }

  void resolve(const File& file) {
    body_ = file.body;
    const size_t outer = open_scope();
    declare_members(*file.body);
    for (const Import& import : file.imports) declare_import(import);
    visit_members(*file.body);
    close_scope(outer);
    check_resolved(file, diags_);
  }

 private:
  using Binding = syntax::Binding;
  using Form = syntax::Field::Form;

  // The last two can only hide, and be hidden by, each other. The `let` of a comprehension is a variable.
  enum class Role : uint8_t { Field, Variable, Import, Alias, Let };

  struct Declared {
    Identifier name;
    Role role = Role::Field;
    Binding binding = Binding::Field;
    const Node* scope = nullptr;
    const Node* target = nullptr;
    Label label = {};
    const Import* import = nullptr;
    bool must_be_used = false;
    uint32_t hidden = 0;  // the declaration that this one hides
  };

  static std::string_view role_text(Role role) {
    constexpr auto kTexts =
        std::to_array<std::string_view>({"a field", "a variable", "an import", "an alias", "a `let`"});
    return kTexts[static_cast<size_t>(role)];
  }

  size_t open_scope() { return std::exchange(scope_begin_, declared_.size()); }

  void close_scope(size_t outer) {
    for (size_t i = scope_begin_; i < declared_.size(); ++i) {
      const Declared& entry = declared_[i];
      if (!entry.must_be_used) continue;
      if (entry.import != nullptr)
        diags_.emit(entry.name.range, diag::CueUnused, "import", entry.import->path);
      else
        diags_.emit(entry.name.range, diag::CueUnused, entry.role == Role::Let ? "local name" : "alias",
                    entry.name.text);
    }
    for (; declared_.size() > scope_begin_; declared_.pop_back())
      visible_[declared_.back().name.text] = declared_.back().hidden;
    scope_begin_ = outer;
  }

  void report_redeclared(const Declared& entry, Role earlier, SourceRange earlier_range) {
    const std::string how = earlier == entry.role
                                ? fmt::format("twice as {}", role_text(earlier))
                                : fmt::format("both as {} and as {}", role_text(earlier), role_text(entry.role));
    diags_.emit(entry.name.range, diag::CueRedeclared, entry.name.text, how)
        .note(earlier_range, "the other declaration");
  }

  void declare(Declared entry) {
    if (entry.name.text.empty()) return;
    const bool is_alias = entry.role >= Role::Alias;
    if (entry.name.text == "_" && entry.role != Role::Import) {
      if (is_alias && entry.binding != Binding::PatternLabel)
        diags_.emit(entry.name.range, diag::CueSyntax, "`_` cannot be the name of an alias or a `let`");
      return;
    }
    uint32_t& visible = visible_[entry.name.text];
    if (visible != 0) {
      Declared& other = declared_[visible];
      const bool same_scope = visible >= scope_begin_;
      if (same_scope && entry.role == Role::Field && other.role == Role::Field) return;
      const bool mixed = is_alias != (other.role >= Role::Alias);
      if (mixed || (same_scope && entry.role != Role::Variable)) {
        report_redeclared(entry, other.role, other.name.range);
        entry.must_be_used = other.must_be_used = false;
      }
    }
    entry.hidden = std::exchange(visible, static_cast<uint32_t>(declared_.size()));
    declared_.push_back(entry);
  }

  void declare_import(const Import& import) {
    const std::string_view name = import.alias.text.empty() ? imported_package_name(import) : import.alias.text;
    Declared entry{{name, import.range}, Role::Import, Binding::Import};
    entry.import = &import;
    entry.must_be_used = true;
    if (const auto* field = package_fields_.lookup(entry.name.text))
      report_redeclared(entry, Role::Field, field->label_range);
    else
      declare(entry);
  }

  void declare_members(const syntax::Struct& node) {
    for (const Node* declaration : node.declarations) {
      if (const auto* let = declaration->get_if<syntax::Let>())
        declare({let->name, Role::Let, Binding::Let, &node, let, {}, nullptr, true});
      const auto* field = declaration->get_if<syntax::Field>();
      if (field == nullptr || field->form == Form::Pattern) continue;
      if (field->form == Form::Dynamic)
        declare({field->alias, Role::Alias, Binding::DynamicField, &node, field, {}, nullptr, true});
      else
        declare({field->alias, Role::Alias, Binding::Field, &node, nullptr, field->label, nullptr, true});
      if (field->form == Form::Identifier) {
        const Identifier name{sources_.text(field->label_range), field->label_range};
        declare({name, Role::Field, Binding::Field, &node, nullptr, field->label});
      }
    }
  }

  void visit_members(const syntax::Struct& node) {
    for (Node* declaration : node.declarations) visit(*declaration);
  }

  void visit(Node& node) {
    switch (node.kind) {
      case NodeKind::Reference:
        return bind(static_cast<syntax::Reference&>(node));
      case NodeKind::Struct: {
        const size_t outer = open_scope();
        declare_members(node.as<syntax::Struct>());
        visit_members(node.as<syntax::Struct>());
        return close_scope(outer);
      }
      case NodeKind::Field:
        return visit_field(node.as<syntax::Field>());
      case NodeKind::Let:
        return visit_let(node.as<syntax::Let>());
      case NodeKind::Comprehension:
        return visit_comprehension(node.as<syntax::Comprehension>());
      case NodeKind::Alias:
        diags_.emit(node.range, diag::CueSyntax, "an alias is only allowed before a label or the value of a field");
        return;
      case NodeKind::Selector:
        selector_ = &node.as<syntax::Selector>();
        return visit(*selector_->base);
      default:
        return for_each_child(node, [this](Node& child) { visit(child); });
    }
  }

  void visit_field(const syntax::Field& field) {
    if (field.form == Form::Dynamic) visit(*field.expression);
    if (field.form == Form::Pattern) {
      const auto outer_names = std::exchange(beside_pattern_, {value_begin_, declared_.size()});
      visit(*field.expression);
      beside_pattern_ = outer_names;
    }
    const size_t outer = open_scope();
    if (field.form == Form::Pattern) {
      declare({field.alias, Role::Alias, Binding::PatternField, &field, nullptr, {}, nullptr, true});
      declare({field.label_alias, Role::Alias, Binding::PatternLabel, &field});
    }
    const size_t label_scope = open_scope();
    const auto* alias = field.value->get_if<syntax::Alias>();
    if (alias != nullptr) declare({alias->name, Role::Alias, Binding::Value, alias, nullptr, {}, nullptr, true});
    visit_value(alias != nullptr ? *alias->value : *field.value);
    close_scope(label_scope);
    close_scope(outer);
  }

  void visit_value(Node& value) {
    const size_t outer = std::exchange(value_begin_, declared_.size());
    visit(value);
    value_begin_ = outer;
  }

  // A `let` is not visible in its own value.
  void visit_let(const syntax::Let& let) {
    const uint32_t own = visible_.lookup(let.name.text);
    visible_[let.name.text] = declared_[own].hidden;
    visit_value(*let.value);
    visible_[let.name.text] = own;
  }

  void visit_comprehension(const syntax::Comprehension& node) {
    std::vector<size_t> outer;
    for (const Node* clause : node.clauses) {
      for_each_child(*clause, [this](Node& child) { visit(child); });
      outer.push_back(open_scope());
      if (const auto* loop = clause->get_if<syntax::For>()) {
        declare({loop->key, Role::Variable, Binding::Key, loop});
        declare({loop->element, Role::Variable, Binding::Element, loop});
      } else if (const auto* let = clause->get_if<syntax::Let>()) {
        declare({let->name, Role::Variable, Binding::Let, let, let});
      }
    }
    visit(*node.body);
    for (; !outer.empty(); outer.pop_back()) close_scope(outer.back());
  }

  void bind(syntax::Reference& reference) {
    if (reference.binding != Binding::Unresolved) return;
    // `cue` takes this for a hint to its evaluator, with no effect on the value.
    const std::string_view name = reference.name == "__no_sharing" ? "_" : reference.name;
    const std::string_view plain = name.starts_with("__") ? name.substr(2) : name;
    const auto bind_field = [&](Label label) {
      reference.binding = Binding::Field;
      reference.scope = body_;
      reference.label = label;
    };
    if (const uint32_t index = name == "_" ? 0 : visible_.lookup(name); index != 0) {
      Declared& entry = declared_[index];
      entry.must_be_used = false;
      if (index >= beside_pattern_.first && index < beside_pattern_.second && entry.role != Role::Import)
        diags_
            .emit(
                reference.range, diag::CueSyntax,
                fmt::format("a pattern cannot refer to `{}`, which is declared in the value that it constrains", name))
            .note(entry.name.range, "declared here")
            .help("declare it outside of the enclosing field");
      reference.binding = entry.binding;
      reference.scope = entry.scope;
      reference.target = entry.target;
      reference.label = entry.label;
      reference.import = entry.import;
    } else if (const auto* field = package_fields_.lookup(name)) {
      bind_field(field->label);
    } else if (is_predeclared_type(plain) || is_predeclared_function(plain)) {
      reference.binding = Binding::Predeclared;
      reference.name = plain;
    } else if (!find_import_) {
      report_undeclared(reference);
    } else if (const Import* import = find_import_(name)) {
      reference.binding = Binding::Import;
      reference.import = import;
    } else {
      bind_field(arena_.identifier(name, package_key_));
    }
  }

  // Empty unless the name is probably that of a package.
  std::string missing_import(const syntax::Reference& reference) const {
    const std::string_view name = reference.name;
    const bool is_provider =
        selector_ != nullptr && selector_->base == &reference && sources_.text(selector_->label_range) == "#Provider";
    for (const Import* import : package_imports_) {
      if ((import->alias.text.empty() ? imported_package_name(*import) : import->alias.text) != name) continue;
      return fmt::format("add `import {}{}\"{}{}{}\"` to this file; the imports of other files do not count",
                         import->alias.text, import->alias.text.empty() ? "" : " ", import->path,
                         import->qualifier.empty() ? "" : ":", import->qualifier);
    }
    if (name == "pravo") return "add `import \"pravo.dev/pravo\"` to this file";
    if (!is_provider) {
      for (const std::string_view path : library_paths())
        if (last_path_element(path) == name) return fmt::format("add `import \"{}\"`", path);
      return {};
    }
    // An import that nothing has used yet may be what a misspelt name stands for.
    std::vector<std::string_view> unused;
    for (const Declared& entry : declared_)
      if (entry.role == Role::Import && entry.must_be_used) unused.push_back(entry.name.text);
    if (const std::string_view closest = closest_name(name, unused); !closest.empty())
      return fmt::format("did you mean `{}`?", closest);
    return fmt::format(
        "add `import \"pravo.dev/providers/hashicorp/{}\"` to this file; for a provider of another publisher, replace "
        "`hashicorp` with its namespace",
        name);
  }

  void report_undeclared(const syntax::Reference& reference) {
    // A suggestion costs a look at every name.
    constexpr size_t kMaxSuggestions = 20;
    auto error = diags_.emit(reference.range, diag::CueUndeclared, reference.name);
    if (++undeclared_ > kMaxSuggestions) return;
    if (std::string help = missing_import(reference); !help.empty()) {
      error.help(std::move(help));
      return;
    }
    std::vector<std::string_view> names;
    for (size_t i = declared_.size() - 1; i > 0; --i) names.push_back(declared_[i].name.text);
    const size_t local = names.size();
    for (const auto& entry : package_fields_) names.emplace_back(entry.first);
    std::sort(names.begin() + static_cast<ptrdiff_t>(local), names.end());
    names.insert(names.end(), kPredeclaredTypeNames.begin() + 1, kPredeclaredTypeNames.end());
    names.insert(names.end(), kPredeclaredFunctionNames.begin(), kPredeclaredFunctionNames.end());
    const std::string_view closest = closest_name(reference.name, names);
    if (llvm::is_contained(names, reference.name))
      error.help("a `let` cannot refer to itself");
    else if (!closest.empty())
      error.help(fmt::format("did you mean `{}`?", closest));
  }

  const SourceManager& sources_;
  SyntaxArena& arena_;
  Diagnostics& diags_;
  llvm::DenseMap<llvm::StringRef, const syntax::Field*> package_fields_;
  llvm::DenseMap<llvm::StringRef, uint32_t> visible_;  // indexes of declared_; 0: none
  std::vector<Declared> declared_{1};
  size_t scope_begin_ = 1;
  size_t value_begin_ = 1;                    // the first declaration within the value of the innermost field
  std::pair<size_t, size_t> beside_pattern_;  // declarations that the pattern being visited must not refer to
  const syntax::Struct* body_ = nullptr;
  const syntax::Selector* selector_ = nullptr;  // the last one that was entered
  std::vector<const Import*> package_imports_;  // of all files, for suggestions
  size_t undeclared_ = 0;
  std::string_view package_key_;
  llvm::function_ref<const Import*(std::string_view)> find_import_;
};

}  // namespace

std::string_view last_path_element(std::string_view path) {
  path = path.substr(0, path.find('@'));
  return path.substr(path.rfind('/') + 1);
}

std::string_view imported_package_name(const Import& import) {
  return import.qualifier.empty() ? last_path_element(import.path) : import.qualifier;
}

void resolve_package(std::deque<File>& files, const SourceManager& sources, SyntaxArena& arena, Diagnostics& diags) {
  NameResolver resolver(sources, arena, diags);
  for (const File& file : files)
    if (!file.package_name().empty()) resolver.share_fields(file);
  for (const File& file : files) resolver.resolve(file);
}

void resolve_expression(File& expression, const std::deque<File>& files, std::string_view package_key,
                        llvm::function_ref<const Import*(std::string_view)> find_import, const SourceManager& sources,
                        SyntaxArena& arena, Diagnostics& diags) {
  NameResolver resolver(sources, arena, diags);
  for (const File& file : files) resolver.share_fields(file);
  resolver.allow_any_field(package_key, find_import);
  resolver.resolve(expression);
}

}  // namespace pravo::cue
