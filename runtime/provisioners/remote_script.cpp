#include "runtime/provisioners/remote_script.h"

#include <optional>

#include "ir/base/text_encoding.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

bool is_elf_program(std::string_view text) { return text.starts_with("\177ELF"); }

ProvisionerResult add_script(std::string_view text, std::vector<std::string>& scripts) {
  // A byte order mark would hide the `#!` line from the kernel.
  text = without_byte_order_mark(text);
  if (is_wide_text(text)) return {false, "cannot run a script" + encoding_note(text), ""};
  // With CR line ends, a script that starts with a comment would do nothing and succeed.
  if (text.starts_with('#') && find_lone_carriage_return(text.substr(0, text.find('\n'))))
    return {false, "cannot run a script whose lines end with CR alone", "save it with LF line endings"};
  scripts.emplace_back(text.starts_with("#!") || is_elf_program(text) ? "" : "#!/bin/sh\n").append(text);
  return {};
}

ProvisionerResult add_script_file(const Value& path, std::vector<std::string>& scripts) {
  const auto text = path.is_null() ? std::unexpected(FileError()) : read_file(std::string(path.as_string()));
  if (!text) return {false, "cannot read a script", "paths are relative to the working directory"};
  return add_script(*text, scripts);
}

}  // namespace

ProvisionerResult read_remote_scripts(const Value& config, std::vector<std::string>& scripts) {
  if (const Value* lines = given(config, "inline")) {
    std::string text;
    for (const Value& line : lines->elements()) {
      if (line.is_null()) return {false, "`inline` has a null element", ""};
      text.append(line.as_string()).append("\n");
    }
    return add_script(text, scripts);
  }
  const Value* one = given(config, "script");
  const Value* several = given(config, "scripts");
  if (one == nullptr && several == nullptr) return {false, "no script is specified", ""};
  ProvisionerResult result;
  if (one != nullptr) result = add_script_file(*one, scripts);
  if (several != nullptr)
    for (const Value& path : several->elements())
      if (result.ok) result = add_script_file(path, scripts);
  return result;
}

std::string script_failure_hint(std::string_view script) {
  if (is_elf_program(script) || script.find("\r\n") == std::string_view::npos) return "";
  return "the script has CRLF line endings, which Unix shells do not accept; save it with LF line endings";
}

}  // namespace pravo::runtime
