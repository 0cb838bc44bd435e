// What a test tells the fake provider to do: rules, each for some of its calls.
//
// A script is a JSON array of objects. These members say which calls a rule is for:
//   "call"   validate-provider, configure, upgrade, read, validate, plan, apply (creates and updates), create, update,
//            delete, read-data, open, renew, close, function, plan-action, invoke
//   "type"   of the resource or data source, or the function; "name": what its attribute `name`, or a function's first
//            argument, is; "instance": of the provider, by the argument `name` of its configuration. Left out: any
//   "times"  how often it counts; left out: always
// and these what becomes of them:
//   "error", "warning"  a text, with "detail", at the path "at"
//   "set"    object from paths to values, "default": the same where the configuration sets nothing, "unknown": paths
//   "null"   true: the result is null; "missing": there is none
//   "replace": paths, "defer": true, "legacy": true, "private": text, "delay": milliseconds
//   "renew"  milliseconds until an ephemeral resource wants to be renewed
//   "meet"   a number: the call waits until so many are under way at once, and fails when they do not come
// Paths are as messages have them: `disk[0].size`, `tags["a"]`.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/provider/provider.h"

namespace pravo::testing {

// One call, as a rule sees it. What a response does not have is null.
struct FakeCall {
  std::vector<std::string_view> names;  // the words in "call" that mean it
  std::string_view type;
  std::string_view instance;
  const Value* object = nullptr;  // whose `name` is looked at
  const Value* config = nullptr;

  provider::Messages* messages = nullptr;
  Value* result = nullptr;
  std::optional<Value>* optional_result = nullptr;
  std::vector<Path>* replace = nullptr;
  std::string* private_data = nullptr;
  std::optional<std::chrono::system_clock::time_point>* renew_at = nullptr;
  bool* legacy = nullptr;
  std::optional<provider::Deferred>* deferred = nullptr;
};

class FakeScript {
 public:
  FakeScript();
  ~FakeScript();
  FakeScript(FakeScript&&) noexcept;
  FakeScript& operator=(FakeScript&&) noexcept;

  // What is wrong with the text, or nothing.
  std::string parse(std::string_view json);
  void run(const FakeCall& call);

 private:
  struct Rules;
  std::unique_ptr<Rules> rules_;
};

// `disk[0].size`; nothing where it is no path.
std::optional<Path> parse_path(std::string_view text);
// `value` with another part at `path`.
Value with_part(const Value& value, std::span<const PathStep> path, const Value& part);

}  // namespace pravo::testing
