// The migration between two places of the local backend.
#include <filesystem>

#include <sys/stat.h>
#include <unistd.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/backend_record.h"
#include "tools/driver/state/migrate_states.h"

namespace pravo::driver {

namespace {

// The text of a state file; empty where there is none. False after a diagnostic.
bool read_state_text(const std::string& path, std::string& text, Diagnostics& diags) {
  runtime::FileError error;
  text = runtime::read_file(path, error).value_or("");
  if (error.code == 0) return true;
  diags.emit({}, diag::StateUnreadable, error.what);
  return false;
}

bool copy_state_file(const std::string& from, const std::string& to, bool force, Diagnostics& diags) {
  std::string text;
  std::string there;
  if (!read_state_text(from, text, diags) || !read_state_text(to, there, diags)) return false;
  if (text == there) return true;
  if (!there.empty() && !force) {
    diags.emit({}, diag::StateInTheWay, printable(to), printable(from));
    return false;
  }
  std::error_code ignored;  // what needs the directory says that there is none
  std::filesystem::create_directories(runtime::directory_of(to), ignored);
  struct stat info {};
  runtime::WriteOptions options;
  if (::stat(from.c_str(), &info) == 0) options.new_mode = info.st_mode & 0777;
  runtime::FileError error;
  if ((there.empty() || runtime::write_file_atomic(dated_backup(to), there, options, error)) &&
      runtime::write_file_atomic(to, text, options, error))
    return true;
  diags.emit({}, diag::StateWriteFailed, error.what);
  return false;
}

}  // namespace

std::optional<size_t> copy_local_states(const Compilation& compilation, const MigrateOptions& options,
                                        Diagnostics& diags) {
  const size_t errors = diags.error_count();
  const load::LocalBackend to = configured_backend(compilation, diags);
  const load::LocalBackend from = recorded_backend(compilation);
  const std::chrono::milliseconds timeout = options.state.lock_timeout;
  if (diags.error_count() > errors) return std::nullopt;
  size_t count = 0;
  for (const std::string& name : workspace_names(from)) {
    const std::string source = workspace_state_path(from, name);
    const std::string target = workspace_state_path(to, name);
    std::error_code error;
    if (source == target || !std::filesystem::exists(source, error)) continue;
    runtime::StateManager state(runtime::local_backend(runtime::StatePaths{source, "", ""}));
    runtime::StateManager copy(runtime::local_backend(runtime::StatePaths{target, "", ""}));
    if (options.state.lock && !state.lock("migration", timeout, diags, options.stop)) return std::nullopt;
    // Only a file that may be overwritten has to be locked, and two paths may name one file.
    const bool overwrites = options.force_copy && std::filesystem::exists(target, error) &&
                            !std::filesystem::equivalent(source, target, error);
    if (overwrites && options.state.lock && !copy.lock("migration", timeout, diags, options.stop)) return std::nullopt;
    for (const std::string& pending : {state.pending_journal(), overwrites ? copy.pending_journal() : ""})
      if (!pending.empty()) {
        diags.emit({}, diag::JournalPending, pending);
        return std::nullopt;
      }
    if (!copy_state_file(source, target, overwrites, diags) || !state.copy_unconfirmed_to(copy, diags))
      return std::nullopt;
    ++count;
  }
  return count;
}

}  // namespace pravo::driver
