// What `list` blocks find. A query is a plan that has them as its targets, and is never saved or applied.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "ir/program/address.h"
#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

struct FoundObject {
  std::string display_name;
  Value identity;
  uint64_t identity_version = 0;
  Value resource;  // with its sensitive marks; null without `include_resource`
  // A `resource` block and an `import` block, where configuration is generated.
  std::string config;
  std::string import_config;
};

// All calls come on the thread that plans.
class QueryListener {
 public:
  virtual ~QueryListener() = default;
  virtual bool wants_config() const = 0;
  // `config` has its marks, and is null if the block sets nothing.
  virtual void list_started(const InstanceAddress& list, const Value& config) = 0;
  virtual void list_completed(const InstanceAddress& list, std::vector<FoundObject> found) = 0;
};

// The options of the plan. It has no targets if the program has no `list` block.
PlanOptions query_options(const Program& program, QueryListener& listener);

}  // namespace pravo::runtime
