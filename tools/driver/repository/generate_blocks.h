// The files that the `generate` blocks of a Terragrunt file write.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/repository/syntax_shapes.h"

namespace pravo::repository {

struct GeneratedFile {
  std::string path;  // a pattern, like the text
  std::string text;
  bool yields = false;  // to a file that exists
  // The header of its block.
  std::string origin;
  uint32_t begin = 0;
  uint32_t end = 0;
};

// The text of a generated configuration file, with unknown values in place of its holes.
struct ApproximateText {
  std::string text;
  bool may_hide_declarations = false;
};
ApproximateText approximate_text(const GeneratedFile& file);

struct TerragruntSyntax {
  const SourceManager& sources;
  const hcl::SyntaxTree& tree;
  SyntaxShapes& shapes;
  const std::map<std::string_view, hcl::NodeId>& locals;
  std::vector<std::string> directories;  // where a relative path may start
};

// A block replaces the entry of its label, and a disabled one removes it.
void read_generate_blocks(const TerragruntSyntax& file, std::map<std::string, GeneratedFile>& by_label);

}  // namespace pravo::repository
