// The values of one expression in all environments and instances, as a hover and a hint show them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ir/program/language_traits.h"
#include "ir/value/value.h"

namespace pravo::driver::editor {

// For each environment.
inline constexpr size_t kMostValues = 50;

struct ValueRow {
  std::string environment;  // empty if there is only one
  std::string instance;     // may be empty
  Value value{};            // with marks on all that may be a secret
  std::string absence{};    // why there is no value, if so
  std::set<std::string> awaited{};
  std::vector<std::string> origins{};  // `FILE:LINE`
};

struct ValueTable {
  std::vector<ValueRow> rows;
  bool is_complete = true;
  bool is_guessed = false;               // an environment is not declared
  std::set<std::string> linked_roots{};  // whose outputs were evaluated
};

std::string values_markdown(const ValueTable& table, ValueSyntax syntax);
// Of numbers of instances: `dev 1, prod 3`. Empty if none is known.
std::string counts_label(const ValueTable& table);

}  // namespace pravo::driver::editor
