#include "tools/driver/editor/terraform/occurrences.h"

#include <algorithm>
#include <utility>

#include "ir/schema/builtin_schemas.h"
#include "tools/driver/editor/known_schemas.h"
#include "tools/driver/editor/terraform/expression_walk.h"

namespace pravo::driver::editor::terraform {

namespace {

using hcl::NodeId;
using hcl::NodeKind;
using Kind = Shape::Kind;
namespace schema = load::schema;

Declared resource_mode(const load::BodySchema* language) {
  if (language == &schema::kResource) return Declared::Resource;
  if (language == &schema::kData) return Declared::Data;
  if (language == &schema::kAction) return Declared::Action;
  return language == &schema::kEphemeral ? Declared::Ephemeral : Declared::None;
}

class BlockWalk {
 public:
  BlockWalk(Resolver& resolver, const Document& document, OccurrenceVisitor visit, std::optional<uint32_t> focus)
      : resolver_(resolver),
        project_(resolver.project()),
        document_(document),
        module_(project_.owner(document)),
        walk_(resolver, document, &module_, visit) {
    walk_.focus = focus;
  }

  void run() {
    Shape top(Kind::Body);
    top.language = tfindex::file_schema(document_.kind);
    if (document_.kind == FileKind::Variables) top = inputs(Kind::Body, nullptr);
    if (document_.kind == FileKind::Test) enter_test(nullptr);
    body(document_.items, top);
  }

 private:
  // The variables that a variable file or a test sets.
  Shape inputs(Kind kind, const Module* tested) {
    Shape shape(kind, tested, Declared::Variable);
    shape.shared_with = &project_.consumers(document_);
    return shape;
  }

  void enter_test(const Module* tested) {
    walk_.scope.module = tested;
    walk_.bind("var", inputs(Kind::Declarations, tested));
    Shape runs(Kind::Runs);
    runs.document = &document_;
    walk_.bind("run", std::move(runs));
  }

  void body(const std::vector<Item>& items, const Shape& owner) {
    for (const Item& item : items) {
      if (walk_.skips(item.span)) continue;
      walk_.position.item = &item;
      const Shape outer = walk_.scope;
      if (item.is_block())
        block(item, owner);
      else
        argument(item, owner);
      walk_.scope = outer;
    }
  }

  // --- arguments

  void argument(const Item& item, const Shape& owner) {
    if (owner.declared == Declared::Local) {
      walk_.name(Role::Declaration, Shape(Kind::Declarations, &module_, Declared::Local), item.name, item.name.span);
      return walk_.use(item.value);
    }
    if (owner.declared == Declared::Provider) return requirement(item);
    const Member member = walk_.name(Role::Key, owner, item.name, document_.span(item.value));
    if (member.argument_row != nullptr)
      meta_argument(item, owner);
    else
      walk_.use_as(item.value, member.shape);
  }

  void requirement(const Item& item) {
    walk_.name(Role::Declaration, Shape(Kind::Declarations, &module_, Declared::Provider), item.name);
    for (const auto& [key, value] : document_.pairs(item.value)) {
      if (document_.spelling(key).text != "configuration_aliases") continue;
      for (uint32_t i = 0; i < document_.tree.child_count(value); ++i)
        walk_.provider_reference(document_.tree.child(value, i), &module_);
    }
  }

  void meta_argument(const Item& item, const Shape& owner) {
    const std::string& name = item.name.text;
    const load::BodySchema* language = owner.language;
    const bool in_configuration = document_.kind == FileKind::Configuration;
    if (name == "for_each") {
      walk_.iterate(walk_.evaluate(item.value), item.value);
    } else if (name == "depends_on" || name == "replace_triggered_by" || name == "expect_failures") {
      walk_.reference(item.value, walk_.scope);
    } else if (name == "from" || name == "to" || name == "replace" || name == "target") {
      address(item.value);
    } else if (name == "ignore_changes") {
      walk_.reference(item.value, self_);
    } else if (name == "type") {
      walk_.type_constraint(item.value);
    } else if (name == "provider") {
      walk_.provider_reference(item.value, &module_);
    } else if (name == "providers") {
      for (const auto& [inner, outer] : document_.pairs(item.value)) {
        walk_.provider_reference(inner, in_configuration ? owner.module : walk_.scope.module);
        if (in_configuration) walk_.provider_reference(outer, &module_);
      }
    } else if (name == "source" && (language == &schema::kModule || language == &schema::kTestModule)) {
      Member source;
      source.shape = Shape(Kind::Instance, in_configuration ? owner.module : walk_.scope.module);
      walk_.emit(Role::Source, document_.span(item.value), {}, owner, source);
      walk_.use(item.value);
    } else if (name == "alias" && in_configuration) {
      if (auto alias = document_.word(item.value); alias && item.top().labels.size() == 1)
        walk_.name(Role::Declaration, Shape(Kind::Declarations, &module_, Declared::Provider),
                   {item.top().labels[0].text + "." + alias->text, alias->span});
    } else if (name == "outputs") {
      overridden_outputs(item);
    } else if (name == "default") {
      walk_.use_as(item.value, self_);
    } else if (name != "iterator") {
      walk_.use(item.value);
    }
  }

  // The modules that an address starts in. An override outside a run applies to every module that the file tests.
  Modules address_roots(NodeId node) {
    if (document_.kind == FileKind::Configuration || walk_.position.item->top().is_block("run"))
      return {walk_.scope.module};
    Modules roots;
    for (const Module* root : project_.consumers(document_))
      if (address_target(node, root).symbol.declarations() != nullptr) roots.push_back(root);
    if (roots.empty()) roots.push_back(&module_);
    return roots;
  }

  Member address_target(NodeId node, const Module* root) {
    Member target;
    auto remember = [&](const Occurrence& occurrence) {
      if (occurrence.member.symbol.kind != Declared::None) target = occurrence.member;
    };
    ExpressionWalk(resolver_, document_, root, remember).reference(node, Shape(Kind::Address, root));
    return target;
  }

  void address(NodeId node) {
    const Modules roots = address_roots(node);
    walk_.position.ambiguous = roots.size() > 1;
    for (const Module* root : roots) walk_.reference(node, Shape(Kind::Address, root));
    walk_.position.ambiguous = false;
  }

  void overridden_outputs(const Item& item) {
    const Item* target = item.parent->argument("target");
    if (target == nullptr) return walk_.use(item.value);
    const Modules roots = address_roots(target->value);
    walk_.position.ambiguous = roots.size() > 1;
    for (const Module* root : roots) {
      const Shape outputs(Kind::Instance, address_target(target->value, root).shape.module);
      if (document_.tree.kind(item.value) != NodeKind::Object) walk_.escape(outputs, item.value);
      walk_.use_as(item.value, outputs);
    }
    walk_.position.ambiguous = false;
  }

  // --- blocks

  void block(const Item& item, const Shape& owner) {
    const std::string& type = item.name.text;
    const Member member = walk_.name(Role::Label, type == "_" ? Shape() : owner, item.name);
    if (type == "_") {  // its arguments are not the language's
      Shape escaped = owner;
      escaped.language = nullptr;
      return body(item.items, escaped);
    }
    if (type == "dynamic" && member.block_row != nullptr) return dynamic_block(item, owner);

    Shape inner(Kind::Body);
    if (const load::BlockRow* row = find_block_row(owner.language, type)) inner.language = row->body;
    if (member.block_row == nullptr) {
      const SchemaNestedBlock* nested = owner.block ? owner.block->block_or_form(type) : nullptr;
      inner.block = nested ? &nested->block : nullptr;
      inner.values = owner.values_in(type);
      inner.expandable = true;
    }
    if (document_.kind == FileKind::Configuration)
      configuration_block(item, owner, inner);
    else
      test_block(item, owner, inner);
    if (inner.language == &schema::kProvider) {
      const ProviderSchema* provider =
          item.labels.empty() ? nullptr : resolver_.provider(&module_, item.labels[0].text);
      inner.block = provider ? &provider->provider : nullptr;
      inner.expandable = true;
    }
    body(item.items, inner);
  }

  void configuration_block(const Item& item, const Shape& owner, Shape& inner) {
    const std::string& type = item.name.text;
    const bool is_language = find_block_row(owner.language, type) != nullptr;
    if (!is_language) return;
    const auto [kind, name] = tfindex::declared_by(item);
    if (const Declared mode = resource_mode(inner.language); mode != Declared::None) {
      resource(item, mode, inner);
      // The provider's arguments are in the `config` block.
      if (mode == Declared::Action) {
        inner.block = nullptr;
        inner.expandable = false;
      }
      repetition(item, kind, name);
    } else if (inner.language == &schema::kModule) {
      inner.declared = Declared::Variable;
      inner.module = project_.callee(module_, name);
      declare(item, kind);
      repetition(item, kind, name);
    } else if (inner.language == &schema::kImport) {
      repetition(item, kind, name);
    } else if (inner.language == &schema::kVariable || inner.language == &schema::kOutput) {
      self_ = declare(item, kind);
    } else if (inner.language == &schema::kProvider) {
      if (!item.labels.empty())
        walk_.name(item.argument("alias") ? Role::Label : Role::Declaration,
                   Shape(Kind::Declarations, &module_, Declared::Provider), item.labels[0]);
      repetition(item, Declared::None, name);
    } else if (inner.language == &schema::kRemoved) {
      self_ = {};
    } else if (type == "locals") {
      inner.declared = Declared::Local;
    } else if (type == "required_providers") {
      inner.declared = Declared::Provider;
    } else if (type == "provisioner" && !item.labels.empty()) {
      walk_.name(Role::Label, Shape(Kind::Provisioners), item.labels[0]);
      inner.block = find_provisioner_schema(item.labels[0].text);
    } else if (type == "backend") {
      inner.block = backend_schema(item.label(0));
    } else if (type == "connection") {
      inner.block = &connection_schema();
    } else if (owner.language == &schema::kAction) {
      inner.block = self_.block;
      inner.expandable = true;
      walk_.bind("caller", Shape());
    }
    if (type == "provisioner" || type == "connection" || type == "postcondition") walk_.bind("self", self_);
  }

  void test_block(const Item& item, const Shape& owner, Shape& inner) {
    if (inner.language == &schema::kTestRun) {
      const Module* tested = project_.run_module(document_, item);
      enter_test(tested);
      walk_.bind("output", Shape(Kind::Declarations, tested, Declared::Output));
      if (item.labels.size() == 1)
        walk_.name(Role::Declaration, resolver_.member(walk_.scope, "run").shape, item.labels[0]);
    } else if (item.name.text == "variables" && find_block_row(owner.language, "variables") != nullptr) {
      inner = inputs(Kind::Body, walk_.scope.module);
      // Here `var.x` is the file's variable, whatever the run's module declares.
      walk_.bind("var", inputs(Kind::Declarations, nullptr));
    } else if (item.name.text == "variable" && owner.language == &schema::kTestFile && item.labels.size() == 1) {
      walk_.name(Role::Use, inputs(Kind::Declarations, nullptr), item.labels[0]);
    }
  }

  Shape declare(const Item& item, Declared kind) {
    if (kind == Declared::None) return {};
    Shape owner(Kind::Declarations, &module_, kind);
    if (item.labels.size() == 2) owner.prefix = item.labels[0].text + ".";
    return walk_.name(Role::Declaration, owner, item.labels.back(), item.header).shape;
  }

  void resource(const Item& item, Declared mode, Shape& inner) {
    self_ = {};
    inner.expandable = true;
    if (item.labels.empty()) return;
    Shape types(Kind::SchemaTypes, &module_, mode);
    types.prefix = item.labels[0].text;
    walk_.name(Role::Label, types, item.labels[0]);
    declare(item, item.labels.size() == 2 ? mode : Declared::None);
    self_ = resolver_.resource(&module_, mode, types.prefix, provider_of_block(item));
    inner.block = self_.block;
    inner.values = self_.values;
  }

  static Shape iterator(Shape value, Type key) {
    Shape shape = Shape::holding(Kind::Iterator, std::move(value));
    shape.type = std::move(key);
    return shape;
  }

  // Binds `count` or `each`, which an override file may define or use.
  void repetition(const Item& item, Declared kind, const std::string& name) {
    auto effective = [&](std::string_view argument) {
      const Declaration merged = module_.argument(kind, name, argument);
      const bool is_elsewhere = merged.item != nullptr && merged.document->path != document_.path;
      return is_elsewhere ? merged : Declaration{&document_, item.argument(argument), {}};
    };
    if (effective("count").item != nullptr)
      walk_.bind("count", Shape::value(Type::object({{std::string_view("index"), Type::number()}})));
    if (const Declaration each = effective("for_each"); each.item != nullptr) {
      const Shape collection = shape_of_expression(resolver_, module_, *each.document, each.item->value);
      walk_.bind("each", iterator(resolver_.element(collection), Type::string()));
    }
  }

  void dynamic_block(const Item& item, const Shape& owner) {
    Shape content(Kind::Body);
    content.expandable = true;
    std::optional<Word> name;
    if (!item.labels.empty()) {
      name = item.labels[0];
      Shape blocks(Kind::Body);
      blocks.block = owner.block;
      walk_.name(Role::Label, blocks, *name);
      const SchemaNestedBlock* nested = owner.block ? owner.block->block_or_form(name->text) : nullptr;
      content.block = nested ? &nested->block : nullptr;
      content.values = owner.values_in(name->text);
    }
    Shape element;
    if (const Item* each = item.argument("for_each")) {
      ExpressionWalk quiet(resolver_, document_, &module_, nullptr);
      quiet.scope = walk_.scope;
      element = quiet.iterate(quiet.evaluate(each->value), each->value);
    }
    const Shape outside = walk_.scope;
    const Item* renamed = item.argument("iterator");
    if (renamed != nullptr) name = document_.word(renamed->value);
    if (name && renamed != nullptr)
      walk_.declare(*name, iterator(element, Type()));
    else if (name)
      walk_.bind(name->text, iterator(element, Type()), name->span);
    const Shape inside = walk_.scope;

    Shape own(Kind::Body);
    own.language = &schema::kDynamic;
    for (const Item& part : item.items) {
      if (walk_.skips(part.span)) continue;
      walk_.scope = part.name.text == "for_each" ? outside : inside;
      walk_.position.item = &part;
      if (part.is_block()) {
        walk_.name(Role::Label, own, part.name);
        body(part.items, content);
      } else {
        argument(part, own);
      }
    }
  }

  Resolver& resolver_;
  Project& project_;
  const Document& document_;
  const Module& module_;
  ExpressionWalk walk_;
  Shape self_;  // the value that the enclosing block declares
};

}  // namespace

void each_occurrence(Resolver& resolver, const Document& document, OccurrenceVisitor visit,
                     std::optional<uint32_t> focus) {
  BlockWalk(resolver, document, visit, focus).run();
}

std::optional<Occurrence> occurrence_at(Resolver& resolver, const Document& document, uint32_t offset) {
  std::optional<Occurrence> found;
  auto visit = [&](const Occurrence& occurrence) {
    if (occurrence.role == Role::Escape || !occurrence.span.touches(offset)) return;
    if (!found || found->role == Role::Source || found->span.end == offset) found = occurrence;
  };
  each_occurrence(resolver, document, visit, offset);
  return found;
}

std::string provider_local_name(const Document& document, const Item& argument) {
  const std::string text = document.spelling(argument.value).text;
  return text.substr(0, text.find('.'));
}

std::string provider_of_block(const Item& block) {
  const Item* argument = block.argument("provider");
  return argument != nullptr ? provider_local_name(*block.document, *argument)
                             : implied_provider(std::string(block.label(0)));
}

}  // namespace pravo::driver::editor::terraform
