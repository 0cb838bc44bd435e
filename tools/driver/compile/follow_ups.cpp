#include "tools/driver/compile/follow_ups.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/load/file_names.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/syntax.h"

namespace pravo::driver {

namespace {

// A file of a configuration that is not looked at at all.
bool is_lost_file(const Diagnostic& d, const SourceManager& sources) {
  if (!d.range.valid() || !d.kind.has(diag::kUnreadFile)) return false;
  return load::is_configuration_name(sources.name(d.range.file));
}

std::string_view directory_of(std::string_view file) { return file.substr(0, file.rfind('/') + 1); }

// What a lost file declares is not known. Its module may have what is referred to in it, and what calls of it name.
void drop_what_may_be_declared(Diagnostics& diags, const SourceManager& sources) {
  std::set<std::string_view> modules;
  for (const Diagnostic& d : diags.all())
    if (is_lost_file(d, sources)) modules.insert(directory_of(sources.name(d.range.file)));
  if (modules.empty()) return;
  auto may_be_declared = [&](const Diagnostic& d) {
    if (d.kind.has(diag::kNotInInterface)) return true;
    return d.range.valid() && modules.contains(directory_of(sources.name(d.range.file))) &&
           d.kind.has(diag::kUndeclared);
  };
  Diagnostics kept;
  for (const Diagnostic& d : diags.all())
    if (!may_be_declared(d)) kept.add(d);
  diags = std::move(kept);
}

}  // namespace

std::vector<Diagnostic> join_repetitions(const Diagnostics& diags) {
  constexpr size_t kMostNamed = 4;
  struct Joined {
    size_t first;
    std::vector<std::string> addresses;
  };
  using Key = std::tuple<DiagnosticKind, uint32_t, uint32_t, uint32_t, std::string>;
  std::map<Key, Joined> seen;
  std::vector<Diagnostic> out;
  for (const Diagnostic& d : diags.all()) {
    // What has no place in a source tells its cases apart by its address alone.
    if (!d.range.valid()) {
      out.push_back(d);
      continue;
    }
    Key key{d.kind, d.range.file.index, d.range.begin, d.range.end, d.message};
    auto [at, fresh] = seen.try_emplace(std::move(key), Joined{out.size(), {}});
    if (fresh)
      out.push_back(d);
    else if (const std::string& first = out[at->second.first].address; !d.address.empty() && d.address != first)
      at->second.addresses.push_back(d.address);
  }
  for (auto& [key, joined] : seen) {
    std::vector<std::string>& addresses = joined.addresses;
    std::sort(addresses.begin(), addresses.end());
    addresses.erase(std::unique(addresses.begin(), addresses.end()), addresses.end());
    if (addresses.empty()) continue;
    const size_t named = addresses.size() <= kMostNamed + 1 ? addresses.size() : kMostNamed;
    std::string text = "also reported for ";
    for (size_t i = 0; i < named; ++i) text += fmt::format("{}`{}`", i == 0 ? "" : ", ", addresses[i]);
    if (named < addresses.size()) text += fmt::format(" and {} more", addresses.size() - named);
    out[joined.first].notes.push_back({{}, std::move(text)});
  }
  return out;
}

bool is_syntax_error(DiagnosticKind kind) {
  static constexpr DiagnosticKind kKinds[] = {
#define PRAVO_DIAG(Name, ...) diag::Name.kind,
#include "ir/diagnostics/syntax.def"
#undef PRAVO_DIAG
  };
  return diagnostic_severity(kind) == Severity::Error &&
         std::find(std::begin(kKinds), std::end(kKinds), kind) != std::end(kKinds);
}

void drop_follow_ups(Diagnostics& diags, const SourceManager& sources) {
  drop_what_may_be_declared(diags, sources);
  using Line = std::pair<uint32_t, uint32_t>;  // file, line
  auto line_of = [&](const Diagnostic& d) {
    return Line(d.range.file.index, sources.position(d.range.file, d.range.begin).line);
  };
  std::set<Line> broken;
  for (const Diagnostic& d : diags.all())
    if (d.range.valid() && is_syntax_error(d.kind)) broken.insert(line_of(d));
  if (broken.empty()) return;
  Diagnostics kept;
  for (const Diagnostic& d : diags.all())
    if (!d.range.valid() || is_syntax_error(d.kind) || !broken.contains(line_of(d))) kept.add(d);
  diags = std::move(kept);
}

void require_installed_modules(Diagnostics& diags) {
  diags.set_severity(Severity::Error, [](const Diagnostic& d) { return d.kind == diag::ModuleNotInstalled.kind; });
}

void drop_missing_configuration(Diagnostics& diags) {
  Diagnostics kept;
  for (const Diagnostic& d : diags.all())
    if (d.kind != diag::NoConfiguration.kind) kept.add(d);
  diags = std::move(kept);
}

}  // namespace pravo::driver
