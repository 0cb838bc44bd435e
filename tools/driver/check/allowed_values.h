// Reports the values that the schema index does not allow, at the places where they were written.
#pragma once

#include <memory>

#include "runtime/partial/indexed_rules.h"
#include "tools/driver/check/literal_finder.h"
#include "tools/driver/check/value_findings.h"

namespace pravo::driver {

class AllowedValues {
 public:
  AllowedValues(CheckedRoot& root, const Compilation& compilation);

  void add(const runtime::EvaluatedInstance& instance) { rules_.add(instance); }
  // Of the instances that were added since the last call. `values` is null if they stand for any values.
  void take_findings(const ValueSet* values, ValueFindings& findings);
  void add_literals(ValueFindings& findings);

 private:
  void add_finding(runtime::RejectedValue found, const ValueSet* values, ValueFindings& findings);

  const Compilation& c_;
  const bool asks_providers_;
  std::unique_ptr<UninstalledSchemas> releases_;
  runtime::IndexedRules rules_;
  LiteralFinder finder_;
};

}  // namespace pravo::driver
