#include "runtime/provider/protocol/session.h"

#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include <fmt/format.h>
#include <plugin.pb.h>
#include <unistd.h>

#include "runtime/provider/plugin/certificate.h"
#include "runtime/support/activity.h"

namespace pravo::provider {

namespace {

constexpr auto kShutdown = std::chrono::seconds(2);    // for a plugin to end by itself
constexpr auto kStopAnswer = std::chrono::seconds(2);  // for a plugin to say that it will stop
constexpr auto kStopGrace = std::chrono::seconds(10);  // for its calls to end after that
constexpr auto kStopRepeat = std::chrono::seconds(2);  // between two requests to stop
constexpr auto kReady = std::chrono::seconds(30);      // for its first answer
constexpr auto kLease = std::chrono::seconds(60);      // to renew or close what is open: others wait for it at the end
constexpr auto kProbe = std::chrono::seconds(5);       // between two health checks, and for the answer to one
constexpr int kMissedProbes = 6;                       // in a row, of a plugin that has frozen
constexpr size_t kLongestSocketDirectory = 80;         // the path of a socket has room for 107 bytes

// What is asked of every plugin of this kind; others end with a hint that they are no programs for users.
constexpr const char* kCookieName = "TF_PLUGIN_MAGIC_COOKIE";
constexpr const char* kCookie = "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2";

std::chrono::milliseconds time_for(Method method) {
  const bool lease = method == Method::RenewEphemeralResource || method == Method::CloseEphemeralResource;
  return lease ? kLease : std::chrono::milliseconds::zero();
}

Message error(std::string summary, std::string detail = {}) {
  Message out;
  out.summary = std::move(summary);
  out.detail = std::move(detail);
  return out;
}

Message timed_out(std::string_view address, Method method, std::chrono::milliseconds timeout) {
  Message out = error(fmt::format("the provider `{}` did not respond within {:g} s when asked {}", address,
                                  std::chrono::duration<double>(timeout).count(), method_words(method)));
  out.own_summary = true;
  out.timed_out = true;
  return out;
}

runtime::Activity trace_call(std::string_view address, Method method) {
  const std::string_view path = method_path(method, 6);
  return runtime::Activity::call(address, path.substr(path.rfind('/') + 1));
}

LaunchOptions launch_options(const PluginOptions& options, const Certificate& certificate) {
  auto is_set = [&](const char* name) { return !options.environment.get(name).empty(); };
  LaunchOptions out;
  out.environment = options.environment;
  out.executable = options.executable;
  out.stop = options.stop;
  if (options.log != nullptr)
    out.on_log_line = [log = options.log, name = options.address.substr(options.address.rfind('/') + 1)](
                          std::string_view line) { log->add(name, line); };
  out.variables = {{kCookieName, kCookie},
                   {"PLUGIN_PROTOCOL_VERSIONS", "5,6"},
                   {"PLUGIN_MIN_PORT", "10000"},
                   {"PLUGIN_MAX_PORT", "25000"}};
  if (!certificate.certificate.empty()) out.variables.emplace_back("PLUGIN_CLIENT_CERT", certificate.certificate);
  // The plugin reports the path of its socket as it has built it.
  std::string temporary = options.environment.get("TMPDIR", "/tmp");
  if (!temporary.starts_with('/')) {
    temporary = options.environment.absolute_directory() + '/' + temporary;
    out.variables.emplace_back("TMPDIR", temporary);
  }
  if (temporary.size() > kLongestSocketDirectory) out.variables.emplace_back("PLUGIN_UNIX_SOCKET_DIR", "/tmp");
  // A provider that wrote there itself would do so with its secrets.
  if (is_set("TF_LOG_PATH")) out.variables.emplace_back("TF_LOG_PATH", "");
  // Without a level the framework of most providers writes thousands of lines that nobody reads.
  bool any_level = false;
  for (const char* name : {"TF_LOG", "TF_LOG_PROVIDER", "TF_LOG_SDK"}) any_level |= is_set(name);
  if (!any_level) out.variables.emplace_back("TF_LOG", "ERROR");
  // A large provider builds its schemas at each start, and Go's collector would mark them again and again meanwhile.
  if (!is_set("GOGC") && !is_set("GOMEMLIMIT")) out.variables.emplace_back("GOGC", "200");
  return out;
}

// A line for the error of a plugin that did not start; empty if the directory is usable.
std::string temporary_directory_advice(const Environment& environment) {
  const std::string directory = environment.get("TMPDIR", "/tmp");
  if (::access(environment.resolve(directory).c_str(), W_OK | X_OK) == 0) return {};
  return fmt::format("\na provider creates its socket in `{}`, which {}; set TMPDIR to a writable directory", directory,
                     errno == ENOENT ? "does not exist" : "is not writable");
}

}  // namespace

std::unique_ptr<PluginSession> PluginSession::open(const PluginOptions& options, Messages& messages) {
  const runtime::Activity activity = runtime::Activity::call(options.address, "launch");
  std::unique_ptr<PluginSession> out(new PluginSession());
  out->address_ = options.address;
  out->interrupts_ = options.stop;
  ConnectionOptions connection;
  if (options.target.empty()) {
    Certificate certificate;
    if (options.environment.get("TF_DISABLE_PLUGIN_TLS").empty()) certificate = make_certificate();
    std::thread preparation(prepare_connections);
    auto process = PluginProcess::start(launch_options(options, certificate));
    preparation.join();
    if (!process) {
      const std::string fault = process.error() + temporary_directory_advice(options.environment);
      // The first line says what is wrong, the rest is the plugin's own.
      size_t end = fault.find('\n');
      messages.push_back(
          error(fmt::format("the provider `{}` could not be started: {}", options.address, fault.substr(0, end)),
                end == std::string::npos ? std::string() : fault.substr(end + 1)));
      return nullptr;
    }
    out->process_ = std::move(*process);
    const Handshake& handshake = out->process_->handshake();
    out->protocol_ = handshake.protocol;
    connection = {handshake.target, handshake.certificate, certificate.certificate, certificate.key};
  } else {
    out->protocol_ = options.protocol;
    connection.target = options.target;
  }
  auto opened = open_connection(connection);
  if (!opened) {
    messages.push_back(error(fmt::format("cannot connect to the provider `{}`: {}", options.address, opened.error())));
    return nullptr;
  }
  out->connection_ = std::move(*opened);
  if (out->process_ != nullptr) {
    // What a provider prints goes through this stream. Nobody reads it, but a pipe that is full would stop the
    // provider.
    out->stdio_ = std::thread([session = out.get()] {
      session->connection_->stream(kStdioMethod, plugin::Empty().SerializeAsString(),
                                   [session](std::string_view bytes) {
                                     plugin::StdioData data;
                                     if (data.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
                                       session->process_->log().write(data.data());
                                   });
    });
    // Not one that somebody else has started: it may stand in a debugger.
    out->health_ = std::thread([session = out.get()] { session->watch_health(); });
  }
  std::string answer;
  CallStatus status = out->ask_health(answer, kReady);
  plugin::HealthCheck::Response health;
  if (status.ok() && health.ParseFromString(answer) && health.status() != plugin::HealthCheck::Response::SERVING)
    messages.push_back(error(fmt::format("the provider `{}` reports that it is not ready", options.address)));
  else if (!status.ok() && status.code != CallCode::Unimplemented)
    messages.push_back(out->explain(Method::GetProviderSchema, status));
  else
    return out;
  return nullptr;
}

CallStatus PluginSession::ask_health(std::string& answer, std::chrono::milliseconds timeout) {
  plugin::HealthCheck::Request request;
  request.set_service("plugin");
  return connection_->call(kHealthMethod, request.SerializeAsString(), answer, timeout);
}

// A call may take hours, but a plugin that lives answers this beside it. Misses are counted, not seconds: the whole run
// may have been suspended.
void PluginSession::watch_health() {
  for (int missed = 0; missed < kMissedProbes;) {
    if (std::unique_lock lock(stop_mutex_); closes_.wait_for(lock, kProbe, [this] { return closing_.load(); })) return;
    std::string answer;
    missed = under_way_ > 0 && ask_health(answer, kProbe).code == CallCode::DeadlineExceeded ? missed + 1 : 0;
  }
  frozen_ = true;
  process_->kill();
}

PluginSession::~PluginSession() {
  {
    std::lock_guard lock(stop_mutex_);
    closing_ = true;
  }
  closes_.notify_all();
  if (process_ != nullptr && connection_ != nullptr && under_way_ == 0) {
    // Most plugins end before they have answered.
    std::string answer;
    connection_->call(kShutdownMethod, plugin::Empty().SerializeAsString(), answer, kShutdown);
    process_->wait(kShutdown);
  }
  if (process_ != nullptr) process_->kill();
  if (connection_ != nullptr) connection_->cancel();
  if (stdio_.joinable()) stdio_.join();
  if (health_.joinable()) health_.join();
  std::lock_guard lock(stop_mutex_);
  if (stopper_.joinable()) stopper_.join();
}

Message PluginSession::explain(Method method, const CallStatus& status) {
  std::string provider = fmt::format("the provider `{}`", address_);
  std::string asked = fmt::format("when asked {}", method_words(method));
  if (stopped_) return error(fmt::format("{} was stopped {}", provider, asked));
  if (process_ != nullptr && (status.code == CallCode::Unavailable || status.code == CallCode::Cancelled)) {
    // The connection breaks a moment before the process is known to have ended.
    process_->wait(std::chrono::seconds(5));
    std::string ending = frozen_ ? "it was unresponsive for a minute and was terminated" : process_->ending();
    if (!ending.empty()) {
      Message message = error(fmt::format("{} crashed {}: {}", provider, asked, ending), process_->last_words());
      message.last_words = true;
      return message;
    }
  }
  if (status.code == CallCode::Unavailable)
    return error(fmt::format("{} was unreachable {}", provider, asked), status.message);
  if (status.code == CallCode::DeadlineExceeded)
    return error(fmt::format("{} did not respond within {} s {}", provider, kLease.count(), asked),
                 "the operation may or may not have completed");
  return error(fmt::format("{} failed {}, with gRPC status {}", provider, asked, static_cast<int>(status.code)),
               status.message);
}

bool PluginSession::stream(Method method, const std::string& request,
                           const std::function<void(std::string_view)>& on_event, Messages& messages) {
  const runtime::Activity activity = trace_call(address_, method);
  ++under_way_;
  const CallStatus status = connection_->stream(method_path(method, protocol_), request, on_event);
  --under_way_;
  if (!status.ok()) messages.push_back(explain(method, status));
  return status.ok();
}

bool PluginSession::call(Method method, const std::string& request, std::string& response, Messages& messages,
                         bool* unknown_method, std::chrono::milliseconds timeout) {
  const bool limited = timeout.count() > 0;
  const int changes = method == Method::ApplyResourceChange ? 1 : 0;
  runtime::Activity activity = trace_call(address_, method);
  ++under_way_;
  changes_under_way_ += changes;
  CallStatus status =
      connection_->call(method_path(method, protocol_), request, response, limited ? timeout : time_for(method));
  changes_under_way_ -= changes;
  --under_way_;
  if (status.ok()) return true;
  activity.result = fmt::format("gRPC status {}", static_cast<int>(status.code));
  if (status.code == CallCode::Unimplemented && unknown_method != nullptr)
    *unknown_method = true;
  else if (status.code == CallCode::DeadlineExceeded && limited)
    messages.push_back(timed_out(address_, method, timeout));
  else
    messages.emplace_back(explain(method, status)).own_summary = true;
  return false;
}

void PluginSession::forget_output() {
  if (process_ != nullptr) process_->log().clear();
}

void PluginSession::stop() {
  std::lock_guard lock(stop_mutex_);
  if (stopper_.joinable() || closing_) return;
  // The caller has others to stop, and perhaps a terminal to look after.
  stopper_ = std::thread([this] { stop_calls(); });
}

void PluginSession::stop_calls() {
  using Clock = std::chrono::steady_clock;
  const auto ask = [this] {
    std::string answer;
    connection_->call(method_path(Method::StopProvider, protocol_), "", answer, kStopAnswer);
    return Clock::now();
  };
  Clock::time_point asked = ask();
  Clock::time_point deadline = asked + kStopGrace;
  for (bool was_idle = false; !closing_; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
    was_idle |= under_way_ == 0;
    const int changes = changes_under_way_;
    // After one SIGTERM its sender sets the deadline: killing the plugin earlier could only lose an object.
    if ((was_idle && changes == 0) || (interrupts_ != nullptr && interrupts_->load() == 1))
      deadline = Clock::now() + kStopGrace;
    if (Clock::now() >= deadline) {
      stopped_ = true;
      if (process_ != nullptr) process_->kill();
      connection_->cancel();
      return;
    }
    // A provider cancels only the calls that it has at that moment, and a change may have arrived just after. Any
    // other call may be closing an ephemeral resource, which must not be cancelled.
    if (changes > 0 && changes == under_way_ && Clock::now() >= asked + kStopRepeat) asked = ask();
  }
}

}  // namespace pravo::provider
