// `remote-exec` and `file`: scripts and files on another machine, by SSH.
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <random>

#include <fmt/format.h>

#include "ir/base/duration.h"
#include "runtime/provisioners/command.h"
#include "runtime/provisioners/remote_script.h"
#include "runtime/ssh/command.h"
#include "runtime/ssh/connect.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

namespace fs = std::filesystem;

// In quotes for a shell.
std::string shell_quoted(std::string_view text) {
  std::string out = "'";
  for (char c : text) {
    if (c == '\'')
      out += "'\\''";
    else
      out += c;
  }
  return out + "'";
}

// A path on the other machine as one word of a command: never an option, and never looked up in PATH.
std::string remote_path(std::string_view path) {
  if (path == "~" || path.starts_with("~/")) return "\"$HOME\"" + shell_quoted(path.substr(1));
  return shell_quoted(fmt::format("{}{}", path.starts_with('/') || path.starts_with("./") ? "" : "./", path));
}

// In a connection an empty string means the default.
std::string setting_or(const Value& connection, std::string_view name, std::string_view otherwise) {
  std::string text = text_or(connection, name, "");
  return text.empty() ? std::string(otherwise) : text;
}

ProvisionerResult result_of(const ssh::Failure& failure) {
  if (failure.kind == ssh::Failure::Kind::Cancelled) return {false, "it was interrupted", "", true};
  if (failure.kind == ssh::Failure::Kind::BadCredentials && failure.help.empty())
    return {false, failure.text, "a passphrase-protected key must be provided by an SSH agent"};
  return {false, failure.text, failure.help};
}

// `what` is the subject of a sentence that says how it ended.
ProvisionerResult result_of(const std::string& what, const ssh::CommandResult& outcome) {
  if (outcome.failure) return result_of(*outcome.failure);
  if (outcome.exit_status != 0) return {false, fmt::format("{} exited with status {}", what, outcome.exit_status), ""};
  return {};
}

class Remote {
 public:
  Remote(const ProvisionerCall& call, const ProvisionerWorld& world, ProvisionerOutput& output)
      : call_(call), world_(world), output_(output) {}

  ProvisionerResult run_scripts();
  ProvisionerResult run_upload();

 private:
  ProvisionerResult connect();
  ssh::Target target(bool bastion) const;
  ssh::CommandResult execute(const std::string& command, std::string_view input, bool in_terminal = false);
  ProvisionerResult run(const std::string& what, const std::string& command, std::string_view input);
  ProvisionerResult run_script(std::string_view text);
  ProvisionerResult put_file(std::string_view text, unsigned mode, const std::string& destination);
  ProvisionerResult put_directory(const fs::path& source, const std::string& destination);
  ProvisionerResult put_path(const fs::path& source, const std::string& destination);

  const ProvisionerCall& call_;
  const ProvisionerWorld& world_;
  ProvisionerOutput& output_;
  const std::function<bool()> is_interrupted_ = [this] {
    return world_.stops() > 0 || world_.standing() != Standing::Secure;
  };
  std::unique_ptr<ssh::Session> session_;
};

ssh::Target Remote::target(bool bastion) const {
  const Value& c = call_.connection;
  auto port = [&](std::string_view name, unsigned otherwise) {
    const Value* value = given(c, name);
    const int64_t number = value == nullptr ? 0 : value->as_number().to_int64().value_or(-1);
    return number == 0 ? otherwise : number < 0 || number > 65535 ? 0U : static_cast<unsigned>(number);
  };
  auto host = [&](std::string_view name) {
    const std::string text = text_or(c, name, "");
    return text.starts_with('[') && text.ends_with(']') ? text.substr(1, text.size() - 2) : text;
  };
  ssh::Target out;
  out.trust = call_.has_new_host ? ssh::HostTrust::Any : ssh::HostTrust::KnownOrNew;
  ssh::Credentials& login = out.credentials.emplace_back();
  login.agent = flag_or(c, "agent", true);
  out.address.host = host("host");
  out.address.port = port("port", 22);
  out.user = setting_or(c, "user", "root");
  login.password = text_or(c, "password", "");
  login.private_key = text_or(c, "private_key", "");
  login.certificate = text_or(c, "certificate", "");
  out.host_key = text_or(c, "host_key", "");
  if (login.private_key.empty() && given(c, "private_key") != nullptr) out.empty_key_argument = "private_key";
  if (!bastion) return out;
  // What the bastion has no value of its own for is as for the machine behind it.
  out.address.host = host("bastion_host");
  out.address.port = port("bastion_port", out.address.port);
  out.user = setting_or(c, "bastion_user", out.user);
  login.password = setting_or(c, "bastion_password", login.password);
  const std::string key = setting_or(c, "bastion_private_key", login.private_key);
  // A certificate belongs to one key.
  login.certificate = setting_or(c, "bastion_certificate", key == login.private_key ? login.certificate : "");
  login.private_key = key;
  if (!key.empty())
    out.empty_key_argument.clear();
  else if (given(c, "bastion_private_key") != nullptr)
    out.empty_key_argument = "bastion_private_key";
  // OpenTofu checks the bastion against `host_key`. That matters for a password, which an impostor would learn.
  out.host_key = setting_or(c, "bastion_host_key", login.password.empty() ? "" : out.host_key);
  return out;
}

// Machines that were just created take their time, so this goes on until the connection's `timeout`.
ProvisionerResult Remote::connect() {
  const Value& c = call_.connection;
  if (!c.is_compound())
    return {false, "it has no `connection` block", "specify the remote host: connection { host = ... }"};
  if (std::string type = setting_or(c, "type", "ssh"); type != "ssh")
    return {false, "connections other than `ssh` are not supported", ""};
  if (setting_or(c, "target_platform", "unix") != "unix")
    return {false, "only `target_platform = \"unix\"` is supported", ""};
  if (!text_or(c, "proxy_host", "").empty())
    return {false, "connections through a proxy are not supported", "use `bastion_host`"};
  ssh::Target machine = target(false);
  ssh::Target bastion = target(true);
  if (machine.address.host.empty()) return {false, "`host` is not set in `connection`", ""};
  if (machine.address.port == 0 || bastion.address.port == 0) return {false, "the port in `connection` is invalid", ""};
  std::optional<std::chrono::milliseconds> timeout = parse_timeout(setting_or(c, "timeout", "5m"));
  // Terraform does the same, and a failure would taint the new object.
  if (!timeout) output_.line("`timeout` is not a duration such as 30s; using the default of 5m.");
  output_.line("Connecting over SSH...");
  const ssh::ConnectOptions options{.timeout = timeout.value_or(ssh::kDefaultTimeout),
                                    .retries_login = true,
                                    .is_cancelled = is_interrupted_,
                                    .progress = [this](const std::string& line) { output_.status(line); }};
  if (const ssh::Status failure =
          ssh::connect(machine, bastion.address.host.empty() ? nullptr : &bastion, options, session_))
    return result_of(*failure);
  output_.line("Connected.");
  // A busy or paused machine may still finish the script, and a failure would taint it.
  session_->outlast_silence([this] { output_.status("The host does not answer; waiting until the connection ends."); });
  return {};
}

ssh::CommandResult Remote::execute(const std::string& command, std::string_view input, bool in_terminal) {
  LineCutter lines(output_);
  ssh::CommandResult result = ssh::execute(
      *session_, {command, input, in_terminal, [&](std::string_view piece) { lines.add(piece); }, is_interrupted_});
  lines.flush();
  return result;
}

// A forced command of the server runs instead of ours, and may succeed.
ProvisionerResult Remote::run(const std::string& what, const std::string& command, std::string_view input) {
  constexpr std::string_view kReceipt = "pravoc-done\n";
  std::string said;
  const ssh::CommandResult outcome =
      ssh::execute(*session_, {command + " && echo pravoc-'done'", input, false,
                               [&](std::string_view piece) { said += piece; }, is_interrupted_});
  const size_t receipt = said.find(kReceipt);
  if (receipt != std::string::npos) said.erase(receipt, kReceipt.size());
  LineCutter lines(output_);
  lines.add(said);
  lines.flush();
  if (outcome.failure || outcome.exit_status != 0 || receipt != std::string::npos) return result_of(what, outcome);
  // A forced command may also run ours and keep its output, as for an audit log. Then an exit status still arrives.
  constexpr int kUnusualStatus = 73;
  const ssh::CommandResult probe = ssh::execute(
      *session_, {fmt::format("exit {}", kUnusualStatus), "", false, [](std::string_view) {}, is_interrupted_});
  if (probe.failure) return result_of(*probe.failure);
  if (probe.exit_status == kUnusualStatus) return {};
  return {false, "the host did not run " + what, "it may force another command for this user or key"};
}

ProvisionerResult Remote::put_file(std::string_view text, unsigned mode, const std::string& destination) {
  // As with scp, a file that exists keeps its mode, and the umask applies to a new one (`chmod =rw` respects it). A new
  // file is private until it is complete: its contents may be secret.
  constexpr std::string_view kScript =
      R"(if [ -e "$1" ]; then cat > "$1"; else (umask 077 && cat > "$1") && chmod "$2" "$1"; fi)";
  const std::string modes = fmt::format("=rw{},go-w{}{}", (mode & S_IXUSR) != 0 ? "x" : "",
                                        (mode & S_IRGRP) != 0 ? "" : ",g=", (mode & S_IROTH) != 0 ? "" : ",o=");
  // The user's login shell need not be a POSIX shell.
  return run("the file upload",
             fmt::format("sh -c {} sh {} {}", shell_quoted(kScript), remote_path(destination), shell_quoted(modes)),
             text);
}

ProvisionerResult Remote::run_script(std::string_view text) {
  std::string path = setting_or(call_.connection, "script_path", "/tmp/pravoc_%RAND%.sh");
  constexpr std::string_view kRandom = "%RAND%";
  const std::string number = std::to_string(std::random_device{}());
  for (size_t at = path.find(kRandom); at != std::string::npos; at = path.find(kRandom, at))
    path.replace(at, kRandom.size(), number);
  const std::string where = remote_path(path);
  // The file gets its mode before it has contents: they may be secret.
  const std::string upload = fmt::format("umask 077 && touch {0} && chmod 0700 {0} && cat > {0}", where);
  if (ProvisionerResult put = run("the script upload", upload, text); !put.ok) return put;
  // One session more than needed, so that the script's end is its own and not that of the removal.
  ProvisionerResult result = result_of("the script", execute(where, "", /*in_terminal=*/true));
  if (result.interrupted) return result;
  if (!result.ok) result.help = script_failure_hint(text);
  const ProvisionerResult removed = run("the cleanup command", "rm -f " + where, "");
  if (result.ok && removed.interrupted) return removed;
  // The work is done, and a script that reboots the machine must not taint it.
  if (result.ok && !removed.ok) output_.line(fmt::format("The script was not removed: {}", removed.fault));
  return result;
}

ProvisionerResult Remote::run_scripts() {
  std::vector<std::string> texts;
  if (ProvisionerResult result = read_remote_scripts(call_.config, texts); !result.ok) return result;
  if (ProvisionerResult result = connect(); !result.ok) return result;
  for (const std::string& text : texts)
    if (ProvisionerResult result = run_script(text); !result.ok) return result;
  return {};
}

ProvisionerResult Remote::put_directory(const fs::path& source, const std::string& destination) {
  if (ProvisionerResult made = run("the command to create the directory", "mkdir -p " + remote_path(destination), "");
      !made.ok)
    return made;
  std::vector<fs::path> names;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(source, error)) names.push_back(entry.path());
  if (error) return {false, "cannot read a directory in `source`", ""};
  std::sort(names.begin(), names.end());
  for (const fs::path& name : names)
    if (ProvisionerResult put = put_path(name, destination + "/" + name.filename().string()); !put.ok) return put;
  return {};
}

ProvisionerResult Remote::put_path(const fs::path& source, const std::string& destination) {
  std::error_code error;
  fs::file_status status = fs::status(source, error);
  if (fs::is_directory(status)) return put_directory(source, destination);
  const auto text = fs::is_regular_file(status) ? read_file(source.string()) : std::unexpected(FileError());
  if (!text) return {false, "cannot read a file in `source`", ""};
  return put_file(*text, static_cast<unsigned>(status.permissions()) & 0777, destination);
}

ProvisionerResult Remote::run_upload() {
  std::string destination = text_or(call_.config, "destination", "");
  if (destination.empty()) return {false, "`destination` is empty", ""};
  const Value* content = given(call_.config, "content");
  std::string source = text_or(call_.config, "source", "");
  if (const auto home = world_.environment.find("HOME"); home && (source == "~" || source.starts_with("~/")))
    source.replace(0, 1, *home);
  source = world_.environment.resolve(source);
  std::error_code error;
  if (content == nullptr && !fs::exists(source, error))
    return {false, "`source` does not exist", "paths are relative to the working directory"};
  if (ProvisionerResult result = connect(); !result.ok) return result;
  if (content != nullptr) return put_file(content->as_string(), 0644, destination);
  const std::string name = fs::path(source).filename().string();
  bool inside = destination.ends_with('/');
  if (fs::is_directory(source, error)) {
    // As with scp, a directory goes into a destination that exists, and otherwise becomes it. Of one that is named with
    // a trailing slash, only the contents are sent.
    const ssh::CommandResult test = execute("test -d " + remote_path(destination), "");
    if (test.failure) return result_of(*test.failure);
    inside = test.exit_status == 0 && !name.empty() && name != "." && name != "..";
  }
  if (inside) destination += (destination.ends_with('/') ? "" : "/") + name;
  return put_path(source, destination);
}

}  // namespace

ProvisionerResult run_remote_exec(const ProvisionerCall& call, const ProvisionerWorld& world,
                                  ProvisionerOutput& output) {
  return Remote(call, world, output).run_scripts();
}

ProvisionerResult run_file(const ProvisionerCall& call, const ProvisionerWorld& world, ProvisionerOutput& output) {
  return Remote(call, world, output).run_upload();
}

}  // namespace pravo::runtime
