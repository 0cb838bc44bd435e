// Opens the file of a saved plan, which may be encrypted.
#include <fmt/format.h>

#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/plan/plan_file.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

std::optional<std::string> decrypted(std::string stored, std::string_view name, const Cipher* cipher,
                                     Diagnostics& diags) {
  if (cipher == nullptr && !looks_encrypted(stored)) return stored;
  Result<Cipher::Opened> opened = cipher != nullptr
                                      ? cipher->open(stored)
                                      : fail(EvalErrorKind::Value, "it is encrypted, and no encryption is configured");
  if (opened.ok()) return std::move(opened->text);
  diags.emit({}, diag::DecryptionFailed, name, opened.error().message);
  return std::nullopt;
}

std::optional<Plan> read_plan(const std::string& path, Diagnostics& diags, const Cipher* cipher) {
  std::optional<std::string> stored = read_stored_plan(path, diags);
  return stored ? open_stored_plan(std::move(*stored), path, diags, cipher) : std::nullopt;
}

std::optional<std::string> read_stored_plan(const std::string& path, Diagnostics& diags) {
  auto text = read_file(path);
  if (text) return std::move(*text);
  diags.emit({}, diag::PlanUnreadable, (text.error().is_missing() ? "plan " : "") + text.error().what);
  return std::nullopt;
}

std::optional<Plan> open_stored_plan(std::string stored, const std::string& path, Diagnostics& diags,
                                     const Cipher* cipher) {
  const std::optional<std::string> text = decrypted(std::move(stored), path, cipher, diags);
  if (!text) return std::nullopt;
  std::optional<Plan> plan = parse_plan(*text, path, diags, kPlanVersion);
  if (!plan || !plan->errored) return plan;
  Diagnostics found;
  found.emit({}, diag::PlanIncomplete, path);
  Diagnostic d = found.all().front();
  if (plan->review.is_refused()) {
    d.message = fmt::format("the saved plan `{}` was refused when it was made", path);
    d.help = "`pravoc show` tells why; correct that or pass `-allow-destroy` to `pravoc plan`, and save a new plan";
  }
  diags.add(std::move(d));
  return std::nullopt;
}

}  // namespace pravo::runtime
