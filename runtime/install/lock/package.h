// What a provider package is: whose it is, and where it lies. Below `.terraform/providers`, in mirrors and in caches a
// package is the directory HOST/NAMESPACE/TYPE/VERSION/OS_ARCH.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace pravo::install {

struct ProviderAddress {
  std::string host;   // "registry.terraform.io"
  std::string space;  // "hashicorp"
  std::string type;   // "aws"

  std::string to_string() const;  // host/namespace/type
  // As users write it: without the default registry.
  std::string short_text() const;
  // Part of the program: nothing is installed for it.
  bool is_builtin() const { return host == "terraform.io"; }
  auto operator<=>(const ProviderAddress&) const = default;
};

// host/namespace/type in full, as the front end and states have it.
std::optional<ProviderAddress> parse_provider_address(std::string_view text);

// "linux_amd64": what this program runs on, as packages name it.
std::string current_platform();

// Where a package lies below `base`.
std::string package_directory(std::string_view base, const ProviderAddress& address, std::string_view version,
                              std::string_view platform);

// The provider's program in a package: the first file whose name starts with `terraform-provider-TYPE` and ends there,
// or goes on with `_` or `.`. Empty where there is none.
std::string find_executable(const std::string& directory, std::string_view type);

}  // namespace pravo::install
