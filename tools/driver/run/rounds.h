// What a staged apply carries from one round to the next.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "runtime/exec/core/run_context.h"

namespace pravo::driver {

class Rounds {
 public:
  explicit Rounds(runtime::PlanOptions options) : options_(std::move(options)) {}

  unsigned number() const { return number_; }
  const runtime::PlanOptions& options() const { return options_; }
  // Whether an earlier round has deferred the same, so that this one would not get further.
  bool repeats(const runtime::Plan& plan) const;
  // A provider's configuration may be unknown in every plan. Then the round reads through it, as a plan without
  // deferral does. False if that cannot help.
  bool stop_withholding_reads(const runtime::Plan& plan);
  void add(const runtime::Plan& plan, runtime::ApplyResult result);
  // Of all rounds, with the outcome of the last.
  runtime::ApplyResult& total() { return total_; }

 private:
  runtime::PlanOptions options_;
  unsigned number_ = 1;
  std::set<std::vector<std::string>> deferred_;
  runtime::ApplyResult total_;
};

std::vector<std::string> deferred_addresses(const runtime::Plan& plan);
std::vector<InstanceAddress> deferred_replacements(const runtime::Plan& plan);
void warn_of_pending_replacements(const std::vector<InstanceAddress>& pending, Diagnostics& diags);

}  // namespace pravo::driver
