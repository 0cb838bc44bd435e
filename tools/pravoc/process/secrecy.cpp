#include "tools/pravoc/process/secrecy.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include <sys/resource.h>
#include <unistd.h>

#include "ir/base/environment.h"
#include "tools/pravoc/process/freed_memory.h"

namespace pravo::cli {

namespace {

void erase_from_environment(const std::vector<std::string>& names) {
  std::vector<const char*> entries = Environment().entries();
  std::erase_if(entries, [&](const char* entry) { return std::ranges::count(names, variable_name(entry)) == 0; });
  for (const std::string& name : names) ::unsetenv(name.c_str());
  // The first page of the environment can be read in /proc until it is overwritten.
  for (const char* entry : entries) {
    char* value = std::strchr(const_cast<char*>(entry), '=') + 1;
    ::explicit_bzero(value, std::strlen(value));
  }
}

}  // namespace

void forbid_core_dumps() {
  // Where dumps go to a program (core_pattern with a pipe), a limit of 0 is not looked at, but one of 1 is: see core(5)
  // and fs/coredump.c of Linux. A file of one byte is never written.
  const rlimit none{1, 1};
  ::setrlimit(RLIMIT_CORE, &none);
}

bool compile_privately(const driver::Compilation& compilation, llvm::function_ref<bool()> compile) {
  if (compilation.configuration->readable() && compilation.configuration->has_ephemeral_values())
    overwrite_freed_memory();
  const bool compiled = compile();
  erase_from_environment(compilation.ephemeral_environment);
  return compiled;
}

}  // namespace pravo::cli
