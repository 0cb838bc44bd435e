// Runs the commands of one program, pravoc or the peer, in one root.
#pragma once

#include <atomic>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/driver/compare/child.h"
#include "tools/driver/compare/compare.h"
#include "tools/driver/compare/planned_changes.h"

namespace pravo::compare {

class Planner {
 public:
  using Words = std::vector<std::string>;

  Planner(std::string directory, const CompareRequest& request, const std::atomic<int>& interrupts)
      : directory_(std::move(directory)), request_(request), interrupts_(interrupts) {}

  ChildResult run(const Words& arguments) const;
  // Replaces the previous plan. These two set `failure` if they fail.
  bool plan();
  std::optional<std::string> graph();

  std::string name = "pravoc";
  std::string program;
  Words declared_values;      // options before those of the request
  std::string hosted_values;  // the option after those, if the workspace has remote execution
  Words variables;            // of the environment, as "NAME=VALUE"
  std::string init_advice;    // if its own `init` would not help

  // Of the last plan.
  std::optional<double> seconds;
  std::string messages;
  PlannedChanges changes;
  Failure failure;
  std::set<std::string> confirmed;  // the destroys for which pravoc has refused a plan

 private:
  bool is_peer() const { return name != "pravoc"; }
  bool confirm_refused_destroys();
  bool fail(Failure why);
  bool fail(const Words& arguments, const ChildResult& result);
  std::optional<std::string> inspect(Words arguments);

  const std::string directory_;
  const CompareRequest& request_;
  const std::atomic<int>& interrupts_;
  MemoryFile plan_;
};

}  // namespace pravo::compare
