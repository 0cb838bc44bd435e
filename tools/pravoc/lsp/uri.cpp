#include "tools/pravoc/lsp/uri.h"

#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"

namespace pravo::lsp {

std::optional<std::string> path_of_uri(std::string_view uri) {
  llvm::StringRef rest = uri;
  if (!rest.consume_front_insensitive("file:")) return std::nullopt;
  if (rest.consume_front("//")) rest.consume_front_insensitive("localhost");
  if (rest.take_front() != "/") return std::nullopt;
  std::string decoded;
  for (size_t i = 0; i < rest.size(); ++i) {
    const bool escape =
        rest[i] == '%' && i + 2 < rest.size() && hex_digit(rest[i + 1]) >= 0 && hex_digit(rest[i + 2]) >= 0;
    decoded += escape ? static_cast<char>(hex_digit(rest[i + 1]) * 16 + hex_digit(rest[i + 2])) : rest[i];
    if (escape) i += 2;
  }
  if (decoded.find('\0') != std::string::npos) return std::nullopt;
  std::string path = std::filesystem::path(decoded).lexically_normal().string();
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  return path;
}

std::string uri_of_path(std::string_view path) {
  std::string uri = "file://";
  for (const char c : path) {
    if (llvm::isAlnum(c) || llvm::StringRef("/-._~").contains(c))
      uri += c;
    else
      uri += fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return uri;
}

}  // namespace pravo::lsp
