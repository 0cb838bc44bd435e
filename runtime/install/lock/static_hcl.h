// Files whose every value is written out: the CLI configuration (HCL 1, where names may be quoted) and the lock file
// (HCL 2, of which it uses nothing else). JSON files give the same tree.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/source.h"

namespace pravo::install {

struct StaticItem;

struct StaticValue {
  enum class Kind : uint8_t { Null, Bool, Number, String, List, Object } kind = Kind::Null;
  std::string text;                   // of a string; of a number or bool as written
  std::vector<StaticValue> elements;  // of a list
  std::vector<StaticItem> items;      // of an object, in the order of the file
  SourceRange range;

  bool is(Kind k) const { return kind == k; }
  // The first item of that name, or null.
  const StaticItem* find(std::string_view name) const;
};

// `name = value`, or `name "label" { ... }`, whose value is an object.
struct StaticItem {
  std::string name;
  SourceRange name_range;
  std::vector<std::pair<std::string, SourceRange>> labels;
  StaticValue value;
};

// The file as one object. Faults are reported; then the object holds what came before the first. In JSON there
// are no labels: a level of names stands in their place.
StaticValue read_static_hcl(const SourceManager& sources, FileId file, Diagnostics& diags);

}  // namespace pravo::install
