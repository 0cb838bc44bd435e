// The literals that are credentials with little doubt. likely_secrets.h has those that only might be.
#pragma once

#include <string>
#include <vector>

#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::query {

struct HardCodedSecret {
  SourceRange range;
  std::string what;  // as the subject of a sentence; no part of the secret
};

// Those that overlap `within`, in a configuration file or a variable file.
std::vector<HardCodedSecret> find_hard_coded_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree,
                                                     SourceRange within);

void report_hard_coded_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags);

}  // namespace pravo::query
