#include "tools/driver/run/provisioner_files.h"

#include <filesystem>
#include <fstream>

#include <re2/re2.h>

#include "ir/base/working_directory.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"
#include "runtime/support/paths.h"
#include "tools/driver/compile/work_tree.h"

namespace pravo::driver {

namespace {

namespace fs = std::filesystem;

class NamedFiles {
 public:
  explicit NamedFiles(const Environment& environment)
      : root_(logical_directory(environment)), top_(work_tree_top(root_)) {
    if (top_.empty()) top_ = original_directory(environment);
  }

  // Of a command, only scripts and manifests count. A log or a credential may differ between two jobs.
  void add_command(const runtime::ProvisionerText& command) {
    static const RE2 kWord(R"((>?)\s*["']?([^\s;&|()<>"'`=]+))");
    fs::path directory = root_ / command.directory;
    std::string redirect;
    std::string word;
    bool follows_cd = false;
    std::string text = command.text;
    static const RE2 kHere(R"((\$PWD|\$\{PWD\}|\$\(pwd\))/)");
    RE2::GlobalReplace(&text, kHere, "./");
    for (re2::StringPiece rest(text); RE2::FindAndConsume(&rest, kWord, &redirect, &word);) {
      if (std::exchange(follows_cd, word == "cd")) directory /= word;
      const fs::path path = (directory / word).lexically_normal();
      if (std::error_code ignored; !redirect.empty() || !fs::is_regular_file(path, ignored) ||
                                   (word.starts_with('/') && !runtime::lies_in(path, top_)))
        continue;
      const bool is_manifest =
          command.argument == "command" && (path.extension() == ".yaml" || path.extension() == ".yml");
      if (is_script(path) || (is_manifest && passes::suspicion_of_path(word) == passes::Suspicion::None))
        add(path, false);
    }
  }

  void add(const fs::path& name, bool is_code) {
    const fs::path path = (root_ / name).lexically_normal();
    std::error_code error;
    if (fs::is_directory(path, error))
      for (fs::recursive_directory_iterator at(path, error), end; !error && at != end; at.increment(error))
        if (at->is_regular_file(error)) add(at->path(), false);
    if (fs::is_regular_file(path, error))
      files[path.lexically_relative(root_)] = {runtime::sha256_hex(runtime::read_file(path).value_or("")),
                                               is_code || is_script(path), true, true};
  }

  std::map<std::string, FileRead> files;

 private:
  static bool is_script(const fs::path& path) {
    static const RE2 kExtension(R"(\.(bash|sh|zsh|js|mjs|ts|php|pl|ps1|py|rb|sql))");
    std::string start(2, ' ');
    std::ifstream(path).read(start.data(), 2);
    return start == "#!" || RE2::FullMatch(path.extension().string(), kExtension);
  }

  const fs::path root_;
  std::string top_;  // an absolute path outside of it belongs to the machine
};

}  // namespace

std::map<std::string, FileRead> provisioner_files(const Environment& environment, const runtime::Plan& plan,
                                                  const EarlierChanges& earlier) {
  if (!plan.secret_flow || plan.secret_flow->provisioner_texts.empty()) return {};
  NamedFiles named(environment);
  for (const runtime::ProvisionerText& one : plan.secret_flow->provisioner_texts) {
    if (one.argument == "command" || one.argument == "interpreter" || one.argument == "environment")
      named.add_command(one);
    if (one.argument.starts_with("script") || one.argument == "templatefile") named.add(one.text, true);
    if (one.argument == "source" || one.argument.starts_with("file")) named.add(one.text, false);
  }
  std::set<std::string> written;
  const auto add_written = [&](const runtime::InstanceChange& change) {
    const Value* name = change.after.is_keyed() ? change.after.find("filename") : nullptr;
    if (change.address.resource.mode == ResourceMode::Managed && name != nullptr)
      written.insert(fs::path(runtime::scalar_text(*name)).filename());
  };
  for (const runtime::InstanceChange& change : plan.changes) add_written(change);
  for (const runtime::InstanceChange* change : earlier) add_written(*change);
  std::erase_if(named.files, [&](const auto& file) { return written.contains(fs::path(file.first).filename()); });
  return std::move(named.files);
}

void record_scripts(const Environment& environment, runtime::Plan& plan) {
  for (auto& [path, file] : provisioner_files(environment, plan, {}))
    if (file.is_code && !std::ranges::contains(plan.files, path, &runtime::PlannedFile::path))
      plan.files.push_back({.path = path, .pattern = {}, .digest = std::move(file.digest), .names = {}});
}

}  // namespace pravo::driver
