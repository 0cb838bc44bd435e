#include "tools/driver/run/provider_log.h"

#include <cerrno>
#include <cstdlib>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

std::unique_ptr<provider::RunLog> open_provider_log(const Environment& environment,
                                                    std::function<void(std::string_view)> show, Diagnostics& diags) {
  return open_log(environment, "TF_LOG_PROVIDER", std::move(show), diags);
}

std::unique_ptr<provider::RunLog> open_log(const Environment& environment, const char* variable,
                                           std::function<void(std::string_view)> show, Diagnostics& diags) {
  std::string name = environment.get(variable);
  if (name.empty()) name = environment.get("TF_LOG");
  // As in Terraform, any other word asks for everything.
  const provider::LogLevel level = provider::find_log_level(name).value_or(provider::LogLevel::Trace);
  if (name.empty() || level == provider::LogLevel::Off) return nullptr;
  if (const std::string path = resolve_before_chdir(environment, environment.get("TF_LOG_PATH")); !path.empty()) {
    const int fd = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (fd < 0) {
      const std::string reason = runtime::error_text(errno);
      Diagnostics problem;
      problem.emit({}, diag::OutputNotWritten, fmt::format("log file `{}` set by TF_LOG_PATH", printable(path)),
                   reason);
      problem.set_severity(Severity::Warning);
      diags.append(std::move(problem));
      return nullptr;
    }
    show = [file = std::make_shared<runtime::FileHandle>(fd)](std::string_view line) {
      runtime::write_all(file->get(), line);
    };
  }
  // Both logs go to one place, so they have one format.
  for (const char* setting : {"TF_LOG", "TF_LOG_CORE", "TF_LOG_PROVIDER"})
    if (llvm::StringRef(environment.get(setting)).equals_insensitive("json"))
      return std::make_unique<provider::RunLog>(level, std::move(show), provider::LogFormat::Json);
  return std::make_unique<provider::RunLog>(level, [show](std::string_view line) { show(printable(line)); });
}

}  // namespace pravo::driver
