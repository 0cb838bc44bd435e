#include "runtime/redact/public_words.h"

#include <algorithm>
#include <string>

#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringSet.h>

#include "ir/base/secret_literals.h"
#include "ir/base/secret_names.h"

namespace pravo::runtime {

namespace {

// What messages are made of, each between two spaces.
constexpr std::string_view kCommonWords =
    " a access account address after all already an and any api are argument arguments at attribute attributes be "
    "because been before block body but by call can cannot change client code config configuration connect connection "
    "content could create created credentials data database default delete denied description does element error "
    "errors "
    "exist exists expected failed field fields file for format found from function get group has have host id if in "
    "instance invalid is it json key keys length level line list login map may message missing must name names no not "
    "null number object of on one only or parameter parameters password path permission please policy port private "
    "process provider public read refused region request required requires resource response role root script secret "
    "secrets server service set should size state status string such supported than that the this timeout to token too "
    "type unable unexpected unknown unsupported update url user username value values version was when where which "
    "while "
    "will with write wrong you ";

// No word and no phrase of common words is longer.
constexpr size_t kLongestWords = 32;

// The letters and digits around the one at `at`. The search ends once they are too many for a word.
SecretMatch word_around(std::string_view text, size_t at) {
  SecretMatch word{at, at};
  while (word.begin > 0 && at - word.begin <= kLongestWords && llvm::isAlnum(text[word.begin - 1])) --word.begin;
  while (word.end < text.size() && word.end - at <= kLongestWords && llvm::isAlnum(text[word.end])) ++word.end;
  return word;
}

std::string_view matched_text(std::string_view text, SecretMatch match) {
  return text.substr(match.begin, match.end - match.begin);
}

// `operation` or `UnsupportedOperation`.
bool is_ordinary_word(std::string_view word) {
  const auto is_lower = [&](size_t at) { return at < word.size() && word[at] >= 'a' && word[at] <= 'z'; };
  for (size_t at = 0; at < word.size(); ++at)
    if (!is_lower(at) && !(llvm::isAlpha(word[at]) && is_lower(at + 1) && is_lower(at + 2))) return false;
  return word.size() <= kLongestWords;
}

// A tunnel's address is ephemeral, and shares its start with that of every other local server.
bool is_in_loopback_address(std::string_view text, SecretMatch match) {
  const llvm::StringRef matched = matched_text(text, match);
  constexpr llvm::StringLiteral kLoopback = "127.0.0.1";
  if (!matched.contains(kLoopback)) return false;
  auto [scheme, port] = matched.split(kLoopback);
  // Two ports may start with the same digits.
  const bool is_other_port = port.consume_front(":") && port.ltrim("0123456789").empty() && match.end < text.size() &&
                             llvm::isDigit(text[match.end]);
  return (port.empty() || is_other_port) &&
         (std::string_view("http://").ends_with(scheme) || std::string_view("https://").ends_with(scheme));
}

}  // namespace

bool is_common_word(std::string_view word) {
  static const llvm::StringSet<> kWords = [] {
    llvm::StringSet<> out;
    for (const llvm::StringRef one : llvm::split(kCommonWords, " "))
      if (!one.empty()) out.insert(one);
    return out;
  }();
  return kWords.contains(llvm::StringRef(word).lower());
}

bool is_in_ordinary_words(std::string_view text, SecretMatch match) {
  if (is_in_loopback_address(text, match)) return true;
  constexpr std::string_view kPunctuation = " \n\t\"'`:,.;()[]{}=_-";
  // A whole secret is found in a word by chance only if it is as short as `app`.
  const size_t most_letters = match.may_be_whole ? 4 : 7;
  constexpr size_t kShortestRest = 2;  // one more letter may be an option or an escape, as in `-psesame`
  if (match.end - match.begin > kLongestWords) return false;
  size_t letters = 0;
  for (size_t at = match.begin; at < match.end;) {
    if (!llvm::isAlnum(text[at])) {
      if (match.may_be_whole || kPunctuation.find(text[at++]) == std::string_view::npos) return false;
      continue;
    }
    const SecretMatch place = word_around(text, at);
    const std::string_view word = matched_text(text, place);
    const size_t covered = std::min(place.end, match.end) - at;
    at = place.end;
    if (!match.may_be_whole && is_common_word(word)) continue;
    letters += covered;
    if (letters > most_letters || word.size() < covered + kShortestRest || !is_ordinary_word(word)) return false;
  }
  return true;
}

SecretMatch with_whole_words(std::string_view text, SecretMatch match) {
  for (const size_t at : {match.begin, match.end - 1}) {
    const SecretMatch word = word_around(text, at);
    if (!llvm::isAlnum(text[at]) || !is_ordinary_word(matched_text(text, word))) continue;
    match.begin = std::min(match.begin, word.begin);
    match.end = std::max(match.end, word.end);
  }
  return match;
}

void add_readable_texts(const Value& config, std::vector<Str>& out) {
  config.walk([&](std::span<const PathStep> path, const Value& part) {
    if (any(part.marks()) || (!path.empty() && names_credential(path.back().name.view()))) return false;
    if (part.kind() == ValueKind::String) out.push_back(part.as_str());
    if (part.kind() == ValueKind::Map) out.insert(out.end(), part.keys().all().begin(), part.keys().all().end());
    return true;
  });
}

bool is_in_readable_text(std::string_view text, SecretMatch match, std::span<const Str> readable) {
  llvm::StringRef core = matched_text(text, match);
  // A random text is no coincidence, but a copy that has lost its mark.
  if (match.may_be_whole && looks_secret("", core)) return false;
  // Messages put the same delimiters around a name as a secret URL or document does.
  if (!match.may_be_whole) core = core.trim(" \n\t\"'`/:=,");
  const auto begin = static_cast<size_t>(core.data() - text.data());
  return !core.empty() && std::ranges::any_of(readable, [&](const Str& one) {
    if (one.size() < core.size()) return false;
    const size_t earliest = begin - std::min(begin, one.size() - core.size());
    return text.substr(earliest, begin - earliest + one.size()).find(one.view()) != std::string_view::npos;
  });
}

}  // namespace pravo::runtime
