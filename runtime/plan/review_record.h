// What a saved plan keeps for its reviewers, and what its apply must know of secrets and confirmed destroys.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/plan/hazard.h"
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

// What people are shown in place of the plan's own values and texts.
struct Redactions {
  bool is_present = false;                                // false in a plan of an earlier release
  std::map<std::string, std::pair<Value, Value>> values;  // before and after, by the kind and address of a change
  std::map<std::string, std::string> texts;               // messages and import ids
  std::vector<std::string> keys;                          // of instances
  uint64_t secrets = 0;                                   // values that are withheld as likely secrets
  uint64_t old_values = 0;                                // and because their origin is unknown
  std::vector<std::string> guesses;                       // as in SecretFlow
};

inline constexpr std::string_view kNothingHidden = "{}";

struct ReviewRecord {
  std::string root;  // "./live/app" below the top of a repository, and otherwise the name of its directory
  std::vector<PlanFinding> findings;
  Redactions redactions;
  std::vector<std::string> unmarked_secrets;     // what those hide, for the messages of the apply
  std::vector<std::string> secret_provisioners;  // as in SecretFlow
  // What the apply stores as InstanceObject::hidden, by address or "output NAME", unless nothing is hidden. Nothing in
  // a plan whose secrets were not traced.
  std::optional<std::map<std::string, std::string>> hidden;
  // By variable, as in SecretSources, for an apply that records write-only arguments: a file's name can make a secret.
  std::map<std::string, std::string> input_files;
  bool is_strict = false;
  std::vector<Hazard> hazards;
  std::set<std::string> guarded_creates;  // the addresses whose creates fail if the apply finds an object there
  // What the apply stores as ApplyRecords::defaulted; nothing: it keeps that record.
  std::optional<std::set<std::string>> defaulted;
  std::set<std::string> allowed_destroys;      // the addresses that `-allow-destroy` has confirmed
  std::map<std::string, std::string> renames;  // from a destroy to the create of the same object
  std::set<std::string> proved_renames;        // their destroys; the others are resemblances

  bool is_refused() const;
  // The addresses of the destroyed objects that have a stake.
  std::set<std::string_view> lost_objects() const;
  std::string hidden_of_object(const std::string& address) const;
  std::string hidden_of_output(const std::string& name) const;
};

// The record of an object that may have its old values or its new ones.
std::string either_record(const std::string& a, const std::string& b);

void append_review_record(std::string& out, const ReviewRecord& record);
ReviewRecord read_review_record(JsonReader& reader, KnownShapes& shapes);

}  // namespace pravo::runtime
