#include "passes/fold/redacted_errors.h"

#include <map>
#include <tuple>

namespace pravo::passes {

void report_redacted(const Program& program, Diagnostics& diags,
                     llvm::function_ref<void(Diagnostics&, SecretMarker*)> find) {
  Diagnostics found;
  find(found, nullptr);
  if (found.empty()) return;
  SecretMarker marker(program);
  Diagnostics redacted;
  find(redacted, &marker);
  const auto key = [](const Diagnostic& d) { return std::tuple(d.kind, d.range.file.index, d.range.begin); };
  std::multimap<std::tuple<DiagnosticKind, uint32_t, uint32_t>, std::string_view> messages;
  for (const Diagnostic& d : redacted.all()) messages.emplace(key(d), d.message);
  for (Diagnostic d : found.all()) {
    const auto [first, last] = messages.equal_range(key(d));
    d.message = first != last ? messages.extract(first).mapped()
                              : "the evaluation fails; details are not shown, because a value may be a secret";
    diags.add(std::move(d));
  }
}

}  // namespace pravo::passes
