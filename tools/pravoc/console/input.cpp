#include "tools/pravoc/console/input.h"

#include <fcntl.h>
#include <unistd.h>
#include <algorithm>
#include <cstdlib>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/address.h"
#include "ir/base/trim.h"
#include "ir/diagnostics/syntax.h"
#include "runtime/support/file_io.h"

namespace pravo::cli {

namespace {

constexpr size_t kMaxInputs = 1000;

// Whether a line can end a bracket, a comment or a heredoc. Parsing a long expression again after every line would take
// quadratic time.
bool may_close(std::string_view line) {
  line = trim(line);
  if (line.empty() || line.ends_with(',')) return false;
  return line.find_first_of(")]}/") != std::string_view::npos || load::is_identifier(line);
}

}  // namespace

bool wants_more(std::string_view input) {
  SourceManager sources;
  // The marker of a heredoc is one only with its line's end.
  FileId file = sources.add("input", std::string(input) + "\n");
  Diagnostics diags;
  hcl::parse_expression(sources, file, diags);
  bool more = false;
  for (const Diagnostic& diagnostic : diags.all()) {
    if (diagnostic.kind == diag::UnterminatedHeredoc.kind || diagnostic.kind == diag::UnterminatedComment.kind)
      more = true;
    // A string ends on its line, so nothing that follows helps.
    if (diagnostic.kind == diag::UnterminatedString.kind) return false;
    // At a closing bracket it says that this is the wrong one; at an opening one, that the end of the text came.
    if (diagnostic.kind == diag::UnclosedBracket.kind &&
        std::string_view(")]}").find(sources.text(file)[diagnostic.range.begin]) == std::string_view::npos)
      more = true;
  }
  return more;
}

InputEnd read_expression(std::istream& in, std::string& input) {
  const InputEnd first = read_line(in, input);
  if (first != InputEnd::None) return first;
  bool open = wants_more(input);
  for (std::string line; open || input.ends_with('\\');) {
    const InputEnd next = read_line(in, line);
    // What is still open at the end is reported as a syntax error.
    if (next == InputEnd::End) break;
    if (open)
      input += '\n';
    else
      input.back() = ' ';
    input += line;
    if (next == InputEnd::TooLong || input.size() > kMaxInput) return InputEnd::TooLong;
    if (!open || may_close(line)) open = wants_more(input);
  }
  return InputEnd::None;
}

InputHistory::InputHistory() {
  if (const char* path = std::getenv("PRAVOC_CONSOLE_HISTORY"); path != nullptr) path_ = path;
}

std::vector<std::string> InputHistory::read() const {
  std::vector<std::string> out;
  if (path_.empty()) return out;
  std::string text = runtime::read_file(path_).value_or("");
  for (size_t at = 0; at < text.size();) {
    size_t end = std::min(text.find('\n', at), text.size());
    if (end > at) out.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  if (out.size() > kMaxInputs) out.erase(out.begin(), out.end() - kMaxInputs);
  return out;
}

void InputHistory::append(std::string_view input) const {
  if (path_.empty() || input.find('\n') != std::string_view::npos) return;
  int fd = ::open(path_.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (fd < 0) return;
  std::string line(input);
  line += '\n';
  // A history that cannot be written is no reason to stop.
  [[maybe_unused]] ssize_t written = ::write(fd, line.data(), line.size());
  ::close(fd);
}

}  // namespace pravo::cli
