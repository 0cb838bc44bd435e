// What providers say, as diagnostics: at the place in the source that they speak of, and without secrets, which `hide`
// takes out of a text.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "runtime/provider/provider.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::runtime {

// Where the configuration `config` of a body says what a path leads to; as far as it can be followed.
SourceRange range_of(const Program& program, const ModuleBody& body, InstId config, std::span<const PathStep> path,
                     SourceRange fallback);

// What a provider was asked about.
struct Asked {
  const Program& program;
  const ModuleBody& body;
  InstId config;  // may be invalid
  SourceRange fallback;
  const std::string& address;
  std::string_view what{};  // what it was asked to do, in front of errors; may be empty
  std::vector<DiagnosticNote> error_notes{};
};

// Reports a provider's messages without secrets. True: errors among them.
bool report_messages(const Asked& asked, const provider::Messages& messages,
                     llvm::function_ref<void(std::string&)> hide, bool as_warnings, Diagnostics& diags);

}  // namespace pravo::runtime
