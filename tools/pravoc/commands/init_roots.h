// `pravoc init DIR/...`: one `init` after another, in this process.
#pragma once

#include <atomic>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/affected/affected.h"
#include "tools/pravoc/ui/install_ui.h"

namespace pravo::cli {

// Calls `initialize` in the directory of each root, with its environment selected, and tells it whether it has been
// there before. A failure stops no other root. Returns whether all succeeded.
bool initialize_roots(const affected::RootQuery& query, bool upgrades, const std::atomic<int>& interrupts,
                      Session& session, InstallUi& ui, llvm::function_ref<bool(bool is_repeated)> initialize);

}  // namespace pravo::cli
