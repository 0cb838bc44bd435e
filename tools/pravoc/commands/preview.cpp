#include "tools/pravoc/commands/preview.h"

#include <algorithm>
#include <filesystem>

#include "ir/diagnostics/commands.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/formats/preview_output.h"
#include "tools/pravoc/process/freed_memory.h"
#include "tools/pravoc/process/host.h"
#include "tools/pravoc/ui/diagnostic_list.h"
#include "tools/pravoc/ui/report.h"

namespace pravo::cli {

driver::PreviewHost preview_host(Session& session) {
  driver::PreviewHost host;
  static_cast<driver::Host&>(host) = process_host(session);
  host.before_reading_secrets = overwrite_freed_memory;
  host.report = [&](const affected::AffectedRoot& root, const driver::Compilation& compilation,
                    const Diagnostics& diags) {
    std::vector<Diagnostic> told = join_instances(diags, session.display);
    std::erase_if(told, [](const Diagnostic& d) { return is_lint(d.kind); });
    for (Diagnostic& d : told)
      if (!d.range.valid() || !root.environment.empty()) d.notes.push_back({{}, "in the root `" + root.label() + '`'});
    const RenderContext context{compilation.sources, root.directory == "." ? "" : root.directory + '/', session.err()};
    session.err().write(render_list(context, session.display, std::move(told)));
  };
  return host;
}

bool run_preview(const RunOptions& options, Session& session) {
  RunOptions request = options;
  for (std::string& policy : request.policies) policy = std::filesystem::absolute(policy);
  driver::Preview preview =
      driver::preview_roots(root_query(options.roots, options.since), request, preview_host(session));
  if (!preview.listing.error.empty()) {
    report_error(session, diag::AffectedFailed.kind, preview.listing.error);
    return false;
  }
  // The plans have shown which of the possible links exist.
  std::erase_if(preview.listing.cycles, [](const affected::Cycle& cycle) { return !cycle.certain; });
  session.err().write(affected_warnings(preview.listing, false));
  session.out().write_verbatim(options.json       ? preview_json(preview)
                               : options.markdown ? preview_markdown(preview)
                                                  : preview_text(preview));
  if (session.json_into) session.json_into->out().write_verbatim(preview_json(preview));
  const auto is_unchanged = [](const driver::RootPreview& root) {
    return root.status == driver::RootPreview::Status::Unchanged;
  };
  if (options.detailed_exitcode && (!std::ranges::all_of(preview.roots, is_unchanged) ||
                                    !preview.listing.deleted.empty() || !preview.listing.abandoned.empty()))
    session.exit_code = kChanges;
  return std::ranges::all_of(preview.roots, &driver::RootPreview::has_plan);
}

}  // namespace pravo::cli
