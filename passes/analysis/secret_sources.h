// Which inputs of a program are taken for secrets. Hover, findings and plans all mark their values by this.
#pragma once

#include <map>
#include <set>
#include <string>

#include "passes/analysis/secret_uses.h"

namespace pravo::passes {

// Corrections by the user. Each is the name of a variable, a local value, a key or a file.
struct SecretNames {
  std::set<std::string, std::less<>> secret;
  std::set<std::string, std::less<>> plain;
};

struct SecretSources {
  SecretUses uses;
  SecretNames names{};
  std::map<NameId, std::string> input_files{};  // that give the root variables their values
  // The secrets among the constants that a front end has folded, each with what may be shown of it.
  std::map<std::string, std::string, std::less<>> constants{};
  std::set<std::string, std::less<>> constant_names{};  // of the fields in which they are written
};

// False if no name, constant, file or data source can bring a secret into the program. Its inputs and the sensitive
// attributes of its resources still can.
bool may_have_secrets(const Program& program, const SecretSources& sources);

}  // namespace pravo::passes
