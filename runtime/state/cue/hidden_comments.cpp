#include "runtime/state/cue/hidden_comments.h"

#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kHiddenComment = "\n// hidden: ";

}  // namespace

void append_hidden_comment(std::string& out, const HiddenRecords& records) {
  JsonMembers members;
  for (const auto& [key, record] : records) members.optional_text(key, record);
  if (const std::string text = members.object(); text != "{}")
    out.append(kHiddenComment.substr(1)).append(text) += '\n';
}

HiddenRecords read_hidden_comment(std::string_view file) {
  const size_t start = file.rfind(kHiddenComment);
  if (start == std::string_view::npos) return {};
  JsonReader reader(file.substr(start + kHiddenComment.size()));
  HiddenRecords out;
  read_members(reader, [&](std::string_view key) {
    std::string& record = out[std::string(key)];
    record = read_text(reader);
  });
  return reader.failed() ? HiddenRecords() : out;
}

}  // namespace pravo::runtime
