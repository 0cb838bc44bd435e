#include "ir/base/version.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "ir/base/trim.h"

namespace pravo {

namespace {

bool is_version_digit(char c) { return c >= '0' && c <= '9'; }
bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_label(char c) { return is_version_digit(c) || is_ascii_letter(c) || c == '-' || c == '~'; }

// Dot-separated parts of letters, digits, `-` and `~`, none empty.
bool are_labels(std::string_view text) {
  if (text.empty() || text.front() == '.' || text.back() == '.') return false;
  bool dot = false;
  for (char c : text) {
    if (c == '.') {
      if (dot) return false;
      dot = true;
      continue;
    }
    if (!is_label(c)) return false;
    dot = false;
  }
  return true;
}

// The numbers at the start of `text`, which loses them.
bool take_segments(std::string_view& text, std::vector<uint64_t>& segments) {
  while (true) {
    uint64_t number = 0;
    auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || number > INT64_MAX) return false;
    segments.push_back(number);
    text.remove_prefix(static_cast<size_t>(end - text.data()));
    if (text.size() < 2 || text[0] != '.' || !is_version_digit(text[1])) return true;
    text.remove_prefix(1);
  }
}

}  // namespace

std::optional<Version> parse_version(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  Version version;
  if (text.empty() || !is_version_digit(text[0]) || !take_segments(text, version.segments)) return std::nullopt;
  if (size_t plus = text.find('+'); plus != std::string_view::npos) {
    if (!are_labels(text.substr(plus + 1))) return std::nullopt;
    version.metadata = text.substr(plus + 1);
    text = text.substr(0, plus);
  }
  if (text.empty()) return version;
  // The dash before a prerelease may be left out where that begins with a letter: 1.0beta.
  if (text.front() == '-')
    text.remove_prefix(1);
  else if (!is_ascii_letter(text.front()) && text.front() != '~')
    return std::nullopt;
  if (!are_labels(text)) return std::nullopt;
  version.prerelease = text;
  return version;
}

std::optional<std::vector<VersionConstraint>> parse_version_constraints(std::string_view text) {
  using Op = VersionConstraint::Op;
  // Longer operators first.
  static constexpr std::pair<std::string_view, Op> kOperators[] = {
      {">=", Op::GreaterEqual}, {"<=", Op::LessEqual}, {"!=", Op::NotEqual}, {"~>", Op::Pessimistic},
      {"=", Op::Equal},         {">", Op::Greater},    {"<", Op::Less},
  };
  std::vector<VersionConstraint> constraints;
  while (true) {
    size_t comma = text.find(',');
    std::string_view part = trim(text.substr(0, comma));
    VersionConstraint constraint;
    for (auto [symbol, op] : kOperators) {
      if (!part.starts_with(symbol)) continue;
      constraint.op = op;
      part = trim(part.substr(symbol.size()));
      break;
    }
    auto version = parse_version(part);
    if (!version) return std::nullopt;
    constraint.version = std::move(*version);
    constraints.push_back(std::move(constraint));
    if (comma == std::string_view::npos) return constraints;
    text.remove_prefix(comma + 1);
  }
}

namespace {

uint64_t segment(const Version& version, size_t i) { return i < version.segments.size() ? version.segments[i] : 0; }

bool is_number(std::string_view text) { return std::all_of(text.begin(), text.end(), is_version_digit); }

// A part of a prerelease: numbers by their size and before words.
int compare_labels(std::string_view a, std::string_view b) {
  const bool number = is_number(a);
  if (number != is_number(b)) return number ? -1 : 1;
  if (number && a.size() != b.size()) return a.size() < b.size() ? -1 : 1;
  return a.compare(b);
}

int compare_prereleases(std::string_view a, std::string_view b) {
  // None comes last: it is the release.
  if (a.empty() || b.empty()) return static_cast<int>(a.empty()) - static_cast<int>(b.empty());
  while (true) {
    const size_t end_a = a.find('.');
    const size_t end_b = b.find('.');
    if (int order = compare_labels(a.substr(0, end_a), b.substr(0, end_b)); order != 0) return order;
    if (end_a == std::string_view::npos || end_b == std::string_view::npos)
      return static_cast<int>(end_a != std::string_view::npos) - static_cast<int>(end_b != std::string_view::npos);
    a.remove_prefix(end_a + 1);
    b.remove_prefix(end_b + 1);
  }
}

// `~> 1.2.3` lets the last written number grow, `~> 1` anything from there.
bool satisfies_pessimistic(const Version& version, const Version& bound) {
  if (compare_versions(version, bound) < 0) return false;
  for (size_t i = 0; i + 1 < bound.segments.size(); ++i)
    if (segment(version, i) != bound.segments[i]) return false;
  return true;
}

}  // namespace

std::string Version::to_string() const {
  std::string text;
  for (size_t i = 0; i < std::max<size_t>(segments.size(), 3); ++i)
    text += fmt::format("{}{}", i == 0 ? "" : ".", segment(*this, i));
  if (!prerelease.empty()) text += "-" + prerelease;
  if (!metadata.empty()) text += "+" + metadata;
  return text;
}

int compare_versions(const Version& a, const Version& b) {
  for (size_t i = 0; i < std::max(a.segments.size(), b.segments.size()); ++i) {
    uint64_t x = segment(a, i);
    uint64_t y = segment(b, i);
    if (x != y) return x < y ? -1 : 1;
  }
  return compare_prereleases(a.prerelease, b.prerelease);
}

bool satisfies(const Version& version, const VersionConstraint& constraint) {
  int order = compare_versions(version, constraint.version);
  switch (constraint.op) {
    case VersionConstraint::Op::Equal:
      return order == 0;
    case VersionConstraint::Op::NotEqual:
      return order != 0;
    case VersionConstraint::Op::Greater:
      return order > 0;
    case VersionConstraint::Op::GreaterEqual:
      return order >= 0;
    case VersionConstraint::Op::Less:
      return order < 0;
    case VersionConstraint::Op::LessEqual:
      return order <= 0;
    case VersionConstraint::Op::Pessimistic:
      return satisfies_pessimistic(version, constraint.version);
  }
  return false;
}

bool is_acceptable(const Version& version, std::span<const VersionConstraint> constraints) {
  auto names_it = [&](const VersionConstraint& constraint) {
    return constraint.op == VersionConstraint::Op::Equal && compare_versions(constraint.version, version) == 0;
  };
  return std::all_of(constraints.begin(), constraints.end(),
                     [&](const VersionConstraint& constraint) { return satisfies(version, constraint); }) &&
         (version.prerelease.empty() || std::any_of(constraints.begin(), constraints.end(), names_it));
}

std::string constraints_text(std::span<const VersionConstraint> constraints) {
  using Op = VersionConstraint::Op;
  // By version, then in this order of operators; `~> 1.2.3` stands before `~> 1.2`.
  auto place = [](const VersionConstraint& constraint) {
    switch (constraint.op) {
      case Op::Greater:
        return std::pair(1, "> ");
      case Op::GreaterEqual:
        return std::pair(2, ">= ");
      case Op::Equal:
        return std::pair(3, "");
      case Op::Pessimistic:
        return std::pair(constraint.version.segments.size() > 2 ? 4 : 5, "~> ");
      case Op::LessEqual:
        return std::pair(6, "<= ");
      case Op::Less:
        return std::pair(7, "< ");
      case Op::NotEqual:
        return std::pair(8, "!= ");
    }
    return std::pair(0, "");
  };
  std::vector<const VersionConstraint*> sorted;
  for (const VersionConstraint& constraint : constraints) sorted.push_back(&constraint);
  std::stable_sort(sorted.begin(), sorted.end(), [&](const VersionConstraint* a, const VersionConstraint* b) {
    if (int order = compare_versions(a->version, b->version); order != 0) return order < 0;
    return std::pair(a->version.metadata, place(*a).first) < std::pair(b->version.metadata, place(*b).first);
  });
  std::string text;
  std::set<std::string> seen;
  for (const VersionConstraint* constraint : sorted) {
    const auto [rank, symbol] = place(*constraint);
    std::string part = symbol;
    if (rank == 5) {
      // How many numbers are written is what a pessimistic constraint means.
      part += fmt::format("{}.{}", segment(constraint->version, 0), segment(constraint->version, 1));
      if (!constraint->version.prerelease.empty()) part += "-" + constraint->version.prerelease;
      if (!constraint->version.metadata.empty()) part += "+" + constraint->version.metadata;
    } else {
      part += constraint->version.to_string();
    }
    if (!seen.insert(part).second) continue;
    if (!text.empty()) text += ", ";
    text += part;
  }
  return text;
}

}  // namespace pravo
