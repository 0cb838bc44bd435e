#include "tools/pravoc/options/json_into.h"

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

#include "runtime/plan/plan_file.h"
#include "runtime/support/file_io.h"

namespace pravo::cli {

namespace {

constexpr auto kCommands =
    std::to_array<std::string_view>({"apply", "destroy", "get", "import", "init", "output", "plan", "refresh", "show",
                                     "state show", "test", "validate", "workspace list"});

// The file is emptied before the command reads anything.
bool is_input(const std::filesystem::path& path) {
  constexpr auto kExtensions =
      std::to_array<std::string_view>({".cue", ".hcl", ".tf", ".tfstate", ".tfvars", ".tofu", ".state"});
  for (const std::filesystem::path& extension : {path.extension(), path.stem().extension()})
    if (std::ranges::count(kExtensions, extension.native()) > 0) return true;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  runtime::FileError error;
  const std::optional<std::string> text = runtime::read_file(path.native(), error);
  return text && runtime::looks_like_plan(*text);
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
  const auto take = [this, json](const std::string& path) {
    if (json != nullptr && json->count() > 0 && json->as<bool>())
      throw CLI::ValidationError("-json and -json-into are mutually exclusive");
    open(path);
  };
  command.add_option_function<std::string>("--json-into", take, "Also write what -json would print to this file")
      ->type_name("FILE");
}

void JsonInto::open(const std::string& path) {
  if (is_input(path))
    throw CLI::ValidationError(fmt::format("-json-into would overwrite a configuration, state or plan: `{}`", path));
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

void JsonInto::finish() {
  if (!file_ || (std::fflush(file_.get()) == 0 && std::ferror(file_.get()) == 0)) return;
  session_.err().write("error: the file of -json-into could not be written completely\n");
  session_.exit_code = kError;
}

void print_json(Session& session, bool json, llvm::function_ref<std::string()> document) {
  if (json)
    session.out().write(document());
  else if (session.json_into)
    session.json_into->out().write(document());
}

}  // namespace pravo::cli
