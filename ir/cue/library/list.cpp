// The package list, without the functions that take a schema or a comparer.
#include <algorithm>
#include <unordered_map>

#include "ir/base/sizes.h"
#include "ir/cue/library/core_packages.h"
#include "ir/cue/operators.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace list_package {
namespace {

Data part_of(const Data::List& elements, int64_t start, int64_t end) {
  return Data::list(
      Data::List(elements.begin() + static_cast<ptrdiff_t>(start), elements.begin() + static_cast<ptrdiff_t>(end)));
}

Result<Data> take(Arguments arguments) {
  const Data::List& elements = arguments[0].elements();
  PRAVO_TRY(count, int64_argument(arguments, 1, 0));
  return part_of(elements, 0, std::min<int64_t>(count, std::ssize(elements)));
}

Result<Data> drop(Arguments arguments) {
  const Data::List& elements = arguments[0].elements();
  PRAVO_TRY(count, int64_argument(arguments, 1, 0));
  return part_of(elements, std::min<int64_t>(count, std::ssize(elements)), std::ssize(elements));
}

Result<Data> slice(Arguments arguments) {
  const Data::List& elements = arguments[0].elements();
  PRAVO_TRY(start, int64_argument(arguments, 1, 0, std::ssize(elements)));
  PRAVO_TRY(end, int64_argument(arguments, 2, start, std::ssize(elements)));
  return part_of(elements, start, end);
}

Result<Data> reverse(Arguments arguments) {
  return Data::list(Data::List(arguments[0].elements().rbegin(), arguments[0].elements().rend()));
}

Result<Data> repeat(Arguments arguments) {
  const Data::List& elements = arguments[0].elements();
  PRAVO_TRY(count, int64_argument(arguments, 1, 0));
  if (elements.empty()) return arguments[0];
  // NOLINTNEXTLINE(clang-analyzer-core.DivideZero): a list with elements is larger than its own node
  if (static_cast<uint64_t>(count) > kMaxSize / (unshared_size(arguments[0]) - sizeof(Data))) return too_large_value();
  Data::List out;
  out.reserve(elements.size() * to_size(count));
  for (; count > 0; --count) out.insert(out.end(), elements.begin(), elements.end());
  return Data::list(std::move(out));
}

// A negative depth has no bound.
void flatten_into(Data::List& out, const Data::List& elements, int64_t depth) {
  for (const Data& element : elements) {
    if (element.is(kList) && depth != 0)
      flatten_into(out, element.elements(), depth < 0 ? depth : depth - 1);
    else
      out.push_back(element);
  }
}

Result<Data> flattened(const Data& list, int64_t depth) {
  if (unshared_size(list) > kMaxSize) return too_large_value();
  Data::List out;
  flatten_into(out, list.elements(), depth);
  return Data::list(std::move(out));
}

Result<Data> flatten(Arguments arguments) {
  PRAVO_TRY(depth, int64_argument(arguments, 1));
  return flattened(arguments[0], depth);
}

Result<Data> concat(Arguments arguments) {
  if (auto lists = list_argument(arguments, 0, kList); !lists) return lists.take_error();
  return flattened(arguments[0], 1);
}

template <bool at_least>
Result<Data> has_items(Arguments arguments) {
  PRAVO_TRY(bound, int64_argument(arguments, 1));
  const int64_t count = std::ssize(arguments[0].elements());
  return Data::boolean(at_least ? count >= bound : count <= bound);
}

// The same for identical values.
size_t hash_of(const Data& value) {
  constexpr size_t kFactor = 1'000'003;
  const std::hash<std::string> hash_text;
  if (value.is(kText)) return hash_text(value.text());
  if (value.is(kNumber)) return hash_text(value.number().reduced().to_string());
  size_t hash = value.is(kBool) && value.as_bool() ? 0 : value.kind();
  if (value.is(kList))
    for (const Data& element : value.elements()) hash = hash * kFactor + hash_of(element);
  if (value.is(kStruct))
    for (const auto& [name, field] : value.fields()) hash += (hash_text(name) | 1) * (hash_of(field) + kFactor);
  return hash;
}

Result<Data> unique_items(Arguments arguments) {
  std::unordered_multimap<size_t, const Data*> seen;
  for (const Data& element : arguments[0].elements()) {
    const size_t hash = hash_of(element);
    for (auto [at, end] = seen.equal_range(hash); at != end; ++at)
      if (identical(*at->second, element)) return Data::boolean(false);
    seen.emplace(hash, &element);
  }
  return Data::boolean(true);
}

Result<Data> contains(Arguments arguments) {
  for (const Data& element : arguments[0].elements())
    if (identical(element, arguments[1])) return Data::boolean(true);
  return Data::boolean(false);
}

bool text_less(const Data& a, const Data& b) { return a.text() < b.text(); }

Result<Data> sort_strings(Arguments arguments) {
  PRAVO_TRY(strings, list_argument(arguments, 0, kString));
  Data::List out(strings.begin(), strings.end());
  std::sort(out.begin(), out.end(), text_less);
  return Data::list(std::move(out));
}

Result<Data> is_sorted_strings(Arguments arguments) {
  PRAVO_TRY(strings, list_argument(arguments, 0, kString));
  return Data::boolean(std::is_sorted(strings.begin(), strings.end(), text_less));
}

std::optional<Decimal> total(std::span<const Data> numbers, bool multiply) {
  std::optional<Decimal> result = Decimal(multiply ? 1 : 0);
  for (size_t i = 0; i < numbers.size() && result; ++i)
    result = multiply ? result->times(numbers[i].number()) : result->plus(numbers[i].number());
  return result;
}

template <bool multiply>
Result<Data> accumulate(Arguments arguments) {
  PRAVO_TRY(numbers, list_argument(arguments, 0, kNumber));
  return number_value(total(numbers, multiply));
}

Result<Data> average(Arguments arguments) {
  PRAVO_TRY(numbers, list_argument(arguments, 0, kNumber));
  if (numbers.empty()) return bad_argument(0, "the list is empty");
  const std::optional<Decimal> sum = total(numbers, false);
  return number_value(sum ? sum->divided_by(Decimal(std::ssize(numbers))) : sum);
}

// `side` is 1 for the greatest and -1 for the least.
template <int side>
Result<Data> extreme(Arguments arguments) {
  PRAVO_TRY(numbers, list_argument(arguments, 0, kNumber));
  if (numbers.empty()) return bad_argument(0, "the list is empty");
  const Decimal* best = &numbers[0].number();
  for (const Data& candidate : numbers)
    if (candidate.number().compare(*best) == side) best = &candidate.number();
  return number_value(*best);
}

Result<Data> range(Arguments arguments) {
  const Decimal& start = arguments[0].number();
  const Decimal& limit = arguments[1].number();
  const Decimal& step = arguments[2].number();
  if (step.sign() == 0) return bad_argument(2, "the step is zero");
  if (start.compare(limit) == step.sign()) return bad_argument(2, "the step leads away from the limit");
  // Each whole element is written out in full, which takes long for thousands of digits.
  constexpr int kMaxDigits = 1000;
  for (const Decimal* bound : {&start, &limit})
    if (bound->digit_count() + bound->exponent() > kMaxDigits)
      return fail(EvalErrorKind::Limit, "a bound of the range has more than " + std::to_string(kMaxDigits) + " digits");
  const std::optional<Decimal> distance = limit.minus(start);
  const std::optional<Decimal> count = distance ? distance->divided_by(step) : distance;
  if (!count) return number_out_of_range();
  if (count->compare(Decimal(kMaxSize / sizeof(Data))) > 0) return too_large_value();
  BoundedList out;
  for (Decimal at = start; limit.compare(at) == step.sign();) {
    PRAVO_TRY(element, number_value(at));
    if (!out.add(std::move(element))) break;
    std::optional<Decimal> next = at.plus(step);
    if (!next) return number_out_of_range();
    if (next->compare(at) != step.sign()) return bad_argument(2, "the step is too small to change the number");
    at = std::move(*next);
  }
  return out.finish();
}

std::vector<Builtin> functions() {
  return {
      {"Avg", {kList}, kNumber, average},
      with_opaque_elements({"Concat", {kList}, kList, concat}),
      predicate("Contains", {kList, kAnyKind}, contains),
      with_opaque_elements({"Drop", {kList, kInt}, kList, drop}),
      with_opaque_elements({"FlattenN", {kList, kInt}, kList, flatten}),
      predicate("IsSortedStrings", {kList}, is_sorted_strings),
      {"Max", {kList}, kNumber, extreme<1>},
      with_opaque_elements(predicate("MaxItems", {kList, kInt}, has_items<false>)),
      {"Min", {kList}, kNumber, extreme<-1>},
      with_opaque_elements(predicate("MinItems", {kList, kInt}, has_items<true>)),
      {"Product", {kList}, kNumber, accumulate<true>},
      {"Range", {kNumber, kNumber, kNumber}, kList, range},
      with_opaque_elements({"Repeat", {kList, kInt}, kList, repeat}),
      with_opaque_elements({"Reverse", {kList}, kList, reverse}),
      with_opaque_elements({"Slice", {kList, kInt, kInt}, kList, slice}),
      {"SortStrings", {kList}, kList, sort_strings},
      {"Sum", {kList}, kNumber, accumulate<false>},
      with_opaque_elements({"Take", {kList, kInt}, kList, take}),
      predicate("UniqueItems", {kList}, unique_items),
  };
}

}  // namespace
}  // namespace list_package

LibraryPackage make_list_package() { return {{}, list_package::functions(), {}}; }

}  // namespace pravo::cue
