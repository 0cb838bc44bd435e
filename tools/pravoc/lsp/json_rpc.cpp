#include "tools/pravoc/lsp/json_rpc.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/unicode.h"

namespace pravo::lsp {

namespace {

constexpr size_t kEscapeBytes = 6;

// Whether the text starts with the escape of a code unit in [first, first + 0x400).
bool starts_with_surrogate(llvm::StringRef text, unsigned first) {
  unsigned unit = 0;
  return text.size() >= kEscapeBytes && text.take_front(2) == "\\u" && !text.substr(2, 4).getAsInteger(16, unit) &&
         unit >= first && unit < first + 0x400;
}

std::string with_valid_unicode(std::string_view body) {
  std::string out;
  for (size_t at = 0, size = 0; at < body.size(); at += size) {
    const std::string_view rest = body.substr(at);
    const bool high = starts_with_surrogate(rest, 0xD800);
    if (high && starts_with_surrogate(rest.substr(kEscapeBytes), 0xDC00)) {
      out += rest.substr(0, size = 2 * kEscapeBytes);
    } else if (high || starts_with_surrogate(rest, 0xDC00)) {
      out += kSurrogateSubstitute;
      size = kEscapeBytes;
    } else {
      size = rest.starts_with("\\\\") ? 2 : decode_utf8(body, at).length;
      const bool invalid = size == 1 && static_cast<unsigned char>(rest[0]) >= 0x80;
      out += invalid ? "\\u001a" : rest.substr(0, size);
    }
  }
  return out;
}

Message invalid_message(Json id, ErrorCode code, std::string reason) {
  return {.id = std::move(id), .error = {code, std::move(reason)}};
}

// A file name or a source excerpt may not be valid UTF-8.
std::string serialize_message(Json message) {
  message["jsonrpc"] = "2.0";
  return message.dump(-1, ' ', false, Json::error_handler_t::replace);
}

[[noreturn]] void throw_invalid_member(std::string_view path, std::string_view expected) {
  throw RpcError{ErrorCode::InvalidParams, fmt::format("`{}` must be {}", path, expected)};
}

}  // namespace

Message parse_message(std::string_view body) {
  Json json = Json::parse(body, nullptr, false);
  if (json.is_discarded()) json = Json::parse(with_valid_unicode(body), nullptr, false);
  if (json.is_discarded()) return invalid_message({}, ErrorCode::ParseError, "the message is not valid JSON");
  if (!json.is_object()) return invalid_message({}, ErrorCode::InvalidRequest, "the message is not an object");
  const Json& id = member(json, "id");
  if (!id.is_null() && !id.is_number() && !id.is_string())
    return invalid_message({}, ErrorCode::InvalidRequest, "`id` must be a number or a string");
  if (!json.contains("method") && (json.contains("result") || json.contains("error")))
    return {.kind = Message::Kind::Response};
  if (member(json, "jsonrpc") != "2.0")
    return invalid_message(id, ErrorCode::InvalidRequest, "`jsonrpc` must be \"2.0\"");
  if (!member(json, "method").is_string())
    return invalid_message(id, ErrorCode::InvalidRequest, "`method` must be a string");
  return {json.contains("id") ? Message::Kind::Request : Message::Kind::Notification, id, string_member(json, "method"),
          std::move(json["params"])};
}

std::string result_message(const Json& id, Json result) {
  return serialize_message({{"id", id}, {"result", std::move(result)}});
}

std::string error_message(const Json& id, const RpcError& error) {
  return serialize_message(
      {{"id", id}, {"error", {{"code", static_cast<int>(error.code)}, {"message", error.message}}}});
}

std::string notification_message(std::string_view method, Json params) {
  return serialize_message({{"method", method}, {"params", std::move(params)}});
}

std::string request_message(const Json& id, std::string_view method, Json params) {
  Json message{{"id", id}, {"method", method}};
  if (!params.is_null()) message["params"] = std::move(params);
  return serialize_message(std::move(message));
}

const Json& member(const Json& value, std::string_view path) {
  static const Json kAbsent;
  const size_t dot = path.find('.');
  const auto found = value.find(std::string(path.substr(0, dot)));
  if (found == value.end()) return kAbsent;
  return dot == std::string_view::npos ? *found : member(*found, path.substr(dot + 1));
}

const std::string& string_member(const Json& value, std::string_view path) {
  const Json& found = member(value, path);
  if (!found.is_string()) throw_invalid_member(path, "a string");
  return found.get_ref<const std::string&>();
}

const Json& array_member(const Json& value, std::string_view path) {
  const Json& found = member(value, path);
  if (!found.is_array()) throw_invalid_member(path, "an array");
  return found;
}

uint32_t unsigned_member(const Json& value, std::string_view path) {
  const Json& found = member(value, path);
  if (!found.is_number() || found.get<double>() < 0) throw_invalid_member(path, "a number that is not negative");
  // Clients write the end of a line as the largest number that they have.
  return static_cast<uint32_t>(std::min<double>(found.get<double>(), std::numeric_limits<uint32_t>::max()));
}

}  // namespace pravo::lsp
