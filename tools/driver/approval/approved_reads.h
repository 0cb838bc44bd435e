// Makes the apply of a change set use what its plan has read, or notice that it has changed
// (docs/decisions/change-sets.md).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "tools/driver/approval/checksums.h"
#include "tools/driver/approval/plan_reads.h"

namespace pravo::driver {

// By the checksum of the address of a data source, the parts of its result that take the place of the present ones.
using ReplayedReads = std::map<std::string, Value>;

// Each key is the checksum of the name of a file, or of a part of a result.
struct ApprovedReads {
  std::string sealed;   // ReplayedReads of all that is no secret, encrypted with the key of the state
  ReplayedReads shown;  // without that key, only what the review shows
  std::map<std::string, std::string> checksums;  // of files, and Disclosure::fix() of the parts that no diff shows
};

// `unfixed` gets the names of the files and data sources that may change unnoticed.
ApprovedReads approve_reads(const PlanReads& reads, const EarlierChanges& earlier, const ChecksumKey& key,
                            const Disclosure& disclosure, std::set<std::string>& unfixed);

// Nothing if they were sealed with the key of another state.
std::optional<ReplayedReads> open_replayed(const ApprovedReads& approved, const ChecksumKey& key);

// For PlanOptions::replay: the present result with the approved parts in it.
Value replay_read(const ReplayedReads& replayed, const ChecksumKey& key, const InstanceAddress& address,
                  const Value& present);

struct ChangedRead {
  std::string subject;  // without the key of an instance or a map, which may be a secret
  Value present{};      // null if it must not differ between two reads either
  Value secrets{};      // if the part was replayed: the used secrets of its read, which were not

  // As a token that is issued for each read does. An approved user name must still not meet a new password.
  bool differs_at_each_read(const ChangedRead& earlier) const {
    return !present.equals_raw(earlier.present) && secrets.equals_raw(earlier.secrets);
  }
};
using ChangedReads = std::map<std::string, ChangedRead>;

// Of what was not replayed, or was replayed beside a secret. `overruled` has the present result of each read that a
// replay has changed, by its address. `is_resumed`: an earlier attempt may have built files that the preview has
// missed.
ChangedReads find_changed_reads(const Run& run, const runtime::Plan& plan,
                                const std::map<std::string, Value>& overruled, const ApprovedReads& approved,
                                const ChecksumKey& key, bool is_resumed);

}  // namespace pravo::driver
