#include "runtime/cloud/aws/sigv4.h"

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/net/web.h"
#include "runtime/support/digest.h"
#include "runtime/support/utc.h"

namespace pravo::remote::aws {

namespace {

std::string with_single_blanks(std::string_view value) {
  std::string out;
  for (const char c : trim(value)) {
    const bool blank = c == ' ' || c == '\t';
    if (!blank || !out.ends_with(' ')) out += blank ? ' ' : c;
  }
  return out;
}

}  // namespace

std::string encode_query(const Fields& fields) {
  Fields escaped;
  for (const auto& [name, value] : fields) escaped.emplace(escape_component(name), escape_component(value));
  std::string out;
  for (const auto& [name, value] : escaped) out += fmt::format("{}{}={}", out.empty() ? "" : "&", name, value);
  return out;
}

void sign(const Signable& request, const Credentials& credentials, Fields& headers) {
  std::string time = runtime::format_utc(std::chrono::system_clock::from_time_t(request.time));
  std::erase_if(time, [](char separator) { return separator == '-' || separator == ':'; });
  const std::string day = time.substr(0, 8);
  const bool is_s3 = request.service == "s3";
  const auto given = headers.find("x-amz-content-sha256");
  const std::string body_hash = given == headers.end() ? runtime::sha256_hex(request.body) : given->second;
  if (is_s3) headers["x-amz-content-sha256"] = body_hash;
  headers["x-amz-date"] = time;
  if (!credentials.token.empty()) headers["x-amz-security-token"] = credentials.token;

  std::string names;
  std::string lines;
  for (const auto& [name, value] : headers) {
    names.append(names.empty() ? "" : ";").append(name);
    lines += fmt::format("{}:{}\n", name, with_single_blanks(value));
  }
  // All services but S3 escape the path a second time.
  const std::string path = is_s3 ? std::string(request.path) : escape_component(request.path, "/");
  const std::string canonical =
      fmt::format("{}\n{}\n{}\n{}\n{}\n{}", request.method, path, request.query, lines, names, body_hash);
  const std::string scope = fmt::format("{}/{}/{}/aws4_request", day, request.region, request.service);
  const std::string text = fmt::format("AWS4-HMAC-SHA256\n{}\n{}\n{}", time, scope, runtime::sha256_hex(canonical));

  std::string key = "AWS4" + credentials.secret_key;
  for (const std::string_view part :
       std::initializer_list<std::string_view>{day, request.region, request.service, "aws4_request"})
    key = runtime::hmac_sha256(key, part);
  headers["authorization"] = fmt::format("AWS4-HMAC-SHA256 Credential={}/{}, SignedHeaders={}, Signature={}",
                                         credentials.access_key, scope, names, to_hex(runtime::hmac_sha256(key, text)));
}

}  // namespace pravo::remote::aws
