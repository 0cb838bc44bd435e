#include "runtime/cloud/aws/replies.h"

#include <algorithm>
#include <initializer_list>

#include <llvm/ADT/StringExtras.h>

#include "ir/base/trim.h"
#include "runtime/net/xml.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::aws {

namespace {

bool is_one_of(std::string_view code, std::initializer_list<std::string_view> codes) {
  return std::ranges::find(codes, code) != codes.end();
}

ServiceError parse_json_error(const WebResponse& response) {
  const JsonView body(response.body);
  ServiceError error{body["__type"].text(), body["message"].text()};
  if (error.code.empty()) error.code = response.header("x-amzn-errortype");
  if (error.message.empty()) error.message = body["Message"].text();
  // `namespace#Code:address`
  error.code = error.code.substr(0, error.code.find(':'));
  error.code.erase(0, error.code.find('#') + 1);
  return error;
}

ServiceError parse_xml_error(const WebResponse& response) {
  const std::expected<XmlElement, Failure> root = parse_xml(response.body);
  if (!root) return {};
  const XmlElement* error = root->name == "Error" ? &*root : root->child("Error");
  if (error == nullptr) return {};
  return {error->text_of("Code"), error->text_of("Message"), error->text_of("Region")};
}

}  // namespace

ServiceError parse_error(const WebResponse& response) {
  ServiceError error = trim(response.body).starts_with('<') ? parse_xml_error(response) : parse_json_error(response);
  if (error.region.empty()) error.region = response.header("x-amz-bucket-region");
  if (!is_word(error.code, ".")) error.code.clear();
  if (!is_word(error.region, "-")) error.region.clear();
  return error;
}

Failure::Kind failure_kind(int status, std::string_view code) {
  if (status == 412 || is_one_of(code, {"ConditionalRequestConflict", "ConditionalCheckFailedException"}))
    return Failure::Kind::Conflict;
  if (status == 501 || code == "NotImplemented") return Failure::Kind::Permanent;
  if (status == 408 || status == 409 || status == 429 || status >= 500 ||
      is_one_of(code, {"BadDigest", "IDPCommunicationError", "IncompleteBody", "InternalError", "InvalidIdentityToken",
                       "KMS.ThrottlingException", "ProvisionedThroughputExceededException", "RequestLimitExceeded",
                       "RequestTimeout", "ServiceUnavailable", "SlowDown", "Throttling", "ThrottlingException",
                       "TransactionConflictException", "XAmzContentSHA256Mismatch"}))
    return Failure::Kind::Transient;
  if (status == 401 || status == 403 || code.starts_with("AccessDenied")) return Failure::Kind::Denied;
  return Failure::Kind::Permanent;
}

bool means_expired(std::string_view code) {
  return is_one_of(code, {"ExpiredToken", "ExpiredTokenException", "TokenRefreshRequired"});
}

bool is_word(std::string_view text, std::string_view more) {
  return !text.empty() &&
         std::ranges::all_of(text, [&](char c) { return llvm::isAlnum(c) || more.find(c) != std::string_view::npos; });
}

}  // namespace pravo::remote::aws
