// Finds one string or number in the text of a larger literal, of which the program only has the whole range.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "frontend/cue/syntax/lexer.h"
#include "frontend/hcl/syntax.h"
#include "runtime/partial/written_place.h"

namespace pravo::driver {

class LiteralFinder {
 public:
  explicit LiteralFinder(const SourceManager& sources) : sources_(sources) {}

  // Invalid unless the place spells the value out, without escapes.
  SourceRange find(const runtime::WrittenPlace& place, const Value& value);

 private:
  struct Occurrence {
    SourceRange range;
    std::vector<std::string> keys;
  };
  struct Search {
    SourceRange within;
    std::string spelling;
    std::vector<std::string> keys{};  // on the way to the current node
    std::vector<Occurrence> found{};
  };

  SourceRange only_spelling(Search& search);
  void search_tokens(Search& search);
  void search_file(Search& search, bool in_whole_block);
  void search_node(Search& search, const hcl::SyntaxTree& tree, hcl::NodeId node) const;

  const SourceManager& sources_;
  std::map<FileId, hcl::SyntaxTree> trees_;
  std::map<FileId, std::vector<cue::Token>> tokens_;
};

}  // namespace pravo::driver
