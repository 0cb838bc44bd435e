// The files of a compilation as an edit needs them: with their syntax, which the compilation may have released, and
// with the files of the same module that it has not read.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/index/module.h"

namespace pravo::edit {

// What can refer to the declarations of a file. The index covers `editable`.
struct ModuleSyntax : tfindex::Module {
  std::vector<FileId> editable;     // `.tf` files, except override files
  std::vector<std::string> others;  // the texts of JSON, override, `.tofu` and test files

  // Whether one of `others` has both words.
  bool is_named_elsewhere(std::string_view first, std::string_view second) const;
};

class ParsedFiles {
 public:
  // `prefix` leads from the working directory to the names in `sources`.
  ParsedFiles(const SourceManager& sources, std::string prefix) : sources_(sources), prefix_(std::move(prefix)) {}

  const SourceManager& sources() const { return sources_; }

  // The top-level block that a range starts in. Null unless it is in an editable file without syntax errors.
  const tfindex::Item* block_at(SourceRange range);

  // Only the second parses the files of the module and indexes them.
  const ModuleSyntax& unindexed_module_of(FileId file) { return list_module(file); }
  const ModuleSyntax& module_of(FileId file);

 private:
  const std::shared_ptr<const tfindex::Document>& document(FileId file);
  ModuleSyntax& list_module(FileId file);

  const SourceManager& sources_;
  std::string prefix_;
  std::map<FileId, std::shared_ptr<const tfindex::Document>> documents_;
  std::map<std::string, ModuleSyntax, std::less<>> modules_;  // by directory
};

// Whether `word` occurs in `text` other than as a part of a longer identifier.
bool has_word(std::string_view text, std::string_view word);

}  // namespace pravo::edit
