#include "tools/pravoc/report/diagnostic_list.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/follow_ups.h"

namespace pravo::cli {

namespace {

std::optional<bool> consolidation_of(const Diagnostic& diagnostic, const Display& display) {
  return diagnostic.severity == Severity::Error ? display.consolidate_errors : display.consolidate_warnings;
}

// Diagnostics are similar if they have the same id. All of a provider's share one, so their summaries must agree too.
std::vector<Diagnostic> consolidate(std::vector<Diagnostic> diagnostics, const Display& display) {
  struct Group {
    size_t first;
    size_t others = 0;
  };
  std::map<std::tuple<DiagnosticKind, Severity, std::string>, Group> groups;
  std::vector<Diagnostic> kept;
  for (Diagnostic& d : diagnostics) {
    if (d.range.valid() && consolidation_of(d, display).value_or(false)) {
      const bool of_provider = d.kind == diag::ProviderError.kind || d.kind == diag::ProviderWarning.kind;
      auto [group, added] = groups.try_emplace({d.kind, d.severity, of_provider ? d.message : ""}, Group{kept.size()});
      if (!added) {
        ++group->second.others;
        continue;
      }
    }
    kept.push_back(std::move(d));
  }
  for (const auto& [key, group] : groups) {
    if (group.others == 0) continue;
    Diagnostic& first = kept[group.first];
    first.notes.push_back({{},
                           fmt::format("and {} more similar {}{} elsewhere", group.others,
                                       severity_word(first.severity), group.others == 1 ? "" : "s")});
  }
  return kept;
}

}  // namespace

std::string render_list(const RenderContext& context, const Display& display, std::vector<Diagnostic> diagnostics) {
  const bool compact = display.compact_warnings &&
                       std::ranges::none_of(diagnostics, [](const auto& d) { return d.severity == Severity::Error; });
  std::string out;
  for (Diagnostic& diagnostic : consolidate(std::move(diagnostics), display)) {
    add_directory_note(display.entered, false, diagnostic);
    out += compact ? render_compact(context, diagnostic) : render_text(context, diagnostic) + "\n";
  }
  return out;
}

void add_directory_note(const std::string& directory, bool has_environment, Diagnostic& d) {
  if (directory.empty() || directory == "." || d.help.find("`pravoc ") == std::string::npos) return;
  d.notes.push_back({{},
                     fmt::format("commands for this root need `-chdir={}`{}", runtime::shell_word(directory),
                                 has_environment ? " and its `-environment`" : "")});
}

std::vector<Diagnostic> join_instances(const Diagnostics& diags, const Display& display) {
  Diagnostics to_join;
  std::vector<Diagnostic> others;
  for (const Diagnostic& diagnostic : diags.all()) {
    if (consolidation_of(diagnostic, display))
      others.push_back(diagnostic);
    else
      to_join.add(diagnostic);
  }
  std::vector<Diagnostic> out = driver::join_repetitions(to_join);
  out.insert(out.end(), others.begin(), others.end());
  return out;
}

}  // namespace pravo::cli
