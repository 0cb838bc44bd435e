#include "tools/driver/check/downloaded_code.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/uncertain_errors.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kDownloads = ".terraform/modules/";

bool is_in_download(const Diagnostic& d, const Compilation& c) {
  return d.range.valid() && c.sources.name(d.range.file).contains(kDownloads);
}

// Empty for a file that is not downloaded.
std::string_view path_in_package(std::string_view path) {
  const size_t downloads = path.find(kDownloads);
  const size_t slash = downloads == std::string_view::npos ? downloads : path.find('/', downloads + kDownloads.size());
  return slash == std::string_view::npos ? std::string_view() : path.substr(slash);
}

}  // namespace

void expose_downloaded_faults(Compilation& c) {
  const auto is_latent = [&](const Diagnostic& d) { return d.kind == diag::LatentFault.kind && is_in_download(d, c); };
  if (!c.diags.has_errors() && std::ranges::any_of(c.diags.all(), is_latent)) lower_as_for_plan(c);
}

void leave_downloaded_faults_to_evaluation(Compilation& c) {
  c.diags.revise([&](const Diagnostic& d) {
    const bool may_be_dormant = d.kind == diag::LatentFault.kind || d.kind == diag::MissingFile.kind ||
                                (!d.kind.has(diag::kSecrets) && c.circumstances.uncertain.contains(diagnostic_key(d)));
    return !may_be_dormant || !is_in_download(d, c);
  });
}

void merge_downloaded_copies(std::vector<Finding>& findings) {
  if (std::ranges::all_of(findings, [](const Finding& one) { return path_in_package(one.location.path).empty(); }))
    return;
  std::map<std::tuple<DiagnosticKind, FindingClass, std::string, uint32_t, std::string>, size_t> first;
  std::vector<Finding> out;
  for (Finding& finding : findings) {
    const std::string path(path_in_package(finding.location.path));
    // A leak has a path of its own to each copy.
    const size_t index =
        path.empty() || !finding.trace.empty()
            ? out.size()
            : first
                  .try_emplace({finding.kind, finding.category, path, finding.location.begin.byte, finding.message},
                               out.size())
                  .first->second;
    if (index == out.size())
      out.push_back(std::move(finding));
    else
      add_roots(out[index].roots, finding.roots);
  }
  findings = std::move(out);
}

}  // namespace pravo::driver
