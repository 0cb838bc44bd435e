#include "tools/pravoc/terminal/out_of_memory.h"

#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <exception>
#include <new>
#include <string_view>
#include <system_error>

#include "ir/diagnostics/commands.h"
#include "tools/pravoc/terminal/session.h"

// Weak, since a program may run without mimalloc.
extern "C" [[gnu::weak]] void mi_register_error(void (*handler)(int error, void* argument), void* argument);

namespace pravo::cli {

namespace {

std::terminate_handler default_terminate = nullptr;
void (*abandon_work)() = nullptr;

// Allocates nothing.
[[noreturn]] void exit_with_message(std::string_view message) {
  static std::atomic_flag exiting;
  // Threads tend to fail together; the first one reports and exits.
  if (exiting.test_and_set())
    for (;;) ::pause();
  if (abandon_work != nullptr) abandon_work();
  constexpr std::string_view kHelp =
      "  = help: raise the limit or split the configuration; if this was an apply, the next apply recovers its changes "
      "from the journal\n";
  const std::string_view parts[] = {"error: ", message, " [", diagnostic_id(diag::OutOfMemory.kind), "]\n", kHelp};
  for (const std::string_view text : parts)
    if (::write(STDERR_FILENO, text.data(), text.size()) < 0) break;
  ::_exit(kError);
}

[[noreturn]] void exit_out_of_memory() { exit_with_message("out of memory"); }

// mimalloc's `operator new` aborts without calling the new handler.
void on_allocator_error(int error, void* /*argument*/) {
  if (error == ENOMEM) exit_out_of_memory();
}

void on_terminate() {
  try {
    if (const std::exception_ptr thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::bad_alloc&) {
    exit_out_of_memory();
  } catch (const std::system_error& error) {
    if (error.code() == std::errc::resource_unavailable_try_again || error.code() == std::errc::not_enough_memory)
      exit_with_message("cannot start a thread: out of memory, or too many threads");
  } catch (...) {
    default_terminate();
  }
  default_terminate();
}

}  // namespace

void exit_when_out_of_memory(void (*abandon)()) {
  abandon_work = abandon;
  std::set_new_handler(exit_out_of_memory);
  if (mi_register_error != nullptr) mi_register_error(on_allocator_error, nullptr);
  default_terminate = std::set_terminate(on_terminate);
}

}  // namespace pravo::cli
