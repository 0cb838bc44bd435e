// What init, get and `providers` tell as they go, to people or to programs.
#pragma once

#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>

#include "tools/driver/compile/compile.h"
#include "tools/driver/install/install_reporter.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/ui/install_lines.h"
#include "tools/pravoc/ui/json_ui.h"

namespace pravo::cli {

class InstallUi : public driver::InstallReporter {
 public:
  InstallUi(Session& session, InstallWording wording);

  void set_dialect(Dialect dialect) { dialect_ = dialect; }

  void on_event(const install::InstallEvent& event) override;
  // A line of its own.
  void say(std::string_view text) override;
  void step(std::string_view code, std::string_view text) override;
  // A step that is shown only if a line follows it.
  void heading(std::string_view code, std::string_view text);
  // Shows the heading now, if it is still waiting.
  void show_heading();
  void report(const driver::Compilation& compilation) override;
  void error(DiagnosticKind kind, const std::string& message) override;
  void usage_error(const std::string& message);

 private:
  bool has_text() const { return wording_ != InstallWording::Json; }
  void print(std::string_view text);
  void clear_status();
  void show_status(const install::InstallEvent& event);

  std::mutex event_mutex_;
  Session& session_;
  InstallWording wording_;
  Dialect dialect_ = Dialect::NotChosen;
  std::unique_ptr<JsonUi> json_;  // in place of the text, or with -json-into beside it
  std::string heading_code_;
  std::string heading_;                 // that waits for its first line
  std::set<std::string> fetching_;      // the lines of the downloads that have been announced
  std::set<std::string> one_platform_;  // the warnings that an earlier root has got
  bool status_ = false;                 // the last line is about what goes on now
};

}  // namespace pravo::cli
