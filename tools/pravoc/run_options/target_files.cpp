#include "tools/pravoc/run_options/target_files.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <CLI/Error.hpp>

#include "ir/base/text_encoding.h"
#include "ir/base/trim.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/target.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/language.h"

namespace pravo::cli {

namespace {

// An instance key may contain the characters that start a comment, so each candidate is tried.
std::optional<std::string> address_before_comment(std::string_view line, const AddressSyntax& syntax) {
  for (size_t end = 1; end <= line.size(); ++end) {
    const std::string_view rest = line.substr(end);
    if (!rest.empty() && !rest.starts_with('#') && !rest.starts_with("//")) continue;
    const std::string_view address = trim(line.substr(0, end));
    if (TargetAddress::parse(address, syntax)) return std::string(address);
  }
  return std::nullopt;
}

void read_addresses(const std::string& path, const AddressSyntax& syntax, std::vector<std::string>& addresses) {
  const auto text = runtime::read_file(path);
  if (!text) throw CLI::ValidationError(printable(text.error().what));
  if (is_wide_text(*text))
    throw CLI::ValidationError(fmt::format("cannot read `{}`: {}", printable(path), kNotPlainUtf8));
  llvm::StringRef rest(without_byte_order_mark(*text));
  for (size_t number = 1; !rest.empty(); ++number) {
    const llvm::StringRef whole = rest.take_front(rest.find_first_of("\r\n"));
    rest = rest.drop_front(whole.size());
    rest.consume_front("\r");
    rest.consume_front("\n");
    const std::string_view line = trim(whole);
    if (line.empty() || line.starts_with('#')) continue;
    std::optional<std::string> address = address_before_comment(line, syntax);
    // The line is not quoted: the file may be one of variable values, named by mistake.
    if (!address)
      throw CLI::ValidationError(fmt::format("{}:{}: expected the address of a module, a resource or an instance{}",
                                             printable(path), number, encoding_note(line)));
    addresses.push_back(std::move(*address));
  }
}

}  // namespace

void read_target_files(RunOptions& options) {
  if (options.target_files.empty() && options.exclude_files.empty()) return;
  const bool has_targets = !options.targets.empty() || !options.target_files.empty();
  if (has_targets && (!options.excludes.empty() || !options.exclude_files.empty()))
    throw CLI::ValidationError("-target and -target-file cannot be used with -exclude or -exclude-file");
  const AddressSyntax& syntax =
      driver::is_specification_directory(options.directory) ? cue_addresses() : terraform_addresses();
  for (const std::string& path : options.target_files) read_addresses(path, syntax, options.targets);
  for (const std::string& path : options.exclude_files) read_addresses(path, syntax, options.excludes);
  if (has_targets && options.targets.empty())
    throw CLI::ValidationError("-target-file lists no address; omit the option to cover all objects");
}

}  // namespace pravo::cli
