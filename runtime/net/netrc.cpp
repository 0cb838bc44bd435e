#include "runtime/net/netrc.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <fmt/format.h>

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

class NetrcParser {
 public:
  explicit NetrcParser(std::string_view text) : rest_(text) {}

  std::vector<NetrcEntry> parse() {
    std::vector<NetrcEntry> entries;
    while (skip_blanks()) {
      if (rest_.starts_with('#')) {
        take_line();
        continue;
      }
      const std::string keyword = take_word();
      if (keyword == "machine")
        entries.push_back({comparable_host(take_word()), "", ""});
      else if (keyword == "default")
        entries.emplace_back();
      else if (keyword == "macdef")
        skip_macro();
      else if (keyword == "account")
        take_word();
      else if (keyword == "login" && !entries.empty())
        entries.back().user = take_word();
      else if (keyword == "password" && !entries.empty())
        entries.back().password = take_word();
    }
    return entries;
  }

 private:
  static constexpr std::string_view kBlanks = " \t\r\n";

  std::string_view take(size_t size) {
    const std::string_view part = rest_.substr(0, size);
    rest_.remove_prefix(part.size());
    return part;
  }

  // False at the end of the text.
  bool skip_blanks() {
    take(rest_.find_first_not_of(kBlanks));
    return !rest_.empty();
  }

  std::string_view take_line() {
    const std::string_view line = take(rest_.find_first_of("\r\n"));
    take(rest_.starts_with("\r\n") ? 2 : 1);
    return line;
  }

  // A macro ends with an empty line.
  void skip_macro() {
    take_line();
    while (!take_line().empty()) {
    }
  }

  // As for curl, a word in double quotes may hold blanks and backslash escapes.
  std::string take_word() {
    skip_blanks();
    if (!rest_.starts_with('"')) return std::string(take(rest_.find_first_of(kBlanks)));
    take(1);
    std::string word;
    for (std::string_view c = take(1); !c.empty() && c != "\""; c = take(1)) word += c == "\\" ? take_escaped() : c;
    return word;
  }

  std::string_view take_escaped() {
    const std::string_view c = take(1);
    if (c == "n") return "\n";
    if (c == "r") return "\r";
    return c == "t" ? "\t" : c;
  }

  std::string_view rest_;
};

// The mark and CR line ends are understood, so they explain no refusal.
std::optional<TextFault> netrc_text_fault(std::string text) {
  if (auto wide = wide_encoding(text)) return wide;
  std::ranges::replace(text, '\r', '\n');
  return find_text_fault(without_byte_order_mark(text));
}

}  // namespace

NetrcLogin find_netrc_login(std::string_view host, bool allow_default, const Environment& environment) {
  const std::string named = environment.get("NETRC");
  const std::optional<std::string_view> home = environment.find("HOME");
  const bool is_named = !named.empty();
  NetrcLogin login;
  if (!is_named && !home) return login;
  const std::string path = environment.resolve(is_named ? named : fmt::format("{}/.netrc", home.value_or("")));
  runtime::FileError error;
  const std::optional<std::string> text = runtime::read_file(path, error);
  if (!text) {
    login.problem = error.what;
    if (error.code == 0 && is_named) login.problem = fmt::format("NETRC is set to `{}`, which does not exist", path);
    return login;
  }
  if (const auto fault = netrc_text_fault(*text))
    login.problem = fmt::format("check `{}`: {}", path, describe_text_fault(*fault));

  const std::vector<NetrcEntry> entries = NetrcParser(without_byte_order_mark(*text)).parse();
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
