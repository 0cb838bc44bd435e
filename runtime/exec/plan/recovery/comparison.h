// Compares a remote object with the create that may have made it.
#pragma once

#include <string>
#include <vector>

#include "runtime/exec/plan/recovery/recovery_survey.h"
#include "runtime/plan/operations.h"

namespace pravo::runtime {

// The input that plans `create` on the object with this key, or else on `record`.
PlanInput input_for_existing(PlanInput create, const ImportKey& key, const InstanceObject* record);

// Only the provider knows which spellings of a value are equal, so its plan is the comparison. Runs on any thread.
PlanOutput plan_for_comparison(provider::Provider& provider, PlanInput input);

// `found` and `config` have their marks. With `hides_found`, no value of the object is shown.
std::vector<ArgumentDifference> argument_differences(const SchemaBlock& schema, const Value& config, const Value& found,
                                                     const PlanOutput& comparison, bool hides_found);

// A sensitive attribute that the create computes and the read has not returned; empty if there is none.
std::string one_time_secret(const SchemaBlock& schema, const Value& config, const Value& found);

// An attribute in which the read may have returned a write-only value; empty if there is none.
std::string write_only_echo(const SchemaBlock& schema, const Value& config, const Value& found);

}  // namespace pravo::runtime
