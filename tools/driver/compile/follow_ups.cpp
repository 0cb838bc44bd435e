#include "tools/driver/compile/follow_ups.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/load/file_names.h"
#include "ir/base/path.h"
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

FollowUps::FollowUps(const Diagnostics& diags, const SourceManager& sources) : sources_(sources) {
  for (const Diagnostic& d : diags.all()) {
    if (is_lost_file(d, sources)) incomplete_modules_.insert(path_dirname(sources.name(d.range.file)));
    if (d.range.valid() && is_syntax_error(d.kind)) broken_lines_.insert(line_of(d));
  }
}

std::pair<uint32_t, uint32_t> FollowUps::line_of(const Diagnostic& d) const {
  return {d.range.file.index, sources_.position(d.range.file, d.range.begin).line};
}

bool FollowUps::contains(const Diagnostic& d) const {
  // What a lost file declares is not known. Its module may have what is referred to in it, and what calls of it name.
  if (!incomplete_modules_.empty() && d.kind.has(diag::kNotInInterface)) return true;
  if (!d.range.valid()) return false;
  if (d.kind.has(diag::kUndeclared) && incomplete_modules_.contains(path_dirname(sources_.name(d.range.file))))
    return true;
  return !broken_lines_.empty() && !is_syntax_error(d.kind) && broken_lines_.contains(line_of(d));
}

void drop_follow_ups(Diagnostics& diags, const SourceManager& sources) {
  const FollowUps follow_ups(diags, sources);
  diags.revise([&](const Diagnostic& d) { return !follow_ups.contains(d); });
}

void require_installed_modules(Diagnostics& diags) {
  diags.set_severity(Severity::Error, [](const Diagnostic& d) { return d.kind == diag::ModuleNotInstalled.kind; });
}

void drop_missing_configuration(Diagnostics& diags) {
  diags.revise([](const Diagnostic& d) { return d.kind != diag::NoConfiguration.kind; });
}

}  // namespace pravo::driver
