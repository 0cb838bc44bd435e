#include "runtime/exec/plan/secrets/write_only_arguments.h"

#include <algorithm>

#include "passes/analysis/write_only.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

Path extended(Path path, PathStep step) {
  path.push_back(std::move(step));
  return path;
}

void add_write_only(const SchemaBlock& schema, NestingMode nesting, const Value& value, const Path& path,
                    std::vector<WriteOnlyArgument>& out) {
  if (!schema.any_write_only || !value.is_compound()) return;
  if (nesting != NestingMode::Single && nesting != NestingMode::Group) {
    for (size_t i = 0; i < value.length(); ++i)
      add_write_only(schema, NestingMode::Single, value.element(i),
                     extended(path, nesting == NestingMode::Map ? PathStep::key(value.key(i)) : PathStep::at(i)), out);
    return;
  }
  const auto member = [&](const std::string& name) { return extended(path, PathStep::attribute(Str(name))); };
  const auto add_nested = [&](const std::string& name, const auto& nested) {
    if (const Value* inner = value.find(name)) add_write_only(nested.block, nested.nesting, *inner, member(name), out);
  };
  for (const SchemaNestedBlock& nested : schema.blocks) add_nested(nested.name, nested);
  for (const SchemaAttribute& attribute : schema.attributes) {
    if (!attribute.write_only) {
      if (attribute.nested != nullptr) add_nested(attribute.name, *attribute.nested);
      continue;
    }
    const SchemaAttribute* version = passes::version_argument(schema, attribute.name);
    // A `store` block without a version compares its input itself.
    if (const Value* own = value.find("version");
        own != nullptr && !own->is_null() && path.size() == 1 && path[0].name.view() == "store")
      version = schema.attribute("version");
    out.push_back({member(attribute.name), version == nullptr ? Path() : member(version->name)});
  }
}

}  // namespace

std::string argument_name(const Path& path) {
  std::string out;
  for (const PathStep& step : path)
    if (step.kind == PathStep::Kind::Attribute) out.append(out.empty() ? "" : ".").append(step.name.view());
  return out;
}

ValuePart part_at(const Path& path) {
  ValuePart part;
  for (const PathStep& step : path)
    part.keys.emplace_back(step.kind == PathStep::Kind::Index ? std::to_string(step.index)
                                                              : std::string(step.name.view()));
  return part;
}

std::vector<WriteOnlyArgument> write_only_arguments(const SchemaBlock& schema, const Value& object) {
  std::vector<WriteOnlyArgument> out;
  add_write_only(schema, NestingMode::Single, object, {}, out);
  return out;
}

bool raises_version(const Value& before, const Value& after, const WriteOnlyArgument& argument) {
  if (argument.version.empty()) return false;
  const Value* old = follow_path(before, argument.version);
  const Value* now = follow_path(after, argument.version);
  return old == nullptr || now == nullptr || !old->without_deep_marks().equals_raw(now->without_deep_marks());
}

bool sends(const InstanceChange& change, const WriteOnlyArgument& argument) {
  if (change.action != Action::Update) return change.action == Action::Create || is_replace(change.action);
  return argument.version.empty() || raises_version(change.before, change.after, argument);
}

EphemeralOrigin ephemeral_origin(const ProviderSchema* provider, std::string_view type) {
  const Schema* own = provider == nullptr ? nullptr : provider->ephemeral_resources.find(type);
  if (own == nullptr) return EphemeralOrigin::Unknown;
  // A managed type that can be neither looked up nor given a secret makes its value itself, as `random_password` does.
  if (const Schema* managed = provider->resources.find(type))
    return managed->block.any_write_only || provider->data_sources.find(type) != nullptr ? EphemeralOrigin::Stored
                                                                                         : EphemeralOrigin::Generated;
  // Without an input, there is nothing that it could look up or convert.
  const auto is_input = [](const SchemaAttribute& one) { return one.required || (one.optional && one.sensitive); };
  const bool has_input = !own->block.blocks.empty() || std::ranges::any_of(own->block.attributes, is_input);
  return has_input ? EphemeralOrigin::Unknown : EphemeralOrigin::Generated;
}

}  // namespace pravo::runtime
