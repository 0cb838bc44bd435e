// Lets a plugin in its own process group prompt on the terminal (docs/decisions/provider-process-groups.md).
#pragma once

#include <sys/types.h>

namespace pravo::provider {

// If the kernel has stopped the group of child `leader` for using the terminal from the background, makes it the
// foreground group for a moment and resumes it. Does nothing while this process is in the background itself.
void grant_terminal_access(pid_t leader);

}  // namespace pravo::provider
