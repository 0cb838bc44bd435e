#include "runtime/exec/apply/root_objects.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <llvm/ADT/StringExtras.h>

#include "runtime/plan/object_name.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

// A create overwrites such an argument. Any other text may name another parent, such as the cluster of a service.
bool is_content_argument(const SchemaAttribute& attribute, std::string_view text) {
  const auto starts_name = [&](std::string_view word) { return std::string_view(attribute.name).starts_with(word); };
  return attribute.sensitive || text.find_first_of(" \n{") != std::string_view::npos ||
         std::ranges::any_of(std::array{"content", "value", "data_json", "description", "comment"}, starts_name);
}

// An id such as `vpc-12ab` is the server's choice, so equal arguments give another object.
bool arguments_give_id(const SchemaBlock& schema, const Value& wanted, const Value& recorded) {
  const auto text_of = [](const Value& object, std::string_view name) { return scalar_text(*object.find(name)); };
  // The id of a local file is the digest of its contents.
  if (std::error_code ignored;
      schema.attribute("filename") != nullptr && schema.attribute("file_permission") != nullptr)
    return std::filesystem::equivalent(text_of(wanted, "filename"), text_of(recorded, "filename"), ignored);
  std::vector<std::string> equal_texts;
  for (const SchemaAttribute& attribute : schema.attributes) {
    const Value& given = *wanted.find(attribute.name);
    std::string old = text_of(recorded, attribute.name);
    if (given.kind() != ValueKind::String || old.empty()) continue;
    if (given.as_string() == old)
      equal_texts.push_back(std::move(old));
    else if (!is_content_argument(attribute, old))
      return false;
  }
  std::string id(id_of(recorded));
  const std::string_view name = conventional_name(wanted);
  if (id.empty() || name != conventional_name(recorded)) return false;
  if (!name.empty() && id.contains(name)) return true;
  std::ranges::sort(equal_texts, std::greater(), &std::string::size);
  for (const std::string& text : equal_texts)
    if (const size_t at = id.find(text); at != std::string::npos) id.erase(at, text.size());
  return std::ranges::none_of(id, llvm::isAlnum);
}

// The arguments, with the defaults that the plan knows, such as the region.
Value with_planned_defaults(const Value& config, const Value& planned) {
  std::vector<Value> parts;
  for (size_t i = 0; i < config.length(); ++i)
    parts.push_back(config.element(i).is_null() ? *planned.find(config.key(i)) : config.element(i));
  return Value::object(config.keys(), std::move(parts)).without_deep_marks();
}

// For a record that another release of the provider has written. `like` has the present attributes.
Value texts_of_record(const InstanceObject& record, const Value& like) {
  const Value stored = json_document(record.attributes_json);
  std::vector<Value> parts;
  for (size_t i = 0; i < like.length(); ++i) {
    const Value* text = stored.is_keyed() ? stored.find(like.key(i)) : nullptr;
    parts.push_back(text != nullptr && text->kind() == ValueKind::String ? *text : Value::null(like.element(i).type()));
  }
  return Value::object(like.keys(), std::move(parts));
}

}  // namespace

std::vector<AppliedObject> root_objects_like(const State& root, const InstanceChange& create, const Value& config,
                                             const SchemaBlock& schema) {
  const auto source_of = [](const std::string& provider) {
    const std::optional<ProviderConfigAddress> address = ProviderConfigAddress::parse(provider);
    // Terraform and OpenTofu record one provider under different hosts.
    return address ? address->provider.substr(address->provider.find('/')) : provider;
  };
  const Value wanted = with_planned_defaults(config, create.after);
  std::vector<AppliedObject> out;
  root.for_each([&](const StateResource& resource) {
    if (resource.address.mode != ResourceMode::Managed || resource.address.type != create.address.resource.type ||
        source_of(resource.provider) != source_of(create.provider))
      return;
    for (const StateInstance& instance : resource.instances) {
      if (!instance.current) continue;
      const Result<Value> value = decode_object(*instance.current, schema);
      AppliedObject& found =
          out.emplace_back(InstanceAddress{resource.address, instance.key}.to_string(), &*instance.current,
                           value.ok() ? value->without_deep_marks() : texts_of_record(*instance.current, wanted));
      found.is_named = arguments_give_id(schema, wanted, found.value);
    }
  });
  return out;
}

bool is_root_object(const preflight::ObjectKeys& created, const preflight::ObjectKeys& of_root) {
  using preflight::Sameness;
  const Sameness same = sameness(created, of_root);
  // A setting of an account keeps its id when its value changes. All `consul_keys` have one id too, but name their keys
  // in blocks.
  return same == Sameness::Certain || (same == Sameness::Possible && created.id == of_root.id &&
                                       created.schema != nullptr && created.schema->blocks.empty());
}

}  // namespace pravo::runtime
