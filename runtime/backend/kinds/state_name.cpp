#include "runtime/backend/kinds/state_name.h"

#include <llvm/ADT/StringRef.h>

namespace pravo::remote {

std::string KnownSettings::text(std::string_view name, std::string omitted) const {
  std::string given = find(name).value_or("");
  return given.empty() ? std::move(omitted) : std::move(given);
}

std::string KnownSettings::text_or_default(std::string_view name, std::string_view fallback,
                                           std::string_view variable) const {
  if (variables == nullptr) return text(name);
  return text(name, variable.empty() ? std::string(fallback) : variables->get(variable, fallback));
}

std::string plain_server(std::string_view address) {
  llvm::StringRef rest(address);
  if (rest.contains("://")) rest = rest.split("://").second;
  const llvm::StringRef path = rest.substr(rest.find('/'));
  llvm::StringRef host = rest.drop_back(path.size());
  host = host.substr(host.rfind('@') + 1);
  if (!host.consume_back(":443")) host.consume_back(":80");
  const auto [name, port] = host.split(':');
  return (name == "127.0.0.1" ? "localhost" : name.lower()) + (port.empty() ? "" : ":" + port.str()) +
         path.rtrim('/').str();
}

}  // namespace pravo::remote
