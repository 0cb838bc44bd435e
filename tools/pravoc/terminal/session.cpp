#include "tools/pravoc/terminal/session.h"

#include <filesystem>

#include "runtime/support/visible.h"

namespace pravo::cli {

std::string pravoc_in_same_directory(const Display& display) {
  if (!display.entered.empty())
    return "cd " + runtime::shell_word((std::filesystem::path(display.chdir) / display.entered).string()) +
           " && pravoc";
  return display.chdir.empty() ? "pravoc" : "pravoc -chdir=" + runtime::shell_word(display.chdir);
}

}  // namespace pravo::cli
