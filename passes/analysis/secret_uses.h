// Values that nothing marks, but that are used as secrets, such as a plain variable that becomes a `password`.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

// Schemas call the `value` of every parameter and setting sensitive. `type` is the argument of that name.
bool has_plain_value(std::string_view resource_type, const Value& type);
// Whether this attribute of the object is the `value` of an SSM parameter that is no `SecureString`.
bool is_plain_parameter(std::string_view resource_type, const Value& object, std::string_view attribute);
// Secrets are often stored beside these, and most other values are computed from them.
bool names_context(llvm::StringRef name);

// Follows secret arguments, marked variables and outputs, and `sensitive` back through all that passes a value on
// unchanged. The parts of a template do not count, since a URL also holds a host name.
class SecretUses {
 public:
  // `schemas` may be null.
  SecretUses(const Program& program, SchemaSource* schemas);

  bool empty() const { return uses_.empty(); }
  // Whether the test holds for an instruction whose value, or a part of it, is used so.
  bool any_of(llvm::function_ref<bool(const ModuleBody&, InstId)> test) const {
    return std::ranges::any_of(uses_, [&](const auto& use) { return test(*use.first.first, use.first.second); });
  }
  // With `mark_part` applied to the parts that are used so. A document that a secret is decoded from is marked only
  // `for_display`, so that its other parts stay public.
  Value mark(const ModuleBody& body, InstId id, Value value, bool for_display,
             llvm::function_ref<Value(const Value&)> mark_part) const;

 private:
  class Search;
  enum class Reason : uint8_t { Declared, Argument, Document };
  struct Use {
    Reason reason;
    std::vector<std::string_view> path{};  // the first key last; an empty one stands for all
    bool operator<(const Use& other) const { return std::tie(reason, path) < std::tie(other.reason, other.path); }
  };

  std::map<std::pair<const ModuleBody*, InstId>, std::set<Use>> uses_;
};

}  // namespace pravo::passes
