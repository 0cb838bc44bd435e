#include "tools/pravoc/ui/install_ui.h"

#include <utility>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/install.h"
#include "tools/pravoc/report/diagnostic_list.h"
#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/report/terraform_titles.h"

namespace pravo::cli {

using install::InstallEvent;

namespace {

std::string label(const InstallEvent& event) {
  return printable(event.version.empty() ? event.name : fmt::format("{} {}", event.name, event.version));
}

std::string size_text(uint64_t bytes) {
  return bytes < (10 << 20) ? fmt::format("{} KB", bytes >> 10) : fmt::format("{} MB", bytes >> 20);
}

}  // namespace

InstallUi::InstallUi(Session& session, InstallWording wording) : session_(session), wording_(wording) {
  if (!has_text() || session.json_into) json_ = std::make_unique<JsonUi>(has_text() ? *session.json_into : session);
}

void InstallUi::on_event(const InstallEvent& event) {
  const std::lock_guard lock(event_mutex_);
  const std::string line = printable(install_line(event, wording_, dialect_));
  const bool repeats = event.kind == InstallEvent::Kind::Fetching || event.kind == InstallEvent::Kind::ModuleFetching;
  if (!line.empty() && (!repeats || fetching_.insert(line).second)) say(line);
  // Git reports no progress, and may prompt on this line.
  if (event.kind == InstallEvent::Kind::ModuleFetching && event.received == 0) return clear_status();
  if (repeats && has_text() && session_.out().interactive()) show_status(event);
}

void InstallUi::say(std::string_view text) {
  show_heading();
  if (json_) json_->log(text);
  print(text);
}

void InstallUi::print(std::string_view text) {
  if (!has_text()) return;
  clear_status();
  session_.out().write(fmt::format("{}\n", text));
}

void InstallUi::step(std::string_view code, std::string_view text) {
  heading_.clear();
  if (!json_ || code.empty()) return say(text);
  json_->init_output(code, text);
  print(text);
}

void InstallUi::heading(std::string_view code, std::string_view text) {
  heading_code_ = code;
  heading_ = text;
}

void InstallUi::show_heading() {
  if (!heading_.empty()) step(heading_code_, std::exchange(heading_, {}));
}

void InstallUi::report(const driver::Compilation& compilation) {
  clear_status();
  if (json_) json_->report(compilation, compilation.diags);
  if (!has_text()) return;
  std::vector<Diagnostic> shown(compilation.diags.all().begin(), compilation.diags.all().end());
  std::erase_if(shown, [&](const Diagnostic& d) {
    return d.kind == diag::LockFileOnePlatform.kind && !one_platform_.insert(d.message).second;
  });
  if (compilation.traits().has_dialects) add_terraform_titles(shown);
  RenderContext context{compilation.sources, compilation.prefix, session_.err()};
  if (!shown.empty()) session_.err().write(render_list(context, session_.display, shown));
}

void InstallUi::error(DiagnosticKind kind, const std::string& message) {
  clear_status();
  if (json_) json_->error(kind, message);
  if (has_text()) report_error(session_, kind, message);
}

void InstallUi::usage_error(const std::string& message) {
  if (json_) json_->usage_error(message);
  if (has_text()) report_usage_error(session_, message);
}

void InstallUi::clear_status() {
  if (status_) session_.out().write_verbatim("\r\x1b[K");
  status_ = false;
}

void InstallUi::show_status(const InstallEvent& event) {
  std::string text = fmt::format("  {}: downloading", label(event));
  if (event.total > 0)
    text += fmt::format(", {}% of {}", 100 * event.received / event.total, size_text(event.total));
  else if (event.received > 0)
    text += fmt::format(", {} so far", size_text(event.received));
  if (text.size() >= session_.out().width()) text.resize(session_.out().width() - 1);
  clear_status();
  session_.out().write(text);
  status_ = true;
}

}  // namespace pravo::cli
