#include "tools/pravoc/process/bundle.h"

#include <iconv.h>
#include <sys/prctl.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <string_view>

#include "ir/base/environment.h"
#include "runtime/support/utf8_locale.h"

namespace pravo::cli {

namespace {

constexpr std::string_view kBundledLoader = "/lib/pravoc/glibc/ld.so";

std::string executed_file() {
  std::error_code ignored;
  return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

// Only the environment can tell glibc where its data is, and child processes must not inherit that.
void with_variable(const char* name, const std::string& value, void (*load)()) {
  const std::optional<std::string> before(Environment().find(name));
  ::setenv(name, value.c_str(), 1);
  load();
  if (before)
    ::setenv(name, before->c_str(), 1);
  else
    ::unsetenv(name);
}

}  // namespace

void adapt_to_bundle() {
  // `ps` and `pkill` would see the name of the file that the launcher has executed.
  ::prctl(PR_SET_NAME, program_invocation_short_name);
  const std::string file = executed_file();
  if (!file.ends_with(kBundledLoader)) return;
  const std::string glibc = file.substr(0, file.rfind('/'));
  // The first conversion reads the list of all modules. This one is built in, so it cannot fail.
  with_variable("GCONV_PATH", glibc + "/gconv", [] { ::iconv_close(::iconv_open("UTF-8", "ASCII")); });
  with_variable("LOCPATH", glibc + "/locale", [] { runtime::Utf8Locale::load(); });
}

std::string own_executable() {
  const std::string file = executed_file();
  return file.ends_with(kBundledLoader) ? file.substr(0, file.size() - kBundledLoader.size()) + "/bin/pravoc" : file;
}

}  // namespace pravo::cli
