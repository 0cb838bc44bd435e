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

class Discoverer {
 public:
  explicit Discoverer(const driver::Compilation& c)
      : c_(c),
        root_(c.terraform().root()),
        lacks_place_(root_.backend && needs_shared_file(backend_of(c, root_.canonical))) {}

  Discovery run() {
    search(".", "", 0);
    const std::string top = driver::work_tree_top(root_.canonical);
    constexpr int kMostLevels = 3;
    std::string above = root_.canonical;
    for (int level = 0; level < kMostLevels && lacks_files() && root_.backend && !top.empty() && above != top;
         ++level) {
      above = parent_of(above);
      has_names_ = !named_.empty();
      for (const char* name : {"backends", "config", "env", "environments", "envs", "tfvars", "variables", "vars"})
        if (const std::string place = load::join_path(above, name); !is_within(root_.canonical, place))
          search(relative_path(root_.canonical, place), "", 1);
    }
    for (auto& [name, found] : named_) {
      found.name = name;
      found.var_files.insert(found.var_files.begin(), common_.var_files.begin(), common_.var_files.end());
      found.backend_files.insert(found.backend_files.begin(), common_.backend_files.begin(),
                                 common_.backend_files.end());
      out_.environments.push_back(std::move(found));
    }
    if (named_.empty() && (common_.sets_backend() || !common_.var_files.empty())) out_.environments.push_back(common_);
    return std::move(out_);
  }

 private:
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
    std::error_code ignored;
    std::vector<load::DirectoryEntry> entries =
        load::directory_entries(load::join_path(root_.canonical, directory), ignored);
    const auto is_source = [](const load::DirectoryEntry& entry) {
      return load::is_configuration_name(entry.name) || entry.name == "terragrunt.hcl";
    };
    // A directory that several roots share may also hold their declarations.
    if (depth > (directory.starts_with("..") ? 1 : 0) && std::ranges::any_of(entries, is_source)) return;
    std::ranges::sort(entries, {}, &load::DirectoryEntry::name);
    for (const load::DirectoryEntry& entry : entries) {
      if (entry.kind != load::FileKind::Directory) {
        if (!is_source(entry) && !entry.name.starts_with('.'))
          add_file(load::join_path(directory, entry.name), name, depth);
      } else if (depth == 1 || (depth == 0 && !RE2::FullMatch(entry.name, kSkipped))) {
        search(load::join_path(directory, entry.name), distinctive_name(entry.name), depth + 1);
      }
    }
  }

  void add_file(const std::string& path, const std::string& of_directory, int depth) {
    static const RE2 kBackend(R"(.*\.(tf)?backend|(.*[/._-])?backends?([/._-].*)?\.(cfg|conf|config|hcl|tfvars))");
    static const RE2 kAutomatic(R"((terraform|[^/]*\.auto)\.tfvars(\.json)?)");
    static const RE2 kCommon("|account|all|base|common|defaults?|globals?");
    static const RE2 kPartial(".*(example|sample|secret|template).*");
    const bool is_backend = RE2::FullMatch(path, kBackend);
    if (is_backend ? !root_.backend
                   : !load::without_json_suffix(path).ends_with(".tfvars") || RE2::FullMatch(path, kAutomatic))
      return;
    const std::string own = distinctive_name(std::string(last_name(path)));
    const std::string name = !of_directory.empty() && (depth == 2 || own.empty()) ? of_directory : own;
    const bool is_outside = path.starts_with("../");
    // Outside of the root, `prod/db.tfvars` is for the root `db`.
    if (is_outside &&
        ((own != name && own != last_name(root_.canonical) && !RE2::FullMatch(own, kCommon)) ||
         !(is_backend ? lacks_place_ && (!has_names_ || named_.contains(name)) : !has_names_ && sets_a_variable(path))))
      return;
    if (RE2::FullMatch(own, kPartial) || (!name.empty() && !driver::is_workspace_name(name))) {
      if (!is_backend && !is_outside) out_.unassigned.push_back(path);
      return;
    }
    driver::RootEnvironment& environment = RE2::FullMatch(name, kCommon) ? common_ : named_[name];
    (is_backend ? environment.backend_files : environment.var_files).push_back(path);
  }

  bool sets_a_variable(const std::string& path) const {
    static const RE2 kAssigned(R"re((?m)^(?:\s*")?([\w-]+)"?\s*[=:])re");
    const std::string file = load::join_path(root_.canonical, path);
    const std::string text = load::file_kind(file) == load::FileKind::Regular ? load::read_file(file).text : "";
    std::string name;
    for (re2::StringPiece rest(text); RE2::FindAndConsume(&rest, kAssigned, &name);)
      if (std::ranges::any_of(root_.variables,
                              [&](const load::Variable& one) { return c_.names.text(one.name.id) == name; }))
        return true;
    return false;
  }

  const driver::Compilation& c_;
  const load::Module& root_;
  const bool lacks_place_;
  driver::RootEnvironment common_;
  std::map<std::string, driver::RootEnvironment> named_;
  bool has_names_ = false;  // nearer files have given them
  Discovery out_;
};

}  // namespace

Discovery discover_environments(const driver::Compilation& compilation) { return Discoverer(compilation).run(); }

StateAddress discover_written_state(const driver::Compilation& compilation, const std::string& directory) {
  const RootBackend backend = backend_of(compilation, directory);
  StateAddress out = backend.written_in({});
  const auto is_named = [](const StateName& state) { return is_exact(state.container + state.key); };
  if (!compilation.is_terraform() || std::ranges::any_of(out.possible, is_named)) return out;
  for (const driver::RootEnvironment& guess : discover_environments(compilation).environments)
    if (guess.sets_backend()) out.guesses.merge(backend.written_in(guess).possible);
  return out;
}

}  // namespace pravo::repository
