#include "tools/driver/repository/other_writers.h"

#include <algorithm>

#include "ir/base/path.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/real_paths.h"
#include "tools/driver/repository/root_states.h"

namespace pravo::repository {

namespace {

struct PossibleRoot {
  std::string directory;  // real
  std::shared_ptr<const RootBackend> backend;
  std::shared_ptr<const driver::RootDescription> description;
};

// Modules need not be told from roots: without a backend block, a state is in the directory itself.
std::shared_ptr<const std::vector<PossibleRoot>> possible_roots(const std::string& top, const std::string& kind) {
  static driver::Remembered<std::vector<PossibleRoot>> roots;
  return roots.get(kind + top, [&] {
    const std::shared_ptr<const RootCandidates> found = directories_of_repository(top);
    std::set<std::string> skipped = shared_file_directories(found->linking);
    std::vector<PossibleRoot> out;
    for (const std::string& written : found->directories) {
      const std::string directory = driver::resolve_links(written);
      if (!skipped.insert(directory).second) continue;
      std::shared_ptr<const RootBackend> backend = backend_of(directory);
      if (backend->settings.state(Shape::text("default")).backend != kind) continue;
      if (auto description = driver::description_of(directory);
          !description->is_excluded && !description->has_diagnostics)
        out.push_back({directory, std::move(backend), std::move(description)});
    }
    return out;
  });
}

class WriterSearch {
 public:
  explicit WriterSearch(const OwnState& own) : own_(own) {}

  void visit(const PossibleRoot& root) {
    if (!root.description->has_names()) return visit_unnamed(root);
    const auto description = driver::description_of(root.directory, own_.environment);
    const std::vector<driver::RootEnvironment>& all = description->choices_for(own_.environment);
    const std::shared_ptr<const RootStates> states = states_of(root.directory, own_.environment);
    for (const size_t i : states->writers.namesakes_of(own_.name))
      judge(states->writers[i], Found::Declared, root.directory, all[i].name);
  }

  const std::optional<OtherWriter>& strongest() const { return strongest_; }

 private:
  using Found = OtherWriter::Evidence;

  // Its users select the workspace. If one root is a copy of the other, they use the same names in both.
  void visit_unnamed(const PossibleRoot& root) {
    const std::vector<driver::RootEnvironment>& declared = root.description->environments;
    driver::RootEnvironment settings = declared.empty() ? driver::RootEnvironment() : declared.front();
    RootBackend backend = *root.backend;
    backend.workspace_tag.clear();
    const auto written_in = [&](const std::string& workspace) {
      settings.workspace = workspace;
      return backend.written_in(settings);
    };
    const Found evidence = declared.empty() ? Found::Undeclared : Found::Declared;
    judge(written_in("default"), evidence, root.directory, "");
    if (own_.workspace == "default") return;
    const std::string selected = driver::current_workspace({{}, root.directory});
    if (selected != "default" && selected != own_.workspace)
      return judge(written_in(own_.workspace), Found::OtherWorkspace, root.directory, "");
    judge(written_in(own_.workspace), own_.environment.empty() ? evidence : Found::Undeclared, root.directory, "");
  }

  void judge(const StateAddress& written, Found evidence, const std::string& directory,
             const std::string& environment) {
    if (compare_states(own_.name, written.usual) != Sameness::Same) {
      // A default key is no sign of a copy.
      if (!are_namesakes(own_.name, *written.narrowest().begin()) || !overlap(own_.name.server, written.usual.server))
        return;
      evidence = Found::UnknownServer;
    }
    if (!strongest_ || evidence > strongest_->evidence)
      strongest_ = {evidence, driver::with_environment(relative_path(own_.directory, directory), environment)};
  }

  const OwnState& own_;
  std::optional<OtherWriter> strongest_;
};

}  // namespace

std::optional<OtherWriter> find_other_writer(const OwnState& own) {
  std::string top = driver::work_tree_top(own.directory);
  if (top.empty()) top = driver::description_of(own.directory)->top;
  // Terragrunt runs a copy of the module, and the original is no second root.
  if (top.empty() || !is_exact(own.name.container + own.name.key) ||
      own.directory.find("/.terragrunt-cache/") != std::string::npos)
    return std::nullopt;
  WriterSearch search(own);
  const std::shared_ptr<const std::vector<PossibleRoot>> roots = possible_roots(top, own.name.backend);
  for (const PossibleRoot& root : *roots)
    if (root.directory != own.directory) search.visit(root);
  return search.strongest();
}

}  // namespace pravo::repository
