// Which provider is needed, in which versions, and who says so.
#pragma once

#include <string>
#include <vector>

#include "ir/base/version.h"
#include "ir/diagnostics/diagnostics.h"
#include "runtime/install/lock/package.h"

namespace pravo::install {

// A place that needs a provider.
struct Asker {
  SourceRange place;        // invalid: `what` says it
  std::string constraints;  // as written; empty: any version will do
  std::string what;         // "an object in the state"
};

struct ProviderRequirement {
  ProviderAddress address;
  std::vector<VersionConstraint> constraints;  // of all askers
  std::vector<Asker> askers;
  std::string own_version;  // of the provider that is part of this program, for want of another; empty: there is none
};

// Adds an asker, and its constraints. False: they are none that a provider can have.
bool add_asker(std::vector<ProviderRequirement>& requirements, const ProviderAddress& address, Asker asker);

// Whether a version may be chosen for all who ask. `1.0.0+b` is not `1.0.0`, although neither comes before the other.
bool accepts(const ProviderRequirement& requirement, const Version& version);

// The place that a fault is shown at: who asks for certain versions, else who asks at all.
SourceRange main_place(const ProviderRequirement& requirement);

// Notes for all who ask and do not stand at `main` already; with `constrained` only for those who ask for certain
// versions.
void note_askers(Diagnostics::Builder& built, const ProviderRequirement& requirement, SourceRange main,
                 bool constrained);

// The lock file has a version that does not satisfy all who ask.
void report_locked_version(const ProviderRequirement& requirement, const std::string& version, Diagnostics& diags);

}  // namespace pravo::install
