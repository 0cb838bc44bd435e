// The third table of the schema index: the values that the indexed releases allow for their arguments. Like the table
// of names (index_names.h), it is searched where it lies, and must never decide an error.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/index_names.h"
#include "ir/value/value.h"

namespace pravo {

enum class TextForm : uint8_t { None, Arn, Cidr, Json };

// Both bounds are allowed, and either may be infinite. A single number has equal bounds.
struct NumberRange {
  double least = 0;
  double most = 0;
};

// What a release allows for an argument, or for each element of an argument that is a list or a set. It has
// members, a form or ranges; only a rule with a form may have members too ("an ARN, or `SELF`").
struct ValueRule {
  std::vector<std::string_view> members{};  // sorted, never the empty string; valid for the life of the program
  TextForm form = TextForm::None;
  std::vector<NumberRange> ranges{};  // ascending
  bool ignores_case = false;
  bool accepts_empty = false;  // the empty string
  bool is_open = false;        // other values are accepted too, so the members serve only for completion
  bool is_for_elements = false;
  std::string_view version{};  // of the release
};

// The rules in the body of a type or of a nested block.
class IndexedValues {
 public:
  // Nothing if the release has no rule anywhere in the type, whose name has the provider's prefix.
  static std::optional<IndexedValues> of(const IndexedNames& release, IndexedKind kind, std::string_view type);

  // `path` has a dot after each nested block or nested attribute and no indices, as in "rule.transition.storage_class".
  std::optional<ValueRule> find(std::string_view path) const;
  // Nothing if the nested block or nested attribute has no rule at any depth.
  std::optional<IndexedValues> inside(std::string_view name) const;

 private:
  IndexedValues(const IndexedProvider& table, std::string_view line) : table_(&table), line_(line) {}

  // The line of a member whose key starts with `sign`, after that key.
  std::optional<std::string_view> line_of(std::string_view name, char sign) const;

  const IndexedProvider* table_;
  std::string_view line_;  // after the key
};

enum class ValueVerdict : uint8_t { Accepted, Rejected, CannotTell };

// Rejected only if the release rejects the value. Accepted if the rule names it, or has it in a range; a text of the
// right form gets CannotTell, as do null, unknown and compound values, so the caller passes the elements of a
// collection singly. A scalar is converted as for the argument: 5 is "5" for members, and "5" is 5 for ranges. Marks
// are ignored.
ValueVerdict judge_value(const ValueRule& rule, const Value& value);

// What the rule allows, to follow "must be": "`gp2`, `gp3` or `io1`", "from 1 to 35", "at least 1", "an ARN".
// Of more than `most_members` members the rest is counted: "`a`, `b` or one of 31 others".
std::string describe_rule(const ValueRule& rule, size_t most_members);

}  // namespace pravo
