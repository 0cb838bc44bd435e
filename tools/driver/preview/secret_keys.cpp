#include "tools/driver/preview/secret_keys.h"

#include <string>
#include <string_view>
#include <vector>

#include "ir/value/quoted.h"

namespace pravo::driver {

namespace {

// A match outside a key is a coincidence, and redacting it would give the secret away.
void redact_keys_with(std::string& text, std::string_view escaped_secret) {
  constexpr std::string_view kOpen = "[\"";
  constexpr std::string_view kClose = "\"]";
  for (size_t open = text.find(kOpen); open != std::string::npos; open = text.find(kOpen, open + 1)) {
    const size_t begin = open + kOpen.size();
    size_t end = begin;
    while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2 : 1;
    if (end >= text.size() || text.compare(end, kClose.size(), kClose) != 0) continue;
    if (std::string_view(text).substr(begin, end - begin).find(escaped_secret) != std::string_view::npos)
      text.replace(begin, end - begin, "...");
  }
}

}  // namespace

void redact_secret_keys(Review& review, std::span<const Str> secrets) {
  std::vector<std::string*> texts;
  for (ReviewChange& change : review.changes) {
    texts.insert(texts.end(), {&change.address, &change.attributes});
    for (std::string& reason : change.reasons) texts.push_back(&reason);
  }
  for (ReviewWarning& warning : review.warnings) texts.push_back(&warning.detail);
  for (runtime::PreflightResult& result : review.preflight.checks)
    texts.insert(texts.end(), {&result.address, &result.message});
  for (const Str& secret : secrets) {
    std::string quoted;
    append_quoted(quoted, secret.view());
    for (std::string* text : texts) redact_keys_with(*text, std::string_view(quoted).substr(1, quoted.size() - 2));
  }
}

}  // namespace pravo::driver
