// Help that tells the user to run `init` again. Without the `-backend-config` of the failed command, that would use
// another state, and might overwrite it. The values are not repeated, because they may be secret.
#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>

namespace pravo::driver {

struct InitAdvice {
  bool has_backend_config = false;
  std::string environment{};

  // Each `{}` in `text` becomes the command with the next of `options`.
  template <class... Options>
  std::string help(std::string_view text, const Options&... options) const {
    std::string out = fmt::format(fmt::runtime(text), command(options)...);
    if (has_backend_config) out += "; pass the same `-backend-config` options as now, because they select the state";
    return out;
  }

 private:
  std::string command(std::string_view options) const {
    return fmt::format("`pravoc init {}{}{}`", options, environment.empty() ? "" : " -environment=" + environment,
                       has_backend_config ? " -backend-config=..." : "");
  }
};

}  // namespace pravo::driver
