#include "ir/functions/glob.h"

#include <algorithm>
#include <cstddef>

#include "ir/base/unicode.h"

namespace pravo::functions {

namespace {

using Tokens = std::vector<GlobToken>;

constexpr size_t kNone = std::string_view::npos;
constexpr size_t kMaxAlternatives = 1000;
constexpr size_t kMaxPatternBytes = size_t{64} << 10;
constexpr size_t kMaxExpandedBytes = size_t{1} << 20;
// Marks where an expanded pattern had braces, around which both dialects have quirks. UTF-8 has no such byte.
constexpr char kBraces = '\xff';

std::vector<std::string_view> split(std::string_view path) {
  std::vector<std::string_view> parts;
  while (true) {
    size_t slash = path.find('/');
    parts.push_back(path.substr(0, slash));
    if (slash == kNone) return parts;
    path.remove_prefix(slash + 1);
  }
}

// The first of `wanted` that is neither escaped nor in a class.
size_t find_special(std::string_view pattern, std::string_view wanted) {
  bool in_class = false;
  for (size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '\\')
      ++i;
    else if (!in_class && wanted.find(pattern[i]) != kNone)
      return i;
    else
      in_class = in_class ? pattern[i] != ']' : pattern[i] == '[';
  }
  return kNone;
}

// The offsets of the brace at `open`, its commas and its closing brace. Empty if it is not closed.
std::vector<size_t> brace_delimiters(std::string_view pattern, size_t open, bool nests) {
  std::vector<size_t> out = {open};
  int depth = 1;
  for (size_t i = open + 1; i < pattern.size(); ++i) {
    const char c = pattern[i];
    if (depth == 1 && (c == ',' || c == '}')) out.push_back(i);
    if (c == '}' && --depth == 0) return out;
    if (c == '{' && nests) ++depth;
    if (c == '\\') ++i;
  }
  return {};
}

// Nothing if a brace is not closed, or there are too many.
std::optional<std::vector<std::string>> expand_braces(std::string_view pattern, GlobRules rules) {
  std::vector<std::string> out;
  std::vector<std::string> pending = {std::string(pattern)};
  size_t bytes = 0;
  while (!pending.empty()) {
    std::string text = std::move(pending.back());
    pending.pop_back();
    const size_t open = find_special(text, "{");
    if (open == kNone) {
      out.push_back(std::move(text));
      continue;
    }
    const std::vector<size_t> at = brace_delimiters(text, open, rules != GlobRules::Terraform);
    if (at.empty()) return std::nullopt;
    for (size_t i = 1; i < at.size(); ++i) {
      const size_t length = at[i] - at[i - 1] - 1;
      if (rules == GlobRules::OpenTofu && length == 0 && i + 1 == at.size()) break;
      std::string& one = pending.emplace_back(text, 0, open);
      if (rules != GlobRules::Plain) one += kBraces;
      bytes += one.append(text, at[i - 1] + 1, length).append(text, at.back() + 1).size();
      if (bytes > kMaxExpandedBytes || out.size() + pending.size() > kMaxAlternatives) return std::nullopt;
    }
  }
  return out;
}

bool consume(std::string_view& text, char c) {
  if (!text.starts_with(c)) return false;
  text.remove_prefix(1);
  return true;
}

// A character, which may be escaped.
std::optional<int32_t> take_character(std::string_view& text) {
  consume(text, '\\');
  if (text.empty()) return std::nullopt;
  const CodePoint c = decode_utf8(text, 0);
  text.remove_prefix(c.length);
  return c.value;
}

// After the `[`.
std::optional<GlobToken> take_class(std::string_view& text, GlobRules rules) {
  const bool is_terraform = rules == GlobRules::Terraform;
  GlobToken token;
  token.negated = consume(text, '^') || (!is_terraform && consume(text, '!'));
  const auto bound = [&] { return is_terraform && text.starts_with('-') ? std::nullopt : take_character(text); };
  while (!consume(text, ']')) {
    const std::optional<int32_t> low = bound();
    const std::optional<int32_t> high = !text.starts_with("-]") && consume(text, '-') ? bound() : low;
    if (!low || !high) return std::nullopt;
    token.ranges.emplace_back(*low, rules == GlobRules::OpenTofu ? std::max(*low, *high) : *high);
  }
  if (token.ranges.empty() && !(is_terraform && token.negated)) return std::nullopt;
  return token;
}

std::optional<Tokens> parse_tokens(std::string_view text, GlobRules rules) {
  Tokens tokens;
  while (!text.empty()) {
    if (text.starts_with('*')) {
      const size_t stars = std::min(text.find_first_not_of('*'), text.size());
      text.remove_prefix(stars);
      if (stars > 2 && rules != GlobRules::Plain) tokens.push_back({GlobToken::Kind::NotAtEnd});
      // A second star is not redundant under Terraform's rules: it starts with a new stride.
      tokens.insert(tokens.end(), std::min<size_t>(stars, 2), {GlobToken::Kind::AnyRun});
    } else if (consume(text, kBraces)) {
      tokens.push_back({GlobToken::Kind::NotAtEnd});
    } else if (consume(text, '?')) {
      tokens.push_back({.negated = true});
    } else if (consume(text, '[')) {
      std::optional<GlobToken> token = take_class(text, rules);
      if (!token) return std::nullopt;
      tokens.push_back(std::move(*token));
    } else {
      const std::optional<int32_t> c = take_character(text);
      if (!c) return std::nullopt;
      tokens.push_back({.ranges = {{*c, *c}}});
    }
  }
  return tokens;
}

GlobSegment parse_segment(std::string_view text, GlobRules rules) {
  if (text == "**") return {GlobSegment::Kind::AnyDepth};
  if (text.find_first_of("*?[{\\") == kNone) return {GlobSegment::Kind::Literal, std::string(text)};
  const std::optional<std::vector<std::string>> expanded = expand_braces(text, rules);
  if (!expanded) return {};
  GlobSegment segment{GlobSegment::Kind::Wildcard};
  for (const std::string& one : *expanded) {
    std::optional<Tokens> tokens = parse_tokens(one, rules);
    if (!tokens) return {};
    segment.alternatives.push_back(std::move(*tokens));
  }
  return segment;
}

// Before the first wildcard and in braces, OpenTofu keeps a backslash that escapes an ordinary character.
GlobSegment opentofu_literal(std::string_view text) {
  GlobSegment segment{GlobSegment::Kind::Literal};
  for (size_t i = 0; i < text.size(); ++i)
    if (text[i] != '\\' || text.substr(i + 1, 1).find_first_of("*?[]{}") == kNone) segment.literal += text[i];
  return segment;
}

GlobPath parse_path(std::string_view pattern, GlobRules rules) {
  GlobPath path;
  bool is_leading = rules == GlobRules::OpenTofu;
  for (const std::string_view part : split(pattern)) {
    std::string text(part);
    const bool had_braces = std::erase(text, kBraces) > 0;
    const bool repeats = text == "**" && !path.empty() && path.back().kind == GlobSegment::Kind::AnyDepth;
    GlobSegment segment = parse_segment(repeats && rules == GlobRules::Terraform ? "*" : text, rules);
    const bool is_literal = (is_leading || had_braces) && segment.kind != GlobSegment::Kind::Malformed &&
                            find_special(text, "*?[") == kNone;
    path.push_back(is_literal ? opentofu_literal(text) : std::move(segment));
    is_leading = is_literal && !had_braces;
  }
  return path;
}

// Marks the offsets of `name` at which `token` can end if it starts at `at`.
void advance(const GlobToken& token, std::string_view name, size_t at, GlobRules rules, std::string& ends) {
  if (token.kind == GlobToken::Kind::AnyRun) ends[name.size()] = 1;
  if (at == name.size()) return;
  const CodePoint c = decode_utf8(name, at);
  switch (token.kind) {
    case GlobToken::Kind::NotAtEnd:
      ends[at] = 1;
      return;
    case GlobToken::Kind::Class: {
      const auto has = [&](const auto& range) { return range.first <= c.value && c.value <= range.second; };
      if (std::ranges::any_of(token.ranges, has) != token.negated) ends[at + c.length] = 1;
      return;
    }
    case GlobToken::Kind::AnyRun:
      // Terraform's star advances by the width of its first character, whatever follows.
      for (; at < name.size(); at += rules == GlobRules::Terraform ? c.length : decode_utf8(name, at).length)
        ends[at] = 1;
      return;
  }
}

// Tracks all offsets at once, because backtracking takes exponential time.
bool tokens_match(const Tokens& tokens, std::string_view name, GlobRules rules) {
  std::string starts(name.size() + 1, 0);
  std::string ends;
  starts[0] = 1;
  for (const GlobToken& token : tokens) {
    size_t at = starts.find(1);
    if (at == kNone) return false;
    ends.assign(starts.size(), 0);
    for (; at != kNone; at = starts.find(1, at + 1)) advance(token, name, at, rules, ends);
    starts.swap(ends);
  }
  return starts.back() == 1;
}

bool path_matches(const GlobPath& pattern, const std::vector<std::string_view>& path) {
  // reach[i]: the parts of the pattern so far match the first i parts of the path.
  std::vector<bool> reach(path.size() + 1, false);
  reach[0] = true;
  for (const GlobSegment& segment : pattern) {
    std::vector<bool> next(path.size() + 1, false);
    if (segment.kind == GlobSegment::Kind::AnyDepth) {
      bool on = false;
      for (size_t i = 0; i <= path.size(); ++i) next[i] = on = on || reach[i];
    } else {
      for (size_t i = 0; i < path.size(); ++i) next[i + 1] = reach[i] && segment.matches(path[i], GlobRules::Plain);
    }
    reach = std::move(next);
  }
  return reach[path.size()];
}

}  // namespace

bool GlobSegment::matches(std::string_view name, GlobRules rules) const {
  if (kind == Kind::Literal) return name == literal;
  return kind == Kind::AnyDepth ||
         std::ranges::any_of(alternatives, [&](const Tokens& tokens) { return tokens_match(tokens, name, rules); });
}

std::optional<std::vector<GlobPath>> parse_glob(std::string_view pattern, GlobRules rules) {
  if (pattern.size() > kMaxPatternBytes) return std::nullopt;
  const std::optional<std::vector<std::string>> expanded =
      rules == GlobRules::Terraform ? std::vector{std::string(pattern)} : expand_braces(pattern, rules);
  if (!expanded) return std::nullopt;
  std::vector<GlobPath> out;
  for (const std::string& one : *expanded) {
    if (rules == GlobRules::OpenTofu && find_special(one, "}") != kNone) return std::nullopt;
    for (const GlobSegment& segment : out.emplace_back(parse_path(one, rules)))
      if (segment.kind == GlobSegment::Kind::Malformed && rules != GlobRules::Terraform) return std::nullopt;
  }
  return out;
}

bool has_slash_in_braces(std::string_view pattern) {
  const auto is_closed = [](std::string_view text) { return expand_braces(text, GlobRules::Plain).has_value(); };
  return pattern.size() <= kMaxPatternBytes && is_closed(pattern) && !std::ranges::all_of(split(pattern), is_closed);
}

GlobMatch glob_match(std::string_view pattern, std::string_view path) {
  const std::optional<std::vector<GlobPath>> alternatives = parse_glob(pattern, GlobRules::Plain);
  if (!alternatives) return GlobMatch::Malformed;
  const std::vector<std::string_view> parts = split(path);
  const auto matches = [&](const GlobPath& one) { return path_matches(one, parts); };
  return std::ranges::any_of(*alternatives, matches) ? GlobMatch::Yes : GlobMatch::No;
}

}  // namespace pravo::functions
