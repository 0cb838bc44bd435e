// The releases of Terraform and OpenTofu whose language pravoc implements, and which it reports as its own.
#pragma once

#include <string_view>

namespace pravo {

inline constexpr std::string_view kTerraformVersion = "1.15.5";
inline constexpr std::string_view kOpenTofuVersion = "1.11.5";

}  // namespace pravo
