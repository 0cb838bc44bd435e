#include "frontend/cue/spec/definitions.h"

#include "frontend/cue/eval/term.h"
#include "ir/schema/builtin_schemas.h"

namespace pravo::cue {

namespace {

struct ObjectKindNames {
  std::string_view tag;  // the value of `$kind`
  std::string_view text;
};
constexpr ObjectKindNames kObjectKindNames[] = {
    {"", ""},
    {"provider", "provider"},
    {"resource", "resource"},
    {"data", "data source"},
    {"ephemeral", "ephemeral resource"},
    {"call", "function call"},
    {"output", "output"},
    {"env", "environment variable"},
    {"secret_env", "environment variable"},
    {"remote_outputs", "set of remote outputs"},
};

const SchemaTable& table_of(const ProviderSchema& schema, ObjectKind kind) {
  if (kind == ObjectKind::Resource) return schema.resources;
  return kind == ObjectKind::Data ? schema.data_sources : schema.ephemeral_resources;
}

Marked marks_of(const SpecDefinition& owner, const SchemaBlock& block) {
  if (owner.kind == ObjectKind::Ephemeral) return Marked::Possibly;
  return block.any_sensitive || block.any_write_only ? Marked::InParts : Marked::Never;
}

Marked marks_of(const SpecDefinition& owner, const SchemaAttribute& attribute) {
  if (owner.kind == ObjectKind::Ephemeral || attribute.sensitive || attribute.write_only) return Marked::Possibly;
  return attribute.nested != nullptr ? marks_of(owner, attribute.nested->block) : Marked::Never;
}

}  // namespace

std::string_view object_kind_text(ObjectKind kind) { return kObjectKindNames[static_cast<size_t>(kind)].text; }

// Making members on demand changes nothing that a reader can observe.
SpecDefinition& SpecDefinition::filled() const {
  auto& self = const_cast<SpecDefinition&>(*this);
  if (self.fill) std::exchange(self.fill, nullptr)(self);
  return self;
}

const Definition::Member* SpecDefinition::member(Label label) const {
  SpecDefinition& self = filled();
  if (const auto known = members_.find(label.bits()); known != members_.end()) return &known->second;
  const std::optional<Member> made = make && label.is_regular() ? make(label) : std::nullopt;
  return made ? &self.members_.emplace(label.bits(), *made).first->second : nullptr;
}

const std::vector<Label>& SpecDefinition::labels() const { return filled().labels_; }

const std::vector<Label>& SpecDefinition::required() const { return filled().required_; }

void SpecDefinition::add(Label label, Member member) {
  members_.emplace(label.bits(), member);
  labels_.push_back(label);
  if (member.presence == Presence::Required) required_.push_back(label);
}

SpecDefinition& Definitions::make(std::function<void(SpecDefinition&)> fill) {
  SpecDefinition& definition = definitions_.emplace_back();
  definition.fill = std::move(fill);
  return definition;
}

SpecDefinition& Definitions::make_object(ObjectKind kind, std::function<void(SpecDefinition&)> fill) {
  SpecDefinition& definition = make([this, fill = std::move(fill)](SpecDefinition& object) {
    add_constant(object, "$kind", kObjectKindNames[static_cast<size_t>(object.kind)].tag);
    if (object.kind >= ObjectKind::Resource && object.kind <= ObjectKind::Call)
      add_constant(object, "$type", object.type);
    if (object.kind <= ObjectKind::Call) add_constant(object, "$source", object.provider);
    fill(object);
  });
  definition.kind = kind;
  return definition;
}

void Definitions::add(SpecDefinition& to, std::string_view name, const Node* value, Presence presence) {
  to.add(name.starts_with('#') ? cx_.syntax.identifier(name, {}) : cx_.syntax.regular(name), {value, presence});
}

void Definitions::add_constant(SpecDefinition& to, std::string_view name, std::string_view text) {
  add(to, name, cx_.constant_node(cx_.keep(Data::string(std::string(text))), {}), Presence::Regular);
}

void Definitions::add_computed(SpecDefinition& to, std::string_view name, const Type& type, bool nullable) {
  to.add(cx_.syntax.regular(name),
         {cx_.type_node(kAnyKind), Presence::Regular, Computed::Always, cx_.keep(type), nullable});
}

const Definition& Definitions::package(const Package& package) {
  if (package.origin == Package::Origin::Pravo) return make([this](SpecDefinition& pravo) { fill_pravo(pravo); });
  return make([this, address = package.provider](SpecDefinition& members) {
    add(members, "#Provider", native(provider(address)), Presence::Regular);
    add(members, "#Lifecycle", native(lifecycle()), Presence::Regular);
  });
}

void Definitions::fill_pravo(SpecDefinition& package) {
  Node* text = cx_.type_node(kString);
  const SpecDefinition& output = make_object(ObjectKind::Output, [this, text](SpecDefinition& object) {
    auto* sensitive = cx_.syntax.make<syntax::Disjunction>();
    sensitive->terms = {{cx_.constant_node(cx_.keep(Data::boolean(false)), {}), true}, {cx_.type_node(kBool)}};
    sensitive->has_default = true;
    add(object, "value", cx_.type_node(kAnyKind), Presence::Required);
    add(object, "sensitive", sensitive, Presence::Regular);
    add(object, "description", text, Presence::Optional);
  });
  const auto fill_variable = [this, text](SpecDefinition& object) {
    add(object, "name", text, Presence::Required);
    const bool is_secret = object.kind == ObjectKind::SecretEnv;
    if (!is_secret) add(object, "default", text, Presence::Optional);
    add(object, is_secret ? "optional" : "sensitive", cx_.type_node(kBool), Presence::Optional);
    add_computed(object, "value", Type::string(), is_secret);
  };
  SpecDefinition& remote = make_object(ObjectKind::RemoteOutputs, [this, text](SpecDefinition& object) {
    const auto fill_state = [this, text](SpecDefinition& state) {
      add(state, "path", text, Presence::Optional);
      add(state, "backend", text, Presence::Optional);
      add(state, "config", map_of(cx_.type_node(kAnyKind)), Presence::Optional);
      add(state, "workspace", text, Presence::Optional);
    };
    add(object, "state", native(make(fill_state)), Presence::Required);
    add_computed(object, "outputs", Type::map(Type()), true);
  });
  remote.provider = kPravoProvider;
  remote.type = "remote_outputs";
  add(package, "#Output", native(output), Presence::Regular);
  add(package, "#Env", native(make_object(ObjectKind::Env, fill_variable)), Presence::Regular);
  add(package, "#SecretEnv", native(make_object(ObjectKind::SecretEnv, fill_variable)), Presence::Regular);
  add(package, "#RemoteOutputs", native(remote), Presence::Regular);
}

SpecDefinition& Definitions::provider(const std::string& address) {
  SpecDefinition& definition = make_object(ObjectKind::Provider, [this](SpecDefinition& object) {
    const ProviderSchema* schema = schemas_ != nullptr ? schemas_->find(object.provider) : nullptr;
    lacks_schemas_ |= schema == nullptr;
    add(object, "$version", cx_.type_node(kString), Presence::Optional);
    if (schema != nullptr && schema->configurable)
      add_block(object, *(object.schema = &schema->provider), false);
    else
      allow_any(object, false);
    add(object, "#Resource", native(family(ObjectKind::Resource, object.provider, schema)), Presence::Regular);
    add(object, "#Data", native(family(ObjectKind::Data, object.provider, schema)), Presence::Regular);
    add(object, "#Ephemeral", native(family(ObjectKind::Ephemeral, object.provider, schema)), Presence::Regular);
    add(object, "#Function", native(family(ObjectKind::Call, object.provider, schema)), Presence::Regular);
  });
  definition.provider = address;
  return definition;
}

SpecDefinition& Definitions::family(ObjectKind kind, const std::string& address, const ProviderSchema* schema) {
  SpecDefinition& types = make(nullptr);
  types.make = [this, kind, address, schema](Label label) -> std::optional<Member> {
    const std::string_view name = cx_.syntax.name(label);
    if (kind != ObjectKind::Call) {
      const Schema* found = schema != nullptr ? table_of(*schema, kind).find(name) : nullptr;
      if (schema != nullptr && found == nullptr) return std::nullopt;
      return Member{native(resource(kind, address, name, found)), Presence::Regular};
    }
    if (schema == nullptr) return Member{native(function(address, name, nullptr)), Presence::Regular};
    const auto found = schema->functions.find(name);
    if (found == schema->functions.end()) return std::nullopt;
    return Member{native(function(address, name, &found->second)), Presence::Regular};
  };
  if (schema == nullptr) return types;
  types.more_labels = [kind, schema] {
    if (kind != ObjectKind::Call) return table_of(*schema, kind).names();
    std::vector<std::string_view> names;
    for (const auto& entry : schema->functions) names.push_back(entry.first);
    return names;
  };
  return types;
}

SpecDefinition& Definitions::resource(ObjectKind kind, const std::string& address, std::string_view type,
                                      const Schema* schema) {
  SpecDefinition& definition = make_object(kind, [this](SpecDefinition& object) {
    add(object, "$depends_on", cx_.type_node(kList), Presence::Optional);
    if (object.kind == ObjectKind::Resource) {
      add(object, "$lifecycle", native(lifecycle()), Presence::Optional);
      add(object, "$from", cx_.type_node(kString | kList), Presence::Optional);
      add(object, "$import", cx_.type_node(kString | kStruct), Presence::Optional);
    }
    if (object.schema != nullptr)
      add_block(object, *object.schema, true);
    else
      allow_any(object, true);
  });
  definition.provider = address;
  definition.type = type;
  definition.schema = schema != nullptr ? &schema->block : nullptr;
  return definition;
}

SpecDefinition& Definitions::function(const std::string& address, std::string_view name, const SchemaFunction* schema) {
  SpecDefinition& definition = make_object(ObjectKind::Call, [this, schema](SpecDefinition& object) {
    const auto from_parameter = [&](const SchemaParameter& parameter) {
      return parameter.nullable ? or_null(from_type(parameter.type)) : from_type(parameter.type);
    };
    auto* arguments = cx_.syntax.make<syntax::List>();
    if (schema != nullptr)
      for (const SchemaParameter& parameter : schema->parameters)
        arguments->elements.push_back(from_parameter(parameter));
    if (schema == nullptr || schema->variadic) {
      auto* rest = cx_.syntax.make<syntax::Ellipsis>();
      if (schema != nullptr) rest->type = from_parameter(*schema->variadic);
      arguments->elements.push_back(rest);
    }
    add(object, "args", arguments, Presence::Required);
    add_computed(object, "result", schema != nullptr ? schema->result : Type(), true);
  });
  definition.provider = address;
  definition.type = name;
  return definition;
}

SpecDefinition& Definitions::lifecycle() {
  if (lifecycle_ == nullptr)
    lifecycle_ = &make([this](SpecDefinition& settings) {
      add(settings, "create_before_destroy", cx_.type_node(kBool), Presence::Optional);
      add(settings, "prevent_destroy", cx_.type_node(kBool), Presence::Optional);
      add(settings, "ignore_changes", list_of(cx_.type_node(kString)), Presence::Optional);
      add(settings, "replace_triggered_by", cx_.type_node(kList), Presence::Optional);
    });
  return *lifecycle_;
}

void Definitions::add_block(SpecDefinition& to, const SchemaBlock& block, bool has_results) {
  for (const SchemaAttribute& attribute : block.attributes) {
    const Label label = cx_.syntax.regular(attribute.name);
    Node* type = attribute.nested != nullptr ? nested(attribute.nested->block, attribute.nested->nesting, has_results)
                                             : from_type(attribute.type);
    if (attribute.computed && has_results)
      to.add(label, {or_null(type), Presence::Regular, attribute.optional ? Computed::UnlessSet : Computed::Always,
                     &attribute.type, true, marks_of(to, attribute)});
    else
      to.add(label, {.value = type,
                     .presence = attribute.required ? Presence::Required : Presence::Optional,
                     .marked = marks_of(to, attribute)});
  }
  for (const SchemaNestedBlock& inner : block.blocks) {
    const Type* type = has_results ? &block.type.elements()[block.type.find(inner.name)] : nullptr;
    to.add(
        cx_.syntax.regular(inner.name),
        {nested(inner.block, inner.nesting, has_results), inner.min_items > 0 ? Presence::Required : Presence::Optional,
         Computed::Never, type, inner.nesting == NestingMode::Single, marks_of(to, inner.block)});
  }
}

void Definitions::allow_any(SpecDefinition& to, bool has_results) {
  const Member any = has_results ? Member{cx_.type_node(kAnyKind), Presence::Regular, Computed::UnlessSet}
                                 : Member{cx_.type_node(kAnyKind), Presence::Optional};
  const ProviderSchema* provider = has_results && assumed_ != nullptr ? assumed_->find(to.provider) : nullptr;
  const Schema* assumed = provider != nullptr ? table_of(*provider, to.kind).find(to.type) : nullptr;
  to.make = [this, any, assumed, &to](Label label) {
    Member member = any;
    if (const SchemaAttribute* known = assumed != nullptr ? assumed->block.attribute(cx_.syntax.name(label)) : nullptr)
      member.marked = marks_of(to, *known);
    return cx_.syntax.name(label).starts_with('$') ? std::nullopt : std::optional(member);
  };
}

Node* Definitions::from_type(const Type& type) {
  if (type.is_dynamic()) return cx_.type_node(kAnyKind);
  if (type.is_primitive()) return cx_.type_node(kinds_of(type));
  if (type.kind() == TypeKind::Map) return map_of(from_type(type.element()));
  if (type.is_collection()) return list_of(from_type(type.element()));
  if (type.kind() == TypeKind::Object)
    return native(make([this, type](SpecDefinition& object) {
      for (size_t i = 0; i < type.elements().size(); ++i)
        object.add(cx_.syntax.regular(type.keys()[i]), {from_type(type.elements()[i])});
    }));
  auto* tuple = cx_.syntax.make<syntax::List>();
  for (const Type& element : type.elements()) tuple->elements.push_back(from_type(element));
  return tuple;
}

Node* Definitions::nested(const SchemaBlock& block, NestingMode nesting, bool has_results) {
  Node* one = native(make([this, &block, has_results](SpecDefinition& to) { add_block(to, block, has_results); }));
  if (nesting == NestingMode::Single || nesting == NestingMode::Group) return one;
  return nesting == NestingMode::Map ? map_of(one) : list_of(one);
}

Node* Definitions::list_of(Node* element) {
  auto* rest = cx_.syntax.make<syntax::Ellipsis>();
  rest->type = element;
  auto* list = cx_.syntax.make<syntax::List>();
  list->elements = {rest};
  return list;
}

Node* Definitions::map_of(Node* element) {
  auto* pattern = cx_.syntax.make<syntax::Field>();
  pattern->form = syntax::Field::Form::Pattern;
  pattern->expression = cx_.type_node(kString);
  pattern->value = element;
  auto* map = cx_.syntax.make<syntax::Struct>();
  map->declarations = {pattern};
  return map;
}

Node* Definitions::or_null(Node* type) {
  if (const auto* simple = type->get_if<Evaluated>(); simple != nullptr && simple->form == Evaluated::Form::Type)
    return cx_.type_node(simple->kinds | kNull);
  auto* either = cx_.syntax.make<syntax::Disjunction>();
  either->terms = {{type}, {cx_.type_node(kNull)}};
  return either;
}

}  // namespace pravo::cue
