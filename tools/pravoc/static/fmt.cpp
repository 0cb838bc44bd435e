// `pravoc fmt [TARGET...]`, with the output and the exit codes of `terraform fmt`.
#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "frontend/files/files.h"
#include "frontend/hcl/format.h"
#include "frontend/hcl/redact.h"
#include "ir/diagnostics/commands.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/fix/cue_format.h"
#include "tools/driver/fix/line_diff.h"
#include "tools/driver/fix/replace_file.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/real_paths.h"
#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/program_name.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

namespace {

constexpr int kFormatFailed = 2;
constexpr int kNotFormatted = 3;

struct FormatOptions {
  std::vector<std::string> targets;
  bool list = true;
  bool write = true;
  bool diff = false;
  bool check = false;
  bool recursive = false;
};

class FormatCommand {
 public:
  FormatCommand(FormatOptions options, Session& session) : options_(std::move(options)), session_(session) {}

  int run() {
    if (options_.targets.empty()) options_.targets = {"."};
    if (options_.check) options_.write = false;
    if (options_.targets == std::vector<std::string>{"-"}) {
      format_standard_input();
    } else {
      for (const std::string& target : options_.targets)
        if (!format_target(target)) break;
      format_found_cue();
    }
    if (failed_) return kFormatFailed;
    if (!options_.check) return kOk;
    if (options_.list) session_.out().write_verbatim(held_);
    return differs_ ? kNotFormatted : kOk;
  }

 private:
  using Path = std::filesystem::path;

  void fail(std::string_view verb, const Path& path, std::string_view reason) {
    report_error(session_, diag::RewriteFailed.kind, fmt::format("cannot {} `{}`: {}", verb, shown(path), reason));
    failed_ = true;
  }

  // With -check, nothing is listed if there is an error.
  void print(std::string_view text) {
    if (options_.check)
      held_ += text;
    else
      session_.out().write_verbatim(text);
  }

  static std::string shown(const Path& path) {
    std::error_code error;
    const Path here = std::filesystem::current_path(error);
    return (error ? path : (here / path).lexically_normal().lexically_relative(here)).string();
  }

  // False if the target does not exist, which ends the command.
  bool format_target(const std::string& argument) {
    const std::optional<std::string> top = repository::pattern_directory(argument);
    const Path target = top.value_or(argument);
    std::error_code error;
    const bool is_directory = std::filesystem::is_directory(target, error);
    if (error)
      fail("read", target,
           target == "-" ? "standard input must be the only target" : load::system_error(error.value()));
    else if (is_directory)
      format_directory(target,
                       top ? std::make_unique<repository::SearchFilter>(driver::resolve_links(target)).get() : nullptr);
    else if (hcl::is_formattable(target.string()))
      format_path(target);
    else if (is_cue_file(target))
      format_named_cue(target);
    else
      fail("format", target,
           fmt::format("only {}.tf, .tfvars, .tftest.hcl, .tfmock.hcl, .tfquery.hcl, .tofu and .tofutest.hcl files are "
                       "formatted",
                       formats_cue() ? ".cue, " : ""));
    return !error;
  }

  static bool formats_cue() { return stands_in_for() == Dialect::NotChosen; }
  static bool is_cue_file(const Path& path) { return formats_cue() && path.extension() == ".cue"; }

  void format_named_cue(const Path& path) {
    if (driver::is_generated_cue(path))
      session_.err().write(
          fmt::format("note: skipped `{}`, which is part of `cue.mod` or of a state\n", printable(shown(path))));
    else if (!format_cue_path(path))
      fail("format", path, "the program `cue` is not installed");
  }

  void format_found_cue() {
    const std::vector<Path> files = driver::files_of_specifications(found_cue_);
    if (files.empty() && !found_cue_.empty() && !found_hcl_)
      session_.err().write(
          "note: skipped the CUE files, which are not part of a specification; name them to format them\n");
    for (size_t i = 0; i < files.size(); ++i) {
      if (format_cue_path(files[i])) continue;
      const size_t others = files.size() - i - 1;
      return session_.err().write(fmt::format("warning: skipped `{}`{}, because the program `cue` is not installed{}\n",
                                              printable(shown(files[i])),
                                              others == 0 ? "" : fmt::format(" and {} more", others),
                                              options_.check ? "; the format of CUE files was not checked" : ""));
    }
  }

  // False if `cue` is not installed.
  bool format_cue_path(const Path& path) {
    const load::FileText file = load::read_file(path);
    if (!file.error.empty()) {
      fail("read", path, file.error);
      return true;
    }
    const driver::FormattedCue formatted = driver::format_cue(file.text);
    if (formatted.lacks_program) return false;
    if (formatted.fault.empty())
      use_result(path, shown(path), file.text, formatted.text);
    else
      fail("format", path, printable(formatted.fault));
    return true;
  }

  // As with Terraform, `.tofu` files must not fail the `fmt -check` of a repository that does not use them itself.
  static bool is_left_to_opentofu(const Path& directory, std::string_view name) {
    return (name.ends_with(".tofu") || name.ends_with(".tofutest.hcl")) &&
           driver::directory_dialect(".", Environment()) != Dialect::OpenTofu &&
           driver::directory_dialect(directory.string(), Environment()) != Dialect::OpenTofu;
  }

  static bool is_searched(repository::SearchFilter& search, const Path& directory) {
    return search.enters(driver::resolve_links(directory)) && !driver::description_of(directory)->is_excluded;
  }

  // `search` is null unless the argument was `DIR/...`, which leaves out the same directories in all commands.
  void format_directory(const Path& directory, repository::SearchFilter* search) {
    std::error_code error;
    std::vector<std::filesystem::directory_entry> entries;
    for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
      entries.push_back(*at);
    if (error) return fail("read", directory, load::system_error(error.value()));
    std::sort(entries.begin(), entries.end());
    for (const std::filesystem::directory_entry& entry : entries) {
      const std::string name = entry.path().filename();
      if (name.starts_with('.') || name.ends_with('~') || (name.starts_with('#') && name.ends_with('#'))) continue;
      if (entry.is_directory(error) && !entry.is_symlink(error)) {
        if (search != nullptr ? is_searched(*search, entry.path()) : options_.recursive)
          format_directory(entry.path(), search);
      } else if (hcl::is_formattable(name) && !is_left_to_opentofu(directory, name)) {
        format_path(entry.path());
      } else if (is_cue_file(name) && !driver::is_generated_cue(entry.path())) {
        found_cue_.push_back(entry.path());
      }
    }
  }

  void format_path(const Path& path) {
    found_hcl_ = true;
    load::FileText file = load::read_file(path);
    if (!file.error.empty()) return fail("read", path, file.error);
    format_source(path, shown(path), std::move(file.text));
  }

  void format_standard_input() {
    options_.list = options_.write = false;
    std::string text;
    std::vector<char> buffer(size_t{1} << 16);
    while (const size_t count = std::fread(buffer.data(), 1, buffer.size(), stdin)) text.append(buffer.data(), count);
    if (std::ferror(stdin) != 0) return fail("read", "<stdin>", load::system_error(errno));
    format_source({}, "<stdin>", std::move(text));
  }

  void format_source(const Path& path, const std::string& name, std::string source) {
    SourceManager sources;
    // Standard input may be a variable file, of which no excerpt is shown.
    const FileId file = sources.add(name, std::move(source), path.empty() || name.ends_with(".tfvars"));
    const std::string_view text = sources.text(file);
    Diagnostics diags;
    const std::optional<std::string> formatted = hcl::format_file(sources, file, diags);
    if (!formatted) {
      const RenderContext context{sources, "", session_.err()};
      for (const Diagnostic& error : diags.all())
        session_.err().write(
            render_text(context, sources.secret(file) ? hcl::redact_syntax_error(error, text) : error) + "\n");
      failed_ = true;
      return;
    }
    use_result(path, name, text, *formatted);
  }

  void use_result(const Path& path, const std::string& name, std::string_view text, const std::string& formatted) {
    if (formatted != text) {
      differs_ = true;
      if (options_.list) print(printable(name) + "\n");
      if (options_.write)
        if (const std::string fault = driver::replace_file(path, text, formatted); !fault.empty())
          return fail("write", path, fault);
      if (options_.diff) print(driver::unified_diff(printable(name), {text}, {formatted}));
    }
    if (!options_.list && !options_.write && !options_.diff && !options_.check)
      print(formatted.ends_with('\n') ? formatted : formatted + '\n');
  }

  FormatOptions options_;
  Session& session_;
  std::string held_;
  std::vector<Path> found_cue_;  // in directories
  bool found_hcl_ = false;
  bool failed_ = false;
  bool differs_ = false;
};

}  // namespace

void add_fmt_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("fmt", "Rewrite configuration files in the canonical format");
  auto options = std::make_shared<FormatOptions>();
  command->add_option("TARGET", options->targets,
                      "Files or directories (default: the current directory), DIR/... for all in and below DIR, or `-` "
                      "for standard input");
  command->add_flag("--check", options->check, "Write nothing, and exit with 3 if a file is not formatted");
  command->add_flag("--diff", options->diff, "Print the changes as a unified diff");
  command->add_flag("--recursive", options->recursive, "Also format the files in subdirectories");
  command->add_flag("--list", options->list, "With -list=false, do not list the files that are not formatted");
  command->add_flag("--write", options->write, "With -write=false, do not change any file");
  command->callback([options, &session] { session.exit_code = FormatCommand(*options, session).run(); });
}

}  // namespace pravo::cli
