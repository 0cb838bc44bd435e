// Brings the prior state up to date with what the walk reads. The walk points into that state, so values and
// dependencies change only in finish().
#pragma once

#include "runtime/exec/plan/objects/merge_dependencies.h"
#include "runtime/exec/plan/objects/object_providers.h"
#include "runtime/exec/plan/objects/pre_destroy.h"

namespace pravo::runtime {

class PriorUpdates {
 public:
  PriorUpdates(const PlanParts& parts, const Coverage& coverage, Moves& moves, const ObjectProviders& providers,
               RecordedDependencies& dependencies, const PreDestroy& pre_destroy)
      : with_(parts),
        coverage_(coverage),
        moves_(moves),
        owners_(providers),
        dependencies_(dependencies),
        pre_destroy_(pre_destroy) {}

  // Adds the drift of a recorded object to the plan, if it has some. `found` is what was read, with its marks.
  void note_drift(const InstanceAddress& where, const Schema& type, const InstanceObject& record,
                  const RefreshOutput& read, const Value& found);
  bool needs_rewrite(const InstanceAddress& where, const Schema& type, const InstanceObject& record,
                     const RefreshOutput& read) const {
    return !read.recorded.equals_raw(read.current) || moves_.source_type(where) != nullptr ||
           is_outdated(record, type, read);
  }
  // Without `object`, it is gone.
  void rewrite(const InstanceAddress& where, const std::string& deposed, std::optional<InstanceObject> object) {
    corrections_.push_back({where, deposed, std::move(object)});
  }
  void refresh_metadata(const InstanceAddress& where, const std::string& deposed, NodeIndex n, bool unchanged);
  void finish();

  // The managed objects that the state must have in the end, counted apart from it for the verifier.
  size_t object_count() const { return object_count_; }
  void count_new_object() { ++object_count_; }

 private:
  struct Correction {
    InstanceAddress address;
    std::string deposed;
    std::optional<InstanceObject> object;
  };

  const PlanParts& with_;
  const Coverage& coverage_;
  Moves& moves_;
  const ObjectProviders& owners_;
  RecordedDependencies& dependencies_;
  const PreDestroy& pre_destroy_;
  State& prior_ = with_.builder.prior();
  size_t object_count_ = count_objects(prior_);
  std::vector<Correction> corrections_;
  std::vector<DependencyMerge> merges_;
  std::vector<DependencyMerge> drops_;  // as for drop_dependencies()
  // They wait until all resources with a pattern have their keys.
  std::vector<std::function<void()>> dependency_updates_;
};

}  // namespace pravo::runtime
