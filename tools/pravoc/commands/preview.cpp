#include "tools/pravoc/commands/preview.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/base/path.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/plan/plan_file.h"
#include "runtime/support/visible.h"
#include "tools/driver/deploy/change_set_file.h"
#include "tools/driver/repository/module_units.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/formats/preview_output.h"
#include "tools/pravoc/process/bundle.h"
#include "tools/pravoc/process/freed_memory.h"
#include "tools/pravoc/process/host.h"
#include "tools/pravoc/report/diagnostic_list.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/ui/roots_line.h"

namespace pravo::cli {

namespace {

// If the new plan fails, nobody must mistake an earlier file for it. False if the path holds something else.
bool free_change_set_path(const std::string& path) {
  runtime::discard_plan(path);
  std::error_code error;
  if (driver::is_change_set_file(path)) std::filesystem::remove(std::filesystem::canonical(path, error), error);
  return !std::filesystem::is_regular_file(path, error) || std::filesystem::is_empty(path, error);
}

// A file of an earlier preview would be judged as if it were of this one.
bool make_directory_for_plans(const std::string& path, Session& session) {
  std::error_code error;
  if (std::filesystem::create_directories(path, error))
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, error);
  if (!error && std::filesystem::is_empty(path, error)) return true;
  report_error(session, diag::OutputPathRefused.kind,
               fmt::format("-json-plans-out needs a new or empty directory, which `{}` is not", printable(path)));
  return false;
}

// Writes all files or none, since an import without its `removed` block would not keep the object.
bool write_proposed_moves(const driver::Preview& preview, const std::string& name, Session& session) {
  const auto refuse = [&](const std::string& why) {
    report_error(session, diag::OutputPathRefused.kind, runtime::visible_line(why));
    return false;
  };
  std::map<std::string, std::string_view> files;
  for (const driver::RootPreview& root : preview.roots) {
    const std::string path = std::filesystem::path(root.directory) / name;
    if (root.proposed.empty()) continue;
    if (files.emplace(path, root.proposed).first->second != root.proposed)
      return refuse(fmt::format(
          "`{}` would need other moves for each root or environment; pass `-environment`, and a relative path", path));
    if (std::error_code ignored; std::filesystem::exists(std::filesystem::symlink_status(path, ignored)))
      return refuse(
          fmt::format("`{}` exists; delete it if it has been applied, add the proposed blocks to it by hand, or give "
                      "-generate-moves-out another name",
                      path));
  }
  for (const auto& [path, text] : files) {
    if (const auto written = runtime::write_file_atomic(path, text, {.new_mode = 0644}); !written)
      return refuse(written.error().what);
    print_note(fmt::format("`{}` has the proposed moves, and this preview does not; review them, and plan again",
                           printable(path)));
  }
  if (files.empty()) print_note("no move is proposed, so no file was written");
  return true;
}

bool is_unchanged(const driver::RootPreview& root) { return root.status == driver::RootPreview::Status::Unchanged; }

// `apply DIR/...` plans each root twice.
bool is_repeated_warning(const affected::AffectedRoot& root, const Diagnostic& d) {
  static std::set<std::string> told;
  return d.severity == Severity::Warning && !told.insert(fmt::format("{} {} {} {} {}", root.label(), d.range.file.index,
                                                                     d.range.begin, d.address, d.message))
                                                 .second;
}

// Terragrunt runs a copy of the module, with the files of the unit over it. A generated file exists only there.
driver::PathOfSource paths_of_unit(const affected::AffectedRoot& root, const driver::Compilation& compilation) {
  return [&root, &compilation](std::string_view name) {
    const std::string unit = load::real_path(root.directory).value_or("/");
    const std::string copy = join_path(compilation.environment.absolute_directory(), name);
    const std::string start = Environment().absolute_directory();
    for (const std::string& directory : {unit, repository::module_of_unit(unit)})
      if (const std::string path = join_path(directory, name);
          !directory.empty() && load::read_file(path).text == load::read_file(copy).text)
        return relative_path(start, path);
    return relative_path(start, copy);
  };
}

bool save_change_set(const driver::Preview& preview, const RunOptions& options, Session& session) {
  if (const auto written = runtime::write_file_atomic(options.out, format_change_set(preview)); !written) {
    report_error(session, diag::OutputPathRefused.kind, written.error().what);
    return false;
  }
  if (preview.has_all_plans() && !options.json && !options.markdown)
    session.out().write(
        fmt::format("\nSaved the change set. Review it with `{0} show {1}`, and apply it with `{0} apply {1}`{2}.\n",
                    pravoc_in_same_directory(session.display), runtime::shell_word(options.out),
                    options.variables.empty() && options.tags.empty() ? "" : " and the same inputs"));
  return true;
}

}  // namespace

std::string root_prefix(const affected::AffectedRoot& root) {
  return root.directory == "." ? "" : root.directory + '/';
}

void add_root_notes(const affected::AffectedRoot& root, Diagnostic& d) {
  if (!d.range.valid() || !root.environment.empty()) d.notes.push_back({{}, "in the root `" + root.label() + '`'});
  add_directory_note(root.directory, !root.environment.empty(), d);
}

driver::PreviewHost preview_host(Session& session) {
  driver::PreviewHost host;
  static_cast<driver::Host&>(host) = process_host(session);
  host.before_reading_secrets = overwrite_freed_memory;
  host.own_program = own_executable();
  host.report = [&](const affected::AffectedRoot& root, const driver::Compilation& compilation,
                    const Diagnostics& diags) {
    std::vector<Diagnostic> told = join_instances(diags, session.display);
    std::erase_if(told, [&](const Diagnostic& d) { return is_lint(d.kind) || is_repeated_warning(root, d); });
    for (Diagnostic& d : told) add_root_notes(root, d);
    const std::string prefix = root_prefix(root);
    const RenderContext context{compilation.sources,
                                prefix,
                                session.err(),
                                {compilation.sources, root.kind == "terragrunt" ? paths_of_unit(root, compilation)
                                                                                : driver::prefixed_paths(prefix)}};
    session.err().write(render_list(context, session.display, std::move(told)));
  };
  return host;
}

RunOptions for_several_roots(RunOptions options) {
  for (std::string& policy : options.policies) policy = std::filesystem::absolute(policy);
  return options;
}

std::optional<driver::Preview> make_preview(const RunOptions& options, driver::PreviewUse use, Session& session) {
  const affected::RootQuery query = root_query(options.roots, options.since, options.only);
  driver::Preview preview = [&] {
    driver::PreviewHost host = preview_host(session);
    const RootsLine line("Planning", session, host);
    return driver::preview_roots(query, for_several_roots(options), host, use);
  }();
  if (!preview.listing.error.empty()) {
    report_error(session, diag::AffectedFailed.kind, preview.listing.error);
    return std::nullopt;
  }
  // The plans have shown which of the possible links exist.
  std::erase_if(preview.listing.cycles, [](const affected::Cycle& cycle) { return !cycle.certain; });
  session.err().write(affected_warnings(preview.listing, false));
  // A pattern accepts a mistyped name, and a repeated destroy must succeed.
  if (preview.destroy && !query.environment.empty() && std::ranges::all_of(preview.roots, is_unchanged))
    print_note(fmt::format("the environment `{}` has no objects; if you expected some, check its name",
                           printable(query.environment)));
  return preview;
}

bool run_preview(const RunOptions& options, Session& session) {
  const bool saves = !options.out.empty();
  if (saves && !free_change_set_path(options.out)) {
    report_error(session, diag::OutputPathRefused.kind,
                 fmt::format("`{}` exists and is no plan; specify a different file for -out", printable(options.out)));
    return false;
  }
  if (!options.plans_out.empty() && !make_directory_for_plans(options.plans_out, session)) return false;
  const auto made = make_preview(options, saves ? driver::PreviewUse::ChangeSet : driver::PreviewUse::Report, session);
  if (!made) return false;
  const driver::Preview& preview = *made;
  session.out().write_verbatim(options.json       ? preview_json(preview)
                               : options.markdown ? review_markdown(joined_review(preview))
                                                  : preview_text(preview));
  if (session.json_into) session.json_into->out().write_verbatim(preview_json(preview));
  if (options.detailed_exitcode && (!std::ranges::all_of(preview.roots, is_unchanged) ||
                                    !preview.listing.deleted.empty() || !preview.listing.abandoned.empty()))
    session.exit_code = kChanges;
  if (!options.generate_moves.empty() && !write_proposed_moves(preview, options.generate_moves, session)) return false;
  return (!saves || save_change_set(preview, options, session)) && preview.has_all_plans();
}

}  // namespace pravo::cli
