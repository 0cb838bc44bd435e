#include "runtime/backend/kinds/pg_connection_string.h"

#include <algorithm>
#include <tuple>

#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/url_text.h"
#include "runtime/backend/kinds/state_name.h"

namespace pravo::remote::pg {

namespace {

bool is_keyword(llvm::StringRef name) {
  return !name.empty() && std::ranges::all_of(name, [](char c) { return llvm::isAlnum(c) || c == '_' || c == '.'; });
}

// `host[:port]`, or several with commas.
bool parse_hosts(llvm::StringRef list, Parameters& out) {
  std::string hosts, ports;
  for (llvm::StringRef entry : llvm::split(list, ',')) {
    llvm::StringRef host, port;
    if (entry.consume_front("[")) {
      std::tie(host, port) = entry.split(']');
      port.consume_front(":");
    } else {
      std::tie(host, port) = entry.split(':');
    }
    if (!std::ranges::all_of(port, llvm::isDigit)) return false;
    hosts.append(host).push_back(',');
    ports.append(port).push_back(',');
  }
  hosts.pop_back();
  ports.pop_back();
  out["port"] = ports;
  out["host"] = percent_decode(hosts);
  return true;
}

bool parse_url(llvm::StringRef rest, Parameters& out) {
  auto [location, query] = rest.split('?');
  auto [authority, database] = location.split('/');
  // Such an `@` follows a password with a `/`, a part of which would be shown as the database.
  if (database.contains('@') || !has_valid_escapes(rest)) return false;
  out["dbname"] = percent_decode(database);
  if (const size_t at = authority.rfind('@'); at != llvm::StringRef::npos) {
    const auto [user, password] = authority.take_front(at).split(':');
    out["user"] = percent_decode(user);
    out["password"] = percent_decode(password);
    authority = authority.drop_front(at + 1);
  }
  for (const llvm::StringRef pair : llvm::split(query, '&')) {
    if (pair.empty()) continue;
    const auto [name, value] = pair.split('=');
    if (!is_keyword(name)) return false;
    out[name.str()] = percent_decode(value, UrlPart::Query);
  }
  Parameters server;
  if (!parse_hosts(authority, server)) return false;
  out.merge(server);
  return true;
}

bool parse_keywords(llvm::StringRef rest, Parameters& out) {
  for (rest = rest.ltrim(); !rest.empty(); rest = rest.ltrim()) {
    const size_t equals = rest.find('=');
    const llvm::StringRef name = rest.take_front(equals).rtrim();
    if (equals == llvm::StringRef::npos || !is_keyword(name)) return false;
    rest = rest.drop_front(equals + 1).ltrim();
    const bool quoted = rest.consume_front("'");
    std::string value;
    while (!rest.empty() && (quoted ? rest.front() != '\'' : !llvm::isSpace(rest.front()))) {
      if (rest.consume_front("\\") && rest.empty()) return false;
      value += rest.front();
      rest = rest.drop_front();
    }
    if (quoted && !rest.consume_front("'")) return false;
    out[name.str()] = std::move(value);
  }
  return true;
}

}  // namespace

std::expected<Parameters, Failure> written_parameters(std::string_view text) {
  Parameters parameters;
  llvm::StringRef rest = llvm::StringRef(text).trim();
  const bool is_url = rest.consume_front("postgres://") || rest.consume_front("postgresql://");
  const auto has_nul = [](const auto& entry) { return entry.second.find('\0') != std::string::npos; };
  if (!(is_url ? parse_url(rest, parameters) : parse_keywords(rest, parameters)) ||
      std::ranges::any_of(parameters, has_nul))
    return std::unexpected(
        Failure{Failure::Kind::Permanent,
                is_url ? "`conn_str` is not a valid URL; percent-encode special characters of a password"
                       : "`conn_str` is neither a `postgres://` URL nor a list of `keyword=value`",
                "conn_str"});
  std::erase_if(parameters, [](const auto& entry) { return entry.second.empty(); });
  return parameters;
}

std::string server_of_connection_string(std::string_view text) {
  std::expected<Parameters, Failure> written = written_parameters(text);
  if (!written) return {kAnyText};
  Parameters& parameters = *written;
  parameters["service"] += kAnyText;
  // Poolers choose the database by a suffix of the user, as in `postgres.project`, or by `options`.
  const llvm::StringRef user = parameters["user"];
  parameters.try_emplace("dbname", user.empty() ? std::string{kAnyText} : user.str());
  return plain_server(database_name(parameters)) + user.substr(user.find_first_of(".@")).str() + parameters["options"];
}

std::string database_name(const Parameters& parameters) {
  const auto get = [&](const char* name, const std::string& otherwise) {
    const auto found = parameters.find(name);
    return found == parameters.end() ? otherwise : found->second;
  };
  return get("host", get("hostaddr", get("service", ""))) + ":" + get("port", "5432") + "/" +
         get("dbname", get("user", ""));
}

}  // namespace pravo::remote::pg
