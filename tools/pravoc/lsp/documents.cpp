#include "tools/pravoc/lsp/documents.h"

#include <algorithm>
#include <utility>

#include "ir/base/text_encoding.h"
#include "tools/pravoc/lsp/uri.h"

namespace pravo::lsp {

namespace {

Position read_position(const Json& position) {
  return {unsigned_member(position, "line"), unsigned_member(position, "character")};
}

editor::Span read_span(const LineIndex& lines, const Json& range) {
  const uint32_t start = lines.offset(read_position(member(range, "start")));
  const uint32_t end = lines.offset(read_position(member(range, "end")));
  return {std::min(start, end), std::max(start, end)};
}

Json read_version(const Json& params) {
  const Json& version = member(params, "textDocument.version");
  return version.is_number_integer() ? version : Json();
}

}  // namespace

std::string document_name(const std::string& uri) {
  if (is_file_name(uri) || uri.empty()) throw RpcError{ErrorCode::InvalidParams, "a URI must start with a scheme"};
  return path_of_uri(uri).value_or(uri);
}

std::string Documents::open(const Json& params) {
  const std::string& uri = string_member(params, "textDocument.uri");
  const std::string& text = string_member(params, "textDocument.text");
  const Json& language = member(params, "textDocument.languageId");
  std::string name = document_name(uri);
  open_[name] = {uri, language.is_string() ? language.get<std::string>() : std::string(), read_version(params),
                 std::make_shared<const std::string>(text)};
  if (is_file_name(name)) workspace_.open(name, text);
  return name;
}

std::string Documents::change(const Json& params) {
  std::string name = document_name(string_member(params, "textDocument.uri"));
  const auto found = open_.find(name);
  if (found == open_.end()) throw RpcError{ErrorCode::InvalidParams, "the document is not open"};
  std::string text = *found->second.text;
  for (const Json& change : array_member(params, "contentChanges")) {
    const Json& range = member(change, "range");
    const editor::Span span = range.is_null() ? editor::Span{0, static_cast<uint32_t>(text.size())}
                                              : read_span(LineIndex(text, client_.encoding), range);
    text.replace(span.begin, span.end - span.begin, string_member(change, "text"));
  }
  found->second.version = read_version(params);
  found->second.text = std::make_shared<const std::string>(text);
  if (is_file_name(name)) workspace_.change(name, std::move(text));
  return name;
}

std::string Documents::close(const Json& params) {
  std::string name = document_name(string_member(params, "textDocument.uri"));
  if (open_.erase(name) > 0 && is_file_name(name)) workspace_.close(name);
  return name;
}

const Document* Documents::find(const std::string& name) const {
  const auto found = open_.find(name);
  return found != open_.end() ? &found->second : nullptr;
}

const Locator::File& Locator::file(const std::string& name) {
  if (const auto known = files_.find(name); known != files_.end()) return known->second;
  const Document* document = documents_.find(name);
  std::shared_ptr<const std::string> text = document != nullptr  ? document->text
                                            : is_file_name(name) ? documents_.workspace().text(name)
                                                                 : nullptr;
  if (text == nullptr) text = std::make_shared<const std::string>();
  // An editor drops the byte order mark when it reads a file. One that it has sent is a character like any other.
  const size_t start = document != nullptr ? 0 : text->size() - without_byte_order_mark(*text).size();
  LineIndex lines(*text, documents_.client().encoding, static_cast<uint32_t>(start));
  return files_.emplace(name, File{std::move(text), std::move(lines)}).first->second;
}

std::string Locator::uri(const std::string& name) const {
  if (const Document* document = documents_.find(name)) return document->uri;
  return is_file_name(name) ? uri_of_path(name) : name;
}

uint32_t Locator::offset(const std::string& name, const Json& position) {
  return file(name).lines.offset(read_position(position));
}

editor::Span Locator::span(const std::string& name, const Json& range) { return read_span(file(name).lines, range); }

Json Locator::position(const std::string& name, uint32_t offset) {
  const Position at = file(name).lines.position(offset);
  return {{"line", at.line}, {"character", at.character}};
}

Json Locator::range(const std::string& name, editor::Span span) {
  return {{"start", position(name, span.begin)}, {"end", position(name, span.end)}};
}

Json Locator::location(const editor::Location& location) {
  return {{"uri", uri(location.path)}, {"range", range(location.path, location.span)}};
}

Json Locator::text_edit(const editor::TextEdit& edit) {
  return {{"range", range(edit.location.path, edit.location.span)}, {"newText", edit.replacement}};
}

Json Locator::workspace_edit(std::span<const editor::TextEdit> edits) {
  std::map<std::string, Json> by_file;
  for (const editor::TextEdit& edit : edits) by_file[edit.location.path].push_back(text_edit(edit));
  const bool versioned = documents_.client().versioned_edits;
  Json changes = versioned ? Json::array() : Json::object();
  for (auto& [name, list] : by_file) {
    const Document* document = documents_.find(name);
    if (versioned)
      changes.push_back({{"textDocument", {{"uri", uri(name)}, {"version", document ? document->version : Json()}}},
                         {"edits", std::move(list)}});
    else
      changes[uri(name)] = std::move(list);
  }
  return {{versioned ? "documentChanges" : "changes", std::move(changes)}};
}

}  // namespace pravo::lsp
