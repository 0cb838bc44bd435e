// Makes the apply of a change set use what its plan has read, or notice that it has changed
// (docs/decisions/change-sets.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "runtime/plan/secret_flow.h"
#include "tools/driver/approval/plan_reads.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

// Each key is a salted digest of the name of a file, a data source or a part of its result.
struct ApprovedReads {
  std::map<std::string, Value> replayed;      // the parts of a result that the review shows
  std::map<std::string, std::string> plain;   // the checksums of files, and of other parts that are no secret
  std::map<std::string, std::string> hidden;  // those of secrets, which need the key of the state
  std::map<std::string, std::string> signs;   // without that key, those of the public attributes beside a secret
  std::vector<std::string> recorded;          // the attributes that were as in the state, in order
};

// What a state has of its data sources, by address.
using RecordedReads = std::map<std::string, runtime::InstanceObject>;
RecordedReads recorded_reads_of(const runtime::State& state);

// Only a reader of the state can compute it. Empty if the state has no object.
std::string key_of_state(const runtime::State& state);

// Two steps, since the review redacts the plan.
class ReadApproval {
 public:
  // Requires a plan whose secrets were traced. `earlier` are the changes of the roots that are applied before this one.
  ReadApproval(Run& run, const runtime::Plan& plan, const std::vector<const runtime::InstanceChange*>& earlier,
               std::string salt, std::string state_key);

  // Adds a warning to the review for each secret that it cannot fix.
  ApprovedReads approve(Review& review, const RecordedReads& recorded) const;

 private:
  void add_checksums(const DataRead& read, ApprovedReads& out, std::set<std::string>& unfixed) const;
  void add_recorded(const DataRead& read, const Value& recorded, ApprovedReads& out) const;
  // Null if the review shows no part of the value.
  Value shown_parts(const Value& value, const std::string& review) const;

  const std::vector<DataRead> reads_;
  const std::map<std::string, std::string> files_;
  const runtime::TextSet secrets_;
  runtime::TextSet outdated_;  // what the earlier roots take from their objects, such as the id of one that is replaced
  const std::string salt_;
  const std::string state_key_;
};

// For PlanOptions::replay: the present result with the approved parts in it.
Value replay_read(const ApprovedReads& approved, const RecordedReads& recorded, const std::string& salt,
                  const InstanceAddress& address, const Value& present);

struct ChangedRead {
  std::string subject;  // without the key of an instance or a map, which may be a secret
  Value present;        // null for a file
  Value secrets{};      // if the part was replayed: the used secrets of its read, which were not

  // Such a part has not changed since the plan. An approved user name must still not meet a new password.
  bool differs_at_each_read(const ChangedRead& earlier) const {
    return !present.equals_raw(earlier.present) && secrets.equals_raw(earlier.secrets);
  }
};
using ChangedReads = std::map<std::string, ChangedRead>;

// Of what was not replayed, or was replayed beside a secret. `overruled` has the present result of each read that a
// replay has changed, by its address. `state_key` is empty if the state is no longer that of the plan.
ChangedReads find_changed_reads(const Run& run, const runtime::Plan& plan,
                                const std::map<std::string, Value>& overruled, const ApprovedReads& approved,
                                const std::string& salt, const std::string& state_key);

}  // namespace pravo::driver
