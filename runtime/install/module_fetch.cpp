#include "runtime/install/module_fetch.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <re2/re2.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "ir/base/url_text.h"
#include "runtime/install/archive.h"
#include "runtime/install/bucket_fetch.h"
#include "runtime/install/module_checksum.h"
#include "runtime/net/url.h"
#include "runtime/support/file_io.h"
#include "runtime/support/process.h"

namespace pravo::install {

namespace {

namespace fs = std::filesystem;
constexpr int kMostHops = 10;

bool is_archive(std::string_view path) {
  static constexpr std::array<std::string_view, 11> kEndings = {
      ".zip", ".tar", ".tar.gz", ".tgz", ".tar.bz2", ".tbz2", ".tbz", ".tar.xz", ".txz", ".tar.zst", ".tzst"};
  return std::any_of(kEndings.begin(), kEndings.end(), [&](std::string_view ending) { return path.ends_with(ending); });
}

bool names_archive(const ModuleSource& module) {
  const std::string archive = module.parameter("archive");
  return archive != "false" && (!archive.empty() || is_archive(module.url.substr(0, module.url.find('#'))));
}

bool is_commit(std::string_view ref) {
  return ref.size() >= 7 && ref.size() <= 64 && ref.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

// The last line that says something, as git's own report of a fault.
std::string last_line(std::string_view text) {
  while (text.ends_with('\n')) text.remove_suffix(1);
  // git says only this when ssh fails, after the line of ssh that has the cause.
  if (const size_t at = text.find("\nfatal: Could not read from remote repository"); at != std::string_view::npos) {
    text = text.substr(0, at);
    if (text.ends_with('\r')) text.remove_suffix(1);
  }
  // The advice that ends a failed connection comes after what failed.
  for (std::string_view word : {"fatal: ", "error: "})
    if (size_t at = text.find(word); at != std::string_view::npos) {
      text.remove_prefix(at + word.size());
      return std::string(text.substr(0, text.find('\n')));
    }
  return std::string(text.substr(text.rfind('\n') + 1));
}

class Fetcher {
 public:
  Fetcher(std::string place, Prompts prompts, Http& http, const std::atomic<int>* stop,
          const std::function<void(uint64_t, uint64_t)>& progress)
      : place_(std::move(place)), prompts_(prompts), http_(http), stop_(stop), progress_(progress) {}

  ModuleFetch fetch(const ModuleSource& module, int hops = 0) {
    if (hops > kMostHops) return {"", "too many redirects"};
    if (!module.fault.empty()) return {"", "the server named an invalid location: " + module.fault};
    if (!module.parameter("checksum").empty() && !names_archive(module))
      return {"", "`checksum` applies only to an archive"};
    if (module.getter == "git") return fetch_git(module);
    if (module.getter == "file") return take_directory(module);
    if (module.getter == "s3" || module.getter == "gcs") return fetch_bucket(module);
    if (can_fetch(module)) return fetch_http(module, hops);
    return {"", fmt::format("it redirects to a `{}` address, which is not supported", module.getter)};
  }

 private:
  // --- git

  std::string git(std::vector<std::string> arguments, const std::string& directory = "") {
    arguments.insert(arguments.begin(), "git");
    std::vector<std::string> environment;
    if (prompts_ != Prompts::Now) environment.emplace_back("GIT_TERMINAL_PROMPT=0");
    if (!key_file_.empty()) {
      // The user's own command keeps its options. The path is passed in a variable, so that it needs no quoting.
      const char* own = std::getenv("GIT_SSH_COMMAND");
      environment.push_back(fmt::format(R"(GIT_SSH_COMMAND={} -i "$PRAVO_SSH_KEY_FILE" -o IdentitiesOnly=yes)",
                                        own != nullptr && *own != '\0' ? own : "ssh"));
      environment.push_back("PRAVO_SSH_KEY_FILE=" + key_file_);
    }
    ProcessOptions options;
    options.variables = environment;
    // In a git hook these name the user's own repository, which a checkout would overwrite.
    options.environment =
        Environment().without({"GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY"});
    options.directory = directory;
    options.stop = stop_;
    options.shares_terminal = prompts_ == Prompts::Now;
    const ProcessResult result = run_process(arguments, options);
    if (result.ok()) return "";
    return result.fault.empty() ? fmt::format("git: {}", without_url_secrets(last_line(result.errors))) : result.fault;
  }

  ModuleFetch fetch_git(const ModuleSource& module) {
    if (prompts_ != Prompts::Later) return {"", clone(module)};
    // Trying SSH without the terminal could count as a failed login on the server.
    const std::string scheme = url_scheme(module.url);
    const bool may_try = scheme == "https" || scheme == "http" || scheme == "file";
    return {"", "", !may_try || !clone(module).empty()};
  }

  std::string clone(const ModuleSource& module) {
    const std::string ref = module.parameter("ref");
    const std::string depth = module.parameter("depth");
    if (ref.starts_with('-')) return "`ref` must not start with a dash";
    if (depth.find_first_not_of("0123456789") != std::string::npos) return "`depth` must be a number";
    if (std::string fault = write_key(module.parameter("sshkey")); !fault.empty()) return fault;
    // Other parameters belong to the server.
    std::string url = module.url_without({"ref", "depth", "sshkey"});
    if (const std::string scheme = url_scheme(url); !scheme.empty())
      url = escape_url(scheme + url.substr(scheme.size()));
    std::string fault;
    if (depth.empty() || depth == "0") {
      fault = git({"clone", "--quiet", "--", url, place_});
      // Without `--`, git would also take the ref for a path.
      if (fault.empty() && !ref.empty()) fault = git({"checkout", "--quiet", ref, "--"}, place_);
    } else if (is_commit(ref)) {
      // A commit cannot be named to `clone`.
      fault = git({"init", "--quiet", place_});
      // Relative URLs of submodules start from `origin`.
      if (fault.empty()) fault = git({"remote", "add", "--", "origin", url}, place_);
      if (fault.empty()) fault = git({"fetch", "--quiet", "--depth=" + depth, "--", "origin", ref}, place_);
      if (fault.empty()) fault = git({"checkout", "--quiet", "FETCH_HEAD", "--"}, place_);
    } else {
      std::vector<std::string> arguments{"clone", "--quiet", "--depth=" + depth};
      if (!ref.empty()) arguments.push_back("--branch=" + ref);
      arguments.insert(arguments.end(), {"--", url, place_});
      fault = git(std::move(arguments));
    }
    std::error_code ignored;
    if (fault.empty() && fs::exists(place_ + "/.gitmodules", ignored))
      fault = git({"submodule", "--quiet", "update", "--init", "--recursive"}, place_);
    if (!key_file_.empty()) fs::remove(key_file_, ignored);
    return fault;
  }

  // A private key in the address, in base64: git's ssh reads it from a file that only we can read.
  std::string write_key(const std::string& encoded) {
    if (encoded.empty()) return "";
    const std::optional<Str> key = decode_base64(trim(encoded));
    if (!key || key->empty()) return "`sshkey` is not valid base64";
    key_file_ = fs::absolute(place_).string() + ".key";
    return runtime::write_file_atomic(key_file_, *key).error_or({}).what;
  }

  // --- directories

  ModuleFetch take_directory(const ModuleSource& module) {
    std::string path(split_url(module.url).rest);
    std::error_code error;
    if (!fs::exists(path, error)) path = percent_decode(path);
    if (fs::is_directory(path, error)) {
      fs::create_directory_symlink(path, place_, error);
      return {"", error ? fmt::format("cannot link `{}`: {}", path, error.message()) : ""};
    }
    if (!fs::exists(path, error)) return {"", fmt::format("`{}` does not exist", path)};
    return unpack_into_place(path, module);
  }

  ModuleFetch unpack_into_place(const std::string& archive, const ModuleSource& module) {
    ModuleFetch result{"", verify_module_checksum(archive, module, http_, stop_)};
    if (!result.fault.empty()) return result;
    std::error_code error;
    fs::create_directories(place_, error);
    result.fault = error ? fmt::format("cannot create `{}`: {}", place_, error.message())
                         : unpack(archive, place_, stop_, &result.replaced_links);
    return result;
  }

  // `fault` is that of the download.
  ModuleFetch unpack_download(const std::string& archive, const ModuleSource& module, const std::string& fault) {
    ModuleFetch result = fault.empty() ? unpack_into_place(archive, module) : ModuleFetch{"", fault};
    std::error_code ignored;
    fs::remove(archive, ignored);
    return result;
  }

  // --- buckets

  ModuleFetch fetch_bucket(const ModuleSource& module) {
    const std::string archive = place_ + ".archive";
    if (names_archive(module)) return unpack_download(archive, module, download_bucket_object(module, archive, stop_));
    return {"", download_bucket_prefix(module, place_, stop_)};
  }

  // --- web servers

  ModuleFetch fetch_http(const ModuleSource& module, int hops) {
    const std::string url = module.url_without({"archive", "checksum"});
    HttpRequest request;
    request.use_netrc = true;
    request.only_https = url_scheme(url) == "https";
    if (names_archive(module)) {
      request.url = url;
      request.body_file = place_ + ".archive";
      request.progress = progress_;
      const HttpAnswer answer = http_.get(request);
      return unpack_download(request.body_file, module, answer.ok() ? "" : answer.why());
    }
    // A page that says where the module is.
    request.url = fmt::format("{}{}terraform-get=1", url, url.find('?') == std::string::npos ? '?' : '&');
    const HttpAnswer answer = http_.get(request);
    if (!answer.ok()) return {"", answer.why()};
    const std::string location = location_in(answer);
    if (location.empty())
      return {"", "the response is not an archive and specifies no module location (X-Terraform-Get)"};
    // Shorthands such as `github.com/owner/name` and `git@host:path` only look like relative URLs.
    const bool shorthand = !location.starts_with('.') && parse_remote_source(location).getter == "git";
    const ModuleSource next = parse_remote_source(shorthand ? location : resolve_url(answer.url, location));
    ModuleFetch result = fetch(next, hops + 1);
    result.directory += "/" + next.directory;
    return result;
  }

  static std::string location_in(const HttpAnswer& answer) {
    if (auto header = answer.headers.find("x-terraform-get"); header != answer.headers.end()) return header->second;
    // <meta name="terraform-get" content="...">
    const RE2 meta(R"((?i)(<meta\s[^>]*\bname\s*=\s*["']?terraform-get\b[^>]*)>)", RE2::Latin1);
    const RE2 content(R"((?i)\scontent\s*=\s*("[^"]*"|'[^']*'|\S+))", RE2::Latin1);
    std::string tag;
    std::string location;
    if (!RE2::PartialMatch(answer.body, meta, &tag) || !RE2::PartialMatch(tag, content, &location)) return {};
    location = llvm::StringRef(location).trim("\"'").str();
    for (size_t at = location.find("&amp;"); at != std::string::npos; at = location.find("&amp;", at + 1))
      location.replace(at, 5, "&");
    return location;
  }

  std::string place_;
  std::string key_file_;
  Prompts prompts_;
  Http& http_;
  const std::atomic<int>* stop_;
  const std::function<void(uint64_t, uint64_t)>& progress_;
};

}  // namespace

bool can_fetch(const ModuleSource& module) {
  constexpr std::array<std::string_view, 6> kGetters = {"git", "file", "http", "https", "s3", "gcs"};
  return std::ranges::count(kGetters, module.getter) > 0;
}

ModuleFetch fetch_module(const ModuleSource& module, const std::string& place, Prompts prompts, Http& http,
                         const std::atomic<int>* stop,
                         const std::function<void(uint64_t received, uint64_t total)>& progress) {
  return Fetcher(place, prompts, http, stop, progress).fetch(module);
}

}  // namespace pravo::install
