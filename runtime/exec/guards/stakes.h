// What is lost with each object of a plan (docs/reference/safeguards.md#objects-that-hold-data).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

class Stakes {
 public:
  explicit Stakes(const FinishedPlan& with);

  Stake of_type(const std::string& provider, const std::string& type);
  // A single object may hold more or less than its type tells.
  Stake of_destroy(const InstanceChange& destroy);

 private:
  struct TypeFacts {
    const SchemaBlock* schema;
    Stake stake;
  };

  const TypeFacts& facts_of(const std::string& provider, const std::string& type);
  const std::set<std::string>& secret_blocks();
  bool has_secret_beyond_configuration(const InstanceChange& destroy, const SchemaBlock& schema);

  const FinishedPlan& with_;
  std::map<std::string, TypeFacts> types_;
  std::map<const InstanceChange*, const InstanceChange*> successors_;  // of renames
  std::optional<std::set<std::string>> secret_blocks_;                 // of random values, by static address
};

// Whether its provider does not look at the real object, whose secret somebody may have set by hand.
bool is_never_read(const Value& object);

}  // namespace pravo::runtime
