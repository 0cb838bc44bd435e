#include "runtime/redact/secret_copies.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>

#include "ir/base/secret_literals.h"
#include "ir/base/trim.h"
#include "ir/value/json_codec.h"
#include "runtime/redact/public_words.h"
#include "runtime/redact/readings.h"

namespace pravo::runtime {

namespace {

// Shorter texts stand in many places that have nothing to do with each other, unless they are a word of their own
// there, with letters and digits.
constexpr size_t kShortestCopy = 8;
constexpr size_t kShortestWord = 5;
constexpr size_t kShortestPlainLine = 16;
constexpr std::string_view kLayout = " \t\r\n";

bool is_telling_word(std::string_view text) {
  return text.size() >= kShortestWord && std::any_of(text.begin(), text.end(), llvm::isAlpha) &&
         std::any_of(text.begin(), text.end(), llvm::isDigit);
}

// Unrelated scripts and keys have lines in common, such as `set -e` and `-----BEGIN CERTIFICATE-----`.
bool is_telling_line(std::string_view line) {
  return looks_secret("", line) ||
         (line.size() >= kShortestPlainLine && line.find_first_of(kLayout) == std::string_view::npos);
}

std::string without_layout(std::string_view text) {
  std::string out(text);
  std::erase_if(out, [](char c) { return kLayout.find(c) != std::string_view::npos; });
  return out;
}

// Whether [at, at + length) is a word, or several, of a text.
bool stands_alone(std::string_view text, size_t at, size_t length) {
  auto is_part = [&](size_t i) { return i < text.size() && (llvm::isAlpha(text[i]) || llvm::isDigit(text[i])); };
  return (at == 0 || !is_part(at - 1)) && !is_part(at + length);
}

}  // namespace

void SecretCopies::add(const Value& value, const std::string& where) {
  value.walk([&](std::span<const PathStep>, const Value& part) {
    std::string text;
    if (part.kind() == ValueKind::String) text = part.as_string();
    if (part.kind() == ValueKind::Number) text = part.as_number().to_string();
    if ((text.size() < kShortestCopy && !is_telling_word(text)) || is_common_word(text)) return true;
    if (text.starts_with('{') || text.starts_with('['))
      if (Result<Value> json = decode_json(text); json.ok()) add(*json, where);
    if (text.find_first_of(kLayout) != std::string::npos) add_parts(text, where);
    insert(std::move(text), where);
    return true;
  });
}

// What is left of a text after `trimspace`, `indent`, `yamlencode` or `split`.
void SecretCopies::add_parts(std::string_view text, const std::string& where) {
  std::string dense = without_layout(text);
  if ((dense.size() >= kShortestCopy || is_telling_word(dense)) && !is_common_word(dense)) {
    ignore_layout_ = true;
    insert(std::move(dense), where);
  }
  for (size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find_first_of("\r\n", begin), text.size());
    const std::string_view line = trim(text.substr(begin, end - begin));
    if (is_telling_line(line)) insert(std::string(line), where);
  }
}

void SecretCopies::insert(std::string text, const std::string& where) {
  const auto [entry, is_new] = texts_.try_emplace(std::move(text), where);
  const std::string_view kept = entry->first;
  const bool is_word = kept.size() < kShortestCopy;
  if (is_new) (is_word ? words_ : starts_).emplace(kept.substr(0, is_word ? kShortestWord : kShortestCopy), &*entry);
}

const std::string* SecretCopies::find(std::string_view text) const {
  const size_t shortest = words_.empty() ? kShortestCopy : kShortestWord;
  const std::string* found = nullptr;
  if (!empty() && text.size() >= shortest)
    for_each_reading(text, shortest, [&](const Reading& reading) {
      if (found == nullptr) found = secret_in(reading.text);
    });
  return found;
}

const std::string* SecretCopies::secret_in(std::string_view text) const {
  const std::string* found = exact_secret_in(text);
  if (found != nullptr || !ignore_layout_ || text.find_first_of(kLayout) == std::string_view::npos) return found;
  return exact_secret_in(without_layout(text));
}

const std::string* SecretCopies::exact_secret_in(std::string_view text) const {
  for (size_t i = 0; i + kShortestWord <= text.size(); ++i) {
    auto [first, last] = starts_.equal_range(text.substr(i, kShortestCopy));
    for (; first != last; ++first)
      if (text.substr(i).starts_with(first->second->first)) return &first->second->second;
    auto [word, end] = words_.equal_range(text.substr(i, kShortestWord));
    for (; word != end; ++word) {
      const std::string& secret = word->second->first;
      if (text.substr(i).starts_with(secret) && stands_alone(text, i, secret.size())) return &word->second->second;
    }
  }
  return nullptr;
}

}  // namespace pravo::runtime
