#include "tools/driver/repository/directories.h"

#include <algorithm>
#include <deque>
#include <filesystem>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/isolation.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::repository {

namespace {

class DirectorySearch {
 public:
  DirectorySearch(const std::string& start, RootCandidates& out)
      : start_{start, load::real_path(start).value_or("/")}, filter_(start_.real), out_(out) {}

  void include_ignored() { filter_.include_ignored(); }

  // False if it has found no source and no unit.
  bool run(size_t max_directories = SIZE_MAX) {
    const auto sources = std::ssize(out_.directories);
    const auto units = std::ssize(out_.units);
    for (queue_ = {start_}; !queue_.empty() && max_directories > 0; queue_.pop_front(), --max_directories) {
      cancellation_point();
      visit(queue_.front());
    }
    std::sort(out_.directories.begin() + sources, out_.directories.end());
    std::sort(out_.units.begin() + units, out_.units.end());
    return std::ssize(out_.directories) > sources || std::ssize(out_.units) > units;
  }

 private:
  struct Path {
    std::string written;
    std::string real;
  };

  void visit(const Path& directory) {
    bool has_terraform = false;
    bool has_cue = false;
    bool has_links = false;
    bool has_ignored = false;
    std::error_code ignored;
    for (const load::DirectoryEntry& entry : load::directory_entries(directory.written, ignored)) {
      const std::string& name = entry.name;
      if (entry.kind == load::FileKind::Directory && name.starts_with('.') && name != ".git" &&
          !name.starts_with(".terraform") && !name.starts_with(".terragrunt-"))
        out_.hidden.push_back(join_path(directory.written, name));
      if (is_tool_name(name)) continue;
      const auto counts = [&] {
        return directory.real == start_.real || filter_.counts(join_path(directory.real, name));
      };
      has_terraform = has_terraform || (load::is_configuration_name(name) && counts());
      has_cue = has_cue || (name.ends_with(".cue") && counts());
      has_ignored |= !has_terraform && !has_cue && (load::is_configuration_name(name) || name.ends_with(".cue"));
      if (name.ends_with(".hcl") && !name.ends_with(".tftest.hcl"))
        out_.hcl_files.push_back(join_path(directory.written, name));
      if (load::without_json_suffix(name).ends_with(".tfvars") && counts())
        out_.variable_files.push_back(join_path(directory.written, name));
      if (load::is_test_name(name) && counts()) out_.with_tests.insert(clean_path(directory.written));
      if (load::without_json_suffix(name) == load::kUnitFile && counts())
        out_.units.push_back(clean_path(directory.written));
      if (entry.kind == load::FileKind::Regular) continue;
      has_links |= load::is_configuration_name(name);
      add_child(directory, entry);
    }
    if (has_terraform || (has_cue && driver::has_sources(directory.written)))
      out_.directories.push_back(directory.written);
    else if (has_ignored)
      out_.ignored.push_back(directory.written);
    if (has_links) out_.linking.push_back(directory.written);
  }

  // Links to directories are not entered, since they may form a cycle.
  void add_child(const Path& parent, const load::DirectoryEntry& entry) {
    Path child{parent.written + (parent.written.ends_with('/') ? "" : "/") + entry.name,
               join_path(parent.real, entry.name)};
    const bool is_plain = entry.kind == load::FileKind::Directory;
    if (!is_plain && load::file_kind(child.written) != load::FileKind::Directory) return;
    if (!filter_.enters(child.real)) {
      out_.ignored.push_back(child.written);
      return;
    }
    if (std::error_code ignored; is_plain || !std::filesystem::is_symlink(child.written, ignored))
      queue_.push_back(std::move(child));
    else if (driver::has_sources(child.written))
      out_.directories.push_back(child.written);
  }

  const Path start_;
  SearchFilter filter_;
  RootCandidates& out_;
  std::deque<Path> queue_;
};

bool is_input_of_root(std::string_view name) {
  return load::is_configuration_name(name) || load::is_test_name(name) ||
         load::without_json_suffix(name).ends_with(".tfvars") || name.starts_with("terraform.tfstate") ||
         name == "tests" || name == ".terraform" || name == load::kUnitFile;
}

}  // namespace

std::optional<std::string> pattern_directory(const std::string& argument) {
  if (argument != "..." && !argument.ends_with("/...")) return std::nullopt;
  return argument.substr(0, argument == "/..." || argument == "..." ? 1 : argument.size() - 4);
}

bool is_tool_name(std::string_view name) {
  return name.starts_with('.') || name == "cue.mod" || name == "node_modules";
}

// Outside a work tree, as in an archive of one, it is not known which of the matching files Git tracks.
SearchFilter::SearchFilter(const std::string& start)
    : skips_ignored_(driver::is_work_tree_top(start) ||
                     (!driver::work_tree_top(start).empty() && !ignored_.contains(start, true))) {}

// `roots "build/*"` names the ignored `build`, and so asks for what is in it. `roots "*"` does not.
bool SearchFilter::is_declared(std::string directory) {
  while (!driver::is_named_in_settings(directory)) {
    directory = path_dirname(directory);
    // Only a rule for all that a directory holds, such as `build/` or `build/*`, matches this name.
    if (!ignored_.contains(join_path(directory, " "), true) || driver::is_work_tree_top(directory)) return false;
  }
  return true;
}

bool SearchFilter::enters(const std::string& directory) {
  if (is_tool_name(path_basename(directory))) return false;
  return !skips_ignored_ || !(ignored_.contains(directory, true) || ignored_.is_nested_work_tree(directory)) ||
         is_declared(directory);
}

bool SearchFilter::counts(const std::string& file) {
  return !skips_ignored_ || !ignored_.contains(file, false) || is_declared(path_dirname(file));
}

RootCandidates find_source_directories(const std::vector<std::string>& arguments) {
  if (arguments.empty()) return {{"."}, {"."}, false, {}};
  RootCandidates out;
  for (const std::string& argument : arguments) {
    const std::optional<std::string> top = pattern_directory(argument);
    if (!top) {
      out.arguments.push_back(argument);
      out.directories.push_back(argument);
      out.named.insert(argument);
      continue;
    }
    const size_t before = out.directories.size() + out.units.size();
    // With `build/*` in `.gitignore`, `build/...` can only mean the ignored directories.
    if (DirectorySearch search(*top, out); !search.run()) {
      search.include_ignored();
      search.run();
    }
    if (out.directories.size() + out.units.size() == before) {
      out.error = fmt::format("no configuration files found in or below `{}`", printable(*top));
      return out;
    }
    out.arguments.push_back(*top);
    out.from_pattern = true;
  }
  return out;
}

std::shared_ptr<const RootCandidates> directories_of_repository(const std::string& top) {
  constexpr size_t kMaxDirectories = 50'000;
  static driver::Remembered<RootCandidates> searches;
  return searches.get(top, [&] {
    RootCandidates out;
    DirectorySearch(top, out).run(kMaxDirectories);
    return out;
  });
}

std::vector<std::string> find_hidden_units(const RootCandidates& found) {
  constexpr size_t kMaxDirectories = 1'000;
  driver::IgnoredPaths ignored;
  RootCandidates below;
  for (const std::string& directory : found.hidden) {
    const std::string real = driver::resolve_links(directory);
    if (!driver::work_tree_top(real).empty() && !ignored.contains(real, true) && !ignored.is_nested_work_tree(real))
      DirectorySearch(directory, below).run(kMaxDirectories);
  }
  std::set<std::string> selected(found.units.begin(), found.units.end());
  for (const std::string& directory : found.named) selected.insert(clean_path(directory));
  std::erase_if(below.units, [&](const std::string& unit) {
    return selected.contains(unit) || driver::description_of(unit)->is_excluded;
  });
  return below.units;
}

std::set<std::string> shared_file_directories(const std::vector<std::string>& linking) {
  std::set<std::string> targets;
  std::set<std::string> out;
  std::error_code ignored;
  for (const std::string& directory : linking) {
    const std::string own = driver::resolve_links(directory);
    for (const auto& [name, kind] : load::directory_entries(directory, ignored)) {
      if (kind == load::FileKind::Regular || name.starts_with('.') || !is_input_of_root(name)) continue;
      const std::filesystem::path target = driver::resolve_links(load::join_path(own, name));
      if (target.empty() || target.parent_path() == own) continue;
      targets.insert(target);
      if (load::is_configuration_name(target.native())) out.insert(target.parent_path());
    }
  }
  std::erase_if(out, [&](const std::string& directory) {
    return std::ranges::any_of(load::directory_entries(directory, ignored), [&](const load::DirectoryEntry& entry) {
      return is_input_of_root(entry.name) && !targets.contains(load::join_path(directory, entry.name));
    });
  });
  return out;
}

}  // namespace pravo::repository
