// The changes that a reviewer has seen, and whether a later plan stays within them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "runtime/show/published_plan.h"
#include "runtime/state/registry_schemas.h"
#include "tools/driver/approval/value_outline.h"

namespace pravo::driver {

// Of an object, an output or an invocation. It holds no secret. For a kept object that the apply may restore, the
// action is Read.
struct ApprovedChange {
  std::string subject;  // its published address, which several may share
  runtime::Action action = runtime::Action::NoOp;
  std::string moved_from;
  Value import_id;  // an outline
  Value created;    // the outline of the new object, if there is one
  OutlinedDiff diff;
};

// Requires a plan whose secrets were traced.
std::vector<ApprovedChange> approve_changes(const runtime::PublishedPlan& plan, runtime::RegistrySchemas& schemas,
                                            const Outliner& outliner);

// What an earlier attempt to apply the same changes has left.
struct EarlierAttempt {
  bool exists = false;
  std::set<std::string> finished{};  // the addresses of the objects that it has created or updated
};

struct UnapprovedChange {
  std::string subject;
  std::string difference;  // "is to delete it, which was not approved"
};

std::vector<UnapprovedChange> find_unapproved(const runtime::PublishedPlan& plan, runtime::RegistrySchemas& schemas,
                                              const std::vector<ApprovedChange>& approved, const Outliner& outliner,
                                              const EarlierAttempt& attempt);

}  // namespace pravo::driver
