#include "tools/driver/state/state_session.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/plan/plan_file.h"
#include "runtime/state/cue/specification_state.h"
#include "tools/driver/compile/empty_configuration.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Syntax errors in the root module's own files, in one of which the backend may be. All else that may be wrong leaves
// the backend as it was written.
Diagnostics root_faults(const Compilation& compilation) {
  Diagnostics out;
  for (const Diagnostic& diagnostic : compilation.diags.all()) {
    if (diagnostic.severity != Severity::Error || !diagnostic.range.valid() || !is_syntax_error(diagnostic.kind))
      continue;
    if (compilation.sources.name(diagnostic.range.file).find('/') == std::string_view::npos) out.add(diagnostic);
  }
  return out;
}

// Whether one of these syntax errors may hide the block of a remote backend.
bool may_hide_backend(const Compilation& compilation, const Diagnostics& faults) {
  return std::ranges::any_of(faults.all(), [&](const Diagnostic& fault) {
    const std::string_view text = compilation.sources.text(fault.range.file);
    return (text.find("backend \"") != std::string_view::npos || text.find("cloud {") != std::string_view::npos) &&
           text.find("backend \"local\"") == std::string_view::npos;
  });
}

// False after a fault was shown.
bool accepts_version(const StateHost& host, const Compilation& compilation) {
  Diagnostics unmet;
  for (const Diagnostic& diagnostic : compilation.diags.all())
    if (diagnostic.kind == diag::UnsupportedVersion.kind) unmet.add(diagnostic);
  host.show(compilation.sources, unmet);
  return !unmet.has_errors();
}

// A file that a user names can be used from any directory.
std::unique_ptr<Compilation> load_if_possible(const StateHost& host) {
  Diagnostics ignored;
  std::unique_ptr<Compilation> compilation = load_for_state(host.environment, ignored, host.variables);
  if (compilation) return compilation;
  compilation = std::make_unique<Compilation>();
  compilation->environment = host.environment;
  compilation->configuration = unreadable_configuration();
  return compilation;
}

}  // namespace

std::optional<StatePlace> find_place(const StateHost& host, const std::string& state_path, PlaceUse use, bool keys) {
  Diagnostics diags;
  const std::unique_ptr<Compilation> compilation =
      state_path.empty() ? load_for_state(host.environment, diags, host.variables) : load_if_possible(host);
  // With -state, a directory of both languages is still refused.
  if (!state_path.empty()) find_language(".", host.environment, diags);
  if (diags.has_errors()) {
    host.report(diags);
    return std::nullopt;
  }
  if (use == PlaceUse::Edit && !accepts_version(host, *compilation)) return std::nullopt;
  std::optional<StatePlace> place;
  if (state_path.empty()) {
    const bool certain = use != PlaceUse::Read;
    Diagnostics faults = root_faults(*compilation);
    if (!certain || !faults.has_errors())
      place = find_backend(*compilation, diags, /*is_complete=*/false, use != PlaceUse::List);
    if (faults.has_errors() && (certain || (place && !place->remote && may_hide_backend(*compilation, faults)))) {
      diags = std::move(faults);
      place.reset();
    }
  } else {
    place = default_place(*compilation);
    place->specification |= is_state_directory(host.environment.resolve(state_path));
  }
  if (place && keys && !add_cipher(*place, *compilation, diags)) place.reset();
  host.show(compilation->sources, diags);
  return place;
}

std::optional<std::string> find_workspace_tag(const StateHost& host) {
  Compilation settings;
  settings.environment = host.environment;
  if (is_specification_directory(host.environment.resolve("."))) settings.language = Language::Specification;
  std::string tag = workspace_tag(settings, settings.diags);
  host.show(settings.sources, settings.diags);
  return settings.diags.has_errors() ? std::nullopt : std::optional(std::move(tag));
}

std::optional<std::string> find_workspace(const StateHost& host, const std::string& state_path) {
  const std::optional<std::string> tag = state_path.empty() ? find_workspace_tag(host) : std::string();
  if (!tag) return std::nullopt;
  Diagnostics diags;
  std::optional<std::string> name;
  // The user expects the state of one environment, and would get whichever this is.
  if (tag->empty() && !host.tags.empty())
    diags.emit({}, diag::WorkspaceTag, "`-t` has no effect on this command")
        .help(state_path.empty() ? "a tag selects a state only if `pravoc.hcl` sets `workspace_tag`"
                                 : "the state is named by its path; omit `-t`");
  else
    name = selected_workspace(*tag, host.tags, host.environment, diags);
  host.report(diags);
  return name;
}

std::optional<runtime::StateBackend> open_current_state(const StateHost& host, const StateOptions& options,
                                                        PlaceUse use, bool keys) {
  const std::optional<StatePlace> place = find_place(host, options.state_path, use, keys);
  const std::optional<std::string> workspace = place ? find_workspace(host, options.state_path) : std::nullopt;
  if (!workspace) return std::nullopt;
  Diagnostics diags;
  std::optional<runtime::StateBackend> backend = open_state(*place, *workspace, options, StateAccess::Read, diags);
  host.report(diags);
  return backend;
}

std::optional<Encryption> find_encryption(const StateHost& host) {
  const std::unique_ptr<Compilation> compilation = load_if_possible(host);
  Diagnostics diags;
  std::optional<Encryption> encryption = load_encryption(*compilation, diags);
  host.show(compilation->sources, diags);
  return encryption;
}

std::optional<std::string> plain_text(const StateHost& host, std::string text, std::string_view name) {
  if (!runtime::looks_encrypted(text)) return text;
  const std::optional<Encryption> encryption = find_encryption(host);
  if (!encryption) return std::nullopt;
  // The envelope does not always tell a plan from a state.
  if (encryption->plan && encryption->state)
    if (Result<runtime::Cipher::Opened> opened = encryption->plan->open(text); opened.ok())
      return std::move(opened->text);
  Diagnostics diags;
  std::optional<std::string> plain = runtime::decrypted(
      std::move(text), name, (encryption->state ? encryption->state : encryption->plan).get(), diags);
  host.report(diags);
  return plain;
}

std::optional<ReadState> read_state(const StateHost& host, const std::string& state_path) {
  StateOptions options;
  options.state_path = state_path;
  std::optional<runtime::StateBackend> backend = open_current_state(host, options, PlaceUse::Read);
  if (!backend) return std::nullopt;
  runtime::StateManager file(std::move(*backend));
  Diagnostics diags;
  std::optional<runtime::State> state = file.read(diags);
  host.report(diags);
  if (!state) return std::nullopt;
  return ReadState{std::move(*state), file.found(), file.read_path(), file.found_encrypted()};
}

std::optional<runtime::State> parse_any_state(std::string_view text, std::string_view name, Diagnostics& diags) {
  if (runtime::looks_like_specification_state(text)) return runtime::read_specification_state(text, name, diags);
  return runtime::parse_state(text, name, diags);
}

std::unique_ptr<StateSession> StateSession::open(const StateHost& host, const StateOptions& options,
                                                 std::string_view operation, StateAccess access) {
  const std::optional<StatePlace> place = find_place(host, options.state_path, PlaceUse::Edit);
  const std::optional<std::string> workspace = place ? find_workspace(host, options.state_path) : std::nullopt;
  return workspace ? open(host, options, *place, *workspace, operation, access) : nullptr;
}

std::unique_ptr<StateSession> StateSession::open(const StateHost& host, const StateOptions& options,
                                                 const StatePlace& place, const std::string& workspace,
                                                 std::string_view operation, StateAccess access,
                                                 const runtime::State* successor) {
  Diagnostics of_opening;
  std::optional<runtime::StateBackend> backend = open_state(place, workspace, options, access, of_opening);
  host.report(of_opening);
  if (!backend) return nullptr;
  std::unique_ptr<StateSession> out(new StateSession(host, std::move(*backend)));
  if (out->file_.is_remote()) out->signal_watch_ = host.signals.watch();
  out->file_.set_operation(operation);
  std::optional<runtime::State> state;
  // What a killed run did is part of the state. Without the lock it may not be dead, and nothing is recovered.
  runtime::Recovery recovery = options.lock ? runtime::Recovery::Written : runtime::Recovery::None;
  if (!options.lock || out->file_.lock(operation, options.lock_timeout, out->diags, host.signals.stop)) {
    // To recover it all the same would make the state newer than its successor.
    if (options.lock && successor != nullptr) out->journal_ = out->file_.journal_within(*successor);
    if (out->journal_ != nullptr) recovery = runtime::Recovery::Needless;
    state = out->file_.read(out->diags, recovery);
  }
  if (state && host.signals.stop != nullptr && *host.signals.stop > 0)
    out->diags.emit({}, diag::Interrupted).help("run the command again");
  if (out->flush() || !state) return nullptr;
  out->state = std::move(*state);
  return out;
}

StateSession::~StateSession() {
  if (!file_.unlock(diags)) flush();
}

bool StateSession::require_found() {
  if (file_.found()) return true;
  diags.emit({}, diag::NoState, printable(file_.read_path()));
  flush();
  return false;
}

bool StateSession::save(bool changed) {
  state.compact();
  bool written = file_.write(state, schemas_, changed, diags);
  flush();
  return written;
}

bool StateSession::replace(runtime::State& successor) {
  bool written = file_.replace(successor, schemas_, diags, journal_.get());
  // What was begun and never confirmed is still to be told; the rest of the journal has done its duty.
  if (written && journal_ != nullptr) {
    journal_.reset();
    written = file_.read(diags, runtime::Recovery::Written).has_value();
  }
  flush();
  return written;
}

bool StateSession::flush() {
  bool errors = diags.has_errors();
  host_.report(diags);
  diags = Diagnostics();
  return errors;
}

}  // namespace pravo::driver
