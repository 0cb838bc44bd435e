// Follows references in the syntax, across modules, for the migration of `secret-in-state`. The IR is too fine for
// that: it knows that the length of a secret is no secret, whereas Terraform marks all that refers to one.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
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
  // Invalid if the called module is not installed.
  ModuleId target_of(ModuleId module, std::string_view call) const;
  // Of the header of a variable or an output.
  ModuleId declaring_module(SourceRange header) const;
  // Whether the module may have several instances.
  bool is_repeated(ModuleId module) const;
  // Whether the module, or one that it calls, has a data source or is not installed.
  bool may_read_data(ModuleId module) const;

 private:
  const Program& program_;
  edit::ParsedFiles& files_;
  std::vector<std::vector<ModuleCaller>> callers_;
  std::map<std::pair<ModuleId, std::string_view>, ModuleId> targets_;
  std::map<std::pair<FileId, uint32_t>, ModuleId> declaring_;
};

// A resource, a data source, a variable or an output that a migration makes ephemeral.
struct EphemeralBlock {
  ModuleId module;
  SourceRange header;
};

// Why Terraform would reject uses of these blocks once they are ephemeral. `accepted` has a range in each argument that
// will take an ephemeral value, or is known to refuse it.
std::vector<std::string> rejected_ephemeral_uses(ProgramSyntax& modules, const std::vector<EphemeralBlock>& blocks,
                                                 std::vector<SourceRange> accepted);

// Whether a part of an argument's value can be null, or hold a null, because of a `null`, an optional attribute or a
// function, in any call of its module.
bool may_be_null(ProgramSyntax& modules, ModuleId module, const tfindex::Item& argument, hcl::NodeId expression);

}  // namespace pravo::driver
