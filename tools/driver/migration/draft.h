// A migration of `secret-in-state` while it is planned.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/SetVector.h>

#include "frontend/terraform/edit/layout.h"
#include "frontend/terraform/index/document.h"
#include "tools/driver/migration/table.h"

namespace pravo::driver {

// Each once, in the order in which they were found.
using Sentences = llvm::SetVector<std::string, std::vector<std::string>, std::set<std::string>>;

struct ReleaseNeed {
  std::string feature;  // "`password_wo`"
  WorkingReleases releases;
};

struct MigrationDraft {
  std::vector<FixEdit> edits;
  Sentences obstacles;
  Sentences caveats;
  std::map<std::string, ReleaseNeed> needs;  // the highest for each provider address
  bool explains = true;                      // false: nobody reads the obstacles, so the first one decides

  bool is_abandoned() const { return !explains && !obstacles.empty(); }

  template <class... Args>
  void refuse(fmt::format_string<Args...> format, Args&&... args) {
    obstacles.insert(fmt::format(format, std::forward<Args>(args)...));
  }
  void refuse_file(std::string_view name) {
    refuse("{} is in an installed module, or may be named in a JSON, override, `.tofu` or test file", name);
  }

  void replace(SourceRange range, std::string text) { edits.push_back({range, std::move(text), ""}); }
  // Of the name of an item (0), or of a label with its quotes.
  void replace_word(const tfindex::Item& item, uint32_t position, std::string text) {
    const hcl::SyntaxTree& tree = item.document->tree;
    replace(tree.range(tree.child(item.node, position)), std::move(text));
  }
  void insert(const tfindex::Item& after, std::string_view code) {
    const tfindex::Document& file = *after.document;
    for (FixEdit& edit : edit::insert_argument(file.sources, file.tree, after.parent->node, after.node, code))
      edits.push_back(std::move(edit));
  }
};

}  // namespace pravo::driver
