#include "runtime/install/settings.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/install.h"
#include "runtime/install/lock/static_hcl.h"
#include "runtime/net/url.h"
#include "runtime/support/file_io.h"

namespace pravo::install {

namespace {

using Kind = StaticValue::Kind;
namespace fs = std::filesystem;

// `$NAME` and `${NAME}`, as the shell has them.
std::string expand_environment(std::string_view text, const Environment& environment) {
  std::string out;
  while (!text.empty()) {
    const size_t dollar = text.find('$');
    out += text.substr(0, dollar);
    if (dollar == std::string_view::npos) break;
    text.remove_prefix(dollar + 1);
    const bool braces = text.starts_with('{');
    if (braces) text.remove_prefix(1);
    size_t end = 0;
    while (end < text.size() && (std::isalnum(static_cast<unsigned char>(text[end])) || text[end] == '_')) ++end;
    out += environment.get(text.substr(0, end));
    text.remove_prefix(end);
    if (braces && text.starts_with('}')) text.remove_prefix(1);
  }
  return out;
}

// The host in the name of a TF_TOKEN_ variable, where `_` stands for a dot and `__` for a dash.
std::string host_of_variable(std::string_view name) {
  std::string host;
  while (!name.empty()) {
    const bool dash = name.starts_with("__");
    host += dash ? '-' : name[0] == '_' ? '.' : name[0];
    name.remove_prefix(dash ? 2 : 1);
  }
  return comparable_host(host);
}

// Visits what is under `name "label"`, in JSON under `name` and then `label`.
template <class F>
void each_labelled(const StaticItem& item, F visit) {
  if (item.labels.size() == 1) {
    visit(item.labels[0].first, item.labels[0].second, item.value);
    return;
  }
  const std::vector<StaticItem>& inner = item.value.items;
  for (const StaticItem& entry : inner) visit(entry.name, entry.name_range, entry.value);
}

class SettingsReader {
 public:
  SettingsReader(Diagnostics& diags, Settings& out) : diags_(diags), out_(out) {}

  void read(const StaticValue& root) {
    for (const StaticItem& item : root.items) read_item(item);
  }

 private:
  void fail(SourceRange range, std::string_view name, std::string_view what) {
    diags_.emit(range, diag::InvalidSetting, name, what);
  }
  void unknown(const StaticItem& item) { diags_.emit(item.name_range, diag::UnknownSetting, item.name); }

  bool read_text(const StaticItem& item, std::string& out) {
    if (!item.value.is(Kind::String)) {
      fail(item.value.range, item.name, "must be a quoted string");
      return false;
    }
    out = item.value.text;
    return true;
  }

  void read_count(const StaticItem& item, std::optional<unsigned>& out) {
    uint16_t count = 0;
    if (llvm::StringRef(item.value.text).getAsInteger(10, count))
      return fail(item.value.range, item.name, "must be a whole number from 0 to 65535");
    out = count;
  }

  void read_item(const StaticItem& item) {
    if (item.name == "plugin_cache_dir") {
      if (read_text(item, out_.plugin_cache))
        out_.plugin_cache = expand_environment(out_.plugin_cache, out_.environment);
    } else if (item.name == "plugin_cache_may_break_dependency_lock_file") {
      out_.cache_may_break_lock = item.value.text == "true";
    } else if (item.name == "provider_installation") {
      read_installation(item);
    } else if (item.name == "host") {
      each_labelled(item, [&](const std::string& host, SourceRange range, const StaticValue& body) {
        read_services(host, range, body);
      });
    } else if (item.name == "credentials") {
      each_labelled(item, [&](const std::string& host, SourceRange, const StaticValue& body) {
        if (const StaticItem* token = body.find("token")) read_text(*token, out_.tokens[comparable_host(host)]);
      });
    } else if (item.name == "credentials_helper") {
      each_labelled(item, [&](const std::string& name, SourceRange range, const StaticValue& body) {
        if (!out_.credentials_helper.empty()) return fail(range, item.name, "is defined more than once");
        out_.credentials_helper = name;
        if (const StaticItem* arguments = body.find("args"))
          for (const StaticValue& argument : arguments->value.elements)
            out_.credentials_helper_arguments.push_back(argument.text);
      });
    } else if (item.name != "disable_checkpoint" && item.name != "disable_checkpoint_signature" &&
               item.name != "providers") {
      unknown(item);
    }
  }

  void read_services(const std::string& host, SourceRange range, const StaticValue& body) {
    const StaticItem* services = body.find("services");
    if (services == nullptr || !services->value.is(Kind::Object)) return fail(range, "host", "requires `services`");
    // `login.v1` is an object, and of no use here.
    for (const StaticItem& service : services->value.items)
      if (service.name != "login.v1") read_text(service, out_.services[comparable_host(host)][service.name]);
  }

  void read_installation(const StaticItem& item) {
    if (!item.value.is(Kind::Object)) return fail(item.name_range, item.name, "must be a block");
    if (out_.methods) return fail(item.name_range, item.name, "is defined more than once");
    out_.methods.emplace();
    for (const StaticItem& method : item.value.items) {
      if (method.name == "dev_overrides")
        read_overrides(method);
      else
        read_method(method);
    }
  }

  void read_overrides(const StaticItem& overrides) {
    for (const StaticItem& item : overrides.value.items) {
      auto pattern = read_pattern(item.name, item.name_range);
      std::string directory;
      if (!pattern || !read_text(item, directory)) continue;
      out_.dev_overrides[pattern->address] = out_.environment.resolve(expand_environment(directory, out_.environment));
    }
  }

  void read_method(const StaticItem& item) {
    InstallMethod method;
    std::string_view place = "";
    if (item.name == "filesystem_mirror") {
      method.kind = InstallMethod::Kind::FilesystemMirror;
      place = "path";
    } else if (item.name == "network_mirror") {
      method.kind = InstallMethod::Kind::NetworkMirror;
      place = "url";
    } else if (item.name == "oci_mirror") {
      method.kind = InstallMethod::Kind::OciMirror;
      place = "repository_template";
    } else if (item.name != "direct") {
      return fail(
          item.name_range, item.name,
          "is not an installation method; use `direct`, `filesystem_mirror`, `network_mirror` or `dev_overrides`");
    }
    for (const StaticItem& argument : item.value.items) {
      if (argument.name == "include" || argument.name == "exclude")
        read_patterns(argument, argument.name == "include" ? method.include : method.exclude);
      else if (argument.name == place)
        read_text(argument, method.place);
      else if (argument.name == "download_retry_count")
        read_count(argument, method.download_retries);
      else if (argument.name == "trust_all_hashes")
        unknown(argument);
      else
        fail(argument.name_range, argument.name, fmt::format("is not an argument of `{}`", item.name));
    }
    if (!place.empty() && method.place.empty())
      return fail(item.name_range, item.name, fmt::format("requires `{}`", place));
    if (method.kind == InstallMethod::Kind::NetworkMirror && !method.place.starts_with("https://"))
      return fail(item.name_range, "url", "must start with `https://`");
    out_.methods->push_back(std::move(method));
  }

  void read_patterns(const StaticItem& argument, std::vector<AddressPattern>& out) {
    if (!argument.value.is(Kind::List)) return fail(argument.value.range, argument.name, "must be a list");
    for (const StaticValue& text : argument.value.elements)
      if (auto pattern = read_pattern(text.text, text.range)) out.push_back(std::move(*pattern));
  }

  std::optional<AddressPattern> read_pattern(const std::string& text, SourceRange range) {
    // What is left out is what addresses in a configuration may leave out.
    std::string full = text;
    const auto slashes = std::count(text.begin(), text.end(), '/');
    if (slashes == 0 && !text.empty()) full = "hashicorp/" + full;
    if (slashes < 2) full = std::string(default_registry(out_.dialect)) + "/" + full;
    std::transform(full.begin(), full.end(), full.begin(), [](unsigned char c) { return std::tolower(c); });
    auto address = parse_provider_address(full);
    if (address) return AddressPattern{std::move(*address)};
    fail(range, text, "is not a provider address; use the form `host/namespace/type`, with `*` as a wildcard");
    return std::nullopt;
  }

  Diagnostics& diags_;
  Settings& out_;
};

void read_file_of_settings(const std::string& path, bool required, Settings& settings, SourceManager& sources,
                           Diagnostics& diags) {
  auto text = runtime::read_file(settings.environment.resolve(path));
  if (!text && (required || !text.error().is_missing()))
    diags.emit({}, diag::SettingsUnreadable, path, text.error().is_missing() ? "no such file" : text.error().what);
  if (!text) return;
  const FileId file = sources.add(path, std::move(*text), true);
  SettingsReader(diags, settings).read(read_static_hcl(sources, file, diags));
}

bool is_settings_file(const fs::path& path) {
  const std::string name = path.filename().string();
  return !name.starts_with('.') && !name.ends_with('~') && (name.ends_with(".tfrc") || name.ends_with(".tfrc.json"));
}

// OpenTofu uses the XDG location only if nothing is at the traditional one.
std::string first_existing(std::vector<std::string> paths, const Environment& environment, std::string_view in_xdg) {
  if (const std::string xdg = environment.get("XDG_CONFIG_HOME"); !xdg.empty())
    paths.push_back(xdg + std::string(in_xdg));
  std::error_code ignored;
  const auto found = std::ranges::find_if(paths, [&](const std::string& path) { return fs::exists(path, ignored); });
  return found == paths.end() ? paths.front() : *found;
}

void read_named_settings(const std::string& name, Settings& settings, SourceManager& sources, Diagnostics& diags) {
  const std::string path = resolve_before_chdir(settings.environment, name);
  std::error_code ignored;
  if (fs::exists(path, ignored) || !fs::exists(settings.environment.resolve(name), ignored))
    return read_file_of_settings(path, true, settings, sources, diags);
  // Without the file that was meant, providers would come from the public registry instead of its mirror.
  diags.emit({}, diag::SettingsUnreadable, name, "it exists only in the directory of `-chdir`")
      .help("a relative path starts in the directory where the command started; give the absolute path");
  diags.set_severity(Severity::Error, [](const Diagnostic& d) { return d.kind == diag::SettingsUnreadable.kind; });
}

std::string main_settings_file(const Environment& environment, Dialect dialect) {
  const std::string home = environment.get("HOME");
  if (dialect != Dialect::OpenTofu) return home + "/.terraformrc";
  return first_existing({home + "/.tofurc", home + "/.terraformrc"}, environment, "/opentofu/tofurc");
}

std::string settings_directory(const Environment& environment, Dialect dialect) {
  std::string directory = environment.get("HOME") + "/.terraform.d";
  return dialect == Dialect::OpenTofu ? first_existing({directory}, environment, "/opentofu") : directory;
}

// The directories of a directory.
std::vector<fs::path> children(const fs::path& directory) {
  std::vector<fs::path> out;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    std::error_code ignored;
    if (at->is_directory(ignored)) out.push_back(at->path());
  }
  return out;
}

// The addresses that a mirror has packages of.
std::vector<AddressPattern> addresses_in(const fs::path& mirror) {
  std::vector<AddressPattern> out;
  for (const fs::path& host : children(mirror))
    for (const fs::path& space : children(host))
      for (const fs::path& type : children(space))
        out.push_back({{host.filename().string(), space.filename().string(), type.filename().string()}});
  return out;
}

}  // namespace

bool AddressPattern::matches(const ProviderAddress& other) const {
  auto fits = [](const std::string& mine, const std::string& theirs) { return mine == "*" || mine == theirs; };
  return fits(address.host, other.host) && fits(address.space, other.space) && fits(address.type, other.type);
}

bool InstallMethod::serves(const ProviderAddress& address) const {
  auto has = [&](const std::vector<AddressPattern>& patterns) {
    return std::any_of(patterns.begin(), patterns.end(), [&](const auto& pattern) { return pattern.matches(address); });
  };
  return (include.empty() || has(include)) && !has(exclude);
}

std::string Settings::token(const std::string& host) const {
  constexpr std::string_view kPrefix = "TF_TOKEN_";
  const std::string wanted = comparable_host(host);
  for (const char* entry : environment.entries()) {
    std::string_view variable = entry;
    if (!variable.starts_with(kPrefix)) continue;
    variable.remove_prefix(kPrefix.size());
    const size_t equals = std::min(variable.find('='), variable.size());
    if (equals + 1 < variable.size() && host_of_variable(variable.substr(0, equals)) == wanted)
      return std::string(variable.substr(equals + 1));
  }
  auto at = tokens.find(wanted);
  return at == tokens.end() ? "" : at->second;
}

Settings read_settings(SourceManager& sources, Diagnostics& diags, const Environment& environment, Dialect dialect) {
  Settings settings;
  settings.environment = environment;
  settings.dialect = dialect;
  const std::string home = environment.get("HOME");
  std::string named = environment.get("TF_CLI_CONFIG_FILE");
  if (named.empty()) named = environment.get("TERRAFORM_CONFIG");
  if (!named.empty())
    read_named_settings(named, settings, sources, diags);
  else if (!home.empty())
    read_file_of_settings(main_settings_file(environment, dialect), false, settings, sources, diags);
  // A file that is named is all that counts, but for tokens that `login` has written for other hosts.
  const std::map<std::string, std::string> first_tokens = settings.tokens;
  std::vector<std::string> more;
  std::error_code error;
  if (!home.empty())
    for (fs::directory_iterator at(settings_directory(environment, dialect), error), end; !error && at != end;
         at.increment(error))
      if (is_settings_file(at->path()) && (named.empty() || at->path().filename() == "credentials.tfrc.json"))
        more.push_back(at->path().string());
  std::sort(more.begin(), more.end());
  for (const std::string& path : more) read_file_of_settings(path, false, settings, sources, diags);
  if (!named.empty())
    for (const auto& [host, token] : first_tokens) settings.tokens[host] = token;
  if (std::string cache = environment.get("TF_PLUGIN_CACHE_DIR"); !cache.empty()) settings.plugin_cache = cache;
  const std::string may_break = environment.get("TF_PLUGIN_CACHE_MAY_BREAK_DEPENDENCY_LOCK_FILE");
  if (!may_break.empty() && may_break != "0") settings.cache_may_break_lock = true;
  return settings;
}

std::vector<InstallMethod> implied_methods(const Environment& environment, Dialect dialect) {
  std::vector<std::string> places{environment.resolve(".") + "/terraform.d/plugins"};
  const std::string home = environment.get("HOME");
  if (!home.empty()) places.push_back(home + "/.terraform.d/plugins");
  std::string data_home = environment.get("XDG_DATA_HOME");
  if (data_home.empty() && !home.empty()) data_home = home + "/.local/share";
  if (!data_home.empty() && dialect == Dialect::OpenTofu) places.push_back(data_home + "/opentofu/plugins");
  if (!data_home.empty()) places.push_back(data_home + "/terraform/plugins");
  std::string data_directories = environment.get("XDG_DATA_DIRS");
  if (data_directories.empty()) data_directories = "/usr/local/share:/usr/share";
  for (size_t at = 0; at <= data_directories.size();) {
    const size_t end = std::min(data_directories.find(':', at), data_directories.size());
    if (end > at) places.push_back(data_directories.substr(at, end - at) + "/terraform/plugins");
    at = end + 1;
  }

  std::vector<InstallMethod> methods;
  InstallMethod direct;
  for (std::string& place : places) {
    std::error_code ignored;
    if (!fs::is_directory(place, ignored)) continue;
    for (AddressPattern& pattern : addresses_in(place)) direct.exclude.push_back(std::move(pattern));
    methods.push_back({InstallMethod::Kind::FilesystemMirror, std::move(place), {}, {}});
  }
  methods.push_back(std::move(direct));
  return methods;
}

}  // namespace pravo::install
