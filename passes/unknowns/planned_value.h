// What the configuration alone says about a value in a plan: that it is a constant, that it is certainly unknown, or
// that it has certain parts. Whatever is in doubt is `Open`, and nothing is reported about it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/base/ids.h"
#include "ir/value/result.h"
#include "ir/value/value.h"

namespace pravo::passes {

struct PlannedStep {
  enum class Role : uint8_t {
    Through,     // the instruction passes it on
    Computed,    // the provider computes `attribute` of this resource, or this call has no result before the apply
    Configured,  // `attribute` of this resource repeats its argument
    Pending,     // this resource or module call has a change that something waits for
    Waits,       // this module call has `depends_on`
    Deferred,    // this data source is not read before the apply
  };
  Role role = Role::Through;
  uint32_t scope = 0;  // see PlanEvaluator
  InstId inst;
  std::string attribute{};
};

// The path of an unknown value: one step, or two paths in sequence. Joining takes constant time.
struct PlannedTrail {
  const PlannedTrail* first = nullptr;
  const PlannedTrail* second = nullptr;
  size_t length = 1;
  PlannedStep step{};
};

// From the origin on. A very long path lacks its end.
std::vector<PlannedStep> trail_steps(const PlannedTrail* trail);

enum class PlannedKind : uint8_t { Open, Constant, Unknown, Sequence, Mapping, Instance };

// How much of a collection its parts stand for.
enum class Coverage : uint8_t {
  Whole,    // they are its elements
  Some,     // it has them, and perhaps others
  Perhaps,  // it has them unless a collection of open size is empty, and perhaps others
  Uniform,  // it has any number of elements, each like the one part
};

// Whether a value is or holds an unknown one.
enum class Unknowns : uint8_t { NoneSeen, UnlessEmpty, Certain };

struct PlannedNode;

struct Planned {
  const PlannedNode* node = nullptr;    // null: Open
  const PlannedTrail* trail = nullptr;  // what its unknown parts have passed since they became parts of it
  bool may_fail = false;                // so that `try` may take its next argument

  PlannedKind kind() const;
  bool is(PlannedKind other) const { return kind() == other; }
  Unknowns unknowns() const;
  bool is_exact() const;
  // Null unless it is a constant.
  const Value* constant() const;
};

struct PlannedNode {
  PlannedKind kind = PlannedKind::Open;
  Value value;  // Constant, Unknown
  // It is exactly the value of a plan, with the types and refinements of its unknown parts, so the evaluators of the
  // runtime can compute with it. Refinements decide comparisons: `"a${x.id}" != ""` is known.
  bool exact = false;
  bool is_set = false;
  Coverage coverage = Coverage::Whole;
  Unknowns unknowns = Unknowns::NoneSeen;
  size_t weight = 1;
  std::vector<std::string> keys;  // Mapping: sorted, one for each part; none if it is uniform
  std::vector<Planned> parts;     // Instance: one unknown value that it holds, if there is one
  uint32_t scope = 0;             // Instance
  InstId inst;                    // Instance
};

// The elements of a collection.
struct PlannedElements {
  std::vector<std::pair<Planned, Planned>> entries;  // key and value
  Coverage coverage = Coverage::Whole;
  bool keyed = false;
};

// Makes and owns the values. All work is charged to one budget, after which every result is Open.
class PlannedValues {
 public:
  using AttributeReader = std::function<Planned(const PlannedNode& instance, std::string_view name)>;

  PlannedValues(uint64_t budget, AttributeReader attribute) : budget_(budget), attribute_(std::move(attribute)) {}

  // False once the budget is used up.
  bool spend(uint64_t steps);
  bool exhausted() const { return budget_ == 0; }

  static Planned failing() { return {nullptr, nullptr, true}; }
  Planned constant(const Value& value);
  // `cause` is an unknown value, whose path the result continues.
  Planned unknown(Value value, Planned cause);
  // The same where the type and the refinements are not known.
  Planned vague(Planned cause);
  Planned origin(Value value, PlannedStep step);
  Planned sequence(std::vector<Planned> parts, Coverage coverage = Coverage::Whole, bool is_set = false);
  Planned mapping(const std::map<std::string, Planned>& fields, Coverage coverage = Coverage::Whole);
  Planned uniform(Planned element, bool keyed);
  Planned instance(uint32_t scope, InstId inst, Planned unknown_part);
  // Of what an evaluator of the runtime made of exact values; `cause` is an unknown one among them, or Open.
  Planned result(const Result<Value>& value, Planned cause);

  Planned with_step(Planned value, PlannedStep step);
  // Of an exact value.
  Value value_of(Planned value);
  // An unknown value in it; Open if there is none that is at least so sure.
  Planned find_unknown(Planned value, Unknowns least = Unknowns::Certain);
  // Nothing for what is certainly no collection, or is unknown.
  std::optional<PlannedElements> elements(Planned value);
  Planned select(Planned value, Planned key);
  Planned select(Planned value, std::string_view name);
  // What holds for both.
  Planned common(Planned a, Planned b);
  Planned converted(Planned value, const Type& type);

 private:
  Planned add(PlannedNode node, const PlannedTrail* trail = nullptr);
  Planned compound(PlannedNode node);
  Planned part_of(Planned whole, Planned part);
  Planned converted_parts(Planned value, const Type& type);
  const PlannedTrail* join(const PlannedTrail* first, const PlannedTrail* second);

  uint64_t budget_;
  AttributeReader attribute_;
  std::deque<PlannedNode> nodes_;
  std::deque<PlannedTrail> trails_;
};

// A constant string, number or bool as the key of a map.
std::optional<std::string> planned_key(Planned value);
// A constant that is or converts to a whole number.
std::optional<int64_t> planned_integer(Planned value);
std::optional<bool> planned_bool(Planned value);

}  // namespace pravo::passes
