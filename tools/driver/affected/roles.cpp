#include "tools/driver/affected/roles.h"

namespace pravo::affected {

std::map<std::string, Role> find_roles(const std::vector<Survey>& surveys, const Selection& selection) {
  std::map<std::string, const Survey*> by_directory;
  std::map<std::string, repository::RoleFacts> facts;
  for (const Survey& survey : surveys) {
    by_directory.emplace(survey.directory, &survey);
    facts.emplace(survey.directory, survey.facts);
  }
  for (const Survey& user : surveys) {
    const auto counts = [&](const std::string& directory) {
      return facts.contains(directory) && directory != user.directory &&
             (!selection.candidates.at(user.directory).hidden || selection.candidates.at(directory).hidden);
    };
    for (const std::string& directory : user.wrapped)
      if (counts(directory)) facts[directory].is_wrapped = true;
    // Directories that call each other all remain roots.
    for (const std::string& directory : user.modules)
      if (counts(directory) && !by_directory.at(directory)->modules.contains(user.directory))
        facts[directory].is_called = true;
  }
  for (const auto& [directory, candidate] : selection.candidates) facts[directory].is_named = candidate.named;
  std::map<std::string, Role> out;
  for (const auto& [directory, known] : facts) out.emplace(directory, repository::role_of(known));
  return out;
}

}  // namespace pravo::affected
