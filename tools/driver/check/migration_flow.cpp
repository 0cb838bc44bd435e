#include "tools/driver/check/migration_flow.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

namespace pravo::driver {

namespace {

using edit::ModuleSyntax;
using edit::Syntax;
using edit::SyntaxReference;

// Their results are not given by their arguments. That of `ephemeralasnull` changes with the migration itself.
constexpr std::string_view kFunctionsWithInput =
    "bcrypt ephemeralasnull file filebase64 filebase64sha256 filebase64sha512 fileexists filemd5 fileset filesha1 "
    "filesha256 filesha512 plantimestamp templatefile templatestring timestamp uuid";

bool encloses(SourceRange outer, SourceRange inner) {
  return outer.file == inner.file && outer.begin <= inner.begin && inner.begin < outer.end;
}

std::string address_of_block(const ModuleSyntax& syntax, Syntax block) {
  const std::string type = syntax.label(block, 0);
  std::string out = type == "resource" ? "" : type == "variable" ? "var." : type + ".";
  out += syntax.label(block, 1);
  if (const std::string name = syntax.label(block, 2); !name.empty()) out += "." + name;
  return out;
}

// The items of an object whose keys are all bare names; otherwise none.
std::vector<Syntax> named_items(Syntax value) {
  std::vector<Syntax> items;
  if (value.tree->kind(value.node) != hcl::NodeKind::Object) return items;
  for (uint32_t i = 0; i < value.tree->child_count(value.node); ++i) {
    items.push_back(edit::child_of(value, i));
    if (value.tree->kind(edit::child_of(items.back(), 0).node) != hcl::NodeKind::Name) return {};
  }
  return items;
}

// The attribute of a local or the output of a module that a reference selects; empty if it may be any.
std::string_view selected_member(const ModuleSyntax& syntax, const SyntaxReference& reference) {
  const Syntax declared = syntax.declaration(reference.address);
  const bool repeated = syntax.item(declared, "count") || syntax.item(declared, "for_each");
  return reference.indexes == (repeated ? 1 : 0) ? reference.attribute : "";
}

class EphemeralUseSearch {
 public:
  EphemeralUseSearch(ProgramSyntax& modules, const std::vector<SourceRange>& accepted)
      : modules_(modules), accepted_(accepted) {}

  std::string run(const std::vector<EphemeralBlock>& blocks) {
    for (const EphemeralBlock& block : blocks) add_block(block);
    while (!waiting_.empty()) {
      const auto [syntax, address, member] = waiting_.back();
      waiting_.pop_back();
      const size_t dot = address.rfind('.');
      const std::string root = address.substr(0, address.find('.'));
      if (syntax->is_named_elsewhere(root, address.substr(dot + 1)))
        return fmt::format("`{}` is named in a JSON, override, `.tofu` or test file", address);
      for (const SyntaxReference& reference : syntax->references(address)) {
        const std::string_view selected = selected_member(*syntax, reference);
        if (!member.empty() && !selected.empty() && selected != member) continue;
        if (syntax->label(reference.block, 0) == "locals")
          add_local(*syntax, reference);
        else if (!is_accepted(*syntax, reference))
          return fmt::format("`{}` of `{}` refers to `{}`, which would be ephemeral, and Terraform rejects that",
                             reference.argument, address_of_block(*syntax, reference.block), address);
      }
    }
    for (const EphemeralBlock& ephemeral : blocks) {
      const ModuleSyntax& syntax = modules_.at(ephemeral.header);
      const Syntax block = syntax.block_around(ephemeral.header);
      if (syntax.label(block, 0) != "output" || syntax.item(block, "ephemeral")) continue;
      if (!keeps_mark(syntax, edit::last_child_of(syntax.item(block, "value")), 0))
        return fmt::format(
            "output `{}` may not always be ephemeral, which Terraform 1.11 requires of an ephemeral output",
            syntax.label(block, 1));
    }
    return {};
  }

 private:
  // A name that has an ephemeral value, or has one in this member only.
  using Marked = std::tuple<const ModuleSyntax*, std::string, std::string>;

  void add(const Marked& marked) {
    if (seen_.insert(marked).second) waiting_.push_back(marked);
  }

  void add_block(const EphemeralBlock& ephemeral) {
    const ModuleSyntax& syntax = modules_.at(ephemeral.header);
    const Syntax block = syntax.block_around(ephemeral.header);
    if (syntax.label(block, 0) != "output") return add({&syntax, address_of_block(syntax, block), ""});
    for (const ModuleCaller& caller : modules_.callers(ephemeral.module))
      add({&modules_.at(caller.call->range), fmt::format("module.{}", modules_.program().text(caller.call->name)),
           syntax.label(block, 1)});
  }

  void add_local(const ModuleSyntax& syntax, const SyntaxReference& reference) {
    std::string member;
    for (const Syntax item : named_items(edit::last_child_of(reference.holder)))
      if (encloses(item.range(), reference.root)) member = syntax.label(item, 0);
    add({&syntax, fmt::format("local.{}", reference.argument), member});
  }

  // `try`, a loop over nothing and others can give an unmarked result, so only these forms are trusted.
  bool keeps_mark(const ModuleSyntax& syntax, Syntax value, int locals) const {
    using hcl::NodeKind;
    constexpr int kMaxLocals = 16;
    const NodeKind kind = value.tree->kind(value.node);
    if (kind == NodeKind::Paren || kind == NodeKind::Interpolation || kind == NodeKind::Template) {
      for (uint32_t i = 0; i < value.tree->child_count(value.node); ++i)
        if (keeps_mark(syntax, edit::child_of(value, i), locals)) return true;
      return false;
    }
    Syntax root = value;
    while (root.tree->kind(root.node) == NodeKind::GetAttr || root.tree->kind(root.node) == NodeKind::Index ||
           root.tree->kind(root.node) == NodeKind::LegacyIndex)
      root = edit::child_of(root, 0);
    for (const SyntaxReference& reference : syntax.references_in(value)) {
      if (reference.root != root.range()) continue;
      if (!reference.address.starts_with("local."))
        return seen_.contains({&syntax, reference.address, ""}) ||
               seen_.contains({&syntax, reference.address, std::string(selected_member(syntax, reference))});
      const Syntax local = syntax.declaration(reference.address);
      return local && locals < kMaxLocals && keeps_mark(syntax, edit::last_child_of(local), locals + 1);
    }
    return false;
  }

  bool is_accepted(const ModuleSyntax& syntax, const SyntaxReference& reference) const {
    if (edit::has_word("count for_each error_message", reference.argument)) return false;
    const std::string type = syntax.label(reference.block, 0);
    if (type == "provider" || type == "ephemeral") return true;
    if (reference.nested.empty() && reference.argument == "depends_on") return true;
    if (reference.nested == "provisioner" || reference.nested == "connection") return true;
    if (reference.argument == "condition" && !reference.nested.empty())
      return edit::has_word("assert lifecycle precondition validation", reference.nested);
    return std::ranges::any_of(accepted_, [&](SourceRange use) { return encloses(reference.holder.range(), use); });
  }

  ProgramSyntax& modules_;
  const std::vector<SourceRange>& accepted_;
  std::set<Marked> seen_;
  std::vector<Marked> waiting_;
};

// A step returns false if it ends at an input.
class OtherInputSearch {
 public:
  OtherInputSearch(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks)
      : modules_(modules), program_(modules.program()), blocks_(blocks) {}

  std::string run(ModuleId start, Syntax value) {
    add(start, value);
    while (!waiting_.empty()) {
      const auto [module, expression] = waiting_.back();
      waiting_.pop_back();
      const ModuleSyntax& syntax = modules_.at(expression.range());
      if (const std::string_view function = function_with_input(syntax, expression); !function.empty())
        return fmt::format("the result of `{}`", function);
      for (const SyntaxReference& reference : syntax.references_in(expression))
        if (!follow(module, syntax, reference)) return fmt::format("`{}`", reference.address);
    }
    return {};
  }

 private:
  static std::string_view function_with_input(const ModuleSyntax& syntax, Syntax node) {
    if (node.tree->kind(node.node) == hcl::NodeKind::Call) {
      const std::string_view name = syntax.text(edit::child_of(node, 0));
      if (edit::has_word(kFunctionsWithInput, name.substr(name.rfind(':') + 1))) return name;
    }
    for (uint32_t i = 0; i < node.tree->child_count(node.node); ++i)
      if (const std::string_view name = function_with_input(syntax, edit::child_of(node, i)); !name.empty())
        return name;
    return {};
  }

  void add(ModuleId module, Syntax expression) {
    if (seen_.emplace(module, expression.tree, expression.node.index).second) waiting_.emplace_back(module, expression);
  }

  bool add_argument(ModuleId module, Syntax argument) {
    if (argument) add(module, edit::last_child_of(argument));
    return static_cast<bool>(argument);
  }

  bool follow(ModuleId module, const ModuleSyntax& syntax, const SyntaxReference& reference) {
    const std::string& address = reference.address;
    // These never change for an instance.
    if (address == "each.key" || address == "count.index") return true;
    if (address == "each.value") return add_argument(module, syntax.item(reference.block, "for_each"));
    const Syntax declared = syntax.declaration(address);
    if (!declared) return false;
    const std::string_view member = selected_member(syntax, reference);
    if (address.starts_with("local.")) {
      const std::vector<Syntax> items = named_items(edit::last_child_of(declared));
      if (items.empty()) return add_argument(module, declared);
      for (const Syntax item : items)
        if (member.empty() || syntax.label(item, 0) == member) add_argument(module, item);
      return true;
    }
    if (address.starts_with("module.")) return follow_outputs(module, syntax.label(declared, 1), member);
    if (address.starts_with("var.") && !modules_.callers(module).empty())
      return follow_callers(module, syntax.label(declared, 1));
    return std::ranges::any_of(blocks_, [&](const auto& block) { return encloses(declared.range(), block.header); });
  }

  bool follow_outputs(ModuleId module, std::string_view name, std::string_view selected) {
    for (const ModuleCallInfo& call : program_.body(module).calls) {
      if (program_.text(call.name) != name || !call.target.valid()) continue;
      return std::ranges::all_of(program_.body(call.target).outputs, [&](const OutputInfo& output) {
        if (!selected.empty() && program_.text(output.name) != selected) return true;
        const ModuleSyntax& syntax = modules_.at(output.range);
        return add_argument(call.target, syntax.item(syntax.block_around(output.range), "value"));
      });
    }
    return false;
  }

  // Without an argument the variable has its default, which is a literal.
  bool follow_callers(ModuleId module, std::string_view variable) {
    for (const ModuleCaller& caller : modules_.callers(module)) {
      const ModuleSyntax& syntax = modules_.at(caller.call->range);
      const Syntax block = syntax.block_around(caller.call->range);
      if (!block || syntax.is_named_elsewhere(syntax.label(block, 1), variable)) return false;
      add_argument(caller.module, syntax.item(block, variable));
    }
    return true;
  }

  ProgramSyntax& modules_;
  const Program& program_;
  const std::vector<EphemeralBlock>& blocks_;
  std::set<std::tuple<ModuleId, const hcl::SyntaxTree*, uint32_t>> seen_;
  std::vector<std::pair<ModuleId, Syntax>> waiting_;
};

}  // namespace

ProgramSyntax::ProgramSyntax(const Program& program, edit::ParsedFiles& files)
    : program_(program), files_(files), callers_(program.bodies.size()) {
  for (uint32_t i = 0; i < program.bodies.size(); ++i)
    for (const ModuleCallInfo& call : program.bodies[i]->calls)
      if (call.target.valid()) callers_[call.target.index].push_back({ModuleId(i), &call});
}

const ModuleSyntax& ProgramSyntax::at(SourceRange range) {
  return modules_.try_emplace(&files_.module_of(range.file), files_, range.file).first->second;
}

std::string rejected_ephemeral_use(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks,
                                   const std::vector<SourceRange>& accepted) {
  return EphemeralUseSearch(modules, accepted).run(blocks);
}

std::string other_input(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks, ModuleId module,
                        Syntax expression) {
  return OtherInputSearch(modules, blocks).run(module, expression);
}

}  // namespace pravo::driver
