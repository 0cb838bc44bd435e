// Records a digest of each write-only argument that an apply sends, and compares it in later plans
// (docs/decisions/write-only-digests.md).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "runtime/exec/plan/secrets/write_only_arguments.h"
#include "runtime/exec/plan/stale/input_replay.h"

namespace pravo::runtime {

enum class DigestComparison : uint8_t {
  Equal,  // by the keyed digest
  Differs,
  MayDiffer,  // its source may have another value in each run
  NoRecord,
  OtherKey,
};
// By name_in_record(). An argument of which no record could tell more has no entry.
using DigestComparisons = std::map<std::string, DigestComparison>;

// Without the keys of maps, which may be secret. Nested blocks of one type are numbered.
std::string name_in_record(std::span<const WriteOnlyArgument> all, size_t index);

// With the key of the digests. It starts with a check of that key, which ends at a space.
std::string variable_digest(const RunContext& context, const RootVariable& variable);

// Both need the values that `config` was computed from, so call them right after its evaluation.
class WriteOnlyDigests {
 public:
  explicit WriteOnlyDigests(const RunningWalk& with) : with_(with) {}

  // InstanceObject::write_only after a change, which keeps the entries of `earlier` that it does not send.
  std::string record(const InstanceChange& change, const SchemaBlock& schema, const Value& config,
                     std::string_view earlier);
  DigestComparisons compare(const InstanceAddress& address, const SchemaBlock& schema, const Value& config,
                            std::string_view recorded);
  // Whether a plan must open it, although only write-only arguments use it.
  bool needs_value_of(NodeIndex ephemeral) { return !is_generated_anew(with_, ephemeral) && !key().empty(); }
  // For ReviewRecord::input_files.
  std::map<std::string, std::string> input_files();

 private:
  const passes::SecretSources* sources();
  const std::string& key();
  // Each is empty if there is none.
  std::string public_digest(const InstanceAddress& address, const Path& path);
  std::string keyed_digest(const InstanceAddress& address, const Path& path, const Value& value, std::string_view salt);
  std::string key_check(std::string_view salt);
  // Of the sources of an argument.
  std::set<EphemeralOrigin> origins_of(const InstanceAddress& address, const Path& path) const;

  const RunningWalk with_;
  std::string key_;
  std::optional<passes::SecretSources> sources_;
  std::optional<InputReplay> public_inputs_;
  std::optional<InputReplay> lasting_inputs_;
};

}  // namespace pravo::runtime
