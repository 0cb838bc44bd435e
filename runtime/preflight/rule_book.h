// Which pre-flight rules apply to a resource type, given the schemas of its provider.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/program/preflight_rules.h"
#include "ir/schema/schema.h"

namespace pravo::preflight {

// A rule with one of its targets.
struct BoundRule {
  const PreflightRule* rule = nullptr;
  const RuleTarget* target = nullptr;
  const Schema* data = nullptr;      // of the rule's data source
  const Schema* identity = nullptr;  // null: the object is imported by its id
  bool derived = false;              // from the identity schema alone
  const Schema* imported = nullptr;  // of the rule's `import_type`

  const PreflightRule* operator->() const { return rule; }
};

struct TypeRules {
  const Schema* schema = nullptr;  // null: unknown
  const LocationRule* location = nullptr;
  std::vector<BoundRule> rules;
  std::string late_errors{};               // as in PreflightSettings
  std::vector<BoundRule> destroy_rules{};  // these two are not in `rules`
  std::vector<BoundRule> listing_rules{};
  std::vector<BoundRule> member_rules{};  // that need no request; those with an `import_id` are in `rules` too
  // What the identity schema suggests as the object's name. An identity only says how to import an object: two objects
  // may share one, and a second create may succeed. So a hint may order an apply or guide a look-up, and proves
  // nothing.
  std::optional<BoundRule> hint{};
  // The ways to look for an object of the same name where no `must_not_exist` rule applies. They prove nothing either.
  std::vector<BoundRule> probes{};

  // The `must_not_exist` rule, or null.
  const BoundRule* unique() const;
  // The `must_not_exist` rule, or else the hint, or null.
  const BoundRule* naming() const;
};

class RuleBook {
 public:
  explicit RuleBook(const PreflightSettings& settings) : settings_(settings) {}

  // Without `provider`, all rules that name the type. The result stays valid as long as the book.
  const TypeRules& of(const ProviderSchema* provider, std::string_view type);

 private:
  TypeRules bind(const ProviderSchema* provider, std::string_view type);
  PreflightRule& derive(std::string_view type, std::string_view argument);

  const PreflightSettings& settings_;
  std::map<const ProviderSchema*, std::map<std::string, TypeRules, std::less<>>> types_;
  std::deque<PreflightRule> derived_;
};

// The type of the values at a target's path; nothing if the schema has no such argument.
std::optional<Type> target_type(const SchemaBlock& block, const RuleTarget& target);

bool is_configurable(const SchemaBlock& block, std::string_view name);

}  // namespace pravo::preflight
