// What is sensitive on one side of a difference is hidden on both.
#include <algorithm>

#include "ir/value/with_elements.h"
#include "runtime/diff/diff.h"
#include "runtime/diff/sequence_match.h"

namespace pravo::runtime {

namespace {

Value hidden(const Value& v) { return any(v.marks()) ? v : v.with_marks(MarkSet::Ephemeral); }

Value hide_as(const Value& v, const Value& other);

// An element may have been any of the other side's; only what is there as it is, in clear, certainly is no secret.
Value hide_elements(const Value& v, const Value& other) {
  constexpr size_t kMaxPairs = 100'000;
  std::vector<const Value*> secrets;
  for (const Value& element : other.elements())
    if (any(element.deep_marks())) secrets.push_back(&element);
  ElementNumbers numbers;
  std::vector<uint32_t> clear;
  for (const Value& element : other.elements())
    if (!any(element.deep_marks())) clear.push_back(numbers.of(element));
  std::sort(clear.begin(), clear.end());
  const bool all = secrets.size() * v.length() > kMaxPairs;
  std::vector<Value> out;
  // With marks at the same indexes, only an element that equals a secret can be one.
  const auto is_marked = [](const Value& element) { return any(element.deep_marks()); };
  const bool in_place = !all && std::ranges::equal(v.elements(), other.elements(), {}, is_marked, is_marked);
  for (const Value& element : v.elements()) {
    const auto equals = [&](const Value* secret) { return secret->without_deep_marks().equals_raw(element); };
    if ((in_place && element.is_scalar() && std::ranges::none_of(secrets, equals)) ||
        std::binary_search(clear.begin(), clear.end(), numbers.of(element))) {
      out.push_back(element);
      continue;
    }
    Value result = all ? hidden(element) : element;
    for (size_t i = 0; !all && i < secrets.size(); ++i) result = hide_as(result, *secrets[i]);
    out.push_back(std::move(result));
  }
  return with_elements(v, std::move(out));
}

Value hide_as(const Value& v, const Value& other) {
  // That there is nothing is no secret.
  if (v.is_null() || any(v.marks()) || !any(other.deep_marks())) return v;
  if (any(other.marks())) return hidden(v);
  if (v.is_unknown()) return v;
  if (v.is_keyed() && other.is_keyed()) {
    std::vector<Value> out;
    for (size_t i = 0; i < v.length(); ++i) {
      const Value* same = other.find(v.key(i).view());
      out.push_back(same == nullptr ? v.element(i) : hide_as(v.element(i), *same));
    }
    return with_elements(v, std::move(out));
  }
  if (is_sequence(v) && is_sequence(other)) return hide_elements(v, other);
  return hidden(v);
}

}  // namespace

std::pair<Value, Value> hide_alike(const Value& before, const Value& after) {
  if (!any(before.deep_marks()) && !any(after.deep_marks())) return {before, after};
  return {hide_as(before, after), hide_as(after, before)};
}

}  // namespace pravo::runtime
