// Running out of memory is an error with a message and exit code 1, not an abort.
#pragma once

namespace pravo::cli {

// From this call on, a failed allocation or thread start ends the program at once. Unwinding would need memory, and
// could write a half-updated state; the journal holds what an apply has recorded, as it does after a kill.
// `abandon` runs first, and must not allocate.
void exit_when_out_of_memory(void (*abandon)() = nullptr);

}  // namespace pravo::cli
