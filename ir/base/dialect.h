// Terraform and OpenTofu read a few texts differently. A run follows Terraform unless its dialect is OpenTofu.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pravo {

enum class Dialect : std::uint8_t { NotChosen, Terraform, OpenTofu };

// The dialect of a directory, and how it was found (docs/reference/opentofu.md).
struct DialectChoice {
  Dialect dialect = Dialect::NotChosen;
  bool is_explicit = false;  // the user has named it, so no evidence is weighed
  std::string reason;        // "the lock file is OpenTofu's"
  std::string doubt;         // evidence for the dialect that is not followed; empty: there is none
  // An earlier release whose pin in `required_version` the user accepts; empty: none.
  std::string accepted_version{};

  bool is_opentofu() const { return dialect == Dialect::OpenTofu; }
};

// The name in flags, settings and saved plans. Empty for `NotChosen`.
constexpr std::string_view dialect_keyword(Dialect dialect) {
  if (dialect == Dialect::NotChosen) return {};
  return dialect == Dialect::OpenTofu ? "opentofu" : "terraform";
}

// The name of the product whose rules apply.
constexpr std::string_view dialect_title(Dialect dialect) {
  return dialect == Dialect::OpenTofu ? "OpenTofu" : "Terraform";
}

constexpr std::optional<Dialect> parse_dialect(std::string_view keyword) {
  if (keyword == "terraform") return Dialect::Terraform;
  if (keyword == "opentofu" || keyword == "tofu") return Dialect::OpenTofu;
  return std::nullopt;
}

// The host of a provider or module source that names none.
constexpr std::string_view default_registry(Dialect dialect) {
  return dialect == Dialect::OpenTofu ? "registry.opentofu.org" : "registry.terraform.io";
}

// Whether an address, `host/namespace/...`, is in the default registry of a dialect.
constexpr bool is_in_registry(std::string_view address, Dialect dialect) {
  return address.substr(0, address.find('/')) == default_registry(dialect);
}

// The same address in the default registry of the other dialect. One with any other host stays as it is.
inline std::string in_other_registry(std::string_view address) {
  std::string out(address);
  if (is_in_registry(address, Dialect::Terraform))
    out.replace(0, address.find('/'), default_registry(Dialect::OpenTofu));
  else if (is_in_registry(address, Dialect::OpenTofu))
    out.replace(0, address.find('/'), default_registry(Dialect::Terraform));
  return out;
}

}  // namespace pravo
