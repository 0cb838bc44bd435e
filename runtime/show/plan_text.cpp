#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/base/unicode.h"
#include "ir/program/language_traits.h"
#include "runtime/diff/diff.h"
#include "runtime/plan/destroy_sequence.h"
#include "runtime/plan/rules.h"
#include "runtime/show/change_remarks.h"
#include "runtime/show/change_text.h"
#include "runtime/show/drift.h"
#include "runtime/show/invocations.h"
#include "runtime/show/likely_moves.h"
#include "runtime/show/losses.h"
#include "runtime/show/show.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

struct ActionLook {
  std::string_view symbol;  // three columns
  std::string_view color;
  std::string_view legend;
  std::string_view sentence;  // "ADDRESS ..."
};

ActionLook look(Action action) {
  switch (action) {
    case Action::NoOp:
      return {"   ", "", "", "is unchanged"};
    case Action::Create:
      return {"  +", "\033[32m", "create", "will be created"};
    case Action::Read:
      return {" <=", "\033[36m", "read (data sources)", "will be read during apply"};
    case Action::Update:
      return {"  ~", "\033[33m", "update in-place", "will be updated in-place"};
    case Action::DeleteThenCreate:
      return {"-/+", "\033[31m", "destroy and then create replacement", "must be replaced"};
    case Action::CreateThenDelete:
      return {"+/-", "\033[32m", "create replacement and then destroy", "must be replaced"};
    case Action::Delete:
      return {"  -", "\033[31m", "destroy", "will be destroyed"};
    case Action::Forget:
      return {"  .", "\033[90m", "forget", "will be removed from the state but not destroyed"};
    case Action::ForgetThenCreate:
      return {"./+", "\033[32m", "forget and then create replacement",
              "must be replaced, but the old object will not be destroyed"};
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace

std::string_view action_sentence(Action action) { return look(action).sentence; }

std::string reason_sentence(const InstanceChange& change) {
  const InstanceAddress& address = change.address;
  switch (change.reason) {
    case ActionReason::None:
    case ActionReason::ReplaceBecauseCannotUpdate:
      return change.deposed.empty() ? std::string() : "left over from an earlier replacement";
    case ActionReason::ReplaceBecauseTainted:
      return "it is tainted";
    case ActionReason::ReplaceByRequest:
      return "as requested with -replace";
    case ActionReason::ReplaceByTriggers:
      return "because of replace_triggered_by";
    case ActionReason::DeleteBecauseNoResourceConfig:
      return fmt::format("because {} is not in configuration", address.resource.local_text());
    case ActionReason::DeleteBecauseNoModule:
      return fmt::format("because {} is not in configuration", address.resource.module->text());
    case ActionReason::DeleteBecauseNoMoveTarget:
      return fmt::format("because it was moved here from {}, and {} is not in configuration", change.previous_address,
                         address.resource.local_text());
    case ActionReason::DeleteBecauseWrongRepetition:
      switch (address.key.kind) {
        case InstanceKey::Kind::None:
          return "because the resource now uses count or for_each";
        case InstanceKey::Kind::Number:
          return "because the resource does not use count";
        case InstanceKey::Kind::String:
          return "because the resource does not use for_each";
      }
      PRAVOC_UNREACHABLE();
    case ActionReason::DeleteBecauseCountIndex:
      return fmt::format("because index {} is out of range for count", address.key.to_string());
    case ActionReason::DeleteBecauseEnabledFalse:
      return "because enabled is false";
    case ActionReason::DeleteBecauseEachKey:
      return fmt::format("because key {} is not in for_each map", address.key.to_string());
    case ActionReason::ReadBecauseConfigUnknown:
      return "config refers to values not yet known";
    case ActionReason::ReadBecauseDependencyPending:
      return "depends on a resource or a module with changes pending";
    case ActionReason::ReadBecauseCheckNested:
      return "to verify the conditions of a check block";
  }
  PRAVOC_UNREACHABLE();
}

bool only_marks_change(const InstanceChange& change) {
  return change.action == Action::Update && change.before.without_deep_marks(MarkSet::Sensitive)
                                                .equals_raw(change.after.without_deep_marks(MarkSet::Sensitive));
}

bool destroys_imported(const InstanceChange& change) { return change.is_import() && is_destroy(change.action); }

namespace {

std::string render_change(const PublishedPlan& plan, const InstanceChange& change, bool is_drift,
                          const RenderOptions& options, const std::vector<std::string>& remarks = {}) {
  ActionLook how = look(change.action);
  std::string out = "  ";
  // Nothing but the address changes.
  const bool only_moves = change.action == Action::NoOp && change.has_moved();
  std::string header = fmt::format("# {}", only_moves ? change.previous_address : change.address.to_string());
  if (traits_of(change.address.resource).path_addresses) header += fmt::format(" ({})", change.address.resource.type);
  if (!change.deposed.empty()) header += fmt::format(" (deposed object {})", visible_line(change.deposed));
  if (change.reason == ActionReason::ReplaceBecauseTainted)
    header += options.headings == Dialect::NotChosen ? " is tainted, so it" : " is tainted, so";
  if (only_moves)
    header += fmt::format(" has moved to {}", change.address.to_string());
  else
    header += fmt::format(" {}", change.action == Action::NoOp ? "will be imported" : how.sentence);
  out += options.color ? fmt::format("\033[1m{}\033[0m", header) : header;
  out += '\n';
  // tfcmt finds an import or a move only in the line after the header.
  if (change.is_import() && change.action != Action::NoOp) {
    const std::string key = visible_line(plan.message(change.import.text()));
    out += change.import.id.empty() ? fmt::format("  # (imported by identity {})\n", key)
                                    : fmt::format("  # (imported from \"{}\")\n", key);
  }
  if (destroys_imported(change)) out += fmt::format("  # Warning: {}\n", kDestroysImported);
  if (change.has_moved() && !only_moves && change.reason != ActionReason::DeleteBecauseNoMoveTarget)
    out += fmt::format("  # (moved from {})\n", change.previous_address);
  std::string reason = change.reason == ActionReason::ReplaceBecauseTainted ? "" : reason_sentence(change);
  if (!reason.empty() && change.action != Action::Forget) out += fmt::format("  # ({})\n", reason);
  if (!change.cause.empty()) out += fmt::format("  # (cause: {})\n", visible_line(change.cause));
  if (change.keeps_deposed) out += fmt::format("  # ({})\n", kKeepsDeposed);
  for (const std::string& remark : remarks) out += fmt::format("  # ({})\n", remark);
  if (only_marks_change(change)) out += "  # (only sensitivity changes; the values are unchanged)\n";
  return out + change_diff(plan, change, is_drift, options);
}

// Tools search plans for some of Terraform's sentences. With no product to imitate, those that Atlantis and Terratest
// need are added to pravoc's own, which programs may parse too.
struct PlanWording {
  std::string drift_note;
  std::string drift_end;  // tfcmt crashes on a note without it
  std::string legend = "Resource actions are indicated with the following symbols:\n";
  std::string actions = "These actions will be performed:\n\n";
  std::string only_outputs = "\nOnly output values will change; infrastructure is not affected.\n";
};

PlanWording plan_wording(const Plan& plan, const RenderOptions& options) {
  PlanWording wording;
  if (!traits_of(plan.addresses()).has_dialects) return wording;
  const std::string_view product = dialect_title(options.headings);
  wording.drift_note = fmt::format("Note: Objects have changed outside of {}\n\n", product);
  wording.drift_end = "Unless you have made equivalent changes to your configuration, a plan may undo these.\n\n";
  const std::string can_apply = fmt::format(
      "You can apply this plan to save these new output values to the {}\n"
      "state, without changing any real infrastructure.\n",
      product);
  if (options.headings == Dialect::NotChosen) {
    wording.only_outputs += can_apply;
    return wording;
  }
  wording.legend = fmt::format("{} used the selected providers to generate the following execution\nplan. {}", product,
                               wording.legend);
  wording.actions = fmt::format("{} will perform the following actions:\n\n", product);
  wording.only_outputs = "\n" + can_apply;
  return wording;
}

std::string render_outputs_change(const PublishedPlan& plan, std::span<const OutputChange> outputs,
                                  const RenderOptions& options) {
  TextTree tree(0, options.color, options.syntax);
  DiffOptions diff_options;
  diff_options.width = options.width;
  Diff diff(tree, diff_options);
  size_t width = 0;
  for (const OutputChange& change : outputs)
    if (change.action != Action::NoOp) width = std::max(width, change.name.size());
  if (width == 0) return {};
  for (const OutputChange& planned : outputs) {
    if (planned.action == Action::NoOp) continue;
    const OutputChange change = plan.shown(planned);
    Mark mark = change.action == Action::Create   ? Mark::Create
                : change.action == Action::Delete ? Mark::Delete
                                                  : Mark::Update;
    tree.line(1, mark);
    tree.text(change.name);
    // A specification's lines read `name: value`, as in the list of outputs.
    diff.assign(tree.notation().aligns_outputs ? width - count_code_points(change.name) : 0);
    MarkSet marks = change.sensitive ? MarkSet::Sensitive : MarkSet::None;
    auto [before, after] = hide_alike(as_shown(change.before.with_marks(marks), options),
                                      as_shown(change.after.with_marks(marks), options));
    if (mark == Mark::Create) {
      diff.value(after, 1, mark);
    } else if (mark == Mark::Update) {
      diff.change(before, after, 1);
    } else {
      diff.value(before, 1, mark);
      tree.arrow();
      tree.text("null");
    }
  }
  return std::move(tree).take();
}

std::string change_body(const InstanceChange& change, const RenderOptions& options, DiffOptions diff_options) {
  TextTree tree(4, options.color, options.syntax);
  diff_options.width = options.width;
  // No earlier plan has shown this object.
  diff_options.in_full = change.is_import();
  Diff diff(tree, std::move(diff_options));
  Mark whole = change.action == Action::Create || change.action == Action::Read ? Mark::Create
               : change.action == Action::Delete                                ? Mark::Delete
                                                                                : Mark::None;
  // What is forgotten stays as it is.
  const Value& then = change.action == Action::Forget ? change.before : change.after;
  auto [before, after] =
      hide_alike(change.action == Action::Read ? Value() : as_shown(change.before, options), as_shown(then, options));
  Diff::Style style;
  style.skip_null = true;
  style.hide_unchanged = true;
  style.always = kTellApart;
  const Schema* schema = options.schemas == nullptr ? nullptr
                                                    : options.schemas->schema(change.provider, change.address.resource,
                                                                              after.is_null() ? before : after);
  diff.block(schema == nullptr ? nullptr : &schema->block, &before, &after, 1, whole, style);
  for (const std::string& name : change.write_only) {
    tree.line(1, change.action == Action::Create ? Mark::Create : Mark::Update);
    tree.text(visible_line(name));
    diff.assign(0);
    tree.text("(write-only attribute)");
  }
  return std::move(tree).take();
}

// A diff does not tell map keys from attribute names.
bool same_step(const PathStep& a, const PathStep& b) {
  return (a.kind == PathStep::Kind::Index) == (b.kind == PathStep::Kind::Index) && a.name == b.name &&
         a.index == b.index;
}

// Marks every cause of a replacement. One that has no line of its own, as inside a sensitive or unknown value, is
// marked at the nearest line that contains it.
std::string marked_body(const InstanceChange& change, const RenderOptions& options) {
  if (change.replace_paths.empty()) return change_body(change, options, {});
  std::vector<Path> causes = change.replace_paths;
  while (true) {
    std::vector<bool> marked(causes.size());
    DiffOptions diff_options;
    diff_options.forces_replacement = [&](const Path& path) {
      bool found = false;
      for (size_t i = 0; i < causes.size(); ++i)
        if (std::ranges::equal(causes[i], path, same_step)) marked[i] = found = true;
      return found;
    };
    std::string body = change_body(change, options, std::move(diff_options));
    bool shortened = false;
    std::set<std::string> absent;  // such as write-only arguments, which are null on both sides
    for (size_t i = 0; i < causes.size(); ++i) {
      if (marked[i] || causes[i].empty()) continue;
      if (causes[i].size() == 1) {
        absent.insert(written_key(causes[i][0].name.view()));
      } else {
        causes[i].pop_back();
        shortened = true;
      }
    }
    if (shortened) continue;
    TextTree remarks(4, options.color, options.syntax);
    for (const std::string& name : absent) remarks.remark(1, fmt::format("# {} forces replacement", name));
    return absent.empty() ? body : body + std::move(remarks).take();
  }
}

std::string render_deferrals(const Plan& plan) {
  if (plan.deferrals.empty()) return {};
  std::string out = "These are deferred to a later round, which may change or destroy their objects:\n\n";
  for (const DeferredChange& change : plan.deferrals.changes) {
    out += visible_line(fmt::format("  # {} is deferred: {}", change.address, change.why)) + '\n';
    for (const std::string& note : change.notes) out += "  #   " + visible_line(note) + '\n';
  }
  for (const std::string& name : plan.deferrals.outputs)
    out += fmt::format("  # {} is deferred, and keeps its value\n",
                       visible_line(plan.addresses().named(NameKind::Output, name)));
  return out + '\n';
}

std::string render_graph_line(const Plan& plan, const RenderOptions& options) {
  std::string out(options.after_summary);
  if (out.empty() && plan.reading != ReadScope::All) out = count_graph(plan).summary() + ".\n";
  return plan.unread == 0 ? out : out + std::string(kUnreadDrift) + '\n';
}

}  // namespace

std::string change_diff(const PublishedPlan& plan, const InstanceChange& change, bool is_drift,
                        const RenderOptions& options) {
  const ActionLook how = look(change.action);
  std::string symbol(how.symbol);
  if (options.color) symbol = fmt::format("{}{}\033[0m", how.color, how.symbol);
  return fmt::format("{} {} {{\n{}    }}\n", symbol, notation_of(options.syntax).declaration(change.address),
                     marked_body(plan.shown(change, is_drift), options));
}

std::string output_diff(const PublishedPlan& plan, const OutputChange& change, const RenderOptions& options) {
  return render_outputs_change(plan, {&change, 1}, options);
}

std::string plan_summary(const Plan& plan) {
  PlanCounts counts = count_changes(plan);
  std::string import = counts.import == 0 ? "" : fmt::format("{} to import, ", counts.import);
  const std::string forget =
      counts.forget > 0 && plan.dialect == Dialect::OpenTofu ? fmt::format(", {} to forget", counts.forget) : "";
  return fmt::format(
      "Plan: {}{} to add, {} to change, {} to destroy{}.{}{}", import, counts.add, counts.change, counts.destroy,
      forget, counts.invoke == 0 ? "" : fmt::format(" Actions: {} to invoke.", counts.invoke),
      plan.deferrals.changes.empty() ? "" : fmt::format(" Deferred: {}.", plan.deferrals.changes.size()));
}

std::string render_likely_moves(const Plan& plan) {
  const auto [moves, left_out] = likely_moves(plan);
  if (moves.empty()) return {};
  std::string out = "Some objects that are destroyed look like ones that are created. If they are the same, add:\n\n";
  for (const LikelyMove& move : moves) out += move_caveat(plan, move) + visible(move_text(plan, move)) + '\n';
  if (moves.size() > 1) out += "\n`pravoc plan -generate-moves-out=FILE` writes these to a file.\n";
  if (!left_out.empty()) out += "\nNothing identifies a new address for these, so they would still be destroyed:\n";
  for (const std::string& address : left_out) out += "  " + visible_line(address) + '\n';
  return out + '\n';
}

std::string moves_summary(const Plan& plan) {
  const auto moves =
      std::ranges::count_if(plan.mode == PlanMode::RefreshOnly ? plan.drift : plan.changes, &InstanceChange::has_moved);
  return moves == 0 ? "" : fmt::format("Moves: {}.", moves);
}

void render_plan(const PublishedPlan& published, const RenderOptions& options, TextSink sink) {
  const Plan& plan = published.whole();
  std::string out = loss_banner(plan, options.color) + hidden_differences_text(plan);
  auto bold = [&](std::string_view text) {
    return options.color ? fmt::format("\033[1m{}\033[0m", text) : std::string(text);
  };
  const PlanWording wording = plan_wording(plan, options);
  const bool acts = !plan.invocations.empty() || !plan.deferrals.empty() ||
                    std::any_of(plan.changes.begin(), plan.changes.end(), [](const auto& c) { return c.is_news(); });
  if (plan.errored)
    out += acts ? failure_heading(plan) : "Planning failed before any change to a resource was planned.\n";
  const std::vector<InstanceChange> drift = drift_to_tell(plan);
  std::string moved;
  for (const InstanceChange& change : drift)
    if (change.action == Action::NoOp) moved += render_change(published, change, true, options) + "\n";
  if (!moved.empty()) out += bold("These objects will move to new addresses in the state:") + "\n\n" + moved;
  const bool drifted = std::any_of(drift.begin(), drift.end(), [](const auto& c) { return c.action != Action::NoOp; });
  if (drifted) {
    out += wording.drift_note;
    out += bold("Objects have changed outside of this configuration since the last apply:") + "\n\n";
    for (const InstanceChange& change : drift) {
      if (change.action == Action::NoOp) continue;
      std::string text = render_change(published, change, true, options);
      // What has happened already is told as such.
      std::string_view from = change.action == Action::Delete ? "will be destroyed" : "will be updated in-place";
      std::string_view to = change.action == Action::Delete ? "has been deleted" : "has changed";
      if (size_t at = text.find(from); at != std::string::npos) text.replace(at, from.size(), to);
      out += text + "\n";
    }
    out += wording.drift_end;
  }
  if (acts) {
    std::string legend;
    for (Action action : {Action::Create, Action::Update, Action::Delete, Action::DeleteThenCreate,
                          Action::CreateThenDelete, Action::Read, Action::Forget, Action::ForgetThenCreate}) {
      bool used = std::any_of(plan.changes.begin(), plan.changes.end(),
                              [&](const InstanceChange& c) { return c.action == action; });
      if (!used) continue;
      ActionLook how = look(action);
      legend += options.color ? fmt::format("{}{}\033[0m {}\n", how.color, how.symbol, how.legend)
                              : fmt::format("{} {}\n", how.symbol, how.legend);
    }
    if (!legend.empty()) out += wording.legend + legend + "\n";
    out += wording.actions;
    out += render_invoked(published, options);
    const InvocationsByResource triggered = group_by_resource(plan.invocations);
    const InvocationsByResource of_destroys = group_by_resource(plan.invocations, TriggeredBy::Destroy);
    const ChangeRemarks remarks(published);
    for (const InstanceChange& change : plan.changes) {
      if (!change.is_news()) continue;
      out += render_change(published, change, false, options, remarks.of(change)) + "\n";
      if (const auto sequence = destroy_sequence(of_destroys, change); !sequence.empty())
        out += render_triggered(published, sequence, options);
      if (!triggered.empty() && change.deposed.empty())
        if (const auto found = triggered.find(change.address.to_string()); found != triggered.end())
          out += render_triggered(published, found->second, options);
      drain_if_full(out, sink);
    }
    out += render_likely_moves(plan);
    out += render_deferrals(plan);
    out += bold(plan_summary(plan)) + "\n";
    out += render_graph_line(plan, options);
  }
  const std::string outputs = render_outputs_change(published, plan.outputs, options);
  if (!outputs.empty()) {
    if (acts) out += '\n';
    out += bold("Changes to Outputs:") + "\n" + outputs;
    if (!acts && !plan.errored) out += wording.only_outputs;
  }
  if (!acts && outputs.empty() && !plan.errored) {
    if (plan.mode == PlanMode::Destroy)
      out += bold("No changes.") + " No objects need to be destroyed.\n";
    else if (plan.unread > 0)
      out += bold("No changes.") + " Some objects were not compared with your infrastructure.\n";
    else if (plan.mode != PlanMode::RefreshOnly)
      out += bold("No changes.") + " Your infrastructure matches the configuration.\n";
    else if (plan.drift.empty())
      out += bold("No changes.") + " Your infrastructure still matches the configuration.\n";
    else
      out += "Applying this plan updates the state without changing infrastructure.\n";
    if (plan.is_limited() && !plan.is_invoke())
      out +=
          fmt::format("Objects that {} leaves out were not compared.\n", plan.targets.empty() ? "-exclude" : "-target");
  }
  if (!acts) out += render_graph_line(plan, options);
  sink(out);
}

}  // namespace pravo::runtime
