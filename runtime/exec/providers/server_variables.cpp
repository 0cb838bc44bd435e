#include "runtime/exec/providers/server_variables.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/providers/provider_variables.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

// Arguments and the ends of their variables. Many other variables that recovery takes for a location, such as the URL
// of a token, differ between two jobs.
constexpr std::pair<std::string_view, std::string_view> kServerArguments[] = {
    {"address", "_ADDR"},  {"endpoint_url", "_ENDPOINT_URL"},
    {"host", "HOST"},      {"namespace", "_NAMESPACE"},
    {"port", "PGPORT"},    {"project", "_PROJECT"},
    {"region", "_REGION"}, {"subscription_id", "_SUBSCRIPTION_ID"}};

std::set<std::string> assignments(llvm::StringRef key, const Environment& environment) {
  const auto [provider, argument] = key.rsplit(' ');
  std::set<std::string> out;
  for (const auto& [name_of_argument, end] : kServerArguments) {
    if (name_of_argument != std::string_view(argument)) continue;
    for (const std::string_view entry : environment.entries())
      if (const std::string_view name = variable_name(entry);
          name.ends_with(end) && has_provider_prefix(name, provider) && !environment.get(name).empty())
        out.insert(
            fmt::format("{}={}", name, without_secret_parts(llvm::StringRef(environment.get(name)).trim().rtrim('/'))));
  }
  return out;
}

}  // namespace

void add_server_variables(const std::string& provider, const Environment& environment, ServerVariables& out) {
  if (provider == kBuiltinProvider || provider == kPravoProvider) return;
  for (const auto& [argument, end] : kServerArguments) {
    const std::string key = fmt::format("{} {}", provider, argument);
    out[key] = llvm::join(assignments(key, environment), "\n");
  }
}

void note_server_arguments(const std::string& provider, const Value& config, std::map<std::string, bool>& is_set) {
  for (const auto& [argument, end] : kServerArguments) {
    const Value* value = config.is_keyed() ? config.find(argument) : nullptr;
    const bool has_value = value != nullptr && value->is_known() && !scalar_text(*value).empty();
    is_set.try_emplace(fmt::format("{} {}", provider, argument), true).first->second &= has_value;
  }
}

std::map<std::string, std::string> server_arguments(const std::string& name, const Value& config) {
  std::map<std::string, std::string> out;
  for (const auto& [argument, end] : kServerArguments)
    if (const Value* value = config.is_keyed() ? config.find(argument) : nullptr;
        value != nullptr && !any(config.marks() | value->marks()) && !scalar_text(*value).empty())
      out[fmt::format("{}.{}", name, argument)] = without_secret_parts(scalar_text(*value));
  return out;
}

std::set<std::string> changed_server_variables(const ServerVariables& planned, const Environment& environment) {
  std::set<std::string> out;
  for (const auto& [key, lines] : planned) {
    std::set<std::string> then;
    for (const llvm::StringRef line : llvm::split(lines, "\n"))
      if (!line.empty()) then.emplace(line);
    std::vector<std::string> changed;
    std::ranges::set_symmetric_difference(then, assignments(key, environment), std::back_inserter(changed));
    for (const std::string& line : changed) out.emplace(variable_name(line));
  }
  return out;
}

}  // namespace pravo::runtime
