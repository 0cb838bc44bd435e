#include "frontend/cue/policy/marker.h"

#include <algorithm>
#include <string>

#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::cue {

namespace {

std::string take_lower_case_word(llvm::StringRef& text) {
  text = text.drop_until(llvm::isAlpha);
  const llvm::StringRef word = text.take_while(llvm::isAlpha);
  text = text.drop_front(word.size());
  return word.lower();
}

bool resembles_program(std::string_view word) { return !closest_name(word, {"pravo", "pravoc"}).empty(); }
bool resembles_policy(std::string_view word) { return !closest_name(word, {"policy", "policies"}).empty(); }

// `text` starts at a line or at an `@`. Other tools have attributes such as `@proto(a)` and `@policy(a)`.
bool starts_like_marker(llvm::StringRef text) {
  const bool is_attribute = std::string_view(text).starts_with('@');
  const std::string first = take_lower_case_word(text);
  const bool has_body = std::string_view(text).starts_with('(');
  const std::string second = take_lower_case_word(text);
  if (resembles_program(first) && resembles_policy(second)) return true;
  if (first.starts_with("pravo")) return is_attribute && (has_body || second.empty());
  return is_attribute && resembles_policy(first) && (second.empty() || resembles_program(second));
}

PolicyMarker marker_in_line(llvm::StringRef line) {
  std::string compact = line.str();
  std::erase_if(compact, llvm::isSpace);
  if (compact.find("@pravo(policy") != std::string::npos) return PolicyMarker::Present;
  for (size_t at = 0; at != llvm::StringRef::npos; at = line.find('@', at + 1))
    if (starts_like_marker(line.substr(at))) return PolicyMarker::Misspelt;
  return line.contains("resource_changes") || line.contains("planned_values") || line.contains("output_changes")
             ? PolicyMarker::Forgotten
             : PolicyMarker::Absent;
}

}  // namespace

PolicyMarker find_policy_marker(std::string_view text) {
  // Wide encodings have zero bytes between the letters.
  std::string plain(text);
  std::erase(plain, '\0');
  std::ranges::replace_if(
      plain, [](char c) { return c == '\r'; }, '\n');
  llvm::SmallVector<llvm::StringRef> lines;
  llvm::StringRef(plain).split(lines, '\n');
  PolicyMarker found = PolicyMarker::Absent;
  for (const llvm::StringRef line : lines) found = std::max(found, marker_in_line(line.split("//").first));
  return found;
}

}  // namespace pravo::cue
