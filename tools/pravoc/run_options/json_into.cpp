#include "tools/pravoc/run_options/json_into.h"

#include <fcntl.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>

#include <fmt/format.h>
#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "runtime/plan/plan_file.h"
#include "runtime/support/file_io.h"
#include "tools/driver/run/input_names.h"
#include "tools/pravoc/options/help_groups.h"

namespace pravo::cli {

namespace {

constexpr auto kCommands =
    std::to_array<std::string_view>({"apply", "destroy", "drift", "get", "import", "init", "output", "plan", "refresh",
                                     "show", "state show", "test", "validate", "workspace list"});

std::filesystem::path resolved(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
}

bool has_name_of_input(const std::filesystem::path& path) {
  return driver::has_input_extension(path) || driver::has_input_extension(path.stem());
}

// An input may have any name. The JSON of `output` may have any form.
bool holds_other_than_output(const std::filesystem::path& path, bool any_form) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  const auto text = runtime::read_file(path.native());
  if (!text || runtime::looks_like_plan(*text)) return true;
  if (text->empty()) return false;
  const nlohmann::json document = nlohmann::json::parse(*text, nullptr, false);
  if (document.contains("lineage") || document.contains("encrypted_data")) return true;
  if (!document.is_discarded() && (any_form || document.contains("format_version"))) return false;
  return !nlohmann::json::parse(text->substr(0, text->find('\n')), nullptr, false).contains("@level");
}

bool is_other_argument(const CLI::App& command, const std::filesystem::path& path) {
  return std::ranges::any_of(command.get_options(), [&](const CLI::Option* option) {
    return !option->check_lname("json-into") &&
           std::ranges::any_of(option->results(), [&](const std::string& text) { return resolved(text) == path; });
  });
}

}  // namespace

JsonInto::JsonInto(CLI::App& app, Session& session) : session_(session) {
  for (CLI::App* command : app.get_subcommands({})) {
    if (std::ranges::count(kCommands, command->get_name()) > 0) add_option(*command);
    for (CLI::App* below : command->get_subcommands({}))
      if (std::ranges::count(kCommands, fmt::format("{} {}", command->get_name(), below->get_name())) > 0)
        add_option(*below);
  }
}

void JsonInto::add_option(CLI::App& command) {
  const CLI::Option* json = command.get_option_no_throw("--json");
  const auto take = [this, json, &command](const std::string& path) {
    if (json != nullptr && json->count() > 0 && json->as<bool>())
      throw CLI::ValidationError("-json and -json-into are mutually exclusive");
    // The file is emptied before the command reads anything.
    const std::filesystem::path target = resolved(path);
    if (has_name_of_input(path) || has_name_of_input(target) ||
        holds_other_than_output(target, command.get_name() == "output") || is_other_argument(command, target))
      throw CLI::ValidationError(fmt::format(
          "-json-into would overwrite `{}`, which is not an earlier output of it; choose another file", path));
    open(path);
  };
  command.add_option_function<std::string>("--json-into", take, "Also write what -json would print to this file")
      ->type_name("FILE")
      ->group(kOutputOptions);
}

void JsonInto::open(const std::string& path) {
  // The JSON of states and outputs has sensitive values.
  constexpr mode_t kPrivate = 0600;
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, kPrivate);
  if (descriptor >= 0) file_.reset(::fdopen(descriptor, "w"));
  if (file_) discarded_.reset(std::fopen("/dev/null", "we"));
  if (!discarded_)
    throw CLI::ValidationError(
        fmt::format("-json-into cannot write `{}`: {}", path, std::generic_category().message(errno)));
  session_.json_into = std::make_unique<Session>(file_.get(), discarded_.get());
}

bool JsonInto::finish() { return !file_ || (std::fflush(file_.get()) == 0 && std::ferror(file_.get()) == 0); }

void print_json(Session& session, bool json, llvm::function_ref<std::string()> document) {
  if (json)
    session.out().write(document());
  else if (session.json_into)
    session.json_into->out().write(document());
}

}  // namespace pravo::cli
