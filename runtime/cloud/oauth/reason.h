// Quotes a server's reason for an error, which may echo a credential of the request.
#pragma once

#include <string>

#include "runtime/net/web.h"

namespace pravo::remote::oauth {

// The first line of `text`, without the credentials in the request's headers and form. Empty if it seems to echo a
// document.
std::string quotable_reason(std::string text, const WebRequest& request);
// That of an error of OAuth, Google or Azure.
std::string server_reason(const WebRequest& request, const WebResponse& response);

}  // namespace pravo::remote::oauth
