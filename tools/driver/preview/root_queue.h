// The order in which the roots are planned or applied, and which root writes which state. The sources give a first
// order. A read that contradicts it sends its root back into the queue. Any thread may use it.
#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/exec/core/upstream_roots.h"

namespace pravo::driver {

class RootQueue {
 public:
  struct Root {
    std::string label;
    std::string state;            // as in StateIdentity; empty: not known
    bool is_selected = true;      // false: it is not affected, so its stored outputs hold
    std::set<size_t> expected{};  // the indexes of the roots that it may read, by its sources
    std::set<size_t> after{};     // of those that it has tried to read; they form no cycle
    std::string unit{};           // the real directory of a Terragrunt unit
  };
  struct Result {
    runtime::PlannedRoot planned;
    std::string lineage;
    bool is_certain = true;   // false: it has a link that is not resolved
    bool may_change = false;  // its objects
    bool may_create = false;
    bool is_deferred = false;  // it has no plan until other roots are applied
  };
  struct Link {
    enum class Kind : uint8_t { Stored, Planned, Pending, Failed, Cycle, NoWriter };
    Kind kind;
    std::string writer{};
    const Result* result = nullptr;  // if it is planned
  };

  explicit RootQueue(std::vector<Root> roots) : roots_(std::move(roots)), progress_(roots_.size()) {}

  // Waits for a root whose dependencies are done. Nothing: all are done.
  std::optional<size_t> take();
  // After Pending, the reader has to be put back.
  Link resolve(size_t reader, const runtime::StateIdentity& state);
  Link resolve_unit(size_t reader, const std::string& directory);
  Link resolve_label(size_t reader, const std::string& label);
  // The state of a unit is known only once Terragrunt has prepared it.
  void set_state(size_t root, std::string state);
  // Lets a root wait for another, unless that closes a cycle. False if it would.
  bool add_order(size_t root, size_t earlier);
  void put_back(size_t root);
  // Without a result it has failed.
  void finish(size_t root, std::optional<Result> result);
  size_t count_done();  // of the selected roots

 private:
  struct Progress {
    bool is_taken = false;
    bool is_done = false;
    std::optional<Result> result;
  };
  Link link_to(size_t reader, size_t writer);
  bool waits_for(size_t root, size_t other) const;

  std::vector<Root> roots_;
  std::vector<Progress> progress_;
  std::mutex mutex_;
  std::condition_variable changed_;
};

}  // namespace pravo::driver
