#include "tools/pravoc/lsp/formatting.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <llvm/ADT/StringRef.h>

#include "frontend/hcl/format.h"
#include "ir/base/text_encoding.h"
#include "tools/driver/fix/line_diff.h"

namespace pravo::lsp {

namespace {

// Whether a position can name the offset: it splits neither a character nor a CRLF.
bool is_position_boundary(std::string_view text, size_t at) {
  if (at == 0 || at == text.size()) return true;
  return (static_cast<unsigned char>(text[at]) & 0xC0U) != 0x80U && text.substr(at - 1, 2) != "\r\n";
}

// Replaces what lies between the common prefix and the common suffix of a part of the file, which starts at `start`.
editor::TextEdit smallest_edit(const std::string& name, size_t start, std::string_view before, std::string_view after) {
  size_t prefix = std::mismatch(before.begin(), before.end(), after.begin(), after.end()).first - before.begin();
  while (!is_position_boundary(before, prefix)) --prefix;
  before.remove_prefix(prefix);
  after.remove_prefix(prefix);
  size_t suffix = std::mismatch(before.rbegin(), before.rend(), after.rbegin(), after.rend()).first - before.rbegin();
  while (!is_position_boundary(before, before.size() - suffix)) --suffix;
  const auto begin = static_cast<uint32_t>(start + prefix);
  return {{name, {begin, static_cast<uint32_t>(begin + before.size() - suffix)}},
          std::string(after.substr(0, after.size() - suffix))};
}

// One edit for each line keeps the cursor and the editor's marks in place. Formatting rarely adds or removes a line.
std::vector<editor::TextEdit> edits_between(const std::string& name, size_t start, std::string_view before,
                                            std::string_view after) {
  const std::vector<std::string_view> old_lines = driver::lines_with_endings(before);
  const std::vector<std::string_view> new_lines = driver::lines_with_endings(after);
  if (old_lines.size() != new_lines.size()) return {smallest_edit(name, start, before, after)};
  std::vector<editor::TextEdit> edits;
  for (size_t i = 0; i < old_lines.size(); start += old_lines[i++].size())
    if (old_lines[i] != new_lines[i]) edits.push_back(smallest_edit(name, start, old_lines[i], new_lines[i]));
  return edits;
}

}  // namespace

Json format_document(const Json& params, const Documents& documents) {
  const std::string name = document_name(string_member(params, "textDocument.uri"));
  const Document* document = documents.find(name);
  const bool is_untitled_hcl =
      !is_file_name(name) && document != nullptr && document->language.starts_with("terraform");
  if (!hcl::is_formattable(name) && !is_untitled_hcl) return {};
  Locator locator(documents);
  const std::string_view whole = locator.text(name);
  // The editor keeps or drops a byte order mark by its own setting.
  const std::string_view text = without_byte_order_mark(whole);
  const std::optional<std::string> formatted = hcl::format_text(text);
  if (!formatted) return {};
  Json out = Json::array();
  for (const editor::TextEdit& edit : edits_between(name, whole.size() - text.size(), text, *formatted)) {
    // The editor's buffer has something else there, which the edit would overwrite.
    const llvm::StringRef replacement = edit.replacement;
    if (replacement.contains(kSurrogateSubstitute) || replacement.contains(kByteSubstitute)) continue;
    out.push_back(locator.text_edit(edit));
  }
  return out;
}

}  // namespace pravo::lsp
