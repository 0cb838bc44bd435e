// The remote objects that a plan keeps and that its apply has made so far, by their ids.
#pragma once

#include <string>
#include <unordered_map>

#include "runtime/exec/core/run_context.h"
#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

class DeclaredObjects {
 public:
  DeclaredObjects(const Plan& plan, const RunContext& context, provider::Registry& providers)
      : plan_(plan), identifier_(context.preflight, providers) {}

  // The change at another address that declares the object which `destroy` deletes; null if there is none.
  const InstanceChange* second_address_of(const InstanceChange& destroy);
  // Whether a deposed object is the one that has taken its place. Possible: only their ids say so.
  preflight::Sameness compare_with_replacement(const InstanceChange& destroy);
  // After a create or an update. Returns another change whose object this is; null if there is none.
  const InstanceChange* add(const InstanceChange& change, const Value& object);

 private:
  void add_kept();
  // Among the objects with this id.
  const InstanceChange* find(
      const InstanceChange& change, const Value& object,
      llvm::function_ref<bool(const InstanceChange&, const preflight::ObjectKeys&, const preflight::ObjectKeys&)>
          matches);

  const Plan& plan_;
  preflight::ObjectIdentifier identifier_;
  bool has_kept_ = false;
  std::unordered_map<const InstanceChange*, Value> objects_;
  std::unordered_multimap<std::string, const InstanceChange*> by_id_;
};

}  // namespace pravo::runtime
