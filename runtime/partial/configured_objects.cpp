#include "runtime/partial/configured_objects.h"

#include <algorithm>
#include <map>

#include "ir/schema/index_names.h"
#include "ir/value/convert.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/unknowns/provider_behaviour.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

namespace {

std::optional<IndexedBody> indexed_body_of(const Program& program, const ResourceInfo& info) {
  const std::optional<IndexedNames> index = IndexedNames::of(info.provider_address);
  const IndexedKind kind = info.mode == ResourceMode::Data ? IndexedKind::Data : IndexedKind::Resource;
  return index ? index->type(kind, program.text(info.type)) : std::nullopt;
}

// Nothing for secrets, and for objects, which providers complete.
std::optional<Type> plain_argument_type(const Program& program, const ResourceInfo& info, const SchemaBlock* schema,
                                        std::string_view name) {
  if (schema != nullptr) {
    const SchemaAttribute* attribute = schema->attribute(name);
    if (attribute == nullptr || attribute->sensitive || attribute->write_only) return std::nullopt;
    const Type& type = attribute->type;
    const bool is_plain = (type.is_collection() ? type.element() : type).is_primitive() ||
                          (type.is_dynamic() && program.text(info.type) == "terraform_data");
    return is_plain ? std::optional(type) : std::nullopt;
  }
  const std::optional<IndexedBody> body = indexed_body_of(program, info);
  const std::optional<IndexedMember> member = body ? body->find(name) : std::nullopt;
  return member && !member->holds_secret() && !member->is_write_only() ? member->plain_type() : std::nullopt;
}

}  // namespace

const ConfiguredObjects::Shape& ConfiguredObjects::shape(const ModuleBody& body, uint32_t resource) {
  std::vector<Shape>& shapes = shapes_[&body];
  if (shapes.empty())
    for (const ObjectReads& reads : find_object_reads(program_, body))
      shapes.push_back(find_shape(body, body.resources[shapes.size()], reads));
  return shapes[resource];
}

ConfiguredObjects::Shape ConfiguredObjects::find_shape(const ModuleBody& body, const ResourceInfo& info,
                                                       const ObjectReads& reads) const {
  const InstId config = body.operand(info.inst, 0);
  const TypeId declared = body.inst(info.inst).type;
  const Type whole = declared.valid() ? program_.type(declared) : Type();
  const bool is_typed = whole.kind() == TypeKind::Object;
  const bool keeps_arguments = info.mode == ResourceMode::Managed || (for_display_ && info.mode == ResourceMode::Data);
  const bool lacks_names = reads.escapes && !is_typed;
  const std::optional<IndexedBody> indexed =
      lacks_names && for_display_ ? indexed_body_of(program_, info) : std::nullopt;
  if (!keeps_arguments || body.inst(config).kind != OpKind::Object || (lacks_names && !indexed)) return {};
  const auto name_of = [&](InstId read) { return NameId(body.inst(read).payload); };
  std::map<std::string_view, Type> arguments;
  for (const NameId field : body.fields(config)) {
    const std::string_view name = program_.text(field);
    if ((!reads.escapes && std::ranges::count(reads.attributes, field, name_of) == 0) ||
        has_ignored_changes(info, name))
      continue;
    if (const std::optional<Type> type =
            plain_argument_type(program_, info, passes::find_schema(program_, info, schemas_), name))
      arguments.emplace(name, *type);
  }
  if (arguments.empty()) return {};

  std::vector<std::pair<Str, Value>> attributes;
  if (is_typed)
    for (size_t i = 0; i < whole.elements().size(); ++i)
      attributes.emplace_back(whole.keys().str(i), Value::unknown(whole.elements()[i]));
  else
    for (const InstId read : reads.attributes)
      attributes.emplace_back(Str(program_.text(name_of(read))), Value::unknown());
  if (indexed) {
    attributes.emplace_back(Str("id"), Value::unknown());
    for (const IndexedMember& member : indexed->members()) attributes.emplace_back(Str(member.name), Value::unknown());
  }
  for (const auto& [name, type] : arguments) attributes.emplace_back(Str(name), Value::unknown(type));
  Shape out{Value::object(std::move(attributes)), {}};
  for (const auto& [name, type] : arguments) out.arguments.push_back(out.unknown.keys().find(name));
  return out;
}

Value ConfiguredObjects::of(const ModuleBody& body, uint32_t resource, const Value& config) {
  const Shape& known = shape(body, resource);
  std::vector<Value> attributes(known.unknown.elements().begin(), known.unknown.elements().end());
  for (const size_t i : known.arguments) {
    const std::string_view name = known.unknown.key(i).view();
    const Result<Value> value = convert(*config.find(name), attributes[i].type());
    if (value.ok() && !any(value->deep_marks() & MarkSet::Ephemeral) &&
        passes::is_planned_as_given(program_.text(body.resources[resource].type), name, *value))
      attributes[i] = value->with_marks(config.marks());
  }
  return Value::object(known.unknown.keys(), std::move(attributes));
}

}  // namespace pravo::runtime
