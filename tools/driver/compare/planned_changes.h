// The changes in the output of `show -json PLAN`, of pravoc, Terraform or OpenTofu.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/value/value.h"

namespace pravo::compare {

inline constexpr std::string_view kNoOp = "no-op";

// Values have their unknown parts and their sensitive marks.
struct PlannedChange {
  std::string actions{kNoOp};  // "delete, create"
  std::string reason;
  std::string type;
  std::string previous_address;
  bool imports = false;
  std::vector<std::string> hidden_arguments;  // by a `lifecycle` block of `pravoc.hcl`
  Value before;
  Value after;
};

using ChangesByAddress = std::map<std::string, PlannedChange>;

struct PlannedChanges {
  ChangesByAddress objects;      // see object_name()
  ChangesByAddress drift;        // the same
  ChangesByAddress outputs;      // "output.NAME"
  ChangesByAddress invocations;  // the address of the action, with its trigger
  // What `terraform_remote_state` has read, all marked: it does not say which outputs were sensitive.
  std::vector<Value> remote_outputs;
  std::map<std::string, Value> reads;  // what refreshes and data sources returned, without marks; never shown
  bool has_stored_objects = false;     // whether the state had a managed object
  std::string timestamp;
};

bool have_same_reads(const PlannedChanges& a, const PlannedChanges& b);

// By the verbs of docs/reference/compare.md#json; without zeros.
std::map<std::string, size_t> count_actions(const PlannedChanges& plan);

std::string object_name(std::string_view address, std::string_view deposed_key);

// Nothing if the text is not a plan in a known format.
std::optional<PlannedChanges> read_planned_changes(std::string_view json);
// The arguments of `-allow-destroy` that a plan of pravoc lacks, by its JSON.
std::vector<std::string> read_missing_confirmations(std::string_view json);

}  // namespace pravo::compare
