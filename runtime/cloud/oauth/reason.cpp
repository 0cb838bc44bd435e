#include "runtime/cloud/oauth/reason.h"

#include <llvm/ADT/StringExtras.h>

#include "ir/base/encoding.h"
#include "ir/base/url_text.h"
#include "runtime/redact/secret_filter.h"
#include "runtime/support/json_view.h"
#include "runtime/support/visible.h"

namespace pravo::remote::oauth {

namespace {

std::vector<Str> request_secrets(const WebRequest& request) {
  std::vector<Str> out;
  for (const auto& [name, value] : request.headers) {
    if (name != "Content-Type" && name != "X-Goog-User-Project") out.emplace_back(value);
    if (value.starts_with("Bearer ")) out.emplace_back(value.substr(value.find(' ') + 1));
    if (value.starts_with("Basic ")) out.push_back(decode_base64(value.substr(value.find(' ') + 1)).value_or(Str()));
    if (value != "application/x-www-form-urlencoded") continue;
    for (const llvm::StringRef field : llvm::split(request.body, '&'))
      if (const std::string_view key = field.split('=').first;
          key.ends_with("token") || key.ends_with("secret") || key.ends_with("assertion"))
        out.emplace_back(percent_decode(field.split('=').second));
  }
  return out;
}

}  // namespace

std::string quotable_reason(std::string text, const WebRequest& request) {
  constexpr size_t kLongest = 1000;
  text.resize(std::min(text.find_first_of("\r\n"), text.size()));
  if (text.size() > kLongest || text.find('{') != std::string::npos || text.starts_with('<')) return "";
  runtime::SecretFilter secrets(runtime::kCredentials);
  secrets.add(request_secrets(request));
  secrets.hide(text, "***");
  return runtime::visible_line(text);
}

std::string server_reason(const WebRequest& request, const WebResponse& response) {
  if (response.status < 400 || response.status >= 500) return "";
  const JsonView reply(response.body);
  // The error of a download is plain text.
  if (!reply.is_object()) return request.method == "GET" ? quotable_reason(response.body, request) : "";
  return quotable_reason((reply["error"].is_object() ? reply["error"]["message"] : reply["error_description"]).text(),
                         request);
}

}  // namespace pravo::remote::oauth
