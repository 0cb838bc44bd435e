#include "tools/driver/migration/flow.h"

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

class NullSearch {
 public:
  explicit NullSearch(ProgramSyntax& modules) : modules_(modules) {}

  bool run(ModuleId start, const tfindex::Item& first, NodeId expression) {
    if (visit(start, first, expression)) return true;
    while (!waiting_.empty()) {
      const auto [module, argument] = waiting_.back();
      waiting_.pop_back();
      if (visit(module, *argument, argument->value)) return true;
    }
    return false;
  }

 private:
  void add(ModuleId module, const tfindex::Item* argument) {
    if (argument != nullptr && !argument->is_block() && seen_.emplace(module, argument).second)
      waiting_.emplace_back(module, argument);
  }

  bool visit(ModuleId module, const tfindex::Item& argument, NodeId expression) {
    const tfindex::Document& file = *argument.document;
    const NodeId node = traversal_root(file.tree, expression);
    const NodeKind kind = file.tree.kind(node);
    if (kind == NodeKind::Null) return true;
    if (kind == NodeKind::Binary || (kind == NodeKind::Template && file.tree.child_count(node) != 1)) return false;
    if (kind == NodeKind::Variable) return follow(module, tfindex::references_in(argument, expression).front());
    if (kind == NodeKind::Call) {
      const std::string_view function = file.text(file.tree.child(node, 0));
      if (function == "one") return true;
      if (edit::has_word("base64encode coalesce format join jsonencode templatefile yamlencode", function))
        return false;
    }
    for (uint32_t i = kind == NodeKind::Conditional ? 1 : 0; i < file.tree.child_count(node); ++i) {
      const NodeId operand = file.tree.child(node, i);
      const bool is_guarded =
          kind == NodeKind::Conditional &&
          file.text(file.tree.child(node, 0)) == fmt::format("{} {}= null", file.text(operand), i == 1 ? '!' : '=');
      if (!is_guarded && visit(module, argument, operand)) return true;
    }
    return false;
  }

  bool follow(ModuleId module, const Reference& reference) {
    if (reference.name == "each.value") add(module, reference.argument->top().argument("for_each"));
    const ModuleSyntax& syntax = modules_.at(reference.root);
    const tfindex::Item* declared = syntax.declaration(reference.kind, reference.name);
    if (declared == nullptr) return false;
    if (reference.kind == Declared::Variable) return follow_variable(module, *declared);
    if (reference.kind == Declared::Local) add(module, declared);
    const ModuleId target = reference.kind == Declared::Call ? modules_.target_of(module, reference.name) : ModuleId();
    if (!target.valid()) return false;
    const std::string_view selected = selected_member(syntax, reference);
    for (const OutputInfo& output : modules_.program().body(target).outputs)
      if (selected.empty() || modules_.program().text(output.name) == selected)
        add(target, find_item(modules_.block_at(output.range), "value"));
    return false;
  }

  bool follow_variable(ModuleId module, const tfindex::Item& variable) {
    const tfindex::Item* type = variable.argument("type");
    if (type != nullptr && edit::has_word(type->document->text(type->span), "optional")) return true;
    add(module, variable.argument("default"));
    for (const ModuleCaller& caller : modules_.callers(module))
      add(caller.module, find_item(modules_.block_at(caller.call->range), variable.label(0)));
    return false;
  }

  ProgramSyntax& modules_;
  std::set<std::pair<ModuleId, const tfindex::Item*>> seen_;
  std::vector<std::pair<ModuleId, const tfindex::Item*>> waiting_;
};

bool starts_before(SourceRange a, SourceRange b) { return std::tie(a.file, a.begin) < std::tie(b.file, b.begin); }

class EphemeralUseSearch {
 public:
  EphemeralUseSearch(ProgramSyntax& modules, std::vector<SourceRange> accepted)
      : modules_(modules), accepted_(std::move(accepted)) {
    std::ranges::sort(accepted_, starts_before);
  }

  std::vector<std::string> run(const std::vector<EphemeralBlock>& blocks) {
    std::vector<std::string> out;
    for (const EphemeralBlock& block : blocks) add_block(block);
    while (!waiting_.empty()) {
      const auto [syntax, address, member] = waiting_.back();
      waiting_.pop_back();
      const size_t dot = address.rfind('.');
      const std::string root = address.substr(0, address.find('.'));
      if (syntax->is_named_elsewhere(root, address.substr(dot + 1)))
        out.push_back(fmt::format("`{}` is named in a JSON, override, `.tofu` or test file", address));
      for (const Reference& reference : syntax->references(address)) {
        const std::string_view selected = selected_member(*syntax, reference);
        if (!member.empty() && !selected.empty() && selected != member) continue;
        const tfindex::Item& argument = *reference.argument;
        if (argument.top().is_block("locals"))
          add_local(*syntax, reference);
        else if (!is_accepted(argument))
          out.push_back(fmt::format("`{}` of `{}` refers to `{}`, which would be ephemeral, and Terraform rejects that",
                                    argument.name.text, address_of_block(argument.top()), address));
      }
    }
    for (const EphemeralBlock& ephemeral : blocks) {
      const tfindex::Item& block = *modules_.block_at(ephemeral.header);
      if (!block.is_block("output") || find_item(&block, "ephemeral") != nullptr) continue;
      const tfindex::Item& value = *block.argument("value");
      if (!keeps_mark(modules_.at(ephemeral.header), value, value.value, 0))
        out.push_back(
            fmt::format("output `{}` may not always be ephemeral, which Terraform 1.11 requires of an ephemeral output",
                        block.label(0)));
    }
    return out;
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
    const auto use = std::ranges::lower_bound(accepted_, argument.range(), starts_before);
    return use != accepted_.end() && encloses(argument.range(), *use);
  }

  ProgramSyntax& modules_;
  std::vector<SourceRange> accepted_;
  std::set<Marked> seen_;
  std::vector<Marked> waiting_;
};

}  // namespace

ProgramSyntax::ProgramSyntax(const Program& program, edit::ParsedFiles& files)
    : program_(program), files_(files), callers_(program.bodies.size()) {
  for (uint32_t i = 0; i < program.bodies.size(); ++i) {
    const ModuleId module(i);
    const ModuleBody& body = program.body(module);
    for (const ModuleCallInfo& call : body.calls) {
      if (!call.target.valid()) continue;
      callers_[call.target.index].push_back({module, &call});
      targets_[{module, program.text(call.name)}] = call.target;
    }
    for (const VariableInfo& variable : body.variables)
      declaring_[{variable.range.file, variable.range.begin}] = module;
    for (const OutputInfo& output : body.outputs) declaring_[{output.range.file, output.range.begin}] = module;
  }
}

ModuleId ProgramSyntax::target_of(ModuleId module, std::string_view call) const {
  const auto found = targets_.find({module, call});
  return found == targets_.end() ? ModuleId() : found->second;
}

ModuleId ProgramSyntax::declaring_module(SourceRange header) const {
  const auto found = declaring_.find({header.file, header.begin});
  PRAVOC_CHECK(found != declaring_.end());
  return found->second;
}

bool ProgramSyntax::is_repeated(ModuleId module) const {
  for (; module.index != 0; module = callers(module).front().module)
    if (callers(module).size() != 1 || callers(module).front().call->expand.valid()) return true;
  return false;
}

bool ProgramSyntax::may_read_data(ModuleId module) const {
  std::set<ModuleId> seen;
  for (std::vector<ModuleId> waiting = {module}; !waiting.empty();) {
    const ModuleId next = waiting.back();
    waiting.pop_back();
    if (!next.valid()) return true;
    const ModuleBody& body = program_.body(next);
    if (std::ranges::count(body.resources, ResourceMode::Data, &ResourceInfo::mode) > 0) return true;
    for (const ModuleCallInfo& call : body.calls)
      if (seen.insert(call.target).second) waiting.push_back(call.target);
  }
  return false;
}

std::vector<std::string> rejected_ephemeral_uses(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks,
                                                 std::vector<SourceRange> accepted) {
  return EphemeralUseSearch(modules, std::move(accepted)).run(blocks);
}

bool may_be_null(ProgramSyntax& modules, ModuleId module, const tfindex::Item& argument, NodeId expression) {
  return NullSearch(modules).run(module, argument, expression);
}

}  // namespace pravo::driver
