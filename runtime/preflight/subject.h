// A resource instance as pre-flight rules see it, and the evaluation of their expressions on it.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/interp/value_origin.h"
#include "runtime/plan/change.h"
#include "runtime/preflight/rule_book.h"

namespace pravo::preflight {

// Its values keep their marks, so that no message shows what is marked.
struct Subject {
  const TypeRules* rules = nullptr;
  Value planned;  // `new`
  Value prior{};  // `old`; null for a create
  std::string_view action = "create";
  bool own_location = false;                       // its configuration sets the location argument
  std::map<const RuleTarget*, Value> documents{};  // the known parts of unknown policies
  Value provider{};                                // those of PreflightRule::settings that are known

  // Null if the type has none, or it is not set.
  Value location() const;
};

// What is not known in the plan is taken from `config`, so an argument that the provider generates is null. There are
// no write-only values in the result.
Subject subject_of(const TypeRules& rules, const runtime::InstanceChange& change, const Value& config);
// The object that a change destroys.
Subject destroyed_subject(const TypeRules& rules, const runtime::InstanceChange& change);
// Without a schema, these are the arguments that a rule may read although the configuration leaves them out.
std::vector<std::pair<Str, Value>> unset_arguments(const PreflightRule& rule);
// For a check without a plan. `config` is as it is written, and what `rule` reads beyond it is null.
Subject configured_subject(const TypeRules& rules, const PreflightRule& rule, const Value& config);

// For comparisons of names: each unknown argument that is an attribute of another instance gets a text that stands for
// that attribute. Nothing if there is no such argument.
std::optional<Value> with_origins(const Value& planned, const runtime::ValuePlace& config);

struct TargetValue {
  Path path;
  Value value;  // may be unknown, also in place of a whole list
};
// The values at a target's path, one for each element of a list or set. Nulls and empty strings are left out.
std::vector<TargetValue> target_values(const Value& object, const RuleTarget& target);

// The text by which a rule compares a value of an object with others. Nothing if it is unknown, or the rule's `key`
// fails for this object. It may be that of a marked value.
std::optional<std::string> key_of(const PreflightRule& rule, const Value& object, const Value& value);

// The scope of a rule's expressions for one value. It remembers the first failure.
class Scope {
 public:
  Scope(const Subject& subject, Value value) : subject_(subject), value_(std::move(value)) {}

  void set_found(Value found) { found_ = std::move(found); }
  const Value& found() const { return found_; }

  // All of these give null after a failure. Their results are of the named type, but may be unknown.
  Value boolean(const RuleExpression& expression) { return typed(expression, Type::boolean()); }
  Value string(const RuleExpression& expression) { return typed(expression, Type::string()); }
  // The configuration of the rule's data source, with the subject's own location.
  Value arguments(const BoundRule& rule) { return arguments(rule, rule->arguments); }
  Value arguments(const BoundRule& rule, const RuleExpression& expression);
  // An import id with the subject's own location. Null without a failure if no id can name that.
  Value located(const Value& id);
  // The known elements of a list of strings, which may be secrets.
  std::vector<std::string> strings(const RuleExpression& expression);
  bool has_given_marks() const { return has_given_marks_; }

  bool failed() const { return failed_at_ != nullptr; }
  SourceRange failed_at() const { return failed_at_->range; }
  const std::string& failure() const { return failure_; }

 private:
  Value evaluate(const RuleExpression& expression, const Value& variables);
  Value evaluate(const RuleExpression& expression);
  Value typed(const RuleExpression& expression, const Type& type);
  Value fail(const RuleExpression& expression, std::string why);

  const Subject& subject_;
  Value value_;
  Value found_;
  const RuleExpression* failed_at_ = nullptr;
  std::string failure_;
  bool has_given_marks_ = false;
};

}  // namespace pravo::preflight
