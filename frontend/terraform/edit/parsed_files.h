// The files of a compilation as an edit needs them: with their syntax, which the compilation may have released, and
// with the files of the same module that it has not read.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/source.h"

namespace pravo::edit {

class ParsedFiles {
 public:
  // `prefix` leads from the working directory to the names in `sources`.
  ParsedFiles(const SourceManager& sources, std::string prefix) : sources_(sources), prefix_(std::move(prefix)) {}

  const SourceManager& sources() const { return sources_; }

  // Null unless it is a `.tf` file without syntax errors, and no override file.
  const hcl::SyntaxTree* tree(FileId file);

  // What can refer to the declarations of a file.
  struct ModuleFiles {
    std::vector<FileId> editable;     // `.tf` files, except override files
    std::vector<std::string> others;  // the texts of JSON, override, `.tofu` and test files
  };
  const ModuleFiles& module_of(FileId file);

 private:
  const SourceManager& sources_;
  std::string prefix_;
  std::map<FileId, hcl::SyntaxTree> trees_;
  std::map<std::string, ModuleFiles, std::less<>> modules_;  // by directory
};

// The argument or block of a body that covers an offset; invalid if there is none.
hcl::NodeId item_at(const hcl::SyntaxTree& tree, hcl::NodeId body, uint32_t offset);

// Whether `word` occurs in `text` other than as a part of a longer identifier.
bool has_word(std::string_view text, std::string_view word);

}  // namespace pravo::edit
