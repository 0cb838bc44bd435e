// A flag that may be true, false or not given.
#pragma once

#include <optional>
#include <string>

#include <CLI/CLI.hpp>

namespace pravo::cli {

// Bound to an optional, CLI11 would count the flag, and so set it to false at once. A flag function aborts on a value
// that is no truth value.
inline CLI::Option* add_optional_flag(CLI::App& command, const std::string& name, std::optional<bool>& choice,
                                      const std::string& help) {
  return command.add_flag(name, help)->each([&choice, name](const std::string& text) {
    if (!CLI::detail::lexical_cast(text, choice.emplace())) throw CLI::ConversionError(name, std::vector{text});
  });
}

}  // namespace pravo::cli
