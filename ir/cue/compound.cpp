#include "ir/cue/compound.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/sizes.h"
#include "ir/cue/encode.h"

namespace pravo::cue {

Result<Data> index(const Data& container, const Data& key) {
  if (container.is(kStruct) && key.is(kString)) {
    if (const Data* field = container.find(key.text())) return *field;
    return fail(EvalErrorKind::Missing, fmt::format("undefined field {}", quoted_value(key)));
  }
  if (!container.is(kList) || !key.is(kInt))
    return fail(EvalErrorKind::Type,
                fmt::format("cannot index `{}` with `{}`", kinds_text(container.kind()), kinds_text(key.kind())));
  const int64_t position = key.number().to_int64().value_or(-1);
  if (position >= 0 && position < std::ssize(container.elements())) return container.elements()[to_size(position)];
  return fail(EvalErrorKind::Missing, fmt::format("index {} is out of range for a list of length {}", quoted_value(key),
                                                  container.elements().size()));
}

Result<Data> slice(const Data& sequence, const Data& low, const Data& high) {
  if (!sequence.is(kList | kBytes) || !low.is(kInt | kNull) || !high.is(kInt | kNull))
    return fail(EvalErrorKind::Type, "a slice needs a list or bytes, and integer bounds");
  const int64_t length = sequence.is(kList) ? std::ssize(sequence.elements()) : std::ssize(sequence.text());
  const int64_t from = low.is(kNull) ? 0 : low.number().to_int64().value_or(-1);
  const int64_t to = high.is(kNull) ? length : high.number().to_int64().value_or(-1);
  if (from < 0 || from > to || to > length)
    return fail(EvalErrorKind::Value, fmt::format("the slice is out of range for a length of {}", length));
  if (sequence.is(kBytes)) return Data::bytes(sequence.text().substr(to_size(from), to_size(to - from)));
  const auto first = sequence.elements().begin();
  return Data::list({first + static_cast<ptrdiff_t>(from), first + static_cast<ptrdiff_t>(to)});
}

Result<Data> sort(const Data& list, bool descending) {
  const auto all_are = [&](Kinds kinds) {
    return list.is(kList) &&
           std::ranges::all_of(list.elements(), [&](const Data& element) { return element.is(kinds); });
  };
  const bool numbers = all_are(kNumber);
  if (!numbers && !all_are(kString))
    return fail(EvalErrorKind::Type, "only a list of numbers or of strings can be sorted");
  Data::List sorted = list.elements();
  std::ranges::stable_sort(sorted, [&](const Data& a, const Data& b) {
    const int order = numbers ? a.number().compare(b.number()) : a.text().compare(b.text());
    return descending ? order > 0 : order < 0;
  });
  return Data::list(std::move(sorted));
}

Result<Data> unify(const Data& a, const Data& b) {
  if (a.is(kStruct) && b.is(kStruct)) {
    Data::Fields fields = a.fields();
    for (const auto& [name, value] : b.fields()) {
      const auto known = std::ranges::find(fields, name, &Data::Fields::value_type::first);
      if (known == fields.end()) {
        fields.emplace_back(name, value);
        continue;
      }
      PRAVO_TRY(both, unify(known->second, value));
      known->second = std::move(both);
    }
    return Data::structure(std::move(fields));
  }
  if (a.is(kList) && b.is(kList) && a.elements().size() == b.elements().size()) {
    Data::List elements;
    for (size_t i = 0; i < a.elements().size(); ++i) {
      PRAVO_TRY(both, unify(a.elements()[i], b.elements()[i]));
      elements.push_back(std::move(both));
    }
    return Data::list(std::move(elements));
  }
  if (identical(a, b)) return a;
  return fail(EvalErrorKind::Value, fmt::format("{} conflicts with {}", quoted_value(b), quoted_value(a)));
}

}  // namespace pravo::cue
