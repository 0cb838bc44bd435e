// The `timeout` of a request, with a plugin that never answers one method.
#include <cstdlib>

#include <doctest/doctest.h>

#include "runtime/provider/plugin/plugin.h"

namespace pravo {

namespace {

constexpr std::chrono::milliseconds kTimeout(50);

std::unique_ptr<provider::Provider> hanging_in(const std::string& method) {
  const char* executable = std::getenv("FAKE_PLUGIN");
  REQUIRE(executable != nullptr);
  provider::PluginOptions options;
  options.address = "registry.terraform.io/hashicorp/fake";
  options.executable = executable;
  options.environment = Environment({"FAKE_FAULT=hang:" + method}, ".");
  return provider::make_plugin_client(std::make_shared<provider::Plugin>(std::move(options)));
}

void check_timed_out(provider::Provider& plugin, const provider::Messages& messages) {
  REQUIRE(messages.size() == 1);
  CHECK(messages[0].severity == Severity::Error);
  CHECK(messages[0].timed_out);
  CHECK_FALSE(plugin.broken());
  CHECK(plugin.validate_provider(empty_block(plugin.schema().provider)).empty());
}

}  // namespace

TEST_CASE("a read that times out leaves the provider usable") {
  const auto plugin = hanging_in("ReadResource");
  const Schema* schema = plugin->schema().resources.find("fake_object");
  REQUIRE(schema != nullptr);
  provider::ReadRequest request{"fake_object", empty_block(schema->block), ""};
  request.timeout = kTimeout;
  check_timed_out(*plugin, plugin->read_resource(request).messages);
}

TEST_CASE("an import that times out leaves the provider usable") {
  const auto plugin = hanging_in("ImportResourceState");
  check_timed_out(*plugin, plugin->import_resource_state({"fake_object", "x", {}, kTimeout}).messages);
}

}  // namespace pravo
