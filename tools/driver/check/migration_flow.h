// Follows references in the syntax, across modules, for the migration of `secret-in-state`. The IR is too fine for
// that: it knows that the length of a secret is no secret, whereas Terraform marks all that refers to one.
#pragma once

#include <string>
#include <vector>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/program/program.h"

namespace pravo::driver {

struct ModuleCaller {
  ModuleId module;
  const ModuleCallInfo* call;
};

// The modules of a program, with their syntax and their callers.
class ProgramSyntax {
 public:
  ProgramSyntax(const Program& program, edit::ParsedFiles& files);

  const Program& program() const { return program_; }
  // Of the module that has this range.
  const edit::ModuleSyntax& at(SourceRange range) { return files_.module_of(range.file); }
  const tfindex::Item* block_at(SourceRange range) { return files_.block_at(range); }
  const std::vector<ModuleCaller>& callers(ModuleId module) const { return callers_[module.index]; }

 private:
  const Program& program_;
  edit::ParsedFiles& files_;
  std::vector<std::vector<ModuleCaller>> callers_;
};

// A resource, a data source, a variable or an output that a migration makes ephemeral.
struct EphemeralBlock {
  ModuleId module;
  SourceRange header;
};

// Why Terraform would reject a use of these blocks once they are ephemeral; empty if it accepts all. `accepted` has a
// range in each argument that will take an ephemeral value.
std::string rejected_ephemeral_use(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks,
                                   const std::vector<SourceRange>& accepted);

// Something that an argument depends on, other than literals and these blocks, in words; empty if there is nothing.
std::string other_input(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks, ModuleId module,
                        const tfindex::Item& argument);

// Whether an argument can be null because of a `null`, an optional attribute or a function in its module.
bool may_be_null(const tfindex::Module& module, const tfindex::Item& argument);

}  // namespace pravo::driver
