// `pravoc plan DIR/...`
#pragma once

#include "tools/driver/preview/preview.h"
#include "tools/pravoc/run_options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// What precedes the names of the root's files.
std::string root_prefix(const affected::AffectedRoot& root);
// Names the root where the location does not, and says how to follow advice from outside of it.
void add_root_notes(const affected::AffectedRoot& root, Diagnostic& d);

// It prints the diagnostics of each root.
driver::PreviewHost preview_host(Session& session);

// Nothing after an error was reported. It prints only diagnostics.
std::optional<driver::Preview> make_preview(const RunOptions& options, driver::PreviewUse use, Session& session);
// Each root has a directory of its own, so the paths of policies become absolute.
RunOptions for_several_roots(RunOptions options);
bool run_preview(const RunOptions& options, Session& session);

}  // namespace pravo::cli
