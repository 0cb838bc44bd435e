#include "runtime/install/module_source.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/base/bucket_address.h"

namespace pravo::install {

namespace {

constexpr std::string_view kModuleHost = "registry.terraform.io";

// Takes what stands before `separator` off, or all where there is none.
std::string_view take(std::string_view& text, char separator) {
  const size_t at = std::min(text.find(separator), text.size());
  std::string_view part = text.substr(0, at);
  text.remove_prefix(std::min(at + 1, text.size()));
  return part;
}

// `package//directory?query` in its parts; the slashes of a scheme are none of these.
struct Parts {
  std::string package;
  std::string directory;
  std::string query;  // with its `?`
};

Parts split(std::string_view source) {
  Parts parts;
  const size_t question = std::min(source.find('?'), source.size());
  parts.query = source.substr(question);
  source = source.substr(0, question);
  const size_t scheme = source.find("://");
  const size_t slashes = source.find("//", scheme == std::string_view::npos ? 0 : scheme + 3);
  parts.package = source.substr(0, slashes);
  if (slashes != std::string_view::npos) {
    parts.directory = source.substr(slashes + 2);
    while (parts.directory.ends_with('/')) parts.directory.pop_back();
  }
  return parts;
}

std::string join(std::string_view a, std::string_view b) {
  return fmt::format("{}{}{}", a, a.empty() || b.empty() ? "" : "/", b);
}

// host/owner/name/more... as a git repository with a directory.
void spell_out_hosted(Parts& parts) {
  std::string_view rest = parts.package;
  const std::string_view host = take(rest, '/');
  const std::string_view owner = take(rest, '/');
  std::string_view name = take(rest, '/');
  if (name.ends_with(".git")) name.remove_suffix(4);
  parts.directory = join(rest, parts.directory);
  parts.package = fmt::format("https://{}/{}/{}.git", host, owner, name);
}

// user@host:path, as ssh has it.
bool spell_out_ssh(Parts& parts) {
  const size_t at = parts.package.find('@');
  const size_t colon = parts.package.find(':');
  if (at == std::string::npos || colon == std::string::npos || colon < at ||
      parts.package.find("://") != std::string::npos)
    return false;
  parts.package[colon] = '/';
  parts.package.insert(0, "ssh://");
  return true;
}

std::string decode(std::string_view text, char plus = ' ') {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    auto digit = [&](size_t at) {
      const char c = at < text.size() ? text[at] : 'x';
      return c >= '0' && c <= '9'   ? c - '0'
             : c >= 'a' && c <= 'f' ? c - 'a' + 10
             : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                    : -1;
    };
    if (text[i] == '%' && digit(i + 1) >= 0 && digit(i + 2) >= 0) {
      out += static_cast<char>(digit(i + 1) * 16 + digit(i + 2));
      i += 2;
    } else {
      out += text[i] == '+' ? plus : text[i];
    }
  }
  return out;
}

}  // namespace

std::string RegistryModule::to_string() const {
  return fmt::format("{}/{}{}{}", host, path, directory.empty() ? "" : "//", directory);
}

std::optional<RegistryModule> parse_registry_module(std::string_view source) {
  const Parts parts = split(source);
  const auto slashes = std::count(parts.package.begin(), parts.package.end(), '/');
  if (slashes != 2 && slashes != 3) return std::nullopt;
  RegistryModule module{std::string(kModuleHost), parts.package, parts.directory};
  if (slashes == 3) {
    std::string_view rest = parts.package;
    module.host = take(rest, '/');
    module.path = rest;
  }
  return module;
}

RemoteModule parse_remote_module(std::string_view source) {
  RemoteModule module;
  const std::string bucket = spell_out_bucket_source(source);
  if (!bucket.empty()) source = bucket;
  std::string forced;
  if (const size_t colons = source.find("::");
      colons != std::string_view::npos && source.substr(0, colons).find_first_of("/?:@.") == std::string_view::npos) {
    forced = source.substr(0, colons);
    source.remove_prefix(colons + 2);
  }
  Parts parts = split(source);
  if (parts.package.starts_with("github.com/") || parts.package.starts_with("bitbucket.org/")) {
    spell_out_hosted(parts);
    if (forced.empty()) forced = "git";
  } else if (spell_out_ssh(parts)) {
    if (forced.empty()) forced = "git";
  } else if (parts.package.starts_with('/')) {
    parts.package.insert(0, "file://");
  } else if (parts.package.find("://") == std::string::npos) {
    parts.package.insert(0, "https://");
  }
  const std::string scheme = parts.package.substr(0, parts.package.find("://"));
  module.getter = !forced.empty() ? forced : scheme == "https" ? "http" : scheme == "ssh" ? "git" : scheme;
  module.url = parts.package;
  module.directory = parts.directory;
  const std::string prefix = forced.empty() ? "" : forced + "::";
  module.package = prefix + parts.package + parts.query;
  module.text = fmt::format("{}{}{}{}{}", prefix, parts.package, parts.directory.empty() ? "" : "//", parts.directory,
                            parts.query);
  if (!bucket.empty()) module.text = without_bucket_keys(module.text);
  std::string_view query = parts.query;
  if (!query.empty()) query.remove_prefix(1);
  while (!query.empty()) {
    std::string_view pair = take(query, '&');
    module.raw_query.emplace_back(pair);
    const std::string_view name = take(pair, '=');
    module.query.emplace_back(decode(name), decode(pair));
  }
  return module;
}

std::string RemoteModule::url_without(std::initializer_list<std::string_view> names) const {
  std::string out = url;
  char separator = '?';
  for (size_t i = 0; i < query.size(); ++i)
    if (std::ranges::find(names, query[i].first) == names.end()) out += std::exchange(separator, '&') + raw_query[i];
  return out;
}

std::string RemoteModule::path() const {
  const size_t slash = url.find('/', url.find("://") + 3);
  return slash == std::string::npos ? "" : decode(url.substr(slash + 1, url.find('#', slash) - slash - 1), '+');
}

std::string RemoteModule::parameter(std::string_view name) const {
  for (const auto& [key, value] : query)
    if (key == name) return value;
  return {};
}

}  // namespace pravo::install
