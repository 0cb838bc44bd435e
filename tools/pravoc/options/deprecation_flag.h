// OpenTofu's `-deprecation=module:all|local|none`.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "ir/program/deprecation_scope.h"

namespace pravo::cli {

// `scope` must live as long as the parser.
inline CLI::Option* add_deprecation_flag(CLI::App& command, DeprecationScope& scope) {
  auto set_scope = [&scope](const std::string& text) {
    if (text == "module:all")
      scope = DeprecationScope::All;
    else if (text == "module:local")
      scope = DeprecationScope::Local;
    else if (text == "module:none")
      scope = DeprecationScope::None;
    else
      throw CLI::ValidationError("-deprecation must be module:all, module:local or module:none");
  };
  return command
      .add_option_function<std::string>(
          "--deprecation", set_scope,
          "Modules whose deprecated variables and outputs are reported (default: module:all)")
      ->type_name("SCOPE:{module:all,module:local,module:none}");
}

}  // namespace pravo::cli
