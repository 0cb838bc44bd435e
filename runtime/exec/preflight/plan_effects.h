// What the other changes of a plan mean for a pre-flight check: which names they keep or free, and what they create.
#pragma once

#include <functional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "runtime/exec/core/recorded_dependencies.h"
#include "runtime/preflight/request.h"

namespace pravo::preflight {

// Each index is built when it is first needed. The plan's changes must not change meanwhile.
class PlanEffects {
 public:
  using Change = runtime::InstanceChange;
  using RulesOf = std::function<const TypeRules&(const Change&)>;

  PlanEffects(const runtime::Plan& plan, const passes::Order& order, runtime::RecordedDependencies& dependencies,
              RulesOf rules_of)
      : plan_(plan), order_(order), dependencies_(dependencies), rules_of_(std::move(rules_of)) {}

  // An object of this provider configuration that has exactly this claim and keeps it; or null.
  const Change* keeper(const Claim& claim, passes::ConfigIndex config);
  // The changes that destroy or rename an object which may be the claimed one. In doubt they are included, so case and
  // provider configurations are ignored. `found` is as in Answer.
  std::vector<const Change*> releasers(const BoundRule& rule, const Claim& claim, const Value& found);
  // Whether the apply certainly frees the name before it starts the create.
  bool frees_first(const Change& releaser, const Change& create, passes::NodeIndex node);

  // Whether a resource depends on one that changes.
  bool follows_changes(passes::NodeIndex node) { return upstream(node).changes; }
  // Whether it depends on one that is replaced or runs a provisioner, either of which may remove other objects.
  bool follows_removals(passes::NodeIndex node) { return upstream(node).removes; }

  // Whether it depends on a change that may give its account access to an existing object.
  bool follows_sharing(const Change& change, passes::NodeIndex node);
  bool is_managed_id(const Value& value);
  // Whether the value is an attribute of an object that the plan makes or changes, and may be what the rule looks up.
  bool may_create(const BoundRule& rule, const Value& value, passes::NodeIndex node);

 private:
  struct Upstream {
    bool changes = false;
    bool removes = false;
  };
  struct Holder {
    const Change* change;
    std::string location;
  };
  struct Attribute {
    const Change* change;
    std::string_view name;
  };

  void index_claims();
  void index_attributes();
  const Upstream& upstream(passes::NodeIndex node);
  void propagate(std::vector<passes::NodeIndex> sources, bool Upstream::*flag);

  const runtime::Plan& plan_;
  const passes::Order& order_;
  runtime::RecordedDependencies& dependencies_;
  RulesOf rules_of_;
  bool has_claims_ = false;
  std::unordered_multimap<std::string, Holder> kept_;
  std::unordered_multimap<std::string, Holder> released_;  // by key in lower case, and by rule and id
  bool has_attributes_ = false;
  std::unordered_set<std::string_view> ids_;
  std::unordered_map<std::string_view, std::vector<Attribute>> pending_attributes_;  // by value
  std::vector<Upstream> upstream_;
};

}  // namespace pravo::preflight
