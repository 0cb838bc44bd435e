// Pre-flight rules as data: the built-in catalogue and the rules of `pravoc.hcl` (docs/reference/preflight.md).
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ir/diagnostics/source.h"

namespace pravo {

class Program;

enum class PreflightMode : uint8_t { Off, Warn, Error };
inline constexpr std::array<std::string_view, 3> kPreflightModeNames = {"off", "warn", "error"};

inline std::optional<PreflightMode> find_preflight_mode(std::string_view name) {
  for (size_t i = 0; i < kPreflightModeNames.size(); ++i)
    if (kPreflightModeNames[i] == name) return static_cast<PreflightMode>(i);
  return std::nullopt;
}

// A program whose root has a variable for each name that the expression may use, and one output.
struct RuleExpression {
  std::shared_ptr<const Program> program;  // null: the argument is not set
  SourceRange range;

  explicit operator bool() const { return program != nullptr; }
};

// `TYPE.ARGUMENT`, or `TYPE.BLOCK.ARGUMENT`.
struct RuleTarget {
  std::string type;
  std::vector<std::string> path;
  SourceRange range;
};

// What an IAM policy is attached to, which decides the elements of its statements.
enum class PolicyUse : uint8_t { Identity, Trust, Resource };

struct PreflightRule {
  enum class Kind : uint8_t {
    MustNotExist,
    MustExist,
    MustHold,
    MustNotConflict,
    MustBeWithin,
    MustBePolicy,
    MustAllowDestroy,
    MustBeUnused,
    MustBeEmpty,
    // The `contents` of an object must be among those that some object manages.
    MustBeManaged,
    Manages,
    // The object declares its `contents`, and removes all other members of its `scope`.
    Owns
  };

  Kind kind = Kind::MustHold;
  std::string name;
  SourceRange range;      // of the block's header; ranges of built-in rules must not be shown
  bool built_in = false;  // it does not apply where it does not fit the provider's version
  std::vector<RuleTarget> targets;
  std::string noun;
  bool only_warns = false;
  bool uses_old = false;  // it does not apply to a create
  RuleExpression when;
  RuleExpression condition;  // of a `must_not_exist` rule, its `exists`
  RuleExpression message;

  std::string data;  // the data source to read; empty: none
  SourceRange data_range;
  RuleExpression arguments;
  std::string missing;  // regular expression: errors that mean "not found"

  RuleExpression import_id;
  std::vector<std::string> settings;  // of the provider, which `import_id` reads as `provider.NAME`
  bool is_guess = false;              // nobody has said that a create fails if the name is taken
  bool global = false;                // a name is unique across locations
  std::string taken;                  // regular expression: errors that suggest another owner

  // Prefixes of the only types of its provider whose changes may remove unmanaged contents; nothing: any may.
  std::optional<std::vector<std::string>> emptied_by;
  bool preexisting = false;  // no apply can create it under a name that is known beforehand
  bool literal = false;      // ids that come from resources and data sources are not looked up
  RuleExpression exists;     // of a `must_exist` rule
  std::string import_type;   // the resource type that `import_id` imports, after `data` is read; empty: none
  RuleExpression contents;   // the strings that stand for the objects which were found

  // The values of the plan's other objects that a target's value is compared with.
  std::vector<RuleTarget> related;
  RuleExpression key;      // normalizes both sides of the comparison
  bool nests = false;      // a key also covers the keys that start with it
  RuleExpression listing;  // the arguments with which `data` lists all names that nest

  std::string parent_argument;  // only objects with the same id in this argument are compared
  std::string parent_type;

  PolicyUse policy_use = PolicyUse::Resource;
  std::string attribute;  // what a report and an exclusion call the members that the rule lists
  RuleExpression scope;   // the beginnings of the names of all members that an object claims; `*` is any word
  bool keeps_on_destroy = false;
  bool reads_planned = false;  // the type has no import, so the planned object is read, with `import_id` as its id

  bool is_about_members() const { return kind >= Kind::MustBeManaged; }
  // Its object has no attribute with the members, so `drift` asks the provider for them.
  bool lists_members() const { return kind == Kind::MustBeManaged && (!data.empty() || !import_type.empty()); }
  bool checks_destroy() const {
    return kind == Kind::MustAllowDestroy || kind == Kind::MustBeUnused || kind == Kind::MustBeEmpty;
  }
};

// The argument by which a provider's resources choose a location of their own, such as `region`.
struct LocationRule {
  std::string argument;
  RuleExpression import_id;  // from `id` and `location`
};

// For a service whose rate limit is low, and shared with the account's other clients.
struct RequestBudget {
  std::chrono::milliseconds interval{};  // between the starts of two requests
  std::chrono::milliseconds timeout{};   // the most that these intervals add up to, for each type
};

struct PreflightSettings {
  PreflightMode mode = PreflightMode::Error;
  std::chrono::milliseconds timeout = std::chrono::seconds(60);
  std::chrono::milliseconds request_timeout = std::chrono::seconds(8);
  std::vector<PreflightRule> rules;
  std::set<std::string, std::less<>> underived;                // types whose identity schema is not used for a check
  std::map<std::string, LocationRule, std::less<>> locations;  // by the first word of a resource type
  // Likewise. Regular expressions: errors of a read that has already found its object.
  std::map<std::string, std::string, std::less<>> late_errors;
  std::map<std::string, RequestBudget> budgets;  // by the start of a type's name
  std::vector<std::string> excluded_drift;       // addresses, each with an optional attribute
};

}  // namespace pravo
