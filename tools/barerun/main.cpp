// barerun: what a provider itself costs. It starts a plugin, configures it and makes the calls that a plan or an apply
// of new objects needs, ten at a time, and nothing else: the floor that `tools/dev bench --aws` holds pravoc against.
//
//   barerun plan|apply FILE     {"address", "executable", "config": {...}, "resources": [{"type", "config": {...}}]}
//   barerun schemas FILE        gets the schemas, and no more
//   barerun calls FILE          what one call costs with and without the client of pravoc, in microseconds
//   barerun record FILE CALLS   prints a TF_REATTACH_PROVIDERS, and records the calls through it until the input ends
//   barerun replay FILE CALLS   makes these calls again; FILE.ids keeps the identifiers of the objects
//
// Schemas come from the same cache as pravoc's (PRAVO_CACHE_DIR).
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <thread>
#include <vector>

#include <fmt/format.h>

#include "ir/value/json_codec.h"
#include "runtime/plan/rules.h"
#include "runtime/provider/msgpack.h"
#include "runtime/provider/plugin/plugin.h"
#include "runtime/provider/protocol/session.h"
#include "runtime/provider/schema_cache.h"
#include "tools/barerun/replay.h"

namespace {

using namespace pravo;
using Clock = std::chrono::steady_clock;

[[noreturn]] void end_with(const std::string& why) {
  fmt::print(stderr, "{}\n", why);
  std::exit(1);
}

void require(const provider::Messages& messages) {
  for (const provider::Message& message : messages)
    if (message.severity == Severity::Error) end_with(fmt::format("{}: {}", message.summary, message.detail));
}

// The part of an object with this name.
const Value& part(const Value& object, std::string_view name) {
  for (size_t i = 0; i < object.elements().size(); ++i)
    if (object.key(i).view() == name) return object.elements()[i];
  end_with(fmt::format("`{}` is missing", name));
}

std::string text(const Value& object, std::string_view name) { return std::string(part(object, name).as_string()); }

struct Resource {
  std::string type;
  const Schema* schema = nullptr;
  Value config;
};

Value coerced(const SchemaBlock& block, const Value& config) {
  provider::Messages messages;
  Value out = runtime::coerce_config(block, config, messages);
  require(messages);
  return out;
}

void make(provider::Provider& provider, const Resource& resource, bool apply) {
  const Value none = Value::null(resource.schema->block.type);
  require(provider.validate_resource({resource.type, resource.config}));
  provider::PlanRequest plan;
  plan.type = resource.type;
  plan.prior = none;
  plan.config = resource.config;
  plan.proposed = runtime::proposed_new(resource.schema->block, none, resource.config);
  provider::PlanResponse planned = provider.plan_resource_change(plan);
  require(planned.messages);
  if (!apply) return;
  provider::ApplyRequest change;
  change.type = resource.type;
  change.prior = none;
  change.planned = planned.planned;
  change.config = resource.config;
  change.planned_private = planned.planned_private;
  require(provider.apply_resource_change(change).messages);
}

double median(std::vector<double> times) {
  std::nth_element(times.begin(), times.begin() + static_cast<ptrdiff_t>(times.size() / 2), times.end());
  return times[times.size() / 2];
}

void append_field(std::string& out, int number, std::string_view bytes) {
  out += static_cast<char>(number << 3 | 2);
  for (size_t size = bytes.size(); true; size >>= 7) {
    out += static_cast<char>(size < 128 ? size : size % 128 + 128);
    if (size < 128) break;
  }
  out += bytes;
}

// One validation, again and again: by the client, and as bytes that are ready to be sent.
void compare_calls(provider::Provider& provider, const std::shared_ptr<provider::Plugin>& plugin,
                   const Resource& resource) {
  constexpr int kCalls = 2000;
  provider::Messages messages;
  std::unique_ptr<provider::PluginSession> session = plugin->start(messages);
  require(messages);
  std::string value;
  append_field(value, 1, provider::encode_msgpack(resource.config, resource.schema->block.type));
  std::string request;
  append_field(request, 1, resource.type);
  append_field(request, 2, value);
  std::vector<double> bare;
  std::vector<double> own;
  auto measure = [](std::vector<double>& times, auto call) {
    const auto begin = Clock::now();
    call();
    times.push_back(std::chrono::duration<double, std::micro>(Clock::now() - begin).count());
  };
  for (int i = 0; i < kCalls; ++i) {
    std::string answer;
    measure(bare, [&] { session->call(provider::Method::ValidateResourceConfig, request, answer, messages); });
    measure(own, [&] { require(provider.validate_resource({resource.type, resource.config})); });
  }
  require(messages);
  fmt::print("{{\"bare\": {:.1f}, \"client\": {:.1f}}}\n", median(bare), median(own));
}

void wait_for_client(const std::string& reattach) {
  fmt::print("{}\n", reattach);
  std::fflush(stdout);
  while (std::getchar() != EOF) continue;
}

}  // namespace

int main(int count, char** arguments) {
  const std::string_view command = count > 1 ? arguments[1] : "";
  const bool recorded = command == "record" || command == "replay";
  if (count != (recorded ? 4 : 3))
    end_with("usage: barerun plan|apply|calls|schemas FILE, or record|replay FILE CALLS");
  std::ifstream file(arguments[2]);
  Result<Value> read = decode_json(std::string(std::istreambuf_iterator<char>(file), {}));
  if (!read) end_with(fmt::format("{}: {}", arguments[2], read.error().text()));

  provider::PluginOptions options;
  options.address = text(*read, "address");
  options.executable = text(*read, "executable");
  if (recorded) {
    const std::string error = command == "record"
                                  ? barerun::record(options, arguments[3], wait_for_client)
                                  : barerun::replay(options, arguments[3], fmt::format("{}.ids", arguments[2]));
    if (!error.empty()) end_with(error);
    return 0;
  }
  options.cache_directory = provider::cache_directory(Environment());
  auto plugin = std::make_shared<provider::Plugin>(options);
  require(plugin->load());
  if (command == "schemas") return 0;
  std::unique_ptr<provider::Provider> provider = provider::make_plugin_client(plugin);
  const Value config = coerced(plugin->schema().provider, part(*read, "config"));
  require(provider->validate_provider(config));
  require(provider->configure(config));

  std::vector<Resource> resources;
  for (const Value& entry : part(*read, "resources").elements()) {
    Resource resource;
    resource.type = text(entry, "type");
    const Schema* found = plugin->schema().resources.find(resource.type);
    if (found == nullptr) end_with(fmt::format("there is no `{}`", resource.type));
    resource.schema = found;
    resource.config = coerced(resource.schema->block, part(entry, "config"));
    resources.push_back(std::move(resource));
  }
  if (command == "calls") {
    compare_calls(*provider, plugin, resources.at(0));
    return 0;
  }
  std::atomic<size_t> next = 0;
  std::vector<std::thread> threads;
  for (int i = 0; i < 10; ++i)
    threads.emplace_back([&] {
      for (size_t at = next++; at < resources.size(); at = next++) make(*provider, resources[at], command == "apply");
    });
  for (std::thread& thread : threads) thread.join();
  return 0;
}
