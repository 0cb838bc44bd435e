#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/program/cue_addresses.h"
#include "runtime/state/cue/cue_data.h"
#include "runtime/state/cue/records.h"
#include "runtime/state/state_text.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

namespace {

// An attribute is a string, an index is a number, and the key of a map is a list of one string.
std::string path_step_json(const PathStep& step) {
  if (step.kind == PathStep::Kind::Index) return std::to_string(step.index);
  const std::string name = json_text(step.name.view());
  return step.kind == PathStep::Kind::Key ? fmt::format("[{}]", name) : name;
}

void add_object_members(JsonMembers& members, const InstanceObject& object, const StoredAttributes& attributes) {
  members.count("schema_version", object.schema_version);
  members.flag("tainted", object.tainted);
  members.flag("create_before_destroy", object.create_before_destroy);
  members.flag("prevent_destroy", object.prevent_destroy);
  members.optional_text("private", to_base64(object.private_data));
  if (object.identity_schema_version) members.count("identity_schema_version", *object.identity_schema_version);
  if (!object.identity_json.empty()) members.raw("identity", object.identity_json);
  if (object.dependencies && !object.dependencies->empty())
    members.raw("dependencies",
                json_list(*object.dependencies, [](const Str& name) { return json_text(name.view()); }));
  std::vector<PathMarks> sensitive = attributes.marks;
  std::erase_if(sensitive, [](const PathMarks& part) { return !any(part.marks & MarkSet::Sensitive); });
  if (!sensitive.empty())
    members.raw("sensitive",
                json_list(sensitive, [](const PathMarks& part) { return json_list(part.path, path_step_json); }));
}

std::string deposed_json(const StateInstance& instance, const SchemaBlock* schema) {
  JsonMembers objects;
  for (const auto& [key, object] : instance.deposed) {
    const StoredAttributes attributes = stored_attributes(object, schema);
    JsonMembers members;
    add_object_members(members, object, attributes);
    members.raw("attributes", attributes.json);
    objects.raw(key, members.object());
  }
  return objects.object();
}

// The address is a label, so that all records of a state unify.
void append_record_section(std::string& out, std::string_view section, std::string_view address,
                           std::string_view json) {
  out.append(section).append(": ");
  append_cue_string(out, address);
  out += ": ";
  append_cue_value(out, json);
  out += '\n';
}

}  // namespace

void append_record(std::string& out, const StateResource& resource, const SchemaBlock* schema) {
  const std::optional<ProviderConfigAddress> provider = ProviderConfigAddress::parse(resource.provider);
  PRAVOC_CHECK(provider && provider->module.empty() && resource.address.module->is_root());
  PRAVOC_CHECK(resource.instances.size() == 1 && resource.instances.front().key.is_none());
  const StateInstance& instance = resource.instances.front();
  JsonMembers members;
  members.text("mode", resource.address.mode == ResourceMode::Data ? "data" : "managed");
  members.text("type", resource.address.type);
  members.text("provider", provider->provider);
  members.optional_text("provider_instance", provider->alias);
  StoredAttributes attributes;
  if (instance.current) {
    attributes = stored_attributes(*instance.current, schema);
    add_object_members(members, *instance.current, attributes);
  }
  if (!instance.deposed.empty()) members.raw("deposed", deposed_json(instance, schema));
  append_record_section(out, "resources", resource.address.name, members.object());
  if (instance.current) append_record_section(out, "attributes", resource.address.name, attributes.json);
  HiddenRecords hidden;
  if (instance.current)
    hidden = {{"", instance.current->hidden},
              {kAppliesKey, instance.current->deployment},
              {kWriteOnlyKey, instance.current->write_only}};
  for (const auto& [key, object] : instance.deposed) hidden[key] = object.hidden;
  append_hidden_comment(out, hidden);
}

}  // namespace pravo::runtime
