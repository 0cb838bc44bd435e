// What Emscripten's C library and the chosen part of LLVM lack.
#include <llvm/Support/Signals.h>
#include <sys/random.h>
#include <unistd.h>

#include <algorithm>

extern "C" ssize_t getrandom(void* buffer, size_t length, unsigned /*flags*/) {
  constexpr size_t kMostAtOnce = 256;
  length = std::min(length, kMostAtOnce);
  return getentropy(buffer, length) == 0 ? static_cast<ssize_t>(length) : -1;
}

// A fatal error calls it to remove temporary files, of which there are none.
void llvm::sys::RunInterruptHandlers() {}
