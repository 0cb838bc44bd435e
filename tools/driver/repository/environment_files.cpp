#include "tools/driver/repository/environment_files.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <re2/re2.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/path.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/libraries.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/root_states.h"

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

bool is_variable_file(std::string_view path) { return load::without_json_suffix(path).ends_with(".tfvars"); }

bool is_source_entry(const load::DirectoryEntry& entry) {
  return load::is_configuration_name(entry.name) || entry.name == load::kUnitFile;
}

class EnvironmentFileSearch {
 public:
  explicit EnvironmentFileSearch(const driver::Compilation& c)
      : c_(c),
        root_(c.terraform().root()),
        lacks_place_(root_.backend && needs_shared_file(backend_of(c, root_.canonical))) {
    files_.root = root_.canonical;
    for (const load::Variable& variable : root_.variables) {
      const std::string name(c.names.text(variable.name.id));
      files_.declared.insert(name);
      if (!variable.default_value && !variable.sensitive && !variable.ephemeral) files_.required.insert(name);
    }
  }

  EnvironmentFiles run() && {
    search(".", "", 0);
    const std::string top = driver::work_tree_top(root_.canonical);
    if (top.empty() || top == root_.canonical) return std::move(files_);
    search_above(top);
    if (files_.named.empty() && files_.common.var_files.empty() && !files_.required.empty() && !looks_like_library(c_))
      list_neighbours();
    return std::move(files_);
  }

 private:
  // Variable files below the second level belong to no layout, and are only listed.
  static constexpr int kLayoutDepth = 2;
  static constexpr int kSearchDepth = 4;

  void search_above(const std::string& top) {
    constexpr int kMostLevels = 3;
    static const RE2 kShared("backends|config|env|environments|envs|tfvars|variables|vars");
    if ((!root_.backend && files_.named.empty()) || (files_.declared.empty() && !lacks_place_)) return;
    std::string above = root_.canonical;
    for (int level = 0; level < kMostLevels && above != top; ++level) {
      above = parent_of(above);
      has_names_ = !files_.named.empty();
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
            is_variable_file(path) && files_.sets_any(path, files_.required) &&
            std::ranges::count(files_.unassigned, path) == 0)
          files_.unassigned.push_back(path);
    }
  }

  bool lacks_files() const {
    return files_.named.empty() || (lacks_place_ && std::ranges::none_of(files_.named, [](const auto& entry) {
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
    static const RE2 kHiddenLayout(R"(\.(environments?|envs|tfvars|vars))");
    const std::vector<load::DirectoryEntry> entries = entries_of(directory);
    // A directory that several roots share may also hold their declarations.
    if (depth > (directory.starts_with("..") ? 1 : 0) && std::ranges::any_of(entries, is_source_entry)) return;
    for (const load::DirectoryEntry& entry : entries) {
      if (entry.kind != load::FileKind::Directory) {
        if (!is_source_entry(entry) && !entry.name.starts_with('.'))
          add_file(load::join_path(directory, entry.name), name, depth);
      } else if (depth == 1 || (depth < kSearchDepth &&
                                (!RE2::FullMatch(entry.name, kSkipped) || RE2::FullMatch(entry.name, kHiddenLayout)))) {
        search(load::join_path(directory, entry.name), distinctive_name(entry.name), depth + 1);
      }
    }
  }

  bool is_backend_file(const std::string& path) {
    static const NameSet kPlaces = {"address", "bucket", "conn_str", "key", "path", "prefix", "storage_account_name"};
    if (has_name_of_backend_file(path)) return true;
    // As `dev.hcl` beside `dev.tfvars`.
    llvm::StringRef stem(path);
    return root_.backend && stem.consume_back(".hcl") &&
           load::file_kind(load::join_path(root_.canonical, stem.str() + ".tfvars")) == load::FileKind::Regular &&
           files_.sets_any(path, kPlaces);
  }

  void add_file(const std::string& path, const std::string& of_directory, int depth) {
    static const RE2 kAutomatic(R"((terraform|[^/]*\.auto)\.tfvars(\.json)?)");
    static const RE2 kPrivate(".*(credential|secret|sensitive).*|(.*[._-])?(enc|encrypted|sops)");
    const bool is_backend = is_backend_file(path);
    if (is_backend ? !root_.backend : !is_variable_file(path)) return;
    if (!is_backend && RE2::FullMatch(path, kAutomatic)) {
      std::erase_if(files_.required,
                    [&](const std::string& name) { return files_.contents(path).assigned.contains(name); });
      return;
    }
    const std::string own = distinctive_name(std::string(last_name(path)));
    const std::string name = !of_directory.empty() && (depth == 2 || own.empty()) ? of_directory : own;
    const bool is_outside = path.starts_with("../");
    const bool is_private = RE2::FullMatch(own, kPrivate);
    const bool is_unread = is_private || depth > kLayoutDepth || is_sample_file(path) ||
                           (!name.empty() && !driver::is_workspace_name(name));
    if (is_unread) {
      if (!is_backend && (!is_outside || files_.sets_any(path, files_.declared) || files_.contents(path).hides_names))
        files_.unassigned.push_back(path);
      return;
    }
    if (is_outside && !is_for_this_root(path, own, name, is_backend)) return;
    driver::RootEnvironment& environment = is_common_name(name) ? files_.common : files_.named[name];
    (is_backend ? environment.backend_files : environment.var_files).push_back(path);
  }

  // Outside of the root, `prod/db.tfvars` is for the root `db`.
  bool is_for_this_root(const std::string& path, const std::string& own, const std::string& name, bool is_backend) {
    if (own != name && own != last_name(root_.canonical) && !is_common_name(own)) return false;
    const bool fits_names = !has_names_ || files_.named.contains(name);
    return is_backend ? takes_backend_ && fits_names
                      : (fits_names || is_common_name(name)) && files_.sets_any(path, files_.declared);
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
  bool has_names_ = false;  // nearer files have given them
  bool takes_backend_ = false;
  EnvironmentFiles files_;
};

}  // namespace

const FileContents& EnvironmentFiles::contents(const std::string& path) {
  const auto [at, is_new] = scanned.try_emplace(path);
  if (is_new) at->second = scan_file_contents(load::join_path(root, path));
  return at->second;
}

bool EnvironmentFiles::sets_any(const std::string& path, const NameSet& names) {
  return std::ranges::any_of(contents(path).assigned, [&](const std::string& name) { return names.contains(name); });
}

bool EnvironmentFiles::sets(const driver::RootEnvironment& environment, const std::string& name) {
  return std::ranges::any_of(environment.var_files,
                             [&](const std::string& path) { return contents(path).assigned.contains(name); });
}

EnvironmentFiles find_environment_files(const driver::Compilation& compilation) {
  return EnvironmentFileSearch(compilation).run();
}

std::string distinctive_part(std::string_view path) { return without_generic_words(std::string(last_name(path))); }

bool is_common_name(const std::string& name) {
  static const RE2 kCommon("|account|all|base|common|defaults?|globals?");
  return RE2::FullMatch(name, kCommon);
}

bool has_name_of_backend_file(std::string_view path) {
  static const RE2 kBackend(R"(.*\.(tf)?backend|(.*[/._-])?backends?([/._-].*)?\.(cfg|conf|config|hcl|tfvars))");
  return RE2::FullMatch(std::string(path), kBackend);
}

bool is_sample_file(std::string_view path) {
  static const RE2 kSample("example|sample|template");
  return RE2::PartialMatch(distinctive_part(path), kSample);
}

}  // namespace pravo::repository
