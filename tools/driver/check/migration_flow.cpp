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
using hcl::NodeId;
using hcl::NodeKind;
using tfindex::Declared;
using tfindex::find_item;
using tfindex::Reference;

// Of a chain of locals, which may be a cycle.
constexpr int kMaxLocalDepth = 16;

// Their results are not given by their arguments. That of `ephemeralasnull` changes with the migration itself.
constexpr std::string_view kFunctionsWithInput =
    "bcrypt ephemeralasnull file filebase64 filebase64sha256 filebase64sha512 fileexists filemd5 fileset filesha1 "
    "filesha256 filesha512 plantimestamp templatefile templatestring timestamp uuid";

bool encloses(SourceRange outer, SourceRange inner) {
  return outer.file == inner.file && outer.begin <= inner.begin && inner.begin < outer.end;
}

std::string address_of_block(const tfindex::Item& block) {
  const auto [kind, name] = tfindex::declared_by(block);
  const bool has_address = kind != Declared::None && kind != Declared::Provider;
  return has_address ? tfindex::address_of(kind, name) : fmt::format("{}.{}", block.name.text, block.label(0));
}

// The keys and values of an argument that is an object whose keys are all bare names; otherwise none.
std::vector<std::pair<std::string, NodeId>> named_items(const tfindex::Item& argument) {
  const tfindex::Document& file = *argument.document;
  std::vector<std::pair<std::string, NodeId>> items;
  for (const auto& [key, value] : file.pairs(argument.value)) {
    if (file.tree.kind(key) != NodeKind::Name) return {};
    items.emplace_back(file.spelling(key).text, value);
  }
  return items;
}

// The attribute of a local or the output of a module that a reference selects; empty if it may be any.
std::string_view selected_member(const ModuleSyntax& syntax, const Reference& reference) {
  const tfindex::Item* declared = syntax.declaration(reference.kind, reference.name);
  const bool repeated = find_item(declared, "count") != nullptr || find_item(declared, "for_each") != nullptr;
  return reference.indexes == (repeated ? 1 : 0) ? reference.member : std::string_view();
}

// What the attributes and indexes at the end of an expression are applied to.
NodeId traversal_root(const hcl::SyntaxTree& tree, NodeId node) {
  while (tree.kind(node) == NodeKind::GetAttr || tree.kind(node) == NodeKind::Index ||
         tree.kind(node) == NodeKind::LegacyIndex)
    node = tree.child(node, 0);
  return node;
}

bool may_yield_null(const tfindex::Module& module, const tfindex::Item& argument, NodeId expression, int depth) {
  const tfindex::Document& file = *argument.document;
  const NodeId node = traversal_root(file.tree, expression);
  const NodeKind kind = file.tree.kind(node);
  if (kind == NodeKind::Null || depth > kMaxLocalDepth) return true;
  if (kind == NodeKind::Template && file.tree.child_count(node) != 1) return false;
  if (kind == NodeKind::Variable) {
    const Reference reference = tfindex::references_in(argument, expression).front();
    const tfindex::Item* declared = module.declaration(reference.kind, reference.name);
    if (reference.kind == Declared::Variable) {
      const tfindex::Item* type = find_item(declared, "type");
      if (type != nullptr && edit::has_word(type->document->text(type->span), "optional")) return true;
      declared = find_item(declared, "default");
    }
    return declared != nullptr && !declared->is_block() &&
           may_yield_null(module, *declared, declared->value, depth + 1);
  }
  if (kind == NodeKind::Call) {
    const std::string_view function = file.text(file.tree.child(node, 0));
    if (function == "one") return true;
    if (edit::has_word("base64encode coalesce format join jsonencode templatefile yamlencode", function)) return false;
  }
  for (uint32_t i = kind == NodeKind::Conditional ? 1 : 0; i < file.tree.child_count(node); ++i) {
    const NodeId operand = file.tree.child(node, i);
    const bool is_guarded =
        kind == NodeKind::Conditional &&
        file.text(file.tree.child(node, 0)) == fmt::format("{} {}= null", file.text(operand), i == 1 ? '!' : '=');
    if (!is_guarded && may_yield_null(module, argument, operand, depth)) return true;
  }
  return false;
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
      for (const Reference& reference : syntax->references(address)) {
        const std::string_view selected = selected_member(*syntax, reference);
        if (!member.empty() && !selected.empty() && selected != member) continue;
        const tfindex::Item& argument = *reference.argument;
        if (argument.top().is_block("locals"))
          add_local(*syntax, reference);
        else if (!is_accepted(argument))
          return fmt::format("`{}` of `{}` refers to `{}`, which would be ephemeral, and Terraform rejects that",
                             argument.name.text, address_of_block(argument.top()), address);
      }
    }
    for (const EphemeralBlock& ephemeral : blocks) {
      const tfindex::Item& block = *modules_.block_at(ephemeral.header);
      if (!block.is_block("output") || find_item(&block, "ephemeral") != nullptr) continue;
      const tfindex::Item& value = *block.argument("value");
      if (!keeps_mark(modules_.at(ephemeral.header), value, value.value, 0))
        return fmt::format(
            "output `{}` may not always be ephemeral, which Terraform 1.11 requires of an ephemeral output",
            block.label(0));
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
    const tfindex::Item& block = *modules_.block_at(ephemeral.header);
    if (!block.is_block("output")) return add({&modules_.at(ephemeral.header), address_of_block(block), ""});
    for (const ModuleCaller& caller : modules_.callers(ephemeral.module))
      add({&modules_.at(caller.call->range), fmt::format("module.{}", modules_.program().text(caller.call->name)),
           std::string(block.label(0))});
  }

  void add_local(const ModuleSyntax& syntax, const Reference& reference) {
    const tfindex::Item& local = *reference.argument;
    std::string member;
    for (const auto& [key, value] : named_items(local))
      if (encloses(local.document->tree.range(value), reference.root)) member = key;
    add({&syntax, "local." + local.name.text, member});
  }

  // `try`, a loop over nothing and others can give an unmarked result, so only these forms are trusted.
  bool keeps_mark(const ModuleSyntax& syntax, const tfindex::Item& argument, NodeId value, int locals) const {
    const hcl::SyntaxTree& tree = argument.document->tree;
    const NodeKind kind = tree.kind(value);
    if (kind == NodeKind::Paren || kind == NodeKind::Interpolation || kind == NodeKind::Template) {
      for (uint32_t i = 0; i < tree.child_count(value); ++i)
        if (keeps_mark(syntax, argument, tree.child(value, i), locals)) return true;
      return false;
    }
    if (tree.kind(traversal_root(tree, value)) != NodeKind::Variable) return false;
    const Reference reference = tfindex::references_in(argument, value).front();
    if (reference.kind != Declared::Local)
      return seen_.contains({&syntax, reference.address(), ""}) ||
             seen_.contains({&syntax, reference.address(), std::string(selected_member(syntax, reference))});
    const tfindex::Item* local = syntax.declaration(reference.kind, reference.name);
    return local != nullptr && locals < kMaxLocalDepth && keeps_mark(syntax, *local, local->value, locals + 1);
  }

  bool is_accepted(const tfindex::Item& argument) const {
    const std::string& name = argument.name.text;
    if (edit::has_word("count for_each error_message", name)) return false;
    const tfindex::Item& block = argument.top();
    if (block.is_block("provider") || block.is_block("ephemeral")) return true;
    // The outermost nested block around the argument, or the argument itself.
    const tfindex::Item& outer = *tfindex::item_at(block.items, argument.span.begin);
    if (!outer.is_block() && name == "depends_on") return true;
    if (outer.is_block("provisioner") || outer.is_block("connection")) return true;
    if (name == "condition" && outer.is_block())
      return edit::has_word("assert lifecycle precondition validation", outer.name.text);
    return std::ranges::any_of(accepted_, [&](SourceRange use) { return encloses(argument.range(), use); });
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

  std::string run(ModuleId start, const tfindex::Item& first) {
    add_argument(start, &first);
    while (!waiting_.empty()) {
      const auto [module, argument, node] = waiting_.back();
      waiting_.pop_back();
      if (const std::string_view function = function_with_input(*argument->document, node); !function.empty())
        return fmt::format("the result of `{}`", function);
      for (const Reference& reference : tfindex::references_in(*argument, node))
        if (!follow(module, modules_.at(reference.root), reference)) return fmt::format("`{}`", reference.address());
    }
    return {};
  }

 private:
  static std::string_view function_with_input(const tfindex::Document& file, NodeId node) {
    if (file.tree.kind(node) == NodeKind::Call) {
      const std::string_view name = file.text(file.tree.child(node, 0));
      if (edit::has_word(kFunctionsWithInput, name.substr(name.rfind(':') + 1))) return name;
    }
    for (uint32_t i = 0; i < file.tree.child_count(node); ++i)
      if (const std::string_view name = function_with_input(file, file.tree.child(node, i)); !name.empty()) return name;
    return {};
  }

  void add(ModuleId module, const tfindex::Item* argument, NodeId node) {
    if (seen_.emplace(module, argument, node.index).second) waiting_.emplace_back(module, argument, node);
  }

  bool add_argument(ModuleId module, const tfindex::Item* argument) {
    if (argument == nullptr || argument->is_block()) return false;
    add(module, argument, argument->value);
    return true;
  }

  bool follow(ModuleId module, const ModuleSyntax& syntax, const Reference& reference) {
    const std::string address = reference.address();
    // These never change for an instance.
    if (address == "each.key" || address == "count.index") return true;
    if (address == "each.value") return add_argument(module, reference.argument->top().argument("for_each"));
    const tfindex::Item* declared = syntax.declaration(reference.kind, reference.name);
    if (declared == nullptr) return false;
    const std::string_view member = selected_member(syntax, reference);
    if (reference.kind == Declared::Local) {
      const auto items = named_items(*declared);
      if (items.empty()) return add_argument(module, declared);
      for (const auto& [key, value] : items)
        if (member.empty() || key == member) add(module, declared, value);
      return true;
    }
    if (reference.kind == Declared::Call) return follow_outputs(module, reference.name, member);
    if (reference.kind == Declared::Variable && !modules_.callers(module).empty())
      return follow_callers(module, reference.name);
    return std::ranges::any_of(blocks_, [&](const auto& block) { return encloses(declared->range(), block.header); });
  }

  bool follow_outputs(ModuleId module, std::string_view name, std::string_view selected) {
    for (const ModuleCallInfo& call : program_.body(module).calls) {
      if (program_.text(call.name) != name || !call.target.valid()) continue;
      return std::ranges::all_of(program_.body(call.target).outputs, [&](const OutputInfo& output) {
        if (!selected.empty() && program_.text(output.name) != selected) return true;
        return add_argument(call.target, find_item(modules_.block_at(output.range), "value"));
      });
    }
    return false;
  }

  // Without an argument the variable has its default, which is a literal.
  bool follow_callers(ModuleId module, std::string_view variable) {
    for (const ModuleCaller& caller : modules_.callers(module)) {
      const tfindex::Item* block = modules_.block_at(caller.call->range);
      if (block == nullptr || modules_.at(caller.call->range).is_named_elsewhere(block->label(0), variable))
        return false;
      add_argument(caller.module, block->argument(variable));
    }
    return true;
  }

  ProgramSyntax& modules_;
  const Program& program_;
  const std::vector<EphemeralBlock>& blocks_;
  std::set<std::tuple<ModuleId, const tfindex::Item*, uint32_t>> seen_;
  std::vector<std::tuple<ModuleId, const tfindex::Item*, NodeId>> waiting_;
};

}  // namespace

ProgramSyntax::ProgramSyntax(const Program& program, edit::ParsedFiles& files)
    : program_(program), files_(files), callers_(program.bodies.size()) {
  for (uint32_t i = 0; i < program.bodies.size(); ++i)
    for (const ModuleCallInfo& call : program.bodies[i]->calls)
      if (call.target.valid()) callers_[call.target.index].push_back({ModuleId(i), &call});
}

std::string rejected_ephemeral_use(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks,
                                   const std::vector<SourceRange>& accepted) {
  return EphemeralUseSearch(modules, accepted).run(blocks);
}

std::string other_input(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks, ModuleId module,
                        const tfindex::Item& argument) {
  return OtherInputSearch(modules, blocks).run(module, argument);
}

bool may_be_null(const tfindex::Module& module, const tfindex::Item& argument) {
  return may_yield_null(module, argument, argument.value, 0);
}

}  // namespace pravo::driver
