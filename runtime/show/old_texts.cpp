#include "runtime/show/old_texts.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>
#include <re2/re2.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "ir/base/unicode.h"
#include "passes/analysis/secret_classifier.h"

namespace pravo::runtime {

namespace {

void add_decoded_texts(const Value& value, std::vector<std::string>& out) {
  value.walk([&](std::span<const PathStep>, const Value& part) {
    const std::string text = scalar_text(part);
    const std::string script = decoded_text(text);
    if (!text.empty()) out.push_back(script.find('\n') == std::string::npos ? text : script);
    return true;
  });
}

// What the text has in place of each kWithheldText. False if the two do not fit.
bool add_outlined_secrets(llvm::StringRef text, llvm::StringRef outline, std::vector<std::string>& out) {
  llvm::SmallVector<llvm::StringRef> pieces;
  outline.split(pieces, kWithheldText);
  if (!text.consume_front(pieces.front()) || !text.consume_back(pieces.back())) return false;
  for (size_t i = 1; i + 1 < pieces.size(); ++i) {
    if (pieces[i].empty() || text.count(pieces[i]) != 1) return false;
    out.push_back(text.split(pieces[i]).first.str());
    text = text.split(pieces[i]).second;
  }
  out.push_back(text.str());
  return true;
}

}  // namespace

std::string decoded_text(std::string_view text) {
  constexpr size_t kShortest = 16;
  const std::optional<Str> decoded = text.size() < kShortest ? std::nullopt : decode_base64(text);
  return std::string(decoded && is_valid_utf8(*decoded) ? decoded->view() : "");
}

bool loses_only_plain_words(std::string_view text, const TextSet& kept, bool is_near_secret) {
  constexpr size_t kShortestPassphrase = 12;
  static const RE2 kPlain(R"([\pL_.*-]+|[\d.-]+|[A-Z\d_-]{1,11}|[$#!@]+[\pL_]*)");
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(text, words, " \t\r\"',:;=/?(){}[]");
  return std::ranges::all_of(words, [&](llvm::StringRef word) {
    return passes::is_identifier_text(word) ||
           (RE2::FullMatch({word.data(), word.size()}, kPlain) &&
            (!is_near_secret || word.size() < kShortestPassphrase)) ||
           std::ranges::any_of(kept, [&](llvm::StringRef one) { return one.contains(word); });
  });
}

bool is_edit_of_any(std::string_view text, const TextSet& others) {
  constexpr size_t kMostEdited = 3;
  return text.size() >= 2 * kMostEdited && std::ranges::any_of(others, [&](std::string_view other) {
           // `admin123` is no edit of the user name beside it.
           if (other.size() != text.size()) return false;
           const auto start = static_cast<size_t>(std::ranges::mismatch(text, other).in1 - text.begin());
           return start + kMostEdited >= text.size() || other.ends_with(text.substr(start + kMostEdited));
         });
}

bool is_free_text(std::string_view text) {
  constexpr size_t kLongestWord = 40;
  return (text.size() > kLongestWord || text.find_first_of(" \t\n=:") != std::string_view::npos) &&
         !passes::is_identifier_text(text);
}

std::vector<std::string> unrotated_secrets(const Value& before, const Value& after, const SecretFlow& flow,
                                           const TextSet& given) {
  if (!after.is_wholly_known()) return {};
  std::vector<std::string> olds;
  std::vector<std::string> news;
  add_decoded_texts(before, olds);
  add_decoded_texts(after, news);
  std::vector<std::string> out;
  for (const std::string& text : news) {
    if (const auto outline = flow.outlines.find(text); outline != flow.outlines.end()) {
      if (!add_outlined_secrets(text, outline->second, out)) return {};
    } else if (flow.secrets.contains(text) || !given.contains(text)) {
      out.push_back(text);
    }
  }
  const auto is_kept = [&](const std::string& secret) {
    constexpr size_t kShortest = 6;  // a shorter one is there by chance
    return secret.size() >= kShortest &&
           std::ranges::any_of(olds, [&](llvm::StringRef old) { return old.contains(secret); });
  };
  if (!std::ranges::all_of(out, is_kept)) return {};
  std::ranges::sort(out, std::greater<>(), &std::string::size);
  return out;
}

}  // namespace pravo::runtime
