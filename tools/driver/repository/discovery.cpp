#include "tools/driver/repository/discovery.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <re2/re2.h>

#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "ir/base/path.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/file_contents.h"
#include "tools/driver/repository/libraries.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/named_workspaces.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

// What remains of a name without the words that say what kind of file or directory it is.
std::string without_generic_words(std::string name) {
  static const std::string kWords =
      "(auto|backends?|cfg|conf|configs?|environments?|envs?|hcl|json|terraform|tfbackends?|tfvars|values|variables|"
      "vars|workspaces)";
  static const RE2 kOuter(fmt::format("^({0}([._-]|$))+|([._-]{0})+$", kWords));
  RE2::GlobalReplace(&name, kOuter, "");
  return name;
}

// Only a backend that does not say where its states are takes its settings from a shared file.
bool needs_shared_file(const RootBackend& backend) {
  const StateName state = *backend.settings.possible_states(Shape::text("default")).begin();
  if (backend.is_computed) return false;
  if (!state.container.empty()) return state.container.starts_with(kAnyText);
  return (state.server.empty() ? state.key : state.server).starts_with(kAnyText);
}

// A file or an entry of this name holds what all environments share.
bool is_common_name(const std::string& name) {
  static const RE2 kCommon("|account|all|base|common|defaults?|globals?|shared");
  return RE2::FullMatch(name, kCommon);
}

bool is_variable_file(std::string_view path) { return load::without_json_suffix(path).ends_with(".tfvars"); }

bool is_source_entry(const load::DirectoryEntry& entry) {
  return load::is_configuration_name(entry.name) || entry.name == "terragrunt.hcl";
}

void prepend_files(std::vector<std::string>& files, const std::vector<std::string>& first) {
  files.insert(files.begin(), first.begin(), first.end());
}

class Discoverer {
 public:
  explicit Discoverer(const driver::Compilation& c)
      : c_(c),
        root_(c.terraform().root()),
        lacks_place_(root_.backend && needs_shared_file(backend_of(c, root_.canonical))) {
    for (const load::Variable& variable : root_.variables) {
      const std::string name(c.names.text(variable.name.id));
      declared_.insert(name);
      if (!variable.default_value && !variable.sensitive && !variable.ephemeral) required_.insert(name);
    }
  }

  Discovery run() {
    search(".", "", 0);
    const std::string top = driver::work_tree_top(root_.canonical);
    if (!top.empty()) search_above(top);
    split_alternatives();
    join_layers();
    drop_environments_of_other_roots();
    if (named_.empty() && (common_.sets_backend() || !common_.var_files.empty())) named_[""];
    for (auto& [name, found] : named_) out_.environments.push_back(completed(name, found));
    if (named_.empty() && !required_.empty() && !top.empty() && top != root_.canonical && !looks_like_library(c_))
      list_neighbours();
    return std::move(out_);
  }

 private:
  using NameSet = std::set<std::string>;

  void search_above(const std::string& top) {
    constexpr int kMostLevels = 3;
    static const RE2 kShared("backends|config|env|environments|envs|tfvars|variables|vars");
    if ((!root_.backend && named_.empty()) || (declared_.empty() && !lacks_place_)) return;
    std::string above = root_.canonical;
    for (int level = 0; level < kMostLevels && above != top; ++level) {
      above = parent_of(above);
      has_names_ = !named_.empty();
      takes_backend_ = lacks_place_ && lacks_files();
      const std::string directory = relative_path(root_.canonical, above);
      const std::vector<load::DirectoryEntry> entries = entries_of(directory);
      // The files of another root are no layer of this one.
      const bool is_root = std::ranges::any_of(entries, is_source_entry);
      if (is_root && !lacks_files() && backend_of(above)->has_block) continue;
      for (const load::DirectoryEntry& entry : entries)
        if (RE2::FullMatch(entry.name, kShared) && !is_within(root_.canonical, load::join_path(above, entry.name)))
          search(load::join_path(directory, entry.name), "", 1);
      has_names_ = true;
      takes_backend_ = false;
      for (const load::DirectoryEntry& entry : entries)
        if (!is_root && is_variable_file(entry.name)) add_file(load::join_path(directory, entry.name), "", 0);
    }
  }

  // `prod/eu.tfvars` and `prod/us.tfvars` set the same variables, so a run passes only one of them.
  void split_alternatives() {
    const auto own_name = [&](const std::string& path) { return distinctive_name(std::string(last_name(path))); };
    for (const auto& entry : std::exchange(named_, {})) {
      const std::vector<std::string>& files = entry.second.var_files;
      const auto is_base = [&](const std::string& path) {
        return path.starts_with("../") || own_name(path) == entry.first || is_common_name(own_name(path));
      };
      const auto is_alternative = [&](const std::string& path) {
        return !is_base(path) && std::ranges::any_of(files, [&](const std::string& other) {
          return other != path && !is_base(other) && sets_any(other, contents(path).assigned);
        });
      };
      driver::RootEnvironment base = entry.second;
      std::erase_if(base.var_files, is_alternative);
      std::ranges::stable_partition(base.var_files, is_base);
      if (base.var_files.size() == files.size()) named_.emplace(entry.first, base);
      for (const std::string& path : files)
        if (is_alternative(path))
          named_.emplace(fmt::format("{}-{}", entry.first, own_name(path)), base)
              .first->second.var_files.push_back(path);
    }
  }

  // `prod-overrides` is a part of `prod`, and `prod-eu` builds on it unless it is complete by itself.
  void join_layers() {
    static const RE2 kLayer(R"((.+)[._-]([^._-]+))");
    for (auto at = named_.begin(); at != named_.end();) {
      std::string stem;
      std::string suffix;
      const auto base = RE2::FullMatch(at->first, kLayer, &stem, &suffix) ? named_.find(stem) : named_.end();
      const bool overrides = base != named_.end() && suffix.starts_with("override") && !at->second.sets_backend();
      if (overrides || (base != named_.end() && is_part_beside(at->second, base->second)))
        prepend_files(at->second.var_files, base->second.var_files);
      if (overrides) base->second.var_files = at->second.var_files;
      at = overrides ? named_.erase(at) : std::next(at);
    }
  }

  // A shared directory also lists environments to which this root is not deployed. They have no file for it, and so
  // lack a value that it requires.
  void drop_environments_of_other_roots() {
    const auto has_own_file = [&](const driver::RootEnvironment& one) {
      return !std::ranges::all_of(one.var_files, std::bind_front(is_shared_file, root_.canonical));
    };
    for (const std::string& name : required_)
      if (!sets(common_, name) && std::ranges::any_of(named_, [&](const auto& one) {
            return has_own_file(one.second) && sets(one.second, name);
          }))
        std::erase_if(named_, [&](const auto& one) {
          return !one.second.sets_backend() && !has_own_file(one.second) && !sets(one.second, name);
        });
  }

  // Whether `one` lacks most of the required variables that `other` sets, so that a run passes further files with it.
  bool is_part_beside(const driver::RootEnvironment& one, const driver::RootEnvironment& other) {
    int balance = 0;
    for (const std::string& name : required_)
      if (sets(other, name) && !sets(common_, name)) balance += sets(one, name) ? 1 : -1;
    return balance < 0;
  }

  // Files that complement each other, as `prod.tfvars` and `network.tfvars` do, may be passed together.
  bool may_be_combined(const driver::RootEnvironment& one, const driver::RootEnvironment& other) {
    return is_part_beside(one, other) || is_part_beside(other, one) ||
           std::ranges::none_of(declared_,
                                [&](const std::string& name) { return sets(one, name) && sets(other, name); });
  }

  bool sets(const driver::RootEnvironment& environment, const std::string& name) {
    return std::ranges::any_of(environment.var_files,
                               [&](const std::string& path) { return contents(path).assigned.contains(name); });
  }

  driver::RootEnvironment completed(const std::string& name, driver::RootEnvironment found) {
    found.name = name;
    found.is_guessed = true;
    found.open_variables = in_private_files_;
    for (const std::string& variable : required_)
      if (!sets(found, variable) && !sets(common_, variable)) out_.unset[name].insert(variable);
    for (const auto& [other_name, other] : named_)
      if (other_name != name && !(found.sets_backend() && other.sets_backend()) && may_be_combined(found, other))
        for (const std::string& path : other.var_files) found.open_variables.merge(NameSet(contents(path).assigned));
    // A nearer file overrides a farther one.
    for (std::vector<std::string>* files : {&found.var_files, &common_.var_files})
      std::ranges::stable_sort(*files, std::greater(),
                               [](const std::string& path) { return llvm::StringRef(path).count("../"); });
    prepend_files(found.var_files, common_.var_files);
    prepend_files(found.backend_files, common_.backend_files);
    for (const std::string& path : found.var_files)
      if (!contents(path).is_plain) out_.unreadable.insert(path);
    return found;
  }

  // Files in a directory beside the root that set its required variables are worth a note, but prove no layout.
  void list_neighbours() {
    constexpr size_t kMaxNeighbours = 30;
    std::vector<load::DirectoryEntry> neighbours = entries_of("..");
    std::erase_if(neighbours, [](const load::DirectoryEntry& entry) {
      return entry.kind != load::FileKind::Directory || entry.name.starts_with('.');
    });
    if (neighbours.size() > kMaxNeighbours) return;
    for (const load::DirectoryEntry& neighbour : neighbours) {
      const std::vector<load::DirectoryEntry> entries = entries_of("../" + neighbour.name);
      if (std::ranges::any_of(entries, is_source_entry)) continue;
      for (const load::DirectoryEntry& entry : entries)
        if (const std::string path = fmt::format("../{}/{}", neighbour.name, entry.name);
            is_variable_file(path) && sets_any(path, required_))
          out_.unassigned.push_back(path);
    }
  }

  bool lacks_files() const {
    return named_.empty() || (lacks_place_ && std::ranges::none_of(named_, [](const auto& entry) {
                                return entry.second.sets_backend();
                              }));
  }

  // Also without the type of the backend, as in `prod.s3.tfbackend`. An environment may be called `local`.
  std::string distinctive_name(const std::string& written) const {
    std::string name = without_generic_words(written);
    if (!root_.backend || root_.backend->type == "local") return name;
    const std::string& type = root_.backend->type;
    for (const char separator : {'.', '_', '-'})
      if (llvm::StringRef rest(name); rest.consume_front(type + separator) || rest.consume_back(separator + type))
        return without_generic_words(rest.str());
    return name == type ? "" : name;
  }

  // `name` is the one that the directory suggests.
  void search(const std::string& directory, const std::string& name, int depth) {
    static const RE2 kSkipped(R"(\..*|docs|examples?|modules|node_modules|tests|terraform\.tfstate\.d)");
    const std::vector<load::DirectoryEntry> entries = entries_of(directory);
    // A directory that several roots share may also hold their declarations.
    if (depth > (directory.starts_with("..") ? 1 : 0) && std::ranges::any_of(entries, is_source_entry)) return;
    for (const load::DirectoryEntry& entry : entries) {
      if (entry.kind != load::FileKind::Directory) {
        if (!is_source_entry(entry) && !entry.name.starts_with('.'))
          add_file(load::join_path(directory, entry.name), name, depth);
      } else if (depth == 1 || (depth == 0 && !RE2::FullMatch(entry.name, kSkipped))) {
        search(load::join_path(directory, entry.name), distinctive_name(entry.name), depth + 1);
      }
    }
  }

  bool is_backend_file(const std::string& path) {
    static const RE2 kBackend(R"(.*\.(tf)?backend|(.*[/._-])?backends?([/._-].*)?\.(cfg|conf|config|hcl|tfvars))");
    static const NameSet kPlaces = {"address", "bucket", "conn_str", "key", "path", "prefix", "storage_account_name"};
    if (RE2::FullMatch(path, kBackend)) return true;
    // As `dev.hcl` beside `dev.tfvars`.
    llvm::StringRef stem(path);
    return root_.backend && stem.consume_back(".hcl") &&
           load::file_kind(load::join_path(root_.canonical, stem.str() + ".tfvars")) == load::FileKind::Regular &&
           sets_any(path, kPlaces);
  }

  void add_file(const std::string& path, const std::string& of_directory, int depth) {
    static const RE2 kAutomatic(R"((terraform|[^/]*\.auto)\.tfvars(\.json)?)");
    static const RE2 kSample(".*(example|sample|template).*");
    static const RE2 kPrivate(".*(credential|secret|sensitive).*|(.*[._-])?(enc|encrypted|sops)");
    const bool is_backend = is_backend_file(path);
    if (is_backend ? !root_.backend : !is_variable_file(path)) return;
    if (!is_backend && RE2::FullMatch(path, kAutomatic)) {
      std::erase_if(required_, [&](const std::string& name) { return contents(path).assigned.contains(name); });
      return;
    }
    const std::string own = distinctive_name(std::string(last_name(path)));
    const std::string name = !of_directory.empty() && (depth == 2 || own.empty()) ? of_directory : own;
    const bool is_outside = path.starts_with("../");
    if (is_outside && !is_for_this_root(path, own, name, is_backend)) return;
    const bool is_private = RE2::FullMatch(own, kPrivate);
    if (is_private && !is_backend) in_private_files_.merge(NameSet(contents(path).assigned));
    if (is_private || RE2::FullMatch(own, kSample) || (!name.empty() && !driver::is_workspace_name(name))) {
      if (!is_backend && !is_outside) out_.unassigned.push_back(path);
      return;
    }
    driver::RootEnvironment& environment = is_common_name(name) ? common_ : named_[name];
    (is_backend ? environment.backend_files : environment.var_files).push_back(path);
  }

  // Outside of the root, `prod/db.tfvars` is for the root `db`.
  bool is_for_this_root(const std::string& path, const std::string& own, const std::string& name, bool is_backend) {
    if (own != name && own != last_name(root_.canonical) && !is_common_name(own)) return false;
    const bool fits_names = !has_names_ || named_.contains(name);
    return is_backend ? takes_backend_ && fits_names
                      : (fits_names || is_common_name(name)) && sets_any(path, declared_);
  }

  bool sets_any(const std::string& path, const NameSet& names) {
    return std::ranges::any_of(contents(path).assigned, [&](const std::string& name) { return names.contains(name); });
  }

  const FileContents& contents(const std::string& path) {
    const auto [at, is_new] = contents_.try_emplace(path);
    if (is_new) at->second = scan_file_contents(load::join_path(root_.canonical, path));
    return at->second;
  }

  std::vector<load::DirectoryEntry> entries_of(const std::string& directory) const {
    std::error_code ignored;
    std::vector<load::DirectoryEntry> entries =
        load::directory_entries(load::join_path(root_.canonical, directory), ignored);
    std::ranges::sort(entries, {}, &load::DirectoryEntry::name);
    return entries;
  }

  const driver::Compilation& c_;
  const load::Module& root_;
  const bool lacks_place_;
  NameSet declared_;
  NameSet required_;  // without secrets, and without those that automatic files set
  NameSet in_private_files_;
  std::map<std::string, FileContents> contents_;
  driver::RootEnvironment common_;
  std::map<std::string, driver::RootEnvironment> named_;
  bool has_names_ = false;  // nearer files have given them
  bool takes_backend_ = false;
  Discovery out_;
};

}  // namespace

bool is_shared_file(const std::string& root, std::string_view path) {
  return path.starts_with("../") && without_generic_words(std::string(last_name(path))) != last_name(root);
}

Discovery discover_files(const driver::Compilation& compilation) { return Discoverer(compilation).run(); }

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
  if (root.variables.empty()) return {};
  const std::string top = driver::work_tree_top(root.canonical);
  std::vector<std::string> units;
  if (load::file_kind(root.canonical + "/terragrunt.hcl") == load::FileKind::Regular)
    units = {root.canonical};
  else if (!top.empty() && (!root.backend || root.backend->config.attributes.empty()))
    units = units_of_module(root.canonical, top);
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
