// Objects that may exist although no state has them: a run was killed between the request to create one and the answer,
// or somebody else wrote the state before the run's results were recovered. They are kept beside the state, a line
// each, until a plan settles them or a user dismisses them.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "runtime/plan/planned_name.h"
#include "runtime/state/state.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

struct UnconfirmedObject {
  std::string address;
  std::string begun;    // RFC 3339: when the creation was
  std::string who;      // user@host of the run
  std::string lineage;  // of the state that it belongs to
  std::string id = {};  // by which its provider knows it; empty: the answer never came
  PlannedName name = {};
  std::string record = {};  // if the answer came: as JournalRecord::resource, and encrypted like it
  bool state_only = false;  // it has no remote object, so it is worth importing but not a warning

  // Tells it from the others in the list.
  std::string key() const { return address + ' ' + begun + ' ' + id; }
  // Its id or its name, for a message; empty if neither is known.
  std::string description() const;
  bool operator==(const UnconfirmedObject&) const = default;
};

// One of them, as a plan needs it.
struct ImportCandidate {
  UnconfirmedObject object;
  std::optional<StateResource> recorded{};  // of its record: one instance, which has a current object

  const InstanceObject* recorded_object() const { return recorded ? &*recorded->instances.front().current : nullptr; }
};

// Whether `scope` is that address, or that of a resource or a module around it.
bool is_within(const std::string& address, const std::string& scope, const AddressSyntax& syntax);

// A line that is damaged is left out.
std::vector<UnconfirmedObject> parse_unconfirmed(std::string_view text);
std::string format_unconfirmed(const std::vector<UnconfirmedObject>& objects);

// None where there is no such file.
std::expected<std::vector<UnconfirmedObject>, FileError> read_unconfirmed(const std::string& path);
// Without objects the file is removed.
std::expected<void, FileError> write_unconfirmed(const std::string& path, const std::vector<UnconfirmedObject>& objects,
                                                 mode_t new_mode);

}  // namespace pravo::runtime
