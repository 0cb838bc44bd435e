// Keeps the apply of a test from taking over an object of the root's own state.
#include <algorithm>

#include "ir/diagnostics/testing.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/exec/core/test_hooks.h"
#include "runtime/plan/equivalence.h"

namespace pravo::runtime {

namespace {

// A provider may read a missing grant as one without privileges.
bool is_absent(const SchemaBlock& schema, const Value& recorded, const Value& current) {
  return current.is_null() || std::ranges::any_of(schema.attributes, [&](const SchemaAttribute& attribute) {
           return attribute.required && !is_unset(*recorded.find(attribute.name)) &&
                  is_unset(*current.find(attribute.name));
         });
}

}  // namespace

// The test may have another server than the root, so its provider must find the object.
Step<> ApplyWalk::spare_root_objects(TaskId id, Planned& planned, const Value& config, provider::Provider& provider) {
  const InstanceChange& change = *planned.change;
  const ResourceInfo& info = info_of(id);
  if (!planned.root_objects) {
    const State* root = context_.test->root_state ? context_.test->root_state() : nullptr;
    if (root == nullptr) return {};
    RefreshInput input;
    input.type = change.address.resource.type;
    input.schema = schema(info);
    input.provider_meta = metas_.find(change.address.resource, info.provider_address);
    planned.root_objects =
        std::make_shared<std::vector<AppliedObject>>(root_objects_like(*root, change, config, input.schema->block));
    if (std::ranges::none_of(*planned.root_objects, &AppliedObject::is_named)) return {};
    return wait_for_call(id, provider, [&provider, input, objects = planned.root_objects]() mutable {
      for (AppliedObject& object : *objects) {
        if (!object.is_named) continue;
        input.recorded = object.record;
        const RefreshOutput read = refresh_object(provider, input);
        // A read fails if the test's server lacks the parent, such as the database of a grant. Then the id decides.
        object.is_named = !read.failed;
        object.is_absent = !read.failed && is_absent(input.schema->block, object.value, read.current);
      }
    });
  }
  for (const AppliedObject& object : *planned.root_objects)
    if (object.is_named && !object.is_absent) {
      const std::string name = change.address.to_string();
      diags_.emit(info.range, diag::TestOwnsRootObject, name, "would be", object.address).address(name);
      return Halt::Failed;
    }
  return {};
}

// The arguments do not always tell the id, but the result of the create does.
bool ApplyWalk::has_created_root_object(TaskId id, const Planned& planned, const Value& created) {
  preflight::ObjectIdentifier identifier(context_.preflight, providers_.registry());
  const preflight::ObjectKeys keys = identifier.of(*planned.change, created, {});
  for (const AppliedObject& object : *planned.root_objects)
    if (!object.is_absent && is_root_object(keys, identifier.of(*planned.change, object.value, {}))) {
      const std::string name = planned.change->address.to_string();
      diags_.emit(info_of(id).range, diag::TestOwnsRootObject, name, "is", object.address)
          .address(name)
          .note({}, "the clean-up leaves it alone; run `pravoc plan` to see whether the test has changed it");
      return true;
    }
  return false;
}

}  // namespace pravo::runtime
