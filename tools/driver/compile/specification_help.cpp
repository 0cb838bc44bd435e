#include "tools/driver/compile/specification_help.h"

#include <algorithm>

#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/wording.h"

namespace pravo::driver {

namespace {

void drop_repeated_steps(Diagnostic& d) {
  const auto is_repeated = [](const TraceStep& a, const TraceStep& b) {
    return a.message == b.message && a.range == b.range;
  };
  d.trace.erase(std::unique(d.trace.begin(), d.trace.end(), is_repeated), d.trace.end());
}

}  // namespace

void use_specification_help(Diagnostics& diags) {
  diags.revise([](Diagnostic& d) {
    const auto row = std::ranges::find(kCueWordings.helps, d.kind, &DiagnosticHelp::kind);
    if (row != kCueWordings.helps.end()) d.help = row->text;
    if (d.kind == diag::SensitiveInForEach.kind || d.kind == diag::SensitiveInEnabled.kind) drop_repeated_steps(d);
    return true;
  });
}

}  // namespace pravo::driver
