#include "tools/driver/check/suppress.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/disk_cache.h"
#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/suppressible.h"
#include "runtime/support/file_io.h"
#include "tools/driver/check/lint_settings.h"
#include "tools/driver/check/suppress_directives.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

namespace {

class Suppressor {
 public:
  // `root` is a real path.
  Suppressor(Compilation& compilation, const std::string& root)
      : compilation_(compilation),
        root_(root),
        installed_(load::join_path(root, compilation.environment.get("TF_DATA_DIR", ".terraform")) + "/"),
        settings_(root, compilation.sources, compilation.names, added_) {}

  std::vector<std::string> run() {
    settings_.load(root_);
    // The warnings about the settings can be suppressed too.
    const size_t before = compilation_.diags.all().size();
    compilation_.diags.append(std::exchange(added_, {}));
    read_comments();
    std::vector<std::string> suppressed;
    compilation_.diags.revise([&](Diagnostic& diagnostic) {
      const std::optional<Severity> severity = decide(diagnostic);
      if (!severity) suppressed.push_back(key_of(diagnostic));
      diagnostic.severity = severity.value_or(diagnostic.severity);
      return severity.has_value();
    });
    compilation_.diags.append(std::move(added_));
    if (compilation_.diags.all().size() + suppressed.size() > before) compilation_.diags.sort(compilation_.sources);
    return suppressed;
  }

 private:
  struct Place {
    std::string directory;  // whose settings apply
    std::string path;
    bool excluded = false;
  };

  // A module that `init` has installed is somebody else's code, whose `pravoc.hcl` does not count.
  bool is_installed(FileId file) const {
    return load::join_path(root_, compilation_.sources.name(file)).starts_with(installed_);
  }

  void read_comments() {
    for (uint32_t i = 0; i < compilation_.sources.size(); ++i) {
      Diagnostics invalid;
      std::vector<IgnoredRange> ranges = read_ignore_comments(compilation_.sources, FileId(i), invalid);
      if (!ranges.empty()) ignored_.emplace(FileId(i), std::move(ranges));
      if (!invalid.empty() && !is_installed(FileId(i))) compilation_.diags.append(std::move(invalid));
    }
  }

  // Settings go by the file, not by the root, so a shared module has one result for all its callers.
  const Place& place_of(FileId file) {
    const auto [entry, added] = places_.try_emplace(file);
    if (!added) return entry->second;
    if (!file.valid()) return entry->second = {root_, root_, settings_.is_excluded(root_, "")};
    const std::string lexical = load::join_path(root_, compilation_.sources.name(file));
    if (is_installed(file))
      return entry->second = {root_, lexical,
                              settings_.is_excluded(root_, std::filesystem::path(lexical).lexically_relative(root_))};
    const std::string path = load::real_path(lexical).value_or(lexical);
    const std::string directory = runtime::directory_of(path);
    return entry->second = {directory, path, settings_.is_excluded(directory, runtime::base_name_of(path))};
  }

  // Null if no comment covers the diagnostic, or the argument that causes it.
  const IgnoredRange* find_ignore(const Diagnostic& diagnostic) const {
    for (const SourceRange place : {diagnostic.range, diagnostic.argument}) {
      const auto ranges = ignored_.find(place.file);
      if (ranges == ignored_.end()) continue;
      for (const IgnoredRange& range : ranges->second)
        if (range.begin <= place.begin && place.begin < range.end && range.id == diagnostic_id(diagnostic.kind))
          return &range;
    }
    return nullptr;
  }

  // Nothing: the diagnostic is suppressed.
  std::optional<Severity> decide(const Diagnostic& diagnostic) {
    const IgnoredRange* ignore = find_ignore(diagnostic);
    if (diagnostic.severity == Severity::Error) {
      if (ignore != nullptr)
        added_.emit(ignore->comment, diag::InvalidIgnoreComment,
                    fmt::format("`{}` stops a plan here and cannot be ignored", ignore->id));
      return Severity::Error;
    }
    // The settings of the caller decide about its argument.
    const Place& place = place_of((diagnostic.argument.valid() ? diagnostic.argument : diagnostic.range).file);
    if (is_suppressible(diagnostic.kind, diagnostic.severity) && (place.excluded || ignore != nullptr))
      return std::nullopt;
    return settings_.severity(place.directory, diagnostic_id(diagnostic.kind), diagnostic.severity);
  }

  std::string key_of(const Diagnostic& diagnostic) {
    // The message of a missing file has a path that is relative to the root.
    const std::string_view message =
        diagnostic.kind == diag::MissingFile.kind ? std::string_view() : diagnostic.message;
    return fmt::format("{}\n{}\n{}\n{}", diagnostic_id(diagnostic.kind), place_of(diagnostic.range.file).path,
                       diagnostic.range.begin, message);
  }

  Compilation& compilation_;
  std::string root_;
  std::string installed_;
  Diagnostics added_;  // about settings and comments
  LintSettings settings_;
  std::map<FileId, std::vector<IgnoredRange>> ignored_;
  std::map<FileId, Place> places_;
};

}  // namespace

std::vector<std::string> apply_suppressions(Compilation& compilation, const std::string& directory) {
  const std::optional<std::string> root = load::real_path(compilation.environment.resolve(directory));
  if (!root) return {};
  return Suppressor(compilation, *root).run();
}

void drop_excluded(std::vector<std::string>& directories, const std::vector<std::string>& named) {
  SourceManager sources;
  Names names;
  Diagnostics reported_later;
  load::DiskCache disk;
  const load::ScopedDiskCache cached(&disk);
  LintSettings settings("/", sources, names, reported_later);
  std::erase_if(directories, [&](const std::string& directory) {
    const std::optional<std::string> real = load::real_path(directory);
    return real && settings.is_excluded(*real, "") && std::ranges::count(named, directory) == 0;
  });
}

}  // namespace pravo::driver
