// Whether one root destroys an object that another root wants (docs/decisions/same-object.md). A preview cannot keep
// the programs and providers of hundreds of roots, so it keeps only what identifies their objects.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

struct RootObject {
  enum class Use : uint8_t { Destroy, Forget, Import, Create, Keep, Read };
  Use use;
  std::string address;         // as it may be published
  preflight::ObjectKeys keys;  // equal `provider`s are proved to reach the same objects
  bool comes_back = false;     // of a destroy: a replacement takes its name
  std::string advice{};        // of a destroy: how to keep the object
  std::string block{};         // of one that may move: its type and name
  bool is_protected = false;
  InstanceAddress object{};
  Stake stake = Stake::None;  // of a destroy
  // Of one that leaves: how another root imports it. Both are null if that cannot be done, or not be shown.
  Value import_id{};
  Value import_identity{};
  bool is_undeclared = false;  // its block is gone, so a `removed` block can forget it
  // Of a create: the arguments whose values are known only after the apply, such as the id of a new parent.
  std::vector<std::string> open_arguments{};
  // Of one that leaves: the attributes with a secret that its provider has computed.
  std::vector<std::string> secrets{};
  bool can_be_imported = false;           // it is remote, and no key or token whose secret only its create has returned
  std::vector<std::string> write_only{};  // the arguments that its change sends
};

// What tells one environment of a root from the others, in its own language.
struct EnvironmentSelector {
  std::string expression;  // such as `terraform.workspace` or `var.stage`; empty if none is known
  std::string value;       // in this environment
  bool is_alone = false;   // the root declares no other
};

struct RootObjects {
  std::string label;
  std::string environment;
  DestroyPolicy policy{};
  std::vector<RootObject> objects{};
  std::vector<Hazard> destroys{};      // from hazards_of_destroys()
  std::vector<std::string> earlier{};  // the labels of the roots that are applied before it
  EnvironmentSelector selector{};
  std::string directory{};
  bool is_cut_short = false;  // an error has ended its plan early, so objects may be missing
  // In a destroy: the types of its `import` blocks that have not been applied.
  std::set<std::string> awaited_types{};
};

struct ObjectOfRoot {
  const RootObjects* root;
  const RootObject* object;
};

// Two objects can be the same only if they share one of these.
std::vector<std::string> search_keys(const RootObject& object);
preflight::Sameness sameness_of_roots(const ObjectOfRoot& a, const ObjectOfRoot& b);
// Environments repeat each other's names and arguments.
bool are_other_environments(const RootObjects& a, const RootObjects& b);
// Roots often have other default tags, so tags are left out.
bool has_planned_arguments(const RootObject& old, const RootObject& create);

// Adds the objection of another root to a destroy. False if it has none. `as` names its address there.
bool report_wanted_as(std::string_view as, preflight::Sameness same, const ObjectOfRoot& destroy,
                      const ObjectOfRoot& wanted, std::vector<Hazard>& out);
// With the address that may be published.
Hazard& add_hazard_of_root(const RootObject& object, const Diagnostics& found, std::string purpose,
                           std::vector<Hazard>& out);

RootObjects list_root_objects(const FinishedPlan& with, const std::string& label);
// The hazards of each root, for judge_hazards().
std::vector<std::vector<Hazard>> find_hazards_between(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
