#include "tools/driver/approval/value_outline.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <functional>
#include <set>
#include <unordered_map>

#include "ir/base/trim.h"
#include "runtime/diff/diff.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/digest.h"
#include "runtime/support/json_members.h"

namespace pravo::driver {

namespace {

using runtime::equivalent;
using runtime::is_unset;

constexpr std::string_view kAbsentKey = "(absent)";

bool allows_anything(const Value& outline) { return outline.kind() == ValueKind::Bool && outline.as_bool(); }

// Two plans may number their withheld values differently.
std::string unnumbered_text(const Value& scalar) {
  static const RE2 kNumbered(R"(\(withheld \d+\))");
  std::string text = runtime::scalar_text(scalar);
  RE2::GlobalReplace(&text, kNumbered, runtime::kWithheldText);
  return text;
}

// A `dynamic` block of unknown length is planned as one such element.
bool is_unknown_block(const Value& element) {
  const auto says_nothing = [](const Value& part) { return part.is_unknown() || is_unset(part); };
  return element.kind() == ValueKind::Object && std::ranges::count_if(element.elements(), &Value::is_unknown) > 1 &&
         std::ranges::all_of(element.elements(), says_nothing);
}

std::set<std::string_view> keys_of_both(const Value& a, const Value& b) {
  std::set<std::string_view> out;
  for (const Value* side : {&a, &b})
    for (size_t i = 0; side->is_keyed() && i < side->length(); ++i) out.insert(side->key(i).view());
  return out;
}

struct PairOfParts {
  std::string path;
  Value before;
  Value after;
};

// In a map, a key with an empty value differs from no key.
Value compared_member(const Value& side, const Value& other, std::string_view key) {
  const Value own = member_of(side, key);
  const Value opposite = member_of(other, key);
  const bool needs_sign = own.is_null() && other.kind() == ValueKind::Map && opposite.is_scalar() && is_unset(opposite);
  return needs_sign ? Value::string(kAbsentKey) : own;
}

// Empty if the two can be compared only as a whole.
std::vector<PairOfParts> paired_parts(const std::string& path, const Value& before, const Value& after) {
  std::vector<PairOfParts> out;
  if (any(before.marks() | after.marks())) return out;
  if ((before.is_keyed() || before.is_null()) && (after.is_keyed() || after.is_null()))
    for (const std::string_view key : keys_of_both(before, after))
      out.push_back({fmt::format("{}[{}]", path, runtime::json_text(key)), compared_member(before, after, key),
                     compared_member(after, before, key)});
  if (runtime::is_sequence(before) && runtime::is_sequence(after) && before.length() == after.length())
    for (size_t i = 0; i < before.length(); ++i)
      out.push_back({fmt::format("{}[{}]", path, i), before.element(i), after.element(i)});
  return out;
}

// Any other value than a set is returned as it is.
Value without_elements_of(const Value& set, const Value& other) {
  if (set.kind() != ValueKind::Set || other.kind() != ValueKind::Set || any(set.marks() | other.marks())) return set;
  std::unordered_map<size_t, const Value*> by_hash;
  for (const Value& element : other.elements()) by_hash.emplace(element.hash(), &element);
  std::vector<Value> out;
  for (const Value& element : set.elements()) {
    const auto is_it = [&](const Value& one) { return equivalent(one, element); };
    const auto likely = by_hash.find(element.hash());
    if ((likely == by_hash.end() || !is_it(*likely->second)) && std::ranges::none_of(other.elements(), is_it))
      out.push_back(element);
  }
  return Value::tuple(std::move(out));
}

}  // namespace

Value member_of(const Value& object, std::string_view name) {
  const Value* member = object.is_keyed() ? object.find(name) : nullptr;
  return member == nullptr ? Value() : member->with_marks(object.marks());
}

std::string Outliner::digest(const Value& scalar) const {
  constexpr size_t kDigits = 24;
  // Once an unknown neighbour is a string, a collection converts its other elements.
  return runtime::sha256_hex(salt_ + (scalar.kind() == ValueKind::Bool ? "true" : unnumbered_text(scalar)))
      .substr(0, kDigits);
}

Value Outliner::outline(const Value& value) const {
  if (value.is_null()) return {};
  if (any(value.marks()) || value.is_unknown() || trim(unnumbered_text(value)) == runtime::kWithheldText)
    return Value::boolean(true);
  if (!value.is_compound()) return is_unset(value) ? value : Value::string(digest(value));
  if (value.kind() == ValueKind::Set && std::ranges::any_of(value.elements(), is_unknown_block))
    return Value::boolean(true);
  return runtime::with_loose_parts(value, [&](const Value& part) { return outline(part); });
}

void Outliner::add_diff(const std::string& path, const Value& before, const Value& after, OutlinedDiff& out) const {
  if (equivalent(before, after)) return;
  const std::vector<PairOfParts> parts = paired_parts(path, before, after);
  for (const PairOfParts& part : parts) add_diff(part.path, part.before, part.after, out);
  if (!parts.empty()) return;
  const Value whole = outline(after);
  out[path] = {outline(without_elements_of(before, after)),
               allows_anything(whole) ? whole : outline(without_elements_of(after, before))};
}

bool Outliner::is_subset(const Value& outlines, const Value& elements) const {
  if (allows_anything(outlines) || is_unset(elements)) return true;
  if (!runtime::is_sequence(outlines) || !elements.is_compound()) return false;
  // An outline with unknown parts fits several elements, so this is a bipartite matching.
  const size_t count = outlines.length();
  std::map<size_t, size_t> element_of;
  std::set<size_t> tried;
  const std::function<bool(size_t)> place = [&](size_t element) {
    for (size_t step = 0; step < count; ++step) {
      const size_t at = (element + step) % count;
      if (tried.contains(at) || !matches(outlines.element(at), elements.element(element))) continue;
      tried.insert(at);
      if (element_of.contains(at) && !place(element_of[at])) continue;
      element_of[at] = element;
      return true;
    }
    return false;
  };
  for (size_t i = 0; i < elements.length(); ++i) {
    tried.clear();
    if (!place(i)) return false;
  }
  return true;
}

bool Outliner::matches(const Value& outline, const Value& value) const {
  if (allows_anything(outline)) return true;
  if (value.is_unknown()) return false;
  if (outline.is_keyed() && (value.is_keyed() || value.is_null()))
    return std::ranges::all_of(keys_of_both(outline, value), [&](std::string_view key) {
      return matches(member_of(outline, key), member_of(value, key));
    });
  if (is_unset(outline) || is_unset(value)) return is_unset(outline) && is_unset(value);
  if (!value.is_compound()) return runtime::scalar_text(outline) == digest(value);
  if (!runtime::is_sequence(outline) || value.is_keyed()) return false;
  if (value.kind() != ValueKind::Set)
    return std::ranges::equal(outline.elements(), value.elements(), std::bind_front(&Outliner::matches, this));
  // Unknown elements may have turned out equal.
  const auto is_present = [&](const Value& one) {
    return std::ranges::any_of(value.elements(), [&](const Value& element) { return matches(one, element); });
  };
  return is_subset(outline, value) &&
         (outline.length() == value.length() || std::ranges::all_of(outline.elements(), is_present));
}

bool Outliner::is_within(const OutlinedDiff& diff, const std::string& path, const Value& before, const Value& after,
                         bool compares_before) const {
  if (equivalent(before, after)) return true;
  const auto found = diff.find(path);
  if (found == diff.end()) {
    const std::vector<PairOfParts> parts = paired_parts(path, before, after);
    return !parts.empty() && std::ranges::all_of(parts, [&](const PairOfParts& part) {
      return is_within(diff, part.path, part.before, part.after, compares_before);
    });
  }
  const auto& [old_outline, new_outline] = found->second;
  if (!after.is_unknown() && (before.kind() == ValueKind::Set || after.kind() == ValueKind::Set))
    return is_subset(old_outline, without_elements_of(before, after)) &&
           is_subset(new_outline, without_elements_of(after, before));
  return matches(new_outline, after) && (!compares_before || matches(old_outline, before) ||
                                         (old_outline.is_null() && runtime::scalar_text(before) == kAbsentKey));
}

}  // namespace pravo::driver
