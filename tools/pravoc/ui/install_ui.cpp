#include "tools/pravoc/ui/install_ui.h"

#include <fmt/format.h>

#include "tools/pravoc/ui/report.h"

namespace pravo::cli {

using install::InstallEvent;

namespace {

std::string label(const InstallEvent& event) {
  return printable(event.version.empty() ? event.name : fmt::format("{} {}", event.name, event.version));
}

std::string size_text(uint64_t bytes) {
  return bytes < (10 << 20) ? fmt::format("{} KB", bytes >> 10) : fmt::format("{} MB", bytes >> 20);
}

// What is worth a line that stays. Empty: it only is what goes on now.
std::string lasting_text(const InstallEvent& event, std::string_view done) {
  switch (event.kind) {
    case InstallEvent::Kind::Waiting:
      return fmt::format("Waiting for another pravoc process that is installing in `{}`", event.name);
    case InstallEvent::Kind::Present:
      return fmt::format("- {}: already installed", label(event));
    case InstallEvent::Kind::Linked:
      return fmt::format("- {}: installed from the cache {}", label(event), event.detail);
    case InstallEvent::Kind::Own:
      return fmt::format("- {}: using the built-in provider because no release was found ({})", label(event),
                         event.detail);
    case InstallEvent::Kind::Installed:
    case InstallEvent::Kind::ModuleInstalled:
      return fmt::format("- {}: {} ({})", label(event), done, event.detail);
    case InstallEvent::Kind::Finding:
    case InstallEvent::Kind::Reusing:
    case InstallEvent::Kind::Fetching:
    case InstallEvent::Kind::ModuleFetching:
      return "";
  }
  return "";
}

}  // namespace

InstallUi::InstallUi(Session& session, bool json, std::string_view done) : session_(session), done_(done) {
  if (json) json_ = std::make_unique<JsonUi>(session);
}

void InstallUi::on_event(const InstallEvent& event) {
  if (std::string text = lasting_text(event, done_); !text.empty()) return say(text);
  if (!json_ && session_.out().interactive()) return show_status(event);
  // A log says once what takes long.
  if (event.kind == InstallEvent::Kind::Fetching && fetching_.insert(label(event)).second)
    say(fmt::format("- {}: downloading{}", label(event), event.detail.empty() ? "" : " " + printable(event.detail)));
}

void InstallUi::say(std::string_view text) {
  if (json_) return json_->log(text);
  clear_status();
  if (!heading_.empty()) session_.out().write(heading_ + "\n");
  heading_.clear();
  session_.out().write(fmt::format("{}\n", text));
}

void InstallUi::heading(std::string_view text) { heading_ = text; }

void InstallUi::report(const driver::Compilation& compilation) {
  clear_status();
  if (json_)
    json_->report(compilation, compilation.diags);
  else
    report_text(session_, compilation);
}

void InstallUi::fault(std::string_view text) {
  clear_status();
  if (json_)
    json_->fault(text);
  else
    session_.err().write(fmt::format("{} {}\n", session_.err().paint(Style::Error, "error:"), text));
}

void InstallUi::clear_status() {
  if (status_) session_.out().write_verbatim("\r\x1b[K");
  status_ = false;
}

void InstallUi::show_status(const InstallEvent& event) {
  std::string text = event.kind == InstallEvent::Kind::Fetching
                         ? fmt::format("  {}: downloading", label(event))
                         : fmt::format("  {}: selecting a version", label(event));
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
