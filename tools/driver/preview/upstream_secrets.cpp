#include "tools/driver/preview/upstream_secrets.h"

#include <string>
#include <string_view>
#include <vector>

#include "ir/value/quoted.h"
#include "runtime/redact/secret_filter.h"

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

class Redactor {
 public:
  explicit Redactor(std::span<const Str> secrets) : filter_(secrets) {
    for (const Str& secret : secrets) {
      std::string quoted;
      append_quoted(quoted, secret.view());
      escaped_.push_back(quoted.substr(1, quoted.size() - 2));
    }
  }

  void keys(std::string& text) const {
    for (const std::string& secret : escaped_) redact_keys_with(text, secret);
  }

  void message(std::string& text) const {
    keys(text);
    filter_.hide(text);
  }

 private:
  runtime::SecretFilter filter_;
  std::vector<std::string> escaped_;
};

}  // namespace

void redact_upstream_secrets(Review& review, std::span<const Str> secrets) {
  const Redactor redact(secrets);
  for (ReviewChange& change : review.changes) {
    redact.keys(change.address);
    redact.keys(change.attributes);
    for (std::string& reason : change.reasons) redact.keys(reason);
  }
  for (ReviewWarning& warning : review.warnings) redact.message(warning.detail);
  for (runtime::PreflightResult& result : review.preflight.checks) {
    redact.keys(result.address);
    redact.message(result.message);
  }
}

Diagnostics redact_upstream_secrets(const Diagnostics& diags, std::span<const Str> secrets) {
  const Redactor redact(secrets);
  Diagnostics out;
  for (Diagnostic d : diags.all()) {
    redact.keys(d.address);
    redact.message(d.message);
    redact.message(d.help);
    for (DiagnosticNote& note : d.notes) redact.message(note.message);
    for (TraceStep& step : d.trace) redact.message(step.message);
    out.add(std::move(d));
  }
  return out;
}

}  // namespace pravo::driver
