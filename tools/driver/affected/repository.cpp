#include "tools/driver/affected/repository.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "runtime/support/process.h"
#include "tools/driver/run/git.h"

namespace pravo::affected {

namespace {

using driver::Git;

constexpr std::string_view kLinkMode = "120000";
constexpr std::string_view kSubmoduleMode = "160000";

// With a `limit`, the last part has the rest.
std::vector<std::string_view> split_at(std::string_view text, char separator, size_t limit = SIZE_MAX) {
  std::vector<std::string_view> out;
  while (!text.empty()) {
    const size_t end = out.size() + 1 == limit ? text.size() : std::min(text.find(separator), text.size());
    out.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

std::string without_line_end(std::string text) {
  if (text.ends_with('\n')) text.pop_back();
  return text;
}

std::string failure_of(const install::ProcessResult& result) {
  if (!result.fault.empty()) return fmt::format("this command needs Git: {}", result.fault);
  return fmt::format("git failed: {}", result.errors.substr(0, result.errors.find('\n')));
}

class RepositoryReader {
 public:
  explicit RepositoryReader(Repository& out) : out_(out) {}

  void read(const std::string& directory, const std::string& since, bool is_reversed) {
    const install::ProcessResult top = Git(directory).run({"rev-parse", "--show-toplevel"});
    if (top.errors.find("not a git repository") != std::string::npos) {
      out_.error = fmt::format("`{}` is not in a Git repository", out_.shown(directory));
      return;
    }
    if (!succeeded(top)) return;
    out_.top = load::real_path(without_line_end(top.output)).value_or(without_line_end(top.output));
    Git git(out_.top);
    // After criss-cross merges there are several, and a change since any of them counts.
    for (const std::string& base : merge_bases(git, since)) {
      if (out_.merge_base.empty()) out_.merge_base = base;
      add_commits(git, base, is_reversed ? commit_of(git, since) : "HEAD");
    }
    const std::map<std::string, Change> committed = is_reversed ? out_.changes : std::map<std::string, Change>();
    if (out_.error.empty()) add_working_tree(git);
    if (is_reversed) out_.changes = committed;
  }

 private:
  bool succeeded(const install::ProcessResult& result) {
    if (!result.ok() && out_.error.empty()) out_.error = failure_of(result);
    return result.ok();
  }

  static std::string commit_of(const Git& git, const std::string& name) {
    // In two steps, since a suffix would become part of a name such as `:/text`.
    std::string id = name;
    for (const char* suffix : {"", "^{commit}"}) {
      const install::ProcessResult found =
          git.run({"rev-parse", "--verify", "--quiet", "--end-of-options", id + suffix});
      id = without_line_end(found.output);
      if (!found.ok() || id.empty() || id.find_first_not_of("0123456789abcdef") != std::string::npos) return {};
    }
    return id;
  }

  std::vector<std::string> merge_bases(const Git& git, const std::string& since) {
    const auto fail_with = [&](const std::string& fact) {
      const bool shallow = git.run({"rev-parse", "--is-shallow-repository"}).output.starts_with("true");
      out_.error = fact + (shallow ? "; this clone is shallow, so fetch the history with `git fetch --unshallow`, or "
                                     "with `fetch-depth: 0` in GitHub Actions"
                                   : "");
      return std::vector<std::string>();
    };
    if (commit_of(git, "HEAD").empty()) return fail_with("the Git repository has no commit yet");
    const std::string commit = commit_of(git, since);
    if (commit.empty()) return fail_with(fmt::format("`{}` names no commit of the Git repository", since));
    const install::ProcessResult bases = git.run({"merge-base", "--all", commit, "HEAD"});
    if (bases.exit_code == 1) return fail_with(fmt::format("`{}` and HEAD have no merge base", since));
    if (!succeeded(bases)) return {};
    const std::vector<std::string_view> ids = split_at(bases.output, '\n');
    return {ids.begin(), ids.end()};
  }

  void add_change(const std::string& path, std::string_view old_mode, std::string_view old_blob) {
    Change& change = out_.changes[path];
    std::error_code ignored;
    const std::filesystem::file_status now = std::filesystem::symlink_status(path, ignored);
    change.may_be_tree |= old_mode == kLinkMode || old_mode == kSubmoduleMode || std::filesystem::is_symlink(now) ||
                          std::filesystem::is_directory(now);
    if (std::filesystem::is_symlink(now)) out_.links.insert(path);
    if (change.old_blob.empty() && old_mode != kSubmoduleMode &&
        old_blob.find_first_not_of('0') != std::string_view::npos)
      change.old_blob = old_blob;
  }

  void add_commits(const Git& git, const std::string& base, const std::string& end) {
    const install::ProcessResult diff = git.run({"diff-tree", "-r", "-z", "--raw", "--no-renames", "--no-ext-diff",
                                                 "--no-textconv", "--ignore-submodules=none", base, end, "--"});
    if (!diff.ok() &&
        git.run({"config", "--get-regexp", R"(^(remote\..*\.promisor|extensions\.partialclone)$)"}).ok()) {
      out_.unreadable_base = base;
      return;
    }
    if (!succeeded(diff)) return;
    const std::vector<std::string_view> records = split_at(diff.output, '\0');
    for (size_t i = 0; i + 1 < records.size(); i += 2) {
      // :OLD_MODE NEW_MODE OLD_ID NEW_ID STATUS
      const std::vector<std::string_view> words = split_at(records[i].substr(1), ' ');
      if (words.size() > 2) add_change(load::join_path(out_.top, records[i + 1]), words[0], words[2]);
    }
  }

  void add_working_tree(Git& git) {
    git.disable_filters();
    // Git would look into submodules with their own filters, so that is done here.
    const install::ProcessResult status = git.run(
        {"status", "--porcelain=v2", "-z", "--untracked-files=all", "--no-renames", "--ignore-submodules=dirty"});
    const install::ProcessResult index = git.run({"ls-files", "-z", "-t", "--stage"});
    if (!succeeded(status) || !succeeded(index)) return;
    for (const std::string_view record : split_at(status.output, '\0')) add_status(git.directory(), record);
    for (const std::string_view tagged : split_at(index.output, '\0')) {
      const std::string_view record = tagged.substr(2);
      const std::string path = load::join_path(git.directory(), record.substr(record.find('\t') + 1));
      out_.files.insert(path);
      if (record.starts_with(kLinkMode)) out_.links.insert(path);
      if (tagged.starts_with('S') && load::file_kind(path) == load::FileKind::Missing) out_.absent.insert(path);
      if (!record.starts_with(kSubmoduleMode)) continue;
      if (load::file_kind(path + "/.git") == load::FileKind::Missing) {
        out_.absent_submodules.insert(path);
        continue;
      }
      // In a hook, these variables are about the outer repository. Without a valid `.git`, Git would find that one.
      Git inner(path, Environment().without({"GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE", "GIT_COMMON_DIR"}));
      if (without_line_end(inner.run({"rev-parse", "--show-toplevel"}).output) == path) add_working_tree(inner);
    }
  }

  void add_status(const std::string& directory, std::string_view record) {
    // `? PATH`, `1 XY SUB OLD_MODE MODE MODE OLD_ID ID PATH`, or `u` with ten words before the path.
    const size_t count = record.starts_with('?') ? 2 : record.starts_with('1') ? 9 : record.starts_with('u') ? 11 : 0;
    const std::vector<std::string_view> words = split_at(record, ' ', count);
    if (words.size() != count || count == 0) return;
    const std::string path = load::join_path(directory, words.back());
    if (count == 2) out_.files.insert(path);
    add_change(path, count > 2 ? words[3] : "", count == 9 ? words[6] : "");
  }

  Repository& out_;
};

}  // namespace

std::string Repository::shown(const std::string& path) const {
  const std::string relative = std::filesystem::path(path).lexically_relative(working_directory).string();
  return relative.starts_with('-') ? "./" + relative : relative;
}

Repository read_repository(const std::string& directory, const std::string& since, bool is_reversed) {
  Repository out;
  out.working_directory = load::real_path(".").value_or("/");
  RepositoryReader(out).read(directory, since, is_reversed);
  return out;
}

std::map<std::string, std::string> read_old_texts(const Repository& repository, const std::vector<std::string>& paths) {
  std::string ids;
  for (const std::string& path : paths) ids += repository.changes.at(path).old_blob + "\n";
  const std::string answer = Git(repository.top).run({"cat-file", "--batch"}, ids).output;
  std::map<std::string, std::string> out;
  std::string_view rest = answer;
  for (const std::string& path : paths) {
    // `ID blob SIZE` and the text, or `ID missing`.
    const size_t end = rest.find('\n');
    if (end == std::string_view::npos) break;
    const std::vector<std::string_view> words = split_at(rest.substr(0, end), ' ');
    rest.remove_prefix(end + 1);
    if (words.size() != 3) continue;
    const size_t size = std::strtoul(std::string(words[2]).c_str(), nullptr, 10);
    out.emplace(path, rest.substr(0, size));
    rest.remove_prefix(std::min(size + 1, rest.size()));
  }
  return out;
}

}  // namespace pravo::affected
