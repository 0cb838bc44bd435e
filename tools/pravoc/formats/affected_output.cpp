#include "tools/pravoc/formats/affected_output.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/guards.h"
#include "ir/value/json_shapes.h"
#include "runtime/support/visible.h"
#include "tools/driver/repository/ignored_roots.h"

namespace pravo::cli {

namespace {

constexpr size_t kMostMatrixJobs = 256;  // in GitHub Actions

struct OmissionText {
  affected::OmittedRoot::Kind kind;
  std::string_view word;
  std::string_view explanation;
};
constexpr OmissionText kOmissionTexts[] = {
    {affected::OmittedRoot::Kind::Hidden, "hidden",
     "`...` skips hidden directories; name it as an argument to include it"},
    {affected::OmittedRoot::Kind::Library, "library",
     "taken for a library, not a root; name it as an argument to include it"},
    {affected::OmittedRoot::Kind::Module, "module",
     "configured like a root, but used as a module; name it as an argument to include it"},
    {affected::OmittedRoot::Kind::Absent, "absent", "not checked out, so not analysed"},
    {affected::OmittedRoot::Kind::Unit, "unit", "a Terragrunt unit; apply it with `terragrunt run --all -- apply`"},
    {affected::OmittedRoot::Kind::Example, "example",
     "in `check.exclude`, and without a state; name it as an argument to include it"},
    {affected::OmittedRoot::Kind::Pattern, "pattern",
     "its environments are only patterns; name one with `-environment`"},
    {affected::OmittedRoot::Kind::Broken, "broken", "no change reaches it, and it does not load; run `pravoc check`"},
    {affected::OmittedRoot::Kind::Stateless, "stateless",
     "it has no backend, so its state would be lost with the runner"},
    {affected::OmittedRoot::Kind::Ignored, "ignored", repository::kIgnoredRootAdvice},
};

std::string line_of_root(const affected::AffectedRoot& root) {
  return runtime::visible_line(root.directory) + (root.environment.empty() ? "" : '\t' + root.environment);
}

void write_omitted(JsonWriter& w, const std::vector<affected::OmittedRoot>& roots) {
  w.open('[');
  for (const affected::OmittedRoot& root : roots) {
    w.open('{');
    w.member("directory", root.directory);
    w.member("reason", std::ranges::find(kOmissionTexts, root.kind, &OmissionText::kind)->word);
    w.close('}');
  }
  w.close(']');
}

void write_directories(JsonWriter& w, const std::vector<std::string>& directories) {
  w.open('[');
  for (const std::string& directory : directories) w.text(directory);
  w.close(']');
}

void write_matrix_members(JsonWriter& w, const affected::AffectedRoot& root) {
  w.member("directory", root.directory);
  if (!root.environment.empty()) w.member("environment", root.environment);
  w.member("kind", root.kind);
  w.key("level");
  w.number(root.level);
}

void write_affected_root(JsonWriter& w, const affected::AffectedRoot& root) {
  w.open('{');
  write_matrix_members(w, root);
  w.key("after");
  write_directories(w, root.after);
  w.key("more_after");
  w.number(root.more_after);
  w.key("reasons");
  w.open('[');
  for (const affected::Reason& reason : root.reasons) {
    w.open('{');
    w.member("kind", reason.kind);
    w.member("message", reason.message);
    if (!reason.file.empty()) w.member("file", reason.file);
    if (!reason.root.empty()) w.member("root", reason.root);
    w.close('}');
  }
  w.close(']');
  w.key("more_reasons");
  w.number(root.more_reasons);
  w.close('}');
}

void write_levels(JsonWriter& w, const std::vector<affected::AffectedRoot>& roots) {
  std::vector<std::vector<std::string>> levels(roots.empty() ? 0 : roots.back().level + 1);
  for (const affected::AffectedRoot& root : roots)
    if (std::vector<std::string>& level = levels[root.level]; level.empty() || level.back() != root.directory)
      level.push_back(root.directory);
  w.open('[');
  for (const std::vector<std::string>& level : levels) write_directories(w, level);
  w.close(']');
}

void write_matrix(JsonWriter& w, const std::vector<affected::AffectedRoot>& roots) {
  w.open('{');
  w.key("include");
  w.open('[');
  for (const affected::AffectedRoot& root : roots) {
    w.open('{');
    write_matrix_members(w, root);
    w.close('}');
  }
  w.close(']');
  w.close('}');
}

// Neighbouring groups share a job if there are too many.
void write_jobs(JsonWriter& w, const std::vector<std::vector<std::string>>& groups) {
  const size_t count = groups.size();
  const size_t jobs = std::min(count, kMostMatrixJobs);
  w.open('[');
  for (size_t job = 0; job < jobs; ++job) {
    std::vector<std::string> lines;
    for (size_t i = job * count / jobs; i < (job + 1) * count / jobs; ++i)
      lines.insert(lines.end(), groups[i].begin(), groups[i].end());
    w.open('{');
    w.member("name",
             lines.size() == 1 ? lines.front() : fmt::format("{} and {} more", lines.front(), lines.size() - 1));
    w.member("directories", fmt::format("{}", fmt::join(lines, "\n")));
    w.close('}');
  }
  w.close(']');
}

}  // namespace

std::string affected_text(const affected::AffectedRoots& result, bool with_reasons) {
  std::string out;
  for (const affected::AffectedRoot& root : result.roots) {
    out += line_of_root(root) + "\n";
    if (!with_reasons) continue;
    for (const affected::Reason& reason : root.reasons) out += "  " + runtime::visible_line(reason.message) + "\n";
    if (root.more_reasons > 0) out += fmt::format("  and {} more\n", root.more_reasons);
  }
  return out;
}

std::string affected_json(const affected::AffectedRoots& result) {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("format_version", "1.0");
  w.member("merge_base", result.merge_base);
  w.key("count");
  w.number(result.roots.size());
  w.key("roots");
  w.open('[');
  for (const affected::AffectedRoot& root : result.roots) write_affected_root(w, root);
  w.close(']');
  w.key("order_proved");
  w.flag(result.is_order_proved);
  w.key("levels");
  write_levels(w, result.roots);
  w.key("matrix");
  write_matrix(w, result.roots);
  w.key("deleted");
  write_directories(w, result.deleted);
  w.key("abandoned");
  write_directories(w, result.abandoned);
  w.key("omitted");
  write_omitted(w, result.omitted);
  w.key("cycles");
  w.open('[');
  for (const affected::Cycle& cycle : result.cycles) {
    w.open('{');
    w.key("roots");
    write_directories(w, cycle.roots);
    w.key("certain");
    w.flag(cycle.certain);
    w.close('}');
  }
  w.close(']');
  w.close('}');
  return out + "\n";
}

std::string affected_matrix(const affected::AffectedRoots& result) {
  std::vector<std::vector<std::string>> groups;
  groups.reserve(result.roots.size());
  for (const affected::AffectedRoot& root : result.roots) groups.push_back({line_of_root(root)});
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.key("include");
  write_jobs(w, groups);
  w.close('}');
  return out + "\n";
}

std::string affected_groups(const std::vector<affected::Stage>& stages) {
  std::string out;
  JsonWriter w(out);
  w.open('[');
  for (const affected::Stage& stage : stages) write_jobs(w, stage.groups);
  w.close(']');
  return out + "\n";
}

std::string affected_warnings(const affected::AffectedRoots& result, bool with_json) {
  std::string out;
  const auto warn = [&](const std::string& text) { out += "warning: " + runtime::visible_line(text) + "\n"; };
  if (!result.unreadable_base.empty())
    warn(fmt::format(
        "this partial clone lacks the trees of the merge base, so all roots are listed and deleted ones are not found; "
        "fetch the trees with `git diff-tree -r {} HEAD`, or clone with `--filter=blob:none`",
        result.unreadable_base));
  if (with_json && result.roots.size() > kMostMatrixJobs)
    warn(fmt::format("`matrix` has {} jobs, and GitHub Actions allows {}; `-matrix` groups the roots",
                     result.roots.size(), kMostMatrixJobs));
  for (const OmissionText& text : kOmissionTexts) {
    std::vector<std::string_view> directories;
    for (const affected::OmittedRoot& root : result.omitted)
      if (root.kind == text.kind) directories.emplace_back(root.directory);
    if (!directories.empty())
      warn(fmt::format("not listed: `{}` ({})", fmt::join(directories, "`, `"), text.explanation));
  }
  Diagnostics deleted;
  for (const std::string& directory : result.deleted) deleted.emit({}, diag::RootDeleted, directory);
  for (const Diagnostic& d : deleted.all()) warn(fmt::format("{} [{}]", d.message, diagnostic_id(d.kind)));
  for (const affected::Cycle& cycle : result.cycles)
    warn(fmt::format("`{}` {}", fmt::join(cycle.roots, "`, `"),
                     cycle.certain ? "depend on each other in a cycle, so no order of them is right"
                                   : "may depend on each other, since an address is not fully known; their order "
                                     "is not proved until `pravoc.hcl` declares their environments, or their `reads`"));
  for (const affected::AffectedRoot& root : result.roots) {
    if (!root.shared_state.empty()) warn(root.shared_state);
    for (const affected::Reason& reason : root.reasons)
      if (!result.error.empty() && reason.kind == "error") warn(fmt::format("`{}`: {}", root.label(), reason.message));
  }
  for (const std::string& label : result.abandoned)
    warn(fmt::format(
        "no root has the former state of `{}`; unless it was migrated or destroyed, its objects are left behind",
        label));
  return out;
}

}  // namespace pravo::cli
