// What commands say and decide about the built-in providers: local, null, random and tls.
#pragma once

#include <string>

#include "runtime/install/lock/lock_file.h"
#include "runtime/install/requirement.h"
#include "runtime/provider/provider.h"
#include "tools/driver/compile/compile.h"

namespace pravo::builtin {
struct OwnProvider;
}  // namespace pravo::builtin

namespace pravo::driver {

// Takes a note for the user, on any thread.
using Notice = std::function<void(std::string_view)>;

// Names each built-in provider that a command uses, once: those of the configuration now, and one
// that only the state needs when it is started. It is not a diagnostic, so JSON output and the counts of warnings do
// not depend on whether `init` was run.
void announce_builtin_providers(const Compilation& compilation, provider::Registry& providers, const Notice& notice);

// Why `init` must not install the released provider in place of `own`, as the end of a sentence; empty if it should.
std::string reason_to_keep_builtin(const builtin::OwnProvider& own, const install::ProviderRequirement& requirement,
                                   const Compilation& compilation, const install::LockFile& lock);

}  // namespace pravo::driver
