// What the commands that plan many roots in one process share.
#pragma once

#include <functional>
#include <mutex>
#include <string>

#include "tools/driver/affected/affected.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

struct PreviewHost : Host {
  // These are called on any thread, one at a time.
  std::function<void(const affected::AffectedRoot&, const Compilation&, const Diagnostics&)> report;
  std::function<void()> before_reading_secrets = [] {};
  std::function<void(size_t done, size_t total)> progress = [](size_t, size_t) {};  // in roots; on several threads
  std::string own_program;                                                          // for Terragrunt to run
};

// As find_affected(), without the roots that did not load before the changes either.
affected::AffectedRoots find_runnable_roots(const affected::RootQuery& query);

// Whether only Terragrunt has its inputs. If Terragrunt has started this process, it has passed them.
bool needs_terragrunt(const affected::AffectedRoot& root);

// Signals are watched while it lives.
class RootRuns {
 public:
  explicit RootRuns(const PreviewHost& host) : host_(host), signal_watch_(host.signals.watch()) {}

  // Calls it on several threads.
  static void on_workers(const std::function<void()>& work);

  // Why the root must not be opened; empty if it may.
  std::string obstacle(const affected::AffectedRoot& root) const;
  // Null after the listener was told why. The root must outlive the run.
  std::unique_ptr<Run> open(const affected::AffectedRoot& root, const RunSettings& settings, RunListener& listener,
                            RunOperation operation = RunOperation::Plan);
  RunHost host_for(const affected::AffectedRoot& root, RunListener& listener);
  const PreviewHost& host() const { return host_; }
  void notice(const affected::AffectedRoot& root, std::string_view text);
  void report(const affected::AffectedRoot& root, const Compilation& compilation, const Diagnostics& diags);

 private:
  const PreviewHost& host_;
  std::shared_ptr<void> signal_watch_;
  std::mutex mutex_;
};

// Adds a line for each error, for the result of a root.
void add_error_lines(const Compilation& compilation, const Diagnostics& published, std::vector<std::string>& out);

// The state of the root in the working directory of `environment`. Nothing if it cannot be told.
std::optional<runtime::StateBackend> open_for_reading(const Environment& environment, const RunSettings& settings);

// Whether that state has an object of a resource that `counts`. Nothing if it cannot be read here.
std::optional<bool> has_objects(const Environment& environment,
                                const std::function<bool(const ResourceAddress&)>& counts);

// Nothing after an error, also if nobody has selected a workspace and only other ones than `default` are in use.
std::optional<runtime::State> read_intended_state(Run& run);

}  // namespace pravo::driver
