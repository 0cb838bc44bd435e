// Keeps a mistyped output path from replacing a file that runs read.
#pragma once

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>

namespace pravo::driver {

// Whether it is the name of a configuration, a variable file or a state.
inline bool has_input_extension(const std::filesystem::path& path) {
  constexpr auto kExtensions =
      std::to_array<std::string_view>({".cue", ".hcl", ".tf", ".tfstate", ".tfvars", ".tofu", ".state"});
  return std::ranges::count(kExtensions, path.extension().native()) > 0;
}

// Whether such a file exists and is not empty. It may also be in JSON, or a backup.
inline bool is_existing_input(const std::filesystem::path& path) {
  std::error_code ignored;
  const std::filesystem::path real = std::filesystem::canonical(path, ignored);
  return std::filesystem::is_regular_file(real, ignored) && !std::filesystem::is_empty(real, ignored) &&
         has_input_extension(real.extension() == ".json" || real.extension() == ".backup" ? real.stem() : real);
}

}  // namespace pravo::driver
