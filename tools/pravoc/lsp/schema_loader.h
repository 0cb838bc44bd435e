// Gets the editor exact schemas after another program's `init`, or tells the user once how to get them.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace pravo::lsp {

class SchemaLoader {
 public:
  struct Step {
    std::string changed_path;  // to report to the workspace; empty if no schema is new
    std::string advice;        // for the user; may be empty
  };

  // Without this, no program is started.
  void allow_programs() { may_start_ = true; }
  // WorkspaceAnalysis::uninstalled.
  void set_roots(std::map<std::string, std::vector<std::string>> roots) { roots_ = std::move(roots); }
  void changed_on_disk(const std::string& path);
  // Attends to one root, which may take seconds. Nothing if none is left.
  std::optional<Step> step();

 private:
  std::string advice_for(const std::vector<std::string>& uninstalled) const;

  std::map<std::string, std::vector<std::string>> roots_;
  std::map<std::string, std::string> done_;  // installed_entries() of each root at its last attempt
  bool may_start_ = false;
  bool has_advised_ = false;
  bool has_failed_ = false;
};

}  // namespace pravo::lsp
