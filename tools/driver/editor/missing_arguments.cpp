#include "tools/driver/editor/missing_arguments.h"

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

namespace pravo::driver::editor {

std::string missing_arguments_title(size_t count, std::string_view first) {
  return count == 1 ? fmt::format("Add argument `{}`", first) : fmt::format("Add the {} missing arguments", count);
}

std::string lines_after_brace(std::string_view text, uint32_t inside, const std::vector<std::string>& lines,
                              std::string_view step) {
  const std::string_view line = text.substr(text.substr(0, inside).rfind('\n') + 1);
  const std::string start = fmt::format("\n{}", line.substr(0, line.find_first_not_of(" \t")));
  std::string out;
  for (const std::string& one : lines) out.append(start).append(step).append(one);
  const llvm::StringRef rest = llvm::StringRef(text).drop_front(inside).split('\n').first.trim();
  return rest.empty() ? out : out.append(start).append(rest.front() == '}' ? "" : step);
}

}  // namespace pravo::driver::editor
