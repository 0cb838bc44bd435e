#include "tools/pravoc/commands/deploy.h"

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/show/losses.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/deploy/change_set_file.h"
#include "tools/pravoc/commands/preview.h"
#include "tools/pravoc/formats/deployment_output.h"
#include "tools/pravoc/formats/preview_output.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/run_options/json_into.h"
#include "tools/pravoc/run_options/run_flags.h"
#include "tools/pravoc/ui/ask.h"
#include "tools/pravoc/ui/roots_line.h"
#include "tools/pravoc/ui/text_ui.h"

namespace pravo::cli {

namespace {

// A base class, so that it outlives the TextUi that writes to it.
struct SessionOfRoot {
  SessionOfRoot(const Session& shared, const std::string& label, bool is_quiet) {
    own.no_color = shared.no_color;
    own.display.concise = shared.display.concise || is_quiet;
    own.out().set_prefix(runtime::visible_line(label) + ": ");
  }

  Session own;
};

class RootProgress : private SessionOfRoot, public TextUi {
 public:
  RootProgress(const Session& shared, const std::string& label, bool is_quiet)
      : SessionOfRoot(shared, label, is_quiet), TextUi(own) {}

  void planning(const runtime::State& prior) override {
    if (!own.display.concise) own.out().write("Planning again...\n");
    TextUi::planning(prior);
  }
};

std::optional<driver::Preview> read_change_set(const RunOptions& options, Session& session) {
  std::optional<driver::Preview> out =
      open_change_set(runtime::read_file(options.plan_file).value_or(""), options.plan_file, session);
  if (!out) return out;
  if (out->file_version != driver::kChangeSetVersion) {
    report_error(session, diag::PlanVersion.kind,
                 fmt::format("the change set `{}` has format version {}, but this pravoc applies only version {}; "
                             "plan again",
                             printable(options.plan_file), out->file_version, driver::kChangeSetVersion));
    return std::nullopt;
  }
  const std::string environment = Environment().get(driver::kEnvironmentVariable);
  for (const driver::RootPreview& root : out->roots) {
    const auto refuse = [&](DiagnosticKind kind, std::string_view why) {
      report_error(session, kind,
                   fmt::format("the change set cannot be applied: `{}` {}", printable(root.label()), why));
      return std::nullopt;
    };
    if (root.review.summary == runtime::kPlanRefused)
      return refuse(diag::PlanIncomplete.kind, "was refused; `pravoc show` tells why");
    if (!root.has_plan()) return refuse(diag::PlanIncomplete.kind, "has no plan; correct its errors, and plan again");
    if (!environment.empty() && !root.environment.empty() && root.environment != environment)
      return refuse(diag::EnvironmentConflict.kind, "is not in the selected environment; plan again with that one");
    if (options.strict == true && !root.basis.is_strict)
      return refuse(diag::OptionNotPlanned.kind, "was planned without -strict");
  }
  return out;
}

std::optional<driver::Preview> preview_and_ask(const RunOptions& options, Session& session) {
  std::optional<driver::Preview> out = make_preview(options, driver::PreviewUse::ChangeSet, session);
  if (!out) return out;
  if (!options.json) session.out().write(preview_text(*out, true) + '\n');
  if (!out->has_all_plans()) {
    print_json(session, options.json, [&] { return preview_json(*out); });
    return std::nullopt;
  }
  if (options.auto_approve) return out;
  const auto has_changes = [](const driver::RootPreview& root) {
    return root.status == driver::RootPreview::Status::Changes || !root.approved.empty();
  };
  // Nobody is asked then, so no state may be written.
  if (std::ranges::none_of(out->roots, has_changes)) return driver::Preview();
  if (!options.input) {
    report_error(session, diag::ApprovalRequired.kind,
                 "-input=false disables prompts; use -auto-approve or apply a change set");
    return std::nullopt;
  }
  const auto ask = [&] {
    session.out().write(preview_destroys(*out, session.out().color()) +
                        (out->destroy ? "Destroy all objects of these roots?" : "Apply these changes to all roots?") +
                        " Type `yes` to confirm: ");
  };
  const bool is_approved = read_answer(ask, /*hidden=*/false) == "yes";
  session.out().write(is_approved ? "\n" : "Nothing was changed.\n");
  return is_approved ? std::move(out) : std::nullopt;
}

}  // namespace

std::optional<driver::Preview> open_change_set(std::string_view text, const std::string& path, Session& session) {
  std::expected<driver::Preview, std::string> out = driver::parse_change_set(text);
  if (out) return std::move(*out);
  report_error(session, diag::PlanUnreadable.kind, fmt::format("the change set `{}` {}", printable(path), out.error()));
  return std::nullopt;
}

bool run_deployment(const RunOptions& options, Session& session) {
  refuse_options_of_one_root(options);
  if (!options.state_out_path.empty() || !options.backup_path.empty() || session.display.show_sensitive) {
    report_usage_error(session, "an apply of several roots takes none of -state-out, -backup and -show-sensitive");
    return false;
  }
  const auto change_set = options.roots.empty() ? read_change_set(options, session) : preview_and_ask(options, session);
  if (!change_set) return false;
  if (options.destroy && !change_set->destroy && !change_set->roots.empty()) {
    report_usage_error(session, "the change set was planned without -destroy");
    return false;
  }
  const std::vector<driver::RootDeployment> roots = [&] {
    driver::PreviewHost host = preview_host(session);
    const RootsLine line(change_set->destroy ? "Destroying" : "Applying", session, host);
    return driver::deploy(*change_set, for_several_roots(options), host, [&](const affected::AffectedRoot& root) {
      return std::make_unique<RootProgress>(session, root.label(), options.json);
    });
  }();
  print_json(session, options.json, [&] { return deployment_json(roots); });
  if (!options.json) session.out().write(deployment_text(roots));
  if (std::ranges::all_of(roots, &driver::RootDeployment::is_done)) return true;
  session.exit_code = kChanges;
  return options.detailed_exitcode && std::ranges::all_of(roots, [](const auto& root) { return root.errors.empty(); });
}

}  // namespace pravo::cli
