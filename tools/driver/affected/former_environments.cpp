#include "tools/driver/affected/former_environments.h"

#include <algorithm>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/preflight_settings.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::affected {

namespace {

// All that a root takes from the files above it.
struct Declaration {
  explicit Declaration(const std::string& directory)
      : root(*driver::description_of(directory)), dialect(driver::directory_dialect(directory, {})) {}

  bool agrees_on(const driver::RootEnvironment& environment, const Declaration& now) const {
    const auto options = [](const driver::RootEnvironment& one) {
      return std::tie(one.name, one.var_files, one.backend_files, one.backend_values, one.tags, one.variables,
                      one.workspace);
    };
    return dialect == now.dialect && root.is_excluded == now.root.is_excluded &&
           std::ranges::any_of(root.environments,
                               [&](const auto& one) { return options(one) == options(environment); });
  }

  driver::RootDescription root;
  Dialect dialect;
};

// A former pattern may match it all the same.
bool is_new_root(const std::string& directory, const Repository& repository) {
  const std::string start = directory + '/';
  for (auto at = repository.files.lower_bound(start); at != repository.files.end() && at->starts_with(start); ++at)
    if (const auto change = repository.changes.find(*at);
        change == repository.changes.end() || !change->second.old_blob.empty())
      return false;
  return true;
}

// The working tree with the former texts of some files.
class FormerFiles {
 public:
  explicit FormerFiles(const Repository& repository) : repository_(repository) {}

  // False if the file has not changed.
  bool restore(const std::string& path) {
    const auto change = repository_.changes.find(path);
    if (change == repository_.changes.end()) return false;
    if (auto& text = texts_[path]; text == nullptr)
      text = std::make_shared<const std::string>(
          change->second.old_blob.empty() ? "" : read_old_texts(repository_, {path})[path]);
    return true;
  }

  template <class Read>
  auto read(const Read& read_files) const {
    driver::DocumentFileSystem files(texts_);
    const load::ScopedFileSystem scope(&files);
    return read_files();
  }

 private:
  const Repository& repository_;
  driver::DocumentTexts texts_;
};

}  // namespace

std::vector<Survey> compare_with_former_environments(std::vector<Survey>& surveys, const Repository& repository) {
  FormerFiles former(repository);
  bool has_new_settings = false;
  for (const auto& [path, change] : repository.changes)
    has_new_settings |= repository::last_name(path) == settings::kSettingsFileName && former.restore(path);
  std::map<std::string, std::vector<Survey*>> by_directory;
  for (Survey& survey : surveys)
    if (!survey.facts.is_library && !repository.changes.empty() && (has_new_settings || survey.environment))
      by_directory[survey.directory].push_back(&survey);
  std::vector<Survey> out;
  for (const auto& entry : by_directory) {
    const std::string& directory = entry.first;
    const Declaration now(directory);
    const Declaration then = former.read([&] { return Declaration(directory); });
    for (Survey* survey : entry.second)
      if (survey->environment && then.agrees_on(*survey->environment, now))
        survey->inputs.erase({Input::Kind::Guess, load::join_path(now.root.top, settings::kSettingsFileName), ""});
    bool may_have_moved = false;
    for (const driver::RootEnvironment& environment : then.root.environments) {
      may_have_moved |= !now.agrees_on(environment, then);
      for (const std::string& path : environment.backend_files)
        may_have_moved |= former.restore(load::join_path(directory, path));
    }
    if (!may_have_moved || then.root.is_excluded || is_new_root(directory, repository)) continue;
    for (Survey& old : former.read([&] { return survey_directory(directory, repository, ""); }))
      if (std::ranges::none_of(surveys,
                               [&](const Survey& one) { return one.written.narrowest() == old.written.narrowest(); }))
        out.push_back(std::move(old));
  }
  return out;
}

}  // namespace pravo::affected
