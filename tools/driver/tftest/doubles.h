// The mocks and overrides of one run of a test file.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "runtime/exec/core/run_context.h"
#include "runtime/mocks/config_validator.h"
#include "runtime/plan/plan.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// A `provider` or `mock_provider` block of a test file, as a run hands it to its root module.
struct PassedTestProvider {
  const load::TestProvider* block = nullptr;
  std::string address;  // host/namespace/type
  std::string config;   // the root module's configuration that it replaces, as a ProviderConfigAddress
};

struct DoublesRequest {
  const Compilation& compilation;
  const load::Configuration& tested;  // the main configuration, or that of the run's `module` block
  const load::TestFile& file;
  const load::TestRun& run;
  std::span<const PassedTestProvider> providers;
  // Evaluates an expression of the test file or of a mock data file, with functions, `var` and `run`. Nothing, after an
  // error.
  std::function<std::optional<Value>(load::Expr, Diagnostics&)> evaluate;
  runtime::ConfigValidator& validator;  // one for the whole suite; it must outlive the doubles
};

// What becomes RunContext::doubles for the validation, the plan and the apply of a run, and later for the destruction
// of its state. It is made on the runner's thread and then used by one thread at a time. A run without mocks needs one
// too, since its state may hold the mocked objects of another. Null after an error.
//
// A destroy leaves a real object in the state, deposed and without an error, if the run mocks its provider. The state
// must then be destroyed again with an earlier run.
std::shared_ptr<runtime::TestDoubles> make_doubles(const DoublesRequest& request, Diagnostics& diags);

// Evaluates the `defaults` of a file's mocks. After an error, none of its runs starts.
bool check_mock_defaults(const Compilation& compilation, const load::TestFile& file,
                         const std::function<std::optional<Value>(load::Expr, Diagnostics&)>& evaluate,
                         Diagnostics& diags);

// False, after an error, if the key of an override has matched no instance, and the plan creates a real one of that
// block. With no real instance nothing is at stake, and other runs of the file may have the key.
bool check_override_keys(const runtime::TestDoubles& doubles, const runtime::Plan& plan, Diagnostics& diags);

// Whether an object does not exist. Such an object is never written to a file, since its id may be that of something
// real.
bool is_double(const runtime::InstanceObject& object);

}  // namespace pravo::driver
