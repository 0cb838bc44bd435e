// Asks the program of a `credentials_helper` block for a host's token.
#pragma once

#include <string>

#include "runtime/install/settings.h"

namespace pravo::install {

struct HostCredentials {
  std::string token;    // empty: there is none
  std::string problem;  // why the helper could not be asked; empty: it has answered
};

HostCredentials ask_credentials_helper(const Settings& settings, const std::string& host);

}  // namespace pravo::install
