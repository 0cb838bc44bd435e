// The fix of `unused-local`.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::edit {

class UnusedLocals {
 public:
  explicit UnusedLocals(ParsedFiles& files) : files_(files) {}

  // Removes the local with this name, and its block if nothing else is in it. Or says why that is not safe.
  std::optional<FixEdit> removal(SourceRange name, std::string& obstacle);

 private:
  bool is_mentioned(FileId file, std::string_view name);

  ParsedFiles& files_;
  std::map<const ModuleSyntax*, std::set<std::string_view>> references_;
};

}  // namespace pravo::edit
