// JSON-RPC 2.0 messages. No error message quotes its input, which may hold secrets.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace pravo::lsp {

using Json = nlohmann::json;

enum class ErrorCode : int {
  ParseError = -32700,
  InvalidRequest = -32600,
  MethodNotFound = -32601,
  InvalidParams = -32602,
  InternalError = -32603,
  ServerNotInitialized = -32002,
  RequestCancelled = -32800,
  ContentModified = -32801,
  RequestFailed = -32803,
};

// Handlers throw it to answer a request with an error.
struct RpcError {
  ErrorCode code = ErrorCode::InternalError;
  std::string message;
};

struct Message {
  enum class Kind : uint8_t { Request, Notification, Response, Invalid };
  Kind kind = Kind::Invalid;
  Json id{};  // a number, a string or null
  std::string method{};
  Json params{};
  RpcError error{};  // why it is invalid
};

// Editors send what is not Unicode as it is. Dropping such a message would lose an edit, so each unpaired surrogate
// and each invalid byte becomes one of these, which takes as many positions.
inline constexpr std::string_view kSurrogateSubstitute = "\xEF\xBF\xBD";
inline constexpr std::string_view kByteSubstitute = "\x1A";

Message parse_message(std::string_view body);

std::string result_message(const Json& id, Json result);
std::string error_message(const Json& id, const RpcError& error);
std::string notification_message(std::string_view method, Json params);
std::string request_message(const Json& id, std::string_view method, Json params);

// The member at a path such as `textDocument.uri`; null if there is none.
const Json& member(const Json& value, std::string_view path);
// These throw InvalidParams.
const std::string& string_member(const Json& value, std::string_view path);
const Json& array_member(const Json& value, std::string_view path);
uint32_t unsigned_member(const Json& value, std::string_view path);

}  // namespace pravo::lsp
