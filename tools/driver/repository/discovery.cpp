#include "tools/driver/repository/discovery.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <re2/re2.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/directory_files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/path.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/environment_files.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/named_workspaces.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

void prepend_files(std::vector<std::string>& files, const std::vector<std::string>& first) {
  files.insert(files.begin(), first.begin(), first.end());
}

// Decides which of the files a run passes together.
class EnvironmentComposer {
 public:
  explicit EnvironmentComposer(EnvironmentFiles files) : files_(std::move(files)) {}

  Discovery run() {
    split_alternatives();
    join_layers();
    drop_environments_of_other_roots();
    if (files_.named.empty() && (files_.common.sets_backend() || !files_.common.var_files.empty())) files_.named[""];
    for (auto& [name, found] : files_.named) out_.environments.push_back(completed(name, found));
    out_.open_variables = set_by_unread_files("");
    out_.unassigned = std::move(files_.unassigned);
    return std::move(out_);
  }

 private:
  // Whatever the layout is, no finding may rest on the default of a variable that an unread file may set.
  NameSet set_by_unread_files(const std::string& environment) {
    NameSet out;
    for (const std::string& path : files_.unassigned) {
      const auto is_in_path = [&](const auto& entry) { return path.find(entry.first) != std::string::npos; };
      if (is_sample_file(path) ||
          (path.find(environment) == std::string::npos && std::ranges::any_of(files_.named, is_in_path)))
        continue;
      const FileContents& text = files_.contents(path);
      out.merge(NameSet(text.hides_names ? files_.declared : text.assigned));
    }
    return out;
  }

  // `prod/eu.tfvars` and `prod/us.tfvars` set the same variables, so a run passes only one of them.
  void split_alternatives() {
    for (const auto& entry : std::exchange(files_.named, {})) {
      const std::vector<std::string>& files = entry.second.var_files;
      const auto is_base = [&](const std::string& path) {
        return path.starts_with("../") || distinctive_part(path) == entry.first ||
               is_common_name(distinctive_part(path));
      };
      const auto is_alternative = [&](const std::string& path) {
        return !is_base(path) && std::ranges::any_of(files, [&](const std::string& other) {
          return other != path && !is_base(other) && files_.sets_any(other, files_.contents(path).assigned);
        });
      };
      driver::RootEnvironment base = entry.second;
      std::erase_if(base.var_files, is_alternative);
      std::stable_partition(base.var_files.begin(), base.var_files.end(), is_base);
      if (base.var_files.size() == files.size()) files_.named.emplace(entry.first, base);
      for (const std::string& path : files)
        if (is_alternative(path))
          files_.named.emplace(fmt::format("{}-{}", entry.first, distinctive_part(path)), base)
              .first->second.var_files.push_back(path);
    }
  }

  // `prod-overrides` is a part of `prod`, and `prod-eu` builds on it unless it is complete by itself.
  void join_layers() {
    static const RE2 kLayer(R"((.+)[._-]([^._-]+))");
    for (auto at = files_.named.begin(); at != files_.named.end();) {
      std::string stem;
      std::string suffix;
      const auto base =
          RE2::FullMatch(at->first, kLayer, &stem, &suffix) ? files_.named.find(stem) : files_.named.end();
      const bool overrides = base != files_.named.end() && suffix.starts_with("override") && !at->second.sets_backend();
      if (overrides || (base != files_.named.end() && is_part_beside(at->second, base->second)))
        prepend_files(at->second.var_files, base->second.var_files);
      if (overrides) base->second.var_files = at->second.var_files;
      at = overrides ? files_.named.erase(at) : std::next(at);
    }
  }

  // A shared directory also lists environments to which this root is not deployed. They have no file for it, and so
  // lack a value that it requires.
  void drop_environments_of_other_roots() {
    const auto has_own_file = [&](const driver::RootEnvironment& one) {
      return !std::ranges::all_of(one.var_files, std::bind_front(is_shared_file, files_.root));
    };
    for (const std::string& name : files_.required)
      if (!files_.sets(files_.common, name) && std::ranges::any_of(files_.named, [&](const auto& one) {
            return has_own_file(one.second) && files_.sets(one.second, name);
          }))
        std::erase_if(files_.named, [&](const auto& one) {
          return !one.second.sets_backend() && !has_own_file(one.second) && !files_.sets(one.second, name);
        });
  }

  // Whether `one` lacks most of the required variables that `other` sets, so that a run passes further files with it.
  bool is_part_beside(const driver::RootEnvironment& one, const driver::RootEnvironment& other) {
    int balance = 0;
    for (const std::string& name : files_.required)
      if (files_.sets(other, name) && !files_.sets(files_.common, name)) balance += files_.sets(one, name) ? 1 : -1;
    return balance < 0;
  }

  // Files that complement each other, as `prod.tfvars` and `network.tfvars` do, may be passed together.
  bool may_be_combined(const driver::RootEnvironment& one, const driver::RootEnvironment& other) {
    return is_part_beside(one, other) || is_part_beside(other, one) ||
           std::ranges::none_of(files_.declared, [&](const std::string& name) {
             return files_.sets(one, name) && files_.sets(other, name);
           });
  }

  driver::RootEnvironment completed(const std::string& name, driver::RootEnvironment found) {
    found.name = name;
    found.is_guessed = true;
    found.open_variables = set_by_unread_files(name);
    for (const std::string& variable : files_.required)
      if (!files_.sets(found, variable) && !files_.sets(files_.common, variable)) out_.unset[name].insert(variable);
    for (const auto& [other_name, other] : files_.named)
      if (other_name != name && !(found.sets_backend() && other.sets_backend()) && may_be_combined(found, other))
        for (const std::string& path : other.var_files)
          found.open_variables.merge(NameSet(files_.contents(path).assigned));
    // A nearer file overrides a farther one.
    for (std::vector<std::string>* files : {&found.var_files, &files_.common.var_files})
      std::ranges::stable_sort(*files, std::greater(),
                               [](const std::string& path) { return llvm::StringRef(path).count("../"); });
    prepend_files(found.var_files, files_.common.var_files);
    prepend_files(found.backend_files, files_.common.backend_files);
    for (const std::string& path : found.var_files)
      if (!files_.contents(path).is_plain) out_.unreadable.insert(path);
    return found;
  }

  EnvironmentFiles files_;
  Discovery out_;
};

}  // namespace

bool is_shared_file(const std::string& root, std::string_view path) {
  return path.starts_with("../") && distinctive_part(path) != last_name(root);
}

Discovery discover_files(const driver::Compilation& compilation) {
  return EnvironmentComposer(find_environment_files(compilation)).run();
}

Discovery discover_environments(driver::Compilation& compilation) {
  Discovery out = discover_files(compilation);
  if (!compilation.program || compilation.diags.has_errors()) return out;
  std::vector<driver::RootEnvironment>& all = out.environments;
  driver::RootEnvironment first = all.empty() ? driver::RootEnvironment{.name = "", .is_guessed = true} : all.front();
  if (std::ranges::any_of(first.var_files, [&](const std::string& path) { return out.unreadable.contains(path); }))
    return out;
  NamedWorkspaces workspaces =
      find_named_workspaces(compilation, first.variable_arguments(compilation.terraform().root().canonical));
  std::erase_if(workspaces.names, [](const std::string& name) { return name != "default" && is_common_name(name); });
  std::erase_if(workspaces.doubtful, is_common_name);
  out.doubtful_workspaces = std::move(workspaces.doubtful);
  if (!first.name.empty()) {
    // The files of the remaining workspaces are not known.
    out.doubtful_workspaces.merge(workspaces.names);
    for (driver::RootEnvironment& one : all)
      if (out.doubtful_workspaces.erase(one.name) > 0) one.workspace = one.name;
    return out;
  }
  out.has_unnamed_workspaces = workspaces.has_fallback && !workspaces.names.empty();
  if (!workspaces.names.empty()) all.clear();
  for (const std::string& name : workspaces.names) {
    first.name = first.workspace = name;
    all.push_back(first);
  }
  return out;
}

std::vector<driver::RootEnvironment> discover_units(const driver::Compilation& compilation) {
  const load::Module& root = compilation.terraform().root();
  std::string top = driver::work_tree_top(root.canonical);
  std::vector<std::string> units = compilation.given_units;
  if (!units.empty())
    top = driver::work_tree_top(units.front());
  else if (load::file_kind(load::join_path(root.canonical, load::kUnitFile)) == load::FileKind::Regular)
    units = {root.canonical};
  else if (!top.empty() && (!root.backend || root.backend->config.attributes.empty()))
    units = selected_units_of_module(root.canonical, top);
  std::vector<driver::RootEnvironment> out;
  for (const std::string& unit : units) {
    out.push_back({.name = relative_path(top.empty() ? unit : top, unit), .is_guessed = true, .unit = unit});
    if (unit == root.canonical) continue;
    // Terragrunt copies these files beside the module, where they override its inputs.
    std::vector<std::string> names = load::list_directory(unit).tfvars;
    prepend_files(names, {"terraform.tfvars", "terraform.tfvars.json"});
    for (const std::string& name : names)
      if (const std::string path = load::join_path(unit, name); load::file_kind(path) == load::FileKind::Regular)
        out.back().var_files.push_back(path);
  }
  return out;
}

StateAddress discover_written_state(const driver::Compilation& compilation, const std::string& directory) {
  const RootBackend backend = backend_of(compilation, directory);
  StateAddress out = backend.written_in({});
  const auto is_named = [](const StateName& state) { return is_exact(state.container + state.key); };
  if (!compilation.is_terraform() || std::ranges::any_of(out.possible, is_named)) return out;
  for (const driver::RootEnvironment& guess : discover_files(compilation).environments)
    if (guess.sets_backend()) out.guesses.merge(backend.written_in(guess).possible);
  return out;
}

}  // namespace pravo::repository
