// Whether one root destroys an object that another root wants (docs/decisions/same-object.md). A preview cannot keep
// the programs and providers of hundreds of roots, so it keeps only what identifies their objects.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

struct RootObject {
  enum class Use : uint8_t { Destroy, Import, Create, Keep, Read };
  Use use;
  std::string address;         // as it may be published
  preflight::ObjectKeys keys;  // equal `provider`s are proved to reach the same objects
  bool comes_back = false;     // of a destroy: a replacement takes its name
  std::string advice{};        // of a destroy: how to keep the object
  std::string block{};         // of a destroy or a create: its type and name
  bool is_protected = false;
  InstanceAddress object{};
  Stake stake = Stake::None;  // of a destroy
};

struct RootObjects {
  std::string label;
  std::string environment;
  DestroyPolicy policy{};
  std::vector<RootObject> objects{};
  std::vector<Hazard> destroys{};  // from hazards_of_destroys()
};

RootObjects list_root_objects(const FinishedPlan& with, const std::string& label);
// The hazards of each root, for judge_hazards().
std::vector<std::vector<Hazard>> find_hazards_between(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
