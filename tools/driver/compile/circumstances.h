// The facts that decide how grave the diagnostics of a compilation are. Phases record them and leave the diagnostics as
// they were reported; verdict.h applies them once.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

// Identifies a diagnostic as it was reported.
using DiagnosticKey = std::tuple<DiagnosticKind, Severity, uint32_t, uint32_t>;
inline DiagnosticKey diagnostic_key(const Diagnostic& d) {
  return {d.kind, d.severity, d.range.file.index, d.range.begin};
}

// The values of a root with which an uncertain error does occur.
struct Confirmation {
  std::string values;  // as a part of the message
  std::vector<std::string> environments;
};

// A file that Terragrunt adds to the root module, and the header of its `generate` block.
struct GeneratedSource {
  FileId file;
  std::string path;  // empty for a file that is copied
  uint32_t begin = 0;
  uint32_t end = 0;
};

struct Circumstances {
  // Whether the directory is a library: a module that is meant to be called, although nothing in the run calls it.
  enum class Library : uint8_t { No, Guessed, Declared };

  bool planning = false;
  std::set<DiagnosticKey> accepted_by_terraform;  // for `validate`

  // The rest is for `check`.
  bool checking = false;
  Library library = Library::No;
  bool may_be_module = false;                       // it has no sign of a root, so its callers may be elsewhere
  bool may_be_deployed = false;                     // it has a backend or a state
  bool is_also_called = false;                      // another root calls this one as a module
  std::set<DiagnosticKey> uncertain;                // errors that a run need not meet
  std::map<DiagnosticKey, Confirmation> confirmed;  // some of these
  std::set<DiagnosticKey> refuted;                  // they follow only from a module that the checkout lacks
  std::optional<Diagnostic> uninstalled_modules;    // it stands for every `module-not-installed`

  std::vector<GeneratedSource> generated;
  std::string generated_text;          // of all such files, also if they were not loaded
  bool has_unknown_generated = false;  // Terragrunt may add declarations that these files do not show
  std::set<FileId> copied_by_units;    // files that Terragrunt also adds to other modules

  // Null for a range in any other file.
  const GeneratedSource* generated_source(SourceRange range) const {
    const auto found = std::ranges::find(generated, range.file, &GeneratedSource::file);
    return range.valid() && found != generated.end() ? &*found : nullptr;
  }
};

}  // namespace pravo::driver
