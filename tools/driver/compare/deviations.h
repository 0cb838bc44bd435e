// Recognizes the rows of docs/reference/deviations.md that two plans can prove.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/compare/difference.h"
#include "tools/driver/compare/planned_changes.h"

namespace pravo::compare {

inline constexpr std::string_view kDestroysAtOldEndpoint =
    "pravoc destroys an object before it changes what configures the object's provider";

struct DeviationEvidence {
  const PlannedChanges& peer;
  const PlannedChanges& ours;
  std::string_view messages;                // of pravoc's plan
  const std::vector<std::string>& targets;  // empty in a destroy
};

void name_deviations(std::vector<Difference>& differences, const DeviationEvidence& evidence);

// For the messages of a plan that failed. Empty if they have no error that Terraform is documented to lack.
std::string_view documented_refusal(std::string_view messages);

}  // namespace pravo::compare
