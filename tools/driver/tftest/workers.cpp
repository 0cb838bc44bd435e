#include "tools/driver/tftest/workers.h"

#include <algorithm>

#include "ir/diagnostics/runtime.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/validate/validate.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/secrets/find_sources.h"
#include "tools/driver/state/state_session.h"

namespace pravo::driver {

namespace {

// A test needs no backend, so a state that cannot be read is no error.
const runtime::State* state_of_root(const SuiteContext& suite) {
  std::call_once(suite.reads_root_state, [&] {
    const Host& host = suite.host;
    const StateHost quiet{host, suite.settings.variables, {}, [](const SourceManager&, const Diagnostics&) {}};
    if (std::optional<ReadState> read = read_state(quiet, "")) suite.root_state = std::move(read->state);
  });
  return suite.root_state ? &*suite.root_state : nullptr;
}

}  // namespace

// The factories are shared, and with them the schemas of plugins.
TestWorker::TestWorker(const SuiteContext& suite) : suite_(suite) {
  if (is_verbose()) secret_names_ = secret_names_of(*suite.compilation, suite.compilation->environment.resolve("."));
  const provider::Registry& shared = *suite.providers;
  runtime::ProviderAddresses addresses = suite.provider_addresses;
  addresses.emplace(kBuiltinProvider);
  for (const std::string& address : addresses)
    if (shared.has(address))
      providers_.add(
          address, [&shared, address] { return shared.create(address); }, shared.release(address));
}

runtime::RunContext TestWorker::context(const PreparedRun& run, runtime::TestHooks& hooks) {
  runtime::RunContext out(run.module->program());
  run.module->describe(out);
  std::shared_ptr<runtime::Order>& order = orders_[run.module];
  if (order == nullptr) order = passes::compute_order(out.program, out.refactorings);
  out.order = order;
  out.variables = run.variables;
  out.environment = suite_.compilation->environment;
  out.workspace = suite_.workspace;
  out.parallelism = suite_.settings.parallelism;
  out.compiler = &templates_;
  suite_.host.signals.connect(out);
  out.stop = &suite_.stop;
  out.log = suite_.host.log;
  out.doubles = run.doubles.get();
  hooks.providers = run.providers;
  hooks.root_state = [this] { return state_of_root(suite_); };
  out.test = &hooks;
  if (is_verbose()) {
    secret_sources_.emplace(passes::SecretSources{{out.program, nullptr}, secret_names_});
    out.secret_sources = [this]() -> const passes::SecretSources& { return *secret_sources_; };
  }
  return out;
}

bool TestWorker::validate(const PreparedRun& run, const runtime::RunContext& context, Diagnostics& diags) {
  if (valid_.contains(run.module)) return true;
  SourceFiles files(".", context.environment, context.program.dialect);
  Diagnostics found;
  if (!runtime::validate(context, providers_, files, found)) found.emit({}, diag::Interrupted);
  // The plan repeats the warnings.
  if (!found.has_errors()) return valid_.insert(run.module).second;
  diags.append(std::move(found));
  return false;
}

TestWorkers::~TestWorkers() {
  for (Running& running : running_) running.thread.join();
}

// A walk hides only its own secrets in the providers' log, so it must be the only one that writes there.
size_t TestWorkers::room() const {
  return (suite_.host.log == nullptr ? suite_.settings.parallelism : 1) - running_.size();
}

void TestWorkers::start(Job job) {
  if (free_.empty()) free_.push_back(std::make_unique<TestWorker>(suite_));
  Running& running = running_.emplace_back();
  running.job = std::move(job);
  running.worker = std::move(free_.back());
  free_.pop_back();
  running.started = running.reported = std::chrono::steady_clock::now();
  running.thread = std::thread([this, &running] {
    running.job.work(*running.worker);
    const std::lock_guard lock(mutex_);
    running.done = true;
    finished_.notify_one();
  });
}

void TestWorkers::wait() {
  constexpr std::chrono::milliseconds kPoll(20);
  constexpr std::chrono::seconds kReport(2);
  auto done = running_.end();
  while (done == running_.end()) {
    {
      std::unique_lock lock(mutex_);
      finished_.wait_for(lock, kPoll, [&] {
        done = std::ranges::find(running_, true, &Running::done);
        return done != running_.end();
      });
    }
    poll_interrupts();
    const auto now = std::chrono::steady_clock::now();
    for (Running& running : running_)
      if (now - running.reported >= kReport) {
        running.reported = now;
        running.job.still(now - running.started);
      }
  }
  done->thread.join();
  done->job.finish(*done->worker);
  free_.push_back(std::move(done->worker));
  running_.erase(done);
}

void TestWorkers::set_cleaning(bool cleaning) {
  cleaning_ = cleaning;
  poll_interrupts();
}

int TestWorkers::poll_interrupts() {
  const int count = suite_.interrupts();
  suite_.stop = cleaning_ && count < 2 ? 0 : count;
  while (announced_ < std::min(count, 2)) observer_.interrupted(++announced_);
  return count;
}

}  // namespace pravo::driver
