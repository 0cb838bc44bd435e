#include "runtime/provider/plugin/reattach.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace pravo::provider {

namespace {

// host/namespace/type in full, of what users may shorten.
std::string full_address(std::string_view text, Dialect dialect) {
  switch (std::count(text.begin(), text.end(), '/')) {
    case 0:
      return fmt::format("{}/hashicorp/{}", default_registry(dialect), text);
    case 1:
      return fmt::format("{}/{}", default_registry(dialect), text);
    default:
      return std::string(text);
  }
}

}  // namespace

std::expected<std::vector<PluginOptions>, std::string> parse_reattach(std::string_view text, Dialect dialect) {
  std::vector<PluginOptions> out;
  auto json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object())
    return std::unexpected(
        "TF_REATTACH_PROVIDERS is not a JSON object; start the provider with `-debug` to print the value to use");
  auto string = [](const nlohmann::json& object, const char* name) {
    auto found = object.find(name);
    return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
  };
  for (const auto& [address, entry] : json.items()) {
    PluginOptions plugin;
    plugin.address = full_address(address, dialect);
    nlohmann::json place = entry.is_object() ? entry.value("Addr", nlohmann::json::object()) : nlohmann::json();
    std::string network = place.is_object() ? string(place, "Network") : std::string();
    std::string where = place.is_object() ? string(place, "String") : std::string();
    auto version = entry.is_object() ? entry.value("ProtocolVersion", nlohmann::json(0)) : nlohmann::json(0);
    // It was left out when there was only one.
    plugin.protocol = version.is_number_integer() && version != 0 ? version.get<int>() : 5;
    if (where.empty() || (network != "unix" && network != "tcp") || string(entry, "Protocol") != "grpc" ||
        (plugin.protocol != 5 && plugin.protocol != 6))
      return std::unexpected(
          fmt::format("TF_REATTACH_PROVIDERS does not specify how to connect to `{}` over gRPC with protocol 5 or 6",
                      plugin.address));
    plugin.target = network == "unix" ? fmt::format("unix:{}", where) : where;
    out.push_back(std::move(plugin));
  }
  return out;
}

}  // namespace pravo::provider
