#include "tools/driver/check/uninstalled_modules.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/load.h"

namespace pravo::driver {

namespace {

// The source of the root's call that leads to the module with this file. Invalid for a file of the root or of a test.
SourceRange call_leading_to(const load::Configuration& configuration, FileId file) {
  const auto& modules = configuration.modules;
  // A module comes after its first caller.
  std::vector<SourceRange> first_call(modules.size());
  for (size_t i = 0; i < modules.size(); ++i) {
    if (std::ranges::count(modules[i].files, file) > 0) return first_call[i];
    for (const load::ModuleCall& call : modules[i].calls)
      if (call.status == load::ModuleStatus::Loaded && call.target > i && !first_call[call.target].valid())
        first_call[call.target] = i == 0 ? call.source_range : first_call[i];
  }
  return {};
}

}  // namespace

std::optional<Diagnostic> merge_uninstalled_modules(const Compilation& compilation) {
  // In the order of loading, which starts with the root.
  std::vector<const Diagnostic*> calls;
  for (const Diagnostic& diagnostic : compilation.diags.all())
    if (diagnostic.kind == diag::ModuleNotInstalled.kind) calls.push_back(&diagnostic);
  if (calls.empty()) return std::nullopt;
  Diagnostic merged = *calls.front();
  if (const SourceRange call = call_leading_to(compilation.terraform(), merged.range.file); call.valid()) {
    merged.notes.push_back({merged.range, "it is called here"});
    merged.range = call;
  }
  if (calls.size() > 1) {
    merged.message += fmt::format("; the same holds for {} more", calls.size() - 1);
    merged.help = "run `pravoc init` to install them";
  }
  constexpr size_t kMostNamed = 5;
  for (size_t i = 1; i < std::min(calls.size(), kMostNamed); ++i)
    merged.notes.push_back({calls[i]->range, calls[i]->subject});
  return merged;
}

}  // namespace pravo::driver
