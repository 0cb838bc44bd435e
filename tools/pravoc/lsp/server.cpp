#include "tools/pravoc/lsp/server.h"

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/pravoc/lsp/code_actions.h"
#include "tools/pravoc/lsp/diagnostics.h"
#include "tools/pravoc/lsp/formatting.h"
#include "tools/pravoc/lsp/query_requests.h"
#include "tools/pravoc/lsp/schema_loader.h"
#include "tools/pravoc/lsp/uri.h"

namespace pravo::lsp {

namespace {

enum class LogLevel : uint8_t { Error = 1, Warning = 2, Info = 3 };

// Longer than the gap between two keystrokes of a word.
constexpr std::chrono::milliseconds kTypingPause{300};

class LanguageServer {
 public:
  LanguageServer(Inbox& inbox, const std::function<void(const std::string&)>& send) : inbox_(inbox), send_(send) {}

  int run() {
    while (true) {
      const std::optional<Clock::time_point> next = next_work();
      const std::shared_ptr<Job> job = inbox_.take(next);
      if (job == nullptr && next)
        work();
      else if (job == nullptr || job->message.method == "exit")
        return phase_ == Phase::ShutDown ? 0 : 1;
      else
        handle(*job);
    }
  }

 private:
  enum class Phase : uint8_t { Starting, Running, ShutDown };
  using Clock = std::chrono::steady_clock;

  std::optional<Clock::time_point> next_work() const {
    if (phase_ != Phase::Running) return std::nullopt;
    return stale_ ? Clock::now() : pause_;
  }

  // One step, so that requests are answered in between.
  void work() {
    const CancelFlag& cancel = inbox_.interrupted();
    if (stale_) return analyze(cancel, driver::Pace::Keystroke);
    analyze(cancel, driver::Pace::Pause);
    if (cancel || attend_to_schemas() || workspace_.renew_snapshot(&cancel)) return;
    // Marks flow between files, and the hints that were sent during typing may lack the latest edits.
    if (std::exchange(hints_stale_, false) && shows_hints_ && client_.refreshes_hints)
      request("workspace/inlayHint/refresh", {});
    if (!partial_) pause_.reset();
  }

  // False if there was nothing to do.
  bool attend_to_schemas() {
    std::optional<SchemaLoader::Step> step;
    guarded([&] { step = schemas_.step(); });
    if (!step) return false;
    if (!step->advice.empty())
      notify("window/showMessage", {{"type", static_cast<int>(LogLevel::Info)}, {"message", step->advice}});
    if (!step->changed_path.empty()) {
      workspace_.changed_on_disk(step->changed_path);
      stale_ = hints_stale_ = true;
    }
    return true;
  }

  void handle(Job& job) {
    const Message& message = job.message;
    switch (message.kind) {
      case Message::Kind::Invalid:
        return send_(error_message(message.id, message.error));
      case Message::Kind::Response:
        return;
      case Message::Kind::Request:
        return handle_request(job);
      case Message::Kind::Notification:
        break;
    }
    if (phase_ != Phase::Running) return;
    if (const std::optional<RpcError> error = guarded([&] { handle_notification(message.method, message.params); }))
      log(LogLevel::Warning, fmt::format("ignored `{}`: {}", message.method, error->message));
  }

  // Runs a handler so that neither invalid input nor a bug ends the server.
  std::optional<RpcError> guarded(llvm::function_ref<void()> handler, const CancelFlag* cancel = nullptr) {
    std::optional<RpcError> error;
    const IsolatedResult result = run_isolated(
        [&] {
          try {
            handler();
          } catch (const RpcError& thrown) {
            error = thrown;
          }
        },
        cancel);
    if (result.kind != IsolatedResult::Kind::Failed) return error;
    // Their caches may be half updated, so even their destructors must not run.
    for (std::unique_ptr<editor::Queries>& language : languages_) abandoned_.push_back(language.release());
    languages_ = make_languages(workspace_);
    error = {ErrorCode::InternalError, fmt::format("internal error: {}; this is a bug in pravoc", result.failure)};
    log(LogLevel::Error, error->message);
    return error;
  }

  void handle_request(Job& job) {
    const Message& request = job.message;
    // A change of phase cannot be undone.
    const bool cancellable = request.method != "initialize" && request.method != "shutdown";
    const auto is_cancelled = [&] { return cancellable && job.cancelled; };
    // Code actions need the findings of this very text.
    if (request.method == "textDocument/codeAction" && !is_cancelled())
      analyze(job.cancelled, driver::Pace::Complete);
    else if (waits_for_analysis(request) && !is_cancelled() && stale_)
      analyze(inbox_.interrupted(), driver::Pace::Keystroke);
    std::string response;
    std::optional<RpcError> error;
    if (!is_cancelled())
      error = guarded([&] { response = result_message(request.id, answer(request.method, request.params)); },
                      cancellable ? &job.cancelled : nullptr);
    // What a cancelled query returns may be incomplete.
    if (is_cancelled()) error = {job.reason, "the request was cancelled"};
    send_(error ? error_message(request.id, *error) : response);
  }

  Json answer(const std::string& method, const Json& params) {
    if (phase_ == Phase::ShutDown) throw RpcError{ErrorCode::InvalidRequest, "the server has been shut down"};
    if (method == "initialize") return initialize(params);
    if (phase_ == Phase::Starting) throw RpcError{ErrorCode::ServerNotInitialized, "send `initialize` first"};
    if (method == "shutdown") {
      phase_ = Phase::ShutDown;
      return {};
    }
    if (method == "textDocument/codeAction") return code_actions(params, documents_, languages_);
    if (method == "textDocument/formatting") return format_document(params, documents_);
    shows_hints_ |= method == "textDocument/inlayHint";
    std::string warning;
    Json result = answer_query(method, params, documents_, languages_, warning);
    if (!warning.empty())
      notify("window/showMessage", {{"type", static_cast<int>(LogLevel::Warning)}, {"message", warning}});
    return result;
  }

  Json initialize(const Json& params) {
    if (phase_ != Phase::Starting) throw RpcError{ErrorCode::InvalidRequest, "the server is initialized already"};
    if (!params.is_object()) throw RpcError{ErrorCode::InvalidParams, "`params` must be an object"};
    std::vector<std::string> folders;
    if (!member(params, "workspaceFolders").empty())
      folders = paths_of(array_member(params, "workspaceFolders"));
    else if (const auto root = path_of_uri(root_uri(params)))
      folders = {*root};
    for (const std::string& folder : folders) workspace_.add_folder(folder);
    client_ = read_client_capabilities(member(params, "capabilities"));
    shows_all_notes_ = member(params, "initializationOptions.allNotes") == true;
    if (member(params, "initializationOptions.loadSchemas") == true) schemas_.allow_programs();
    phase_ = Phase::Running;
    return {{"capabilities", server_capabilities(client_)},
            {"serverInfo", {{"name", "pravoc"}, {"version", PRAVO_VERSION}}}};
  }

  static std::string root_uri(const Json& params) {
    if (member(params, "rootUri").is_string()) return string_member(params, "rootUri");
    return member(params, "rootPath").is_string() ? uri_of_path(string_member(params, "rootPath")) : std::string();
  }

  // Of a list of objects with a `uri`. Those that are not files are left out.
  static std::vector<std::string> paths_of(const Json& list) {
    std::vector<std::string> paths;
    for (const Json& entry : list)
      if (std::optional<std::string> path = path_of_uri(string_member(entry, "uri"))) paths.push_back(std::move(*path));
    return paths;
  }

  void handle_notification(const std::string& method, const Json& params) {
    const uint64_t revision = workspace_.revision();
    if (method == "initialized") {
      if (std::exchange(client_.watches_files, false))
        request("client/registerCapability", file_watcher_registration());
    } else if (method == "textDocument/didOpen") {
      touched_.insert(documents_.open(params));
    } else if (method == "textDocument/didChange") {
      touched_.insert(documents_.change(params));
    } else if (method == "textDocument/didClose") {
      touched_.insert(documents_.close(params));
    } else if (method == "textDocument/didSave") {
      if (const auto path = path_of_uri(string_member(params, "textDocument.uri"))) note_disk_change(*path);
    } else if (method == "workspace/didChangeWatchedFiles") {
      for (const std::string& path : paths_of(array_member(params, "changes"))) note_disk_change(path);
    } else if (method == "workspace/didChangeWorkspaceFolders") {
      const std::vector<std::string> added = paths_of(array_member(params, "event.added"));
      for (const std::string& path : paths_of(array_member(params, "event.removed"))) workspace_.remove_folder(path);
      for (const std::string& path : added) workspace_.add_folder(path);
    }
    stale_ |= workspace_.revision() != revision || !touched_.empty();
    hints_stale_ |= stale_;
  }

  void note_disk_change(const std::string& path) {
    if (path.find("/.git/") != std::string::npos) return;
    workspace_.changed_on_disk(path);
    schemas_.changed_on_disk(path);
  }

  void analyze(const CancelFlag& cancel, driver::Pace pace) {
    if (!(stale_ || partial_) || phase_ != Phase::Running) return;
    const bool changed = std::exchange(stale_, false);
    partial_ = false;
    guarded([&] {
      const driver::WorkspaceAnalysis analysis = workspace_.analyze(&cancel, pace);
      for (const std::string& failure : analysis.failures) log(LogLevel::Error, failure);
      for (const auto& entry : analysis.changed) unpublished_.insert(entry.first);
      schemas_.set_roots(analysis.uninstalled);
      stale_ = changed && analysis.cancelled;
      partial_ = analysis.partial;
      if (!analysis.cancelled) publish_changes();
    });
    if (changed) pause_ = Clock::now() + kTypingPause;
  }

  // An edited document is published even if its findings are the same, and last: that tells the client that this
  // version has been analysed.
  void publish_changes() {
    Locator locator(documents_);
    for (const std::string& name : std::exchange(unpublished_, {}))
      if (!touched_.contains(name)) publish(locator, name);
    for (const std::string& name : std::exchange(touched_, {})) publish(locator, name);
  }

  void publish(Locator& locator, const std::string& name) {
    Json diagnostics = Json::array();
    if (is_file_name(name))
      for (const driver::Finding& finding : workspace_.findings(name))
        if (shows_all_notes_ || !driver::lacks_remedy(finding))
          diagnostics.push_back(diagnostic_json(locator, name, finding));
    const Document* document = documents_.find(name);
    // A client may take two spellings of a URI for two files.
    const auto known = published_.find(name);
    const std::string uri = document == nullptr && known != published_.end() ? known->second : locator.uri(name);
    if (known != published_.end() && known->second != uri)
      notify("textDocument/publishDiagnostics", {{"uri", known->second}, {"diagnostics", Json::array()}});
    if (diagnostics.empty() && document == nullptr)
      published_.erase(name);
    else
      published_[name] = uri;
    Json params{{"uri", uri}, {"diagnostics", std::move(diagnostics)}};
    if (document != nullptr && !document->version.is_null()) params["version"] = document->version;
    notify("textDocument/publishDiagnostics", std::move(params));
  }

  void notify(std::string_view method, Json params) { send_(notification_message(method, std::move(params))); }
  void request(std::string_view method, Json params) { send_(request_message(++last_id_, method, std::move(params))); }
  void log(LogLevel level, const std::string& text) {
    notify("window/logMessage", {{"type", static_cast<int>(level)}, {"message", text}});
  }

  Inbox& inbox_;
  const std::function<void(const std::string&)>& send_;
  Phase phase_ = Phase::Starting;
  ClientCapabilities client_;
  bool shows_all_notes_ = false;
  driver::Workspace workspace_;
  Documents documents_{workspace_, client_};
  Languages languages_ = make_languages(workspace_);
  std::vector<editor::Queries*> abandoned_;
  SchemaLoader schemas_;

  bool stale_ = false;                            // something has changed since the last analysis
  std::set<std::string> touched_;                 // documents that were opened, edited or closed since then
  std::set<std::string> unpublished_;             // files whose findings have changed since then
  std::map<std::string, std::string> published_;  // the URI under which the client has a file's diagnostics
  bool partial_ = false;                          // full checks are due
  std::optional<Clock::time_point> pause_;        // when they start, unless something changes first
  bool shows_hints_ = false;
  bool hints_stale_ = false;
  int64_t last_id_ = 0;
};

}  // namespace

int run_server(Inbox& inbox, const std::function<void(const std::string&)>& send) {
  return LanguageServer(inbox, send).run();
}

}  // namespace pravo::lsp
