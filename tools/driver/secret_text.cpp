#include "tools/driver/secret_text.h"

#include <algorithm>

#include "tools/driver/compile.h"

namespace pravo::driver {

namespace {

// Shorter texts are words like any other, and nobody's secret.
constexpr size_t kShortestQuoted = 6;

void hide_text(std::string_view text, std::string& message) {
  if (text.size() < kShortestQuoted) return;
  for (size_t at = message.find(text); at != std::string::npos; at = message.find(text, at + 3))
    message.replace(at, text.size(), "...");
}

}  // namespace

const std::vector<SourceRange>& SecretText::secrets(FileId file) {
  auto [at, fresh] = found_.try_emplace(file);
  if (fresh) at->second = secret_literals(sources_, file);
  return at->second;
}

std::string SecretText::shown(FileId file, uint32_t begin, uint32_t end) {
  std::string_view text = sources_.text(file);
  std::string out;
  for (const SourceRange& secret : secrets(file)) {
    if (secret.end <= begin) continue;
    if (secret.begin >= end) break;
    if (secret.begin > begin) out += text.substr(begin, secret.begin - begin);
    out += "...";
    begin = std::min(secret.end, end);
  }
  if (begin < end) out += text.substr(begin, end - begin);
  return out;
}

void SecretText::hide(FileId file, std::string& message) {
  for (const SourceRange& secret : secrets(file)) hide_text(sources_.text(secret), message);
}

std::string SecretText::shown(std::string text) {
  for (uint32_t file = 0; file < sources_.size(); ++file) hide(FileId(file), text);
  return text;
}

Diagnostic SecretText::shown(Diagnostic d) {
  if (!d.range.valid()) return d;
  const FileId file = d.range.file;
  // A syntax error quotes one token, which may be only a part of the secret.
  const auto holds_range = [&](const SourceRange& secret) {
    return secret.begin <= d.range.begin && d.range.end <= secret.end;
  };
  if (std::ranges::any_of(secrets(file), holds_range)) hide_text(sources_.text(d.range), d.message);
  hide(file, d.message);
  hide(file, d.help);
  for (DiagnosticNote& note : d.notes) hide(file, note.message);
  for (TraceStep& step : d.trace) hide(file, step.message);
  for (FixEdit& fix : d.fixes) hide(file, fix.description);
  return d;
}

}  // namespace pravo::driver
