// Reads the answers and errors of AWS's XML and JSON APIs.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "runtime/net/web.h"

namespace pravo::remote::aws {

inline Failure permanent(std::string what, std::string argument = {}) {
  return {Failure::Kind::Permanent, std::move(what), std::move(argument)};
}

struct ServiceError {
  std::string code;       // such as `NoSuchKey`; empty if the body is no error of AWS
  std::string message{};  // as the server wrote it, so it may echo the request
  std::string region{};   // of the bucket, if S3 names it
};

ServiceError parse_error(const WebResponse& response);
Failure::Kind failure_kind(int status, std::string_view code);
bool means_expired(std::string_view code);

// Whether `text` is not empty and has only ASCII letters, digits and the characters of `more`.
bool is_word(std::string_view text, std::string_view more);

}  // namespace pravo::remote::aws
