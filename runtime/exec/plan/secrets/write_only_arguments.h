// When providers send write-only arguments, and where ephemeral resources get their values. The protocol tells neither,
// so both follow from the schema (docs/decisions/stale-write-only.md).
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "ir/schema/schema.h"
#include "runtime/exec/core/value_tracer.h"
#include "runtime/plan/change.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

struct WriteOnlyArgument {
  Path path;
  Path version;  // of the argument whose change sends it again; empty if it has none
};

// Without the keys of maps, which may be secret.
std::string argument_name(const Path& path);
ValuePart part_at(const Path& path);
// Those of an object, with one entry for each of its nested blocks.
std::vector<WriteOnlyArgument> write_only_arguments(const SchemaBlock& schema, const Value& object);
bool raises_version(const Value& before, const Value& after, const WriteOnlyArgument& argument);
// Without a version argument, each update is taken to send it.
bool sends(const InstanceChange& change, const WriteOnlyArgument& argument);

// A secret that is proved to be changed and not sent stops a plan, unless that is never applied or belongs to a test.
inline Severity severity_of_unsent(const Plan& plan, bool is_proved) {
  return is_proved && plan.policy.stops_losses ? Severity::Error : Severity::Warning;
}

enum class EphemeralOrigin : uint8_t {
  Stored,     // it reads a managed object, and so has the same value in each run
  Generated,  // it has another value in each run
  Unknown,
};
EphemeralOrigin ephemeral_origin(const ProviderSchema* provider, std::string_view type);

}  // namespace pravo::runtime
