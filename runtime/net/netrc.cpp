#include "runtime/net/netrc.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/text_encoding.h"
#include "runtime/net/url.h"
#include "runtime/support/file_io.h"

namespace pravo::install {

namespace {

struct NetrcEntry {
  std::optional<std::string> machine;  // nothing: `default`
  std::string user;
  std::string password;
};

constexpr llvm::StringLiteral kNetrcBlanks = " \t\r\n";

llvm::StringRef take_until(llvm::StringRef& rest, llvm::StringRef ends) {
  const llvm::StringRef part = rest.take_front(rest.find_first_of(ends));
  rest = rest.substr(part.size());
  return part;
}

// False if the line is empty.
bool skip_line(llvm::StringRef& rest) {
  const bool has_text = !take_until(rest, "\r\n").empty();
  if (!rest.consume_front("\r\n")) rest = rest.substr(1);
  return has_text;
}

// As for curl, a word in double quotes may hold blanks and backslash escapes.
std::string take_word(llvm::StringRef& rest) {
  rest = rest.ltrim(kNetrcBlanks);
  if (!rest.consume_front("\"")) return take_until(rest, kNetrcBlanks).str();
  std::string word = take_until(rest, "\\\"").str();
  while (rest.consume_front("\\") && !rest.empty()) {
    word += rest[0] == 'n' ? '\n' : rest[0] == 'r' ? '\r' : rest[0] == 't' ? '\t' : rest[0];
    rest = rest.drop_front();
    word += take_until(rest, "\\\"");
  }
  rest = rest.substr(1);
  return word;
}

std::vector<NetrcEntry> parse_netrc(llvm::StringRef rest) {
  std::vector<NetrcEntry> entries;
  while (!(rest = rest.ltrim(kNetrcBlanks)).empty()) {
    if (rest.front() == '#') {
      skip_line(rest);
      continue;
    }
    const std::string keyword = take_word(rest);
    if (keyword == "machine") entries.push_back({comparable_host(take_word(rest)), "", ""});
    if (keyword == "default") entries.emplace_back();
    if (keyword == "login" && !entries.empty()) entries.back().user = take_word(rest);
    if (keyword == "password" && !entries.empty()) entries.back().password = take_word(rest);
    if (keyword == "account") take_word(rest);
    if (keyword != "macdef") continue;
    // A macro ends with an empty line.
    skip_line(rest);
    while (skip_line(rest)) {
    }
  }
  return entries;
}

}  // namespace

NetrcLogin find_netrc_login(std::string_view host, bool allow_default, const Environment& environment) {
  const std::string named = environment.get("NETRC");
  const std::optional<std::string_view> home = environment.find("HOME");
  const bool is_named = !named.empty();
  NetrcLogin login;
  if (!is_named && !home) return login;
  const std::string path = environment.resolve(is_named ? named : fmt::format("{}/.netrc", home.value_or("")));
  const auto text = runtime::read_file(path);
  if (!text) {
    if (!text.error().is_missing())
      login.problem = text.error().what;
    else if (is_named)
      login.problem = fmt::format("NETRC is set to `{}`, which does not exist", path);
    return login;
  }
  const std::string_view content = without_byte_order_mark(*text);
  if (!is_plain_utf8(content)) login.problem = fmt::format("check `{}`: {}", path, kNotPlainUtf8);

  const std::vector<NetrcEntry> entries = parse_netrc(content);
  std::vector<std::optional<std::string>> wanted{comparable_host(host), comparable_host(host_without_port(host))};
  if (allow_default) wanted.emplace_back();
  for (const auto& machine : wanted) {
    const auto entry = std::ranges::find(entries, machine, &NetrcEntry::machine);
    if (entry == entries.end()) continue;
    login.found = true;
    login.user = entry->user;
    login.password = entry->password;
    break;
  }
  return login;
}

}  // namespace pravo::install
