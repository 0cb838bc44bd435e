// What a saved plan keeps for its reviewers. No change depends on it, and earlier releases skip it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/plan/value_text.h"

namespace pravo::runtime {

// An error of the plan, or a warning that whoever approves it has to see. Its texts may be published.
struct PlanFinding {
  std::string id;  // of its diagnostic
  std::string message;
  Severity severity = Severity::Warning;
  std::string place{};  // "main.tf:3"
  std::string address{};
  std::string help{};

  // "main.tf:3: MESSAGE [ID]"
  std::string text() const;
};

// What comments and pages show in place of the plan's own values and texts.
struct Redactions {
  bool is_present = false;                                // false in a plan of an earlier release
  std::map<std::string, std::pair<Value, Value>> values;  // before and after, by the kind and address of a change
  std::map<std::string, std::string> texts;               // messages and import ids
  std::vector<std::string> keys;                          // of instances
  uint64_t secrets = 0;                                   // values that are withheld as likely secrets
  uint64_t old_values = 0;                                // and because their origin is unknown
};

struct ReviewRecord {
  std::string root;  // "./live/app" below the top of a repository, and otherwise the name of its directory
  std::vector<PlanFinding> findings;
  Redactions redactions;
  bool is_strict = false;
  std::vector<std::string> protected_destroys;  // addresses, which every view puts first
  std::map<std::string, std::string> renames;   // from a destroy to the create of the same object
};

void append_review_record(std::string& out, const ReviewRecord& record);
ReviewRecord read_review_record(JsonReader& reader, KnownShapes& shapes);

}  // namespace pravo::runtime
