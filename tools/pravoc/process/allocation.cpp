// `operator new` of the program. The one of mimalloc waits for memory once a root has been freed: its lists of free
// blocks then lead through memory that has left the processor's cache, and each allocation reads one link.
#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <new>

#ifndef PRAVO_SANITIZE

// The program's definitions come before those of all libraries. freed_memory.cpp has `operator delete`.
[[gnu::noinline]] void* operator new(size_t size) {  // NOLINT(misc-new-delete-overloads)
  for (;;) {
    if (void* block = std::malloc(std::max(size, sizeof(void*)))) {
      // The block still holds the link to the next one. A prefetch of anything else is harmless.
      __builtin_prefetch(*static_cast<void* volatile*>(block), 1);
      return block;
    }
    const std::new_handler handler = std::get_new_handler();
    if (handler == nullptr) throw std::bad_alloc();
    handler();
  }
}

#endif
