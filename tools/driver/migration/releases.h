// Makes sure that a migrated configuration runs with releases of Terraform and its providers that have what it uses.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/base/version.h"
#include "ir/program/program.h"
#include "tools/driver/migration/draft.h"

namespace pravo::driver {

struct Compilation;

void need_release(MigrationDraft& draft, const std::string& provider, ReleaseNeed need);

class ReleasePlanner {
 public:
  ReleasePlanner(const Compilation& compilation, edit::ParsedFiles& files, const std::set<FileId>& on_disk)
      : compilation_(compilation), files_(files), on_disk_(on_disk) {}

  // Follows the lock file or, without one, the newest release that the constraints allow. If that release is too old,
  // raises the constraints within its major version, or adds an obstacle.
  void meet_needs(MigrationDraft& draft);

 private:
  struct Requirement {
    ModuleId module;
    SourceRange range;  // in the argument that states it
    std::vector<VersionConstraint> constraints;
  };
  struct Selection {
    std::vector<Requirement> requirements;
    Version release;
    bool locked = false;
  };

  const Selection& provider_selection(const std::string& address);
  void meet_provider(MigrationDraft& draft, const std::string& address, const ReleaseNeed& need);
  void meet_language(MigrationDraft& draft);
  // False if the requirement cannot be edited.
  bool rewrite(MigrationDraft& draft, const Requirement& requirement, const std::string& text);

  const Compilation& compilation_;
  edit::ParsedFiles& files_;
  const std::set<FileId>& on_disk_;  // the others are generated
  std::map<std::string, Selection> providers_;
  std::optional<Selection> language_;
};

}  // namespace pravo::driver
