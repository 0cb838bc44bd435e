#include "tools/driver/repository/other_writers.h"

#include <algorithm>

#include "frontend/files/disk_cache.h"
#include "ir/base/path.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/root_states.h"

namespace pravo::repository {

namespace {

struct PossibleRoot {
  std::string directory;  // real
  std::shared_ptr<const RootStates> states;
  std::shared_ptr<const driver::RootDescription> description;
};

// Modules need not be told from roots: without a backend block, a state is in the directory itself.
std::shared_ptr<const std::vector<PossibleRoot>> possible_roots(const std::string& top, const std::string& kind) {
  static driver::Remembered<std::vector<PossibleRoot>> roots;
  return roots.get(kind + top, [&] {
    load::DiskCache disk;
    const load::ScopedDiskCache cached(&disk);
    const std::shared_ptr<const RootCandidates> found = directories_of_repository(top);
    std::set<std::string> skipped = shared_file_directories(found->linking);
    std::vector<PossibleRoot> out;
    for (const std::string& written : found->directories) {
      const std::string directory = disk.resolve(written).real;
      if (!skipped.insert(directory).second) continue;
      const BackendSettings settings = backend_of(directory)->settings;
      if (settings.type != kind && (settings.type == "local" || settings.state(Shape::text("default")).backend != kind))
        continue;
      if (auto description = driver::description_of(directory);
          !description->is_excluded && !description->has_diagnostics)
        out.push_back({directory, states_of(directory, ""), std::move(description)});
    }
    return out;
  });
}

class WriterSearch {
 public:
  WriterSearch(const OwnState& own, bool only_declared) : own_(own), only_declared_(only_declared) {}

  void visit(PossibleRoot root) {
    if (!root.description->patterns.empty()) {
      root.states = states_of(root.directory, own_.environment);
      root.description = driver::description_of(root.directory, own_.environment);
    }
    for (const size_t i : root.states->writers.namesakes_of(own_.name))
      judge(root.states->writers[i], Found::Declared, root.directory, root.description->environments[i].name);
    if (!root.description->has_names()) visit_unnamed(root);
  }

  const std::optional<OtherWriter>& strongest() const { return strongest_; }

 private:
  using Found = OtherWriter::Evidence;

  // Its users select the workspace. If one root is a copy of the other, they use the same names in both.
  void visit_unnamed(const PossibleRoot& root) {
    const std::vector<driver::RootEnvironment>& declared = root.description->environments;
    const Found evidence = declared.empty() || !own_.environment.empty() ? Found::Undeclared : Found::Declared;
    if (only_declared_ && evidence != Found::Declared) return;
    driver::RootEnvironment settings = declared.empty() ? driver::RootEnvironment() : declared.front();
    RootBackend backend = root.states->backend;
    backend.workspace_tag.clear();
    const auto written_in = [&](const std::string& workspace) {
      settings.workspace = workspace;
      return backend.written_in(settings);
    };
    if (declared.empty()) judge(written_in("default"), evidence, root.directory, "");
    if (own_.workspace == "default") return;
    const std::string selected = driver::current_workspace({{}, root.directory});
    const bool has_other = selected != "default" && selected != own_.workspace;
    judge(written_in(own_.workspace), has_other ? Found::OtherWorkspace : evidence, root.directory, "");
  }

  void judge(const StateAddress& written, Found evidence, const std::string& directory,
             const std::string& environment) {
    if (compare_states(own_.name, written.usual) != Sameness::Same) {
      // A default key is no sign of a copy.
      const auto is_namesake = [&](const StateName& state) { return are_namesakes(own_.name, state); };
      if (std::ranges::none_of(written.narrowest(), is_namesake) || !overlap(own_.name.server, written.usual.server))
        return;
      evidence = evidence == Found::Declared && environment == own_.environment ? Found::SameEnvironment
                                                                                : Found::UnknownServer;
    }
    if (only_declared_ && evidence != Found::Declared) return;
    if (!strongest_ || evidence > strongest_->evidence)
      strongest_ = {evidence, driver::with_environment(relative_path(own_.directory, directory), environment)};
  }

  const OwnState& own_;
  const bool only_declared_;
  std::optional<OtherWriter> strongest_;
};

}  // namespace

std::optional<OtherWriter> find_other_writer(const OwnState& own, bool only_declared) {
  std::string top = driver::work_tree_top(own.directory);
  if (top.empty()) top = driver::description_of(own.directory)->top;
  // Terragrunt runs a copy of the module, and the original is no second root.
  if (top.empty() || !is_exact(own.name.container + own.name.key) ||
      own.directory.find("/.terragrunt-cache/") != std::string::npos)
    return std::nullopt;
  WriterSearch search(own, only_declared);
  // The neighbours of a root that Git ignores count too, since the user runs such roots.
  for (const std::string& start : {top, path_dirname(own.directory)}) {
    const std::shared_ptr<const std::vector<PossibleRoot>> roots = possible_roots(start, own.name.backend);
    for (const PossibleRoot& root : *roots)
      if (root.directory != own.directory) search.visit(root);
    if (own.directory == top || std::ranges::count(*roots, own.directory, &PossibleRoot::directory) > 0) break;
  }
  return search.strongest();
}

}  // namespace pravo::repository
