// What the conditions of a run have found, collected for the plan and the state (`check_results`).
#pragma once

#include <span>
#include <string>
#include <vector>

#include <llvm/ADT/StringMap.h>

#include "runtime/state/state.h"

namespace pravo::runtime {

class Verdicts {
 public:
  // Something that has conditions, by its address without instance keys: it has a record also when none is evaluated.
  void declare(CheckKind kind, std::string_view address) { record(kind, address); }
  // It is known to have no instance, so its conditions hold.
  void pass_without_instances(CheckKind kind, std::string_view address) {
    record(kind, address).status = CheckStatus::Pass;
  }
  // What one condition says of one of its instances. `message` may be empty.
  void add(CheckKind kind, std::string_view address, std::string object, CheckStatus status, std::string message);
  // Records by kind and address, objects by address, each with the worst that was said of it. Nothing is left here.
  // Objects of `expected` that got no verdict are added as unknown.
  std::vector<CheckRecord> take(std::span<const CheckRecord> expected = {});

 private:
  CheckRecord& record(CheckKind kind, std::string_view address);

  std::vector<CheckRecord> records_;     // until take(), an object may be there several times
  llvm::StringMap<uint32_t> places_[4];  // in records_, by CheckKind and address
};

}  // namespace pravo::runtime
