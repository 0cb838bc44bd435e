// Finds the objects of the root's own state that a test would create again, and then destroy in its clean-up
// (docs/decisions/test-states.md).
#pragma once

#include <string>
#include <vector>

#include "runtime/preflight/same_object.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

struct AppliedObject {
  std::string address;
  const InstanceObject* record = nullptr;
  Value value;  // without marks
  // The create names it: `role = "app"` and `database = "shop"` give a grant with the id `app_shop`.
  bool is_named = false;
  bool is_absent = false;  // the provider of the test does not find it, so that is another server
};

// Returns the objects of `root` that have the type and the provider of `create`. `config` is wholly known.
std::vector<AppliedObject> root_objects_like(const State& root, const InstanceChange& create, const Value& config,
                                             const SchemaBlock& schema);

// Whether the object that a create has returned is that of the root.
bool is_root_object(const preflight::ObjectKeys& created, const preflight::ObjectKeys& of_root);

}  // namespace pravo::runtime
