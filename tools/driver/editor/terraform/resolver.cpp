#include "tools/driver/editor/terraform/resolver.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "frontend/terraform/load/address.h"
#include "frontend/terraform/load/typeexpr.h"
#include "ir/schema/builtin_schemas.h"
#include "tools/driver/editor/known_schemas.h"
#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

namespace {

using Kind = Shape::Kind;

constexpr uint32_t kMaxFollowDepth = 100;

const SchemaTable& schema_table(const ProviderSchema& provider, Declared mode) {
  if (mode == Declared::Data) return provider.data_sources;
  if (mode == Declared::Action) return provider.actions;
  return mode == Declared::Ephemeral ? provider.ephemeral_resources : provider.resources;
}

std::string provider_constraints(const Module* module, const std::string& local_name) {
  const bool is_constrained = module != nullptr && module->provider_constraints.contains(local_name);
  return is_constrained ? module->provider_constraints.at(local_name) : "";
}

// The first word of the names of resources.
std::set<std::string> used_types(const Module* module, Declared mode) {
  std::set<std::string> types;
  if (module != nullptr)
    for (const std::string& name : module->names(mode)) types.insert(name.substr(0, name.find('.')));
  return types;
}

Shape nested_shape(const SchemaBlock& block, NestingMode nesting, const Type& type) {
  Shape one = Shape::value(block.type, &block);
  if (nesting == NestingMode::Single || nesting == NestingMode::Group) return one;
  Shape all = Shape::holding(nesting == NestingMode::Map ? Kind::Map : Kind::List, std::move(one));
  all.type = type;
  return all;
}

const Module* variable_owner(const Shape& owner, const std::string& name) {
  if (owner.shared_with == nullptr || (owner.module && owner.module->find(Declared::Variable, name)))
    return owner.module;
  for (const Module* module : *owner.shared_with)
    if (module->find(Declared::Variable, name)) return module;
  return owner.module || owner.shared_with->empty() ? owner.module : owner.shared_with->front();
}

Shape element_of_type(const Type& type) {
  if (type.is_collection()) return Shape::value(type.element());
  if (!type.is_structural() || type.elements().empty()) return {};
  // A literal of like objects is as good as a collection of them.
  const Type& first = type.elements().front();
  auto is_alike = [&](const Type& other) {
    return other == first ||
           (other.kind() == TypeKind::Object && first.kind() == TypeKind::Object && other.keys() == first.keys());
  };
  return std::ranges::all_of(type.elements(), is_alike) ? Shape::value(first) : Shape();
}

bool declares_mark(const Symbol& symbol) {
  if (symbol.module == nullptr || (symbol.kind != Declared::Variable && symbol.kind != Declared::Output)) return false;
  return std::ranges::any_of(std::array{"sensitive", "ephemeral"}, [&](const char* name) {
    const Declaration flag = symbol.module->argument(symbol.kind, symbol.name, name);
    return flag.item != nullptr && flag.document->text(flag.document->span(flag.item->value)) != "false";
  });
}

Shape as_secret(Shape shape) {
  shape.secret = true;
  if (shape.inferred) shape.type = without_attribute_names(shape.type);
  if (shape.element) shape.element = std::make_shared<const Shape>(as_secret(*shape.element));
  return shape;
}

Shape as_part_of(const Shape& whole, Shape part) {
  part.inferred = whole.inferred;
  return whole.secret ? as_secret(std::move(part)) : part;
}

void append_names(std::vector<std::string>& names, const auto& more) {
  for (const auto& name : more) names.emplace_back(name);
}

void append_declared(std::vector<std::string>& names, const Shape& owner, Declared kind) {
  if (owner.module != nullptr)
    append_names(names, owner.module->names(kind, owner.prefix));
  else if (owner.shared_with != nullptr)
    for (const Module* module : *owner.shared_with) append_names(names, module->names(kind));
}

void append_language(std::vector<std::string>& names, const load::BodySchema& language) {
  auto offered = [](const auto& row) {
    return row.name != "_" && (row.presence == load::Presence::Optional || row.presence == load::Presence::Required);
  };
  for (const load::ArgumentRow& row : language.arguments)
    if (offered(row)) names.emplace_back(row.name);
  for (const load::BlockRow& row : language.blocks)
    if (offered(row)) names.emplace_back(row.name);
}

}  // namespace

SymbolKind symbol_kind(Declared kind) {
  switch (kind) {
    case Declared::Variable:
    case Declared::Binding:
      return SymbolKind::Variable;
    case Declared::Local:
      return SymbolKind::Local;
    case Declared::Output:
    case Declared::RemoteOutput:
      return SymbolKind::Output;
    case Declared::Resource:
    case Declared::Data:
    case Declared::Ephemeral:
    case Declared::Action:
      return SymbolKind::Resource;
    case Declared::Call:
      return SymbolKind::Module;
    case Declared::Provider:
      return SymbolKind::Provider;
    case Declared::None:
      break;
  }
  return SymbolKind::Block;
}

Shape Shape::value(Type type, const SchemaBlock* block) {
  Shape shape;
  shape.type = std::move(type);
  shape.block = block;
  return shape;
}

Shape Shape::holding(Kind kind, Shape element) {
  Shape shape(kind);
  shape.element = std::make_shared<const Shape>(std::move(element));
  return shape;
}

const Shape* Shape::outputs() const {
  const Shape* inner = this;
  while (inner->element) inner = inner->element.get();
  const bool is_remote = inner->kind == Kind::RemoteState || inner->declared == Declared::RemoteOutput;
  return is_remote || (inner->kind == Kind::Instance && inner->module != nullptr) ? inner : nullptr;
}

std::string implied_provider(const std::string& type) { return type.substr(0, type.find('_')); }

std::string provider_address(const Module* module, const std::string& local_name) {
  if (module != nullptr)
    if (auto at = module->provider_addresses.find(local_name); at != module->provider_addresses.end())
      return at->second;
  return load::implied_provider_address(local_name);
}

const ProviderSchema* Resolver::provider(const Module* module, const std::string& local_name) {
  if (facts_ == nullptr || local_name.empty()) return nullptr;
  return facts_->provider(provider_address(module, local_name), provider_constraints(module, local_name));
}

std::vector<std::string> Resolver::provider_names(const Module* module) {
  std::set<std::string> names = {"terraform"};
  if (module != nullptr) {
    for (const std::string& name : module->names(Declared::Provider)) names.insert(name.substr(0, name.find('.')));
    for (const Declared mode : {Declared::Resource, Declared::Data, Declared::Ephemeral, Declared::Action})
      for (const std::string& type : used_types(module, mode)) names.insert(implied_provider(type));
  }
  return {names.begin(), names.end()};
}

Shape Resolver::resource(const Module* module, Declared mode, const std::string& type,
                         const std::string& provider_name) {
  const std::string local_name = provider_name.empty() ? implied_provider(type) : provider_name;
  const ProviderSchema* schemas = provider(module, local_name);
  const Schema* schema = schemas ? schema_table(*schemas, mode).find(type) : nullptr;
  Shape shape = schema ? Shape::value(schema->block.type, &schema->block) : Shape();
  if (schema != nullptr && mode != Declared::Action) {
    const std::string address = provider_address(module, local_name);
    const IndexedKind kind = mode == Declared::Data       ? IndexedKind::Data
                             : mode == Declared::Resource ? IndexedKind::Resource
                                                          : IndexedKind::Ephemeral;
    shape.values =
        values_for_queries(address, facts_->release(address, provider_constraints(module, local_name)), kind, type);
  }
  if (mode == Declared::Data && type == "terraform_remote_state") shape.kind = Kind::RemoteState;
  return shape;
}

const Module* Resolver::state_writer(const Shape& outputs) {
  if (facts_ == nullptr || outputs.declared != Declared::RemoteOutput || outputs.document == nullptr) return nullptr;
  return facts_->state_writer(*outputs.document, outputs.span);
}

Shape Resolver::known(const Shape& shape) {
  if (shape.kind != Kind::Expression) return shape;
  Shape value = facts_ ? Shape::value(facts_->type(*shape.document, shape.span)) : Shape();
  value.inferred = true;
  return shape.secret ? as_secret(std::move(value)) : value;
}

Shape Resolver::element(const Shape& collection) {
  if (collection.kind == Kind::Address) return collection;
  const Shape value = known(collection);
  Shape one = value.is_collection() ? *value.element : as_part_of(value, element_of_type(value.type));
  if (value.values) one.values = value.values;
  return one;
}

Shape Resolver::follow(const Module& module, const Declaration& argument) {
  if (argument.item == nullptr || depth > kMaxFollowDepth) return {};
  // The placeholder ends cycles.
  auto [at, fresh] = followed_.try_emplace(argument.item);
  if (fresh) at->second = shape_of_expression(*this, module, *argument.document, argument.item->value);
  return at->second;
}

Shape Resolver::shape_of(const Symbol& symbol, bool address) {
  const auto* declarations = symbol.declarations();
  if (declarations == nullptr) return address && symbol.kind == Declared::Call ? Shape(Kind::Address) : Shape();
  const Module& module = *symbol.module;
  auto argument = [&](std::string_view name) { return module.argument(symbol.kind, symbol.name, name); };
  auto repeated = [&](Shape one) {
    if (argument("count").item) return Shape::holding(Kind::List, std::move(one));
    return argument("for_each").item ? Shape::holding(Kind::Map, std::move(one)) : one;
  };
  switch (symbol.kind) {
    case Declared::Variable: {
      const Declaration type = argument("type");
      if (facts_ == nullptr || type.item == nullptr) return {};
      if (type.document->tree.json) {
        auto parsed = Type::parse(type.document->word(type.item->value).value_or(Word()).text);
        return parsed.ok() ? Shape::value(*parsed) : Shape();
      }
      Diagnostics ignored;
      const auto parsed =
          load::parse_type_argument(type.document->sources, ignored, {&type.document->tree, type.item->value});
      return parsed ? Shape::value(parsed->type) : Shape();
    }
    case Declared::Local:
      return follow(module, declarations->back());
    case Declared::Output:
      return follow(module, argument("value"));
    case Declared::Resource:
    case Declared::Data:
    case Declared::Ephemeral: {
      const Declaration chosen = argument("provider");
      Shape one = resource(&module, symbol.kind, symbol.name.substr(0, symbol.name.find('.')),
                           chosen.item ? provider_local_name(*chosen.document, *chosen.item) : "");
      if (one.kind == Kind::RemoteState) {
        one.document = declarations->front().document;
        one.span = declarations->front().item->header;
      }
      return repeated(std::move(one));
    }
    case Declared::Call: {
      const Module* callee = project_.callee(module, symbol.name);
      return address ? Shape(Kind::Address, callee) : repeated(Shape(Kind::Instance, callee));
    }
    case Declared::None:
    case Declared::Action:
    case Declared::Provider:
    case Declared::Binding:
    case Declared::RemoteOutput:
      break;
  }
  return {};
}

Member Resolver::declaration(const Shape& owner, Declared kind, const std::string& name) {
  Member result;
  result.kind = symbol_kind(kind);
  result.symbol = {kind, kind == Declared::Variable ? variable_owner(owner, name) : owner.module, owner.prefix + name};
  result.shape = shape_of(result.symbol, owner.in_address);
  if (declares_mark(result.symbol)) result.shape = as_secret(std::move(result.shape));
  return result;
}

Member Resolver::scope_member(const Shape& scope, const std::string& name) {
  Member result;
  result.kind = SymbolKind::Keyword;
  for (const Binding* binding = scope.bindings.get(); binding != nullptr; binding = binding->outer.get()) {
    if (binding->name != name) continue;
    result.shape = binding->shape;
    if (binding->declared != Span()) {
      result.kind = SymbolKind::Variable;
      result.symbol = {Declared::Binding, nullptr, name, binding->declared};
    }
    return result;
  }
  if (name == "var") {
    result.shape = Shape(Kind::Declarations, scope.module, Declared::Variable);
  } else if (name == "local") {
    result.shape = Shape(Kind::Declarations, scope.module, Declared::Local);
  } else if (name == "module") {
    result.shape = Shape(Kind::Declarations, scope.module, Declared::Call);
    result.shape.in_address = scope.kind == Kind::Address;
  } else if (name == "data") {
    result.shape = Shape(Kind::ResourceTypes, scope.module, Declared::Data);
  } else if (name == "ephemeral") {
    result.shape = Shape(Kind::ResourceTypes, scope.module, Declared::Ephemeral);
  } else if (name == "action") {
    result.shape = Shape(Kind::ResourceTypes, scope.module, Declared::Action);
  } else if (name == "resource") {
    result.shape = Shape(Kind::ResourceTypes, scope.module, Declared::Resource);
  } else if (name == "path") {
    const Type text = Type::string();
    using Name = std::string_view;
    result.shape = Shape::value(Type::object({{Name("cwd"), text}, {Name("module"), text}, {Name("root"), text}}));
  } else if (name == "terraform" || name == "tofu") {
    using Name = std::string_view;
    result.shape =
        Shape::value(Type::object({{Name("applying"), Type::boolean()}, {Name("workspace"), Type::string()}}));
  } else {
    return member(Shape(Kind::ResourceTypes, scope.module, Declared::Resource), name);
  }
  return result;
}

Member Resolver::value_member(const Shape& value, const std::string& name) {
  Member result;
  if (value.block != nullptr) {
    result.attribute = value.block->attribute(name);
    result.nested = value.block->block(name);
  }
  if (const SchemaAttribute* attribute = result.attribute) {
    result.shape = attribute->nested
                       ? nested_shape(attribute->nested->block, attribute->nested->nesting, attribute->type)
                       : Shape::value(attribute->type);
  } else if (result.nested != nullptr) {
    result.shape = nested_shape(result.nested->block, result.nested->nesting, result.nested->type);
  } else if (value.type.kind() == TypeKind::Map) {
    result.shape = Shape::value(value.type.element());
  } else if (value.type.kind() == TypeKind::Object && value.type.find(name) != Type::npos) {
    result.shape = Shape::value(value.type.elements()[value.type.find(name)]);
  }
  result.shape = as_part_of(value, std::move(result.shape));
  result.shape.values = value.values_in(name);
  if (value.values) result.rule = value.values->find(name);
  if (result.attribute != nullptr && (result.attribute->sensitive || result.attribute->write_only))
    result.shape = as_secret(std::move(result.shape));
  return result;
}

Member Resolver::body_member(const Shape& body, const std::string& name) {
  Member result;
  result.argument_row = tfindex::find_argument_row(body.language, name);
  // A module's variable may be named like a block of the language.
  const bool is_input = body.module != nullptr && body.module->find(Declared::Variable, name) != nullptr;
  if (!is_input) result.block_row = find_block_row(body.language, name);
  if (body.expandable && name == "dynamic") {
    static constexpr std::string_view kLabels[] = {"type"};
    static constexpr load::BlockRow kDynamic{"dynamic", kLabels};
    result.block_row = &kDynamic;
  }
  if (result.argument_row || result.block_row) {
    result.kind = result.block_row ? SymbolKind::Block : SymbolKind::Keyword;
    return result;
  }
  if (body.declared == Declared::Variable) return declaration(body, Declared::Variable, name);
  result = value_member(body, name);
  if (result.nested != nullptr) result.kind = SymbolKind::Block;
  return result;
}

Member Resolver::member(const Shape& owner, const std::string& name) {
  Member result;
  switch (owner.kind) {
    case Kind::Value:
    case Kind::Expression:
      result = value_member(known(owner), name);
      break;
    case Kind::RemoteState:
      result = value_member(owner, name);
      if (name != "outputs") break;
      result.shape = Shape(Kind::Declarations, nullptr, Declared::RemoteOutput);
      result.shape.document = owner.document;
      result.shape.span = owner.span;
      break;
    case Kind::List:
      // An error, or the first half of `try(module.a.b, module.a[0].b)`.
      if (owner.element->kind == Kind::Instance) result = member(*owner.element, name);
      break;
    case Kind::Map:
      result.shape = *owner.element;
      break;
    case Kind::Iterator:
      result.shape = name == "value" ? *owner.element : Shape::value(name == "key" ? owner.type : Type());
      break;
    case Kind::Instance:
      result = declaration(owner, Declared::Output, name);
      break;
    case Kind::Scope:
    case Kind::Address:
      result = scope_member(owner, name);
      break;
    case Kind::Declarations:
      result = declaration(owner, owner.declared, name);
      break;
    case Kind::ResourceTypes:
    case Kind::SchemaTypes:
      result.kind = SymbolKind::Resource;
      result.shape = Shape(Kind::Declarations, owner.module, owner.declared);
      result.shape.prefix = name + ".";
      break;
    case Kind::Runs:
      for (const Item& run : owner.document->items) {
        if (!run.is_block("run") || run.labels.size() != 1 || run.labels[0].text != name) continue;
        result.kind = SymbolKind::Block;
        result.symbol = {Declared::Binding, nullptr, name, run.labels[0].span};
        result.shape = Shape(Kind::Instance, project_.run_module(*owner.document, run));
      }
      break;
    case Kind::Body:
      result = body_member(owner, name);
      break;
    case Kind::TypeKeywords:
    case Kind::Provisioners:
      result.kind = SymbolKind::Type;
      break;
  }
  result.name = name;
  return result;
}

std::vector<std::string> Resolver::members(const Shape& owner) {
  using Names = std::initializer_list<std::string_view>;
  std::vector<std::string> names;
  switch (owner.kind) {
    case Kind::Value:
    case Kind::Expression:
    case Kind::RemoteState:
      if (const Type type = known(owner).type; type.kind() == TypeKind::Object)
        for (size_t i = 0; i < type.keys().size(); ++i) names.emplace_back(type.keys()[i]);
      break;
    case Kind::List:
    case Kind::Map:
      break;
    case Kind::Iterator:
      append_names(names, Names{"key", "value"});
      break;
    case Kind::Instance:
      append_declared(names, owner, Declared::Output);
      break;
    case Kind::Scope:
      for (const Binding* binding = owner.bindings.get(); binding != nullptr; binding = binding->outer.get())
        names.push_back(binding->name);
      append_names(names, Names{"var", "local", "module", "data", "ephemeral", "path", "terraform"});
      if (!used_types(owner.module, Declared::Action).empty()) names.emplace_back("action");
      append_names(names, used_types(owner.module, Declared::Resource));
      break;
    case Kind::Address:
      append_names(names, Names{"module", "data"});
      append_names(names, used_types(owner.module, Declared::Resource));
      break;
    case Kind::Declarations:
      append_declared(names, owner, owner.declared);
      if (const Module* writer = state_writer(owner)) append_names(names, writer->names(Declared::Output));
      break;
    case Kind::ResourceTypes:
      append_names(names, used_types(owner.module, owner.declared));
      break;
    case Kind::SchemaTypes: {
      std::vector<std::string> providers = provider_names(owner.module);
      if (!owner.prefix.empty()) providers.push_back(implied_provider(owner.prefix));
      for (const std::string& name : providers)
        if (const ProviderSchema* schemas = provider(owner.module, name))
          append_names(names, schema_table(*schemas, owner.declared).names());
      break;
    }
    case Kind::Runs:
      for (const Item& run : owner.document->items)
        if (run.is_block("run") && run.labels.size() == 1) names.push_back(run.labels[0].text);
      break;
    case Kind::Body:
      if (owner.declared == Declared::Variable) append_declared(names, owner, Declared::Variable);
      if (owner.block != nullptr) {
        for (const SchemaAttribute& attribute : owner.block->attributes)
          if (!attribute.computed_only()) names.push_back(attribute.name);
        for (const SchemaNestedBlock& nested : owner.block->blocks) names.push_back(nested.name);
      } else if (owner.type.kind() == TypeKind::Object) {
        names = members(Shape::value(owner.type));
      }
      if (owner.language != nullptr) append_language(names, *owner.language);
      if (owner.expandable) names.emplace_back("dynamic");
      break;
    case Kind::TypeKeywords:
      append_names(names,
                   Names{"string", "number", "bool", "any", "list", "set", "map", "object", "tuple", "optional"});
      break;
    case Kind::Provisioners:
      append_names(names, provisioner_names());
      break;
  }
  return names;
}

}  // namespace pravo::driver::editor::terraform
