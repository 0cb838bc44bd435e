#include "ir/base/url_text.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"

namespace pravo {

std::string percent_encode(std::string_view text, std::string_view keep) {
  std::string out;
  for (const char c : text) {
    if (llvm::isAlnum(c) || llvm::StringRef("-._~").contains(c) || llvm::StringRef(keep).contains(c))
      out += c;
    else
      out += fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return out;
}

std::string percent_decode(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const bool is_escape = text.size() > 2 && text[0] == '%' && hex_digit(text[1]) >= 0 && hex_digit(text[2]) >= 0;
    out += is_escape ? static_cast<char>(hex_digit(text[1]) * 16 + hex_digit(text[2])) : text[0];
    text.remove_prefix(is_escape ? 3 : 1);
  }
  return out;
}

bool is_host(std::string_view text) {
  const auto [name, port] = llvm::StringRef(text).split(':');
  if (text.ends_with(':') || port.size() > 5 || !std::ranges::all_of(port, llvm::isDigit)) return false;
  llvm::SmallVector<llvm::StringRef, 4> labels;
  name.split(labels, '.');
  return std::ranges::all_of(labels, [](llvm::StringRef label) {
    return !label.empty() && label.trim('-') == label &&
           std::ranges::all_of(label, [](char c) { return llvm::isAlnum(c) || c == '-' || !llvm::isASCII(c); });
  });
}

std::string registry_host(std::string_view host) {
  llvm::StringRef name(host);
  name.consume_back(":443");
  return name.lower();
}

std::string without_url_secrets(std::string url) {
  if (size_t at = url.find("://"); at != std::string::npos) {
    const size_t begin = at + 3;
    const size_t end = std::min(url.find_first_of("/ '", begin), url.size());
    const size_t name = url.rfind('@', end);
    const size_t colon = url.find(':', begin);
    const bool has_login = name != std::string::npos && name > begin;
    // Over HTTP a name without a password is a token.
    const bool is_http = url.substr(0, at).ends_with("https") || url.substr(0, at).ends_with("http");
    if (has_login && colon < name)
      url.replace(colon + 1, name - colon - 1, "...");
    else if (has_login && is_http)
      url.replace(begin, name - begin, "...");
  }
  // Any parameter that is not one of ours may be a token, or the signature of a link.
  for (size_t at = url.find_first_of("?&");
       at != std::string::npos && at < url.size() && (url[at] == '?' || url[at] == '&');) {
    const size_t end = std::min(url.find_first_of("& '", at + 1), url.size());
    const size_t equals = url.find('=', at);
    const std::string name = url.substr(at + 1, std::min(equals, end) - at - 1);
    const bool is_digest = name == "checksum" && url.compare(equals + 1, 4, "file") != 0;
    const bool shown = equals >= end || name == "ref" || name == "depth" || name == "archive" || is_digest ||
                       name == "version" || name == "region" || name == "aws_profile";
    if (!shown) url.replace(equals + 1, end - equals - 1, "...");
    at = shown ? end : equals + 4;
  }
  return url;
}

}  // namespace pravo
