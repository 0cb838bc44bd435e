// Lists and sets: which elements went, which came, and which are new versions of old ones.
#include <algorithm>
#include <utility>

#include "runtime/diff/diff.h"
#include "runtime/diff/sequence_match.h"
#include "runtime/plan/equivalence.h"

namespace pravo::runtime {

namespace {

// Comparing each with each stops being worth it, and quick, beyond this.
constexpr size_t kMaxPairs = 10'000;
// What has less in common is another element of a set, not a changed one.
constexpr unsigned kSameElement = 50;

unsigned text_likeness(std::string_view a, std::string_view b) {
  constexpr size_t kLooked = 200;
  const size_t shorter = std::min(a.size(), b.size());
  size_t head = 0;
  while (head < std::min(shorter, kLooked) && a[head] == b[head]) ++head;
  size_t tail = 0;
  while (tail < std::min(shorter - head, kLooked) && a[a.size() - 1 - tail] == b[b.size() - 1 - tail]) ++tail;
  const size_t longest = std::min(std::max(a.size(), b.size()), 2 * kLooked);
  return longest == 0 ? 100 : static_cast<unsigned>(100 * std::min(head + tail, longest) / longest);
}

std::vector<uint32_t> numbers_of(std::span<const Value> sequence, ElementNumbers& numbers) {
  std::vector<uint32_t> out;
  out.reserve(sequence.size());
  for (const Value& element : sequence) out.push_back(numbers.of(element));
  return out;
}

}  // namespace

unsigned likeness(const Value& before, const Value& after) {
  if (any(before.marks()) || any(after.marks())) return 0;
  if (before.kind() == ValueKind::String && after.kind() == ValueKind::String)
    return text_likeness(before.as_string(), after.as_string());
  if (!before.is_keyed() || !after.is_keyed()) return same_value(before, after) ? 100 : 0;
  size_t same = 0;
  size_t all = before.length();
  for (size_t i = 0; i < after.length(); ++i) {
    const Value* old = before.find(after.key(i).view());
    if (old == nullptr)
      ++all;
    else if (same_value(*old, after.element(i)))
      ++same;
  }
  auto out = static_cast<unsigned>(all == 0 ? 100 : 100 * same / all);
  // What has a name goes by it.
  for (std::string_view name : {"id", "name", "key"}) {
    const Value* old = before.find(name);
    const Value* now = after.find(name);
    if (old == nullptr || now == nullptr || old->is_null() || now->is_null() || now->is_unknown()) continue;
    return same_value(*old, *now) ? 50 + out / 2 : out / 3;
  }
  return out;
}

namespace {

// Pairs the elements of a stretch in which nothing stayed the same, in order, so that as much as possible is alike.
// Elements of different shapes are no versions of each other.
std::vector<Match> versions(std::span<const Value> before, std::span<const Value> after) {
  auto related = [](const Value& b, const Value& a) {
    return a.is_unknown() || b.is_null() || a.is_null() ||
           (b.is_compound() == a.is_compound() && b.is_keyed() == a.is_keyed());
  };
  std::vector<Match> out;
  const size_t n = before.size();
  const size_t m = after.size();
  if (n == 0 || m == 0) return out;
  if (n * m > kMaxPairs) {
    for (size_t i = 0; i < std::min(n, m); ++i)
      if (related(before[i], after[i])) out.emplace_back(i, i);
    return out;
  }
  std::vector<uint32_t> gains(n * m, 0);
  std::vector<uint32_t> best((n + 1) * (m + 1), 0);
  auto at = [&](size_t i, size_t k) -> uint32_t& { return best[i * (m + 1) + k]; };
  for (size_t i = n; i-- > 0;)
    for (size_t k = m; k-- > 0;) {
      if (related(before[i], after[k])) gains[i * m + k] = 1 + likeness(before[i], after[k]);
      uint32_t skipped = std::max(at(i + 1, k), at(i, k + 1));
      uint32_t gain = gains[i * m + k];
      at(i, k) = gain > 0 ? std::max(skipped, gain + at(i + 1, k + 1)) : skipped;
    }
  for (size_t i = 0, k = 0; i < n && k < m;) {
    if (gains[i * m + k] > 0 && at(i, k) == gains[i * m + k] + at(i + 1, k + 1)) {
      out.emplace_back(i++, k++);
    } else if (at(i + 1, k) >= at(i, k + 1)) {
      ++i;
    } else {
      ++k;
    }
  }
  return out;
}

}  // namespace

std::vector<ElementChange> sequence_elements(std::span<const Value> before, std::span<const Value> after) {
  std::vector<ElementChange> out;
  size_t i = 0;
  size_t k = 0;
  auto gap = [&](size_t end_before, size_t end_after) {
    const size_t first_before = i;
    const size_t first_after = k;
    std::vector<Match> pairs = versions(before.subspan(i, end_before - i), after.subspan(k, end_after - k));
    pairs.emplace_back(end_before - i, end_after - k);
    for (auto [old, now] : pairs) {
      for (; i < first_before + old; ++i) out.push_back({&before[i], nullptr, i, false});
      for (; k < first_after + now; ++k) out.push_back({nullptr, &after[k], k, false});
      if (i == end_before || k == end_after) continue;
      out.push_back({&before[i], &after[k], k, false});
      ++i;
      ++k;
    }
  };
  ElementNumbers numbers;
  std::vector<uint32_t> old_numbers = numbers_of(before, numbers);
  std::vector<uint32_t> new_numbers = numbers_of(after, numbers);
  for (auto [old, now] : common_elements(old_numbers, new_numbers)) {
    gap(old, now);
    out.push_back({&before[i], &after[k], k, true});
    ++i;
    ++k;
  }
  gap(before.size(), after.size());
  return out;
}

namespace {

// An element of a set has no place to be known by: one that is mostly like another that went is taken for its new
// version, so that a changed port of a rule is one line.
std::vector<const Value*> new_versions(const std::vector<const Value*>& gone, std::vector<const Value*>& come) {
  std::vector<const Value*> out(gone.size(), nullptr);
  if (gone.size() * come.size() > kMaxPairs) return out;
  for (size_t i = 0; i < gone.size(); ++i) {
    if (!gone[i]->is_keyed()) continue;
    size_t best = come.size();
    unsigned most = kSameElement - 1;
    for (size_t k = 0; k < come.size(); ++k) {
      unsigned alike = likeness(*gone[i], *come[k]);
      if (alike > most) {
        most = alike;
        best = k;
      }
    }
    if (best == come.size()) continue;
    out[i] = come[best];
    come.erase(come.begin() + static_cast<std::ptrdiff_t>(best));
  }
  return out;
}

}  // namespace

namespace {

// Whether two objects differ at most in that one has null where the other is empty.
bool same_but_for_null(const Value& before, const Value& after) {
  if (!before.is_keyed() || !after.is_keyed() || before.length() != after.length()) return false;
  if (any(before.marks()) || any(after.marks())) return false;
  for (size_t i = 0; i < before.length(); ++i) {
    const Value& old = before.element(i);
    const Value* now = after.find(before.key(i).view());
    if (now == nullptr) return false;
    const bool is_marked = any(old.deep_marks() | now->deep_marks());
    if (!(is_marked ? same_value(old, *now) : equivalent(old, *now, Unset::Empty))) return false;
  }
  return true;
}

// Takes such pairs out of what went and what came.
std::vector<std::pair<const Value*, const Value*>> take_same(std::vector<const Value*>& gone,
                                                             std::vector<const Value*>& come) {
  std::vector<std::pair<const Value*, const Value*>> out;
  if (gone.size() * come.size() > kMaxPairs) return out;
  std::erase_if(gone, [&](const Value* old) {
    auto now = std::find_if(come.begin(), come.end(), [&](const Value* v) { return same_but_for_null(*old, *v); });
    if (now == come.end()) return false;
    out.emplace_back(old, *now);
    come.erase(now);
    return true;
  });
  return out;
}

}  // namespace

std::vector<std::string_view> telling_names(std::span<const Value> elements) {
  std::vector<std::string_view> out(std::begin(kTellApart), std::end(kTellApart));
  if (elements.size() < 2 || !elements[0].is_keyed()) return out;
  std::vector<std::string_view> long_ones;
  for (size_t i = 0; i < elements[0].length(); ++i) {
    const Value& first = elements[0].element(i);
    const std::string_view name = elements[0].key(i).view();
    const bool differs = std::any_of(elements.begin() + 1, elements.end(), [&](const Value& element) {
      const Value* other = element.is_keyed() ? element.find(name) : nullptr;
      return other == nullptr || !first.equals_raw(*other);
    });
    const bool secret = std::any_of(elements.begin(), elements.end(), [&](const Value& element) {
      const Value* part = element.is_keyed() ? element.find(name) : nullptr;
      return part != nullptr && any(part->deep_marks());
    });
    if (differs && !secret) (first.is_compound() ? long_ones : out).push_back(name);
  }
  // Those that take several lines only where nothing shorter helps.
  if (out.size() == std::size(kTellApart)) out.insert(out.end(), long_ones.begin(), long_ones.end());
  return out;
}

std::vector<ElementChange> set_elements(std::span<const Value> before, std::span<const Value> after) {
  ElementNumbers numbers;
  std::vector<uint32_t> old_numbers = numbers_of(before, numbers);
  std::vector<uint32_t> new_numbers = numbers_of(after, numbers);
  auto sorted = [](std::vector<uint32_t> all) {
    std::sort(all.begin(), all.end());
    return all;
  };
  auto holds = [](const std::vector<uint32_t>& all, uint32_t one) {
    return std::binary_search(all.begin(), all.end(), one);
  };
  const std::vector<uint32_t> old_sorted = sorted(old_numbers);
  const std::vector<uint32_t> new_sorted = sorted(new_numbers);
  std::vector<const Value*> gone;
  std::vector<const Value*> come;
  for (size_t i = 0; i < before.size(); ++i)
    if (!holds(new_sorted, old_numbers[i])) gone.push_back(&before[i]);
  for (size_t i = 0; i < after.size(); ++i)
    if (!holds(old_sorted, new_numbers[i])) come.push_back(&after[i]);
  const auto alike = take_same(gone, come);
  const bool others = !gone.empty() || !come.empty();
  std::vector<const Value*> now = new_versions(gone, come);
  std::vector<ElementChange> out;
  for (const auto& [old, then] : alike) out.push_back({old, then, 0, others});
  for (size_t i = 0; i < gone.size(); ++i) out.push_back({gone[i], now[i], i, false});
  for (const Value* element : come) out.push_back({nullptr, element, 0, false});
  for (size_t i = 0; i < after.size(); ++i)
    if (holds(old_sorted, new_numbers[i])) out.push_back({&after[i], &after[i], i, true});
  return out;
}

void Diff::element_change(const Value& before, const Value& after, const Names& apart, unsigned level) {
  element_names_ = apart;
  change(before, after, level);
  element_names_ = Names(std::begin(kTellApart), std::end(kTellApart));
}

void Diff::sequence_change(const Value& before, const Value& after, unsigned level) {
  out_.text("[");
  end_of_line();
  const std::vector<ElementChange> entries = sequence_elements(before.elements(), after.elements());
  const Names apart = telling_names(after.elements());
  size_t hidden = 0;
  auto flush = [&] {
    if (hidden > 0) out_.remark(level + 1, hidden_count(hidden, "element"));
    hidden = 0;
  };
  for (size_t e = 0; e < entries.size(); ++e) {
    const ElementChange& entry = entries[e];
    if (entry.same) {
      // The neighbours of a change help to find it, unless they are long themselves.
      bool neighbour = (e > 0 && !entries[e - 1].same) || (e + 1 < entries.size() && !entries[e + 1].same);
      if (!in_full_ && (!neighbour || entry.after->is_compound())) {
        ++hidden;
        continue;
      }
      flush();
      out_.line(level + 1, Mark::None);
      value(*entry.after, level + 1, Mark::None);
    } else {
      flush();
      path_.push_back(PathStep::at(entry.index));
      replaces_ = options_.forces_replacement && options_.forces_replacement(path_);
      if (entry.before == nullptr) {
        out_.line(level + 1, Mark::Create);
        value(*entry.after, level + 1, Mark::Create);
      } else if (entry.after == nullptr) {
        out_.line(level + 1, Mark::Delete);
        value(*entry.before, level + 1, Mark::Delete);
      } else {
        out_.line(level + 1, Mark::Update);
        element_change(*entry.before, *entry.after, apart, level + 1);
      }
      path_.pop_back();
    }
    out_.text(",");
  }
  flush();
  out_.plain_line(level, "]");
}

void Diff::set_change(const Value& before, const Value& after, unsigned level) {
  out_.text("[");
  end_of_line();
  size_t stay = 0;
  // An element of a set is identified only by its whole value.
  const bool in_full = std::exchange(in_full_, true);
  for (const ElementChange& entry : set_elements(before.elements(), after.elements())) {
    if (entry.same && !in_full) {
      ++stay;
      continue;
    }
    Mark mark = entry.same                ? Mark::None
                : entry.after == nullptr  ? Mark::Delete
                : entry.before == nullptr ? Mark::Create
                                          : Mark::Update;
    out_.line(level + 1, mark);
    if (mark == Mark::Update)
      change(*entry.before, *entry.after, level + 1);
    else
      value(mark == Mark::Delete ? *entry.before : *entry.after, level + 1, mark);
    out_.text(",");
  }
  in_full_ = in_full;
  if (stay > 0) out_.remark(level + 1, hidden_count(stay, "element"));
  out_.plain_line(level, "]");
}

}  // namespace pravo::runtime
