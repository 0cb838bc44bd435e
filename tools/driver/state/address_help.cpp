#include "tools/driver/state/address_help.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include "ir/program/target.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

std::string quoting_help(std::string_view text, const AddressSyntax& syntax) {
  std::string quoted(text);
  RE2::GlobalReplace(&quoted, R"(\['([^\]"']*)'\])", R"(["\1"])");
  // A key that is no number and no `[*]`.
  RE2::GlobalReplace(&quoted, R"(\[([^\]"]*[^\]"0-9*][^\]"]*)\])", R"(["\1"])");
  if (quoted == text || !TargetAddress::parse(quoted, syntax)) return {};
  return fmt::format("a string key needs double quotes, which a shell keeps only inside single quotes: {}",
                     printable(runtime::shell_word(quoted)));
}

}  // namespace pravo::driver
