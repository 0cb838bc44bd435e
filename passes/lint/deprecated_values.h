// Which parts of the values of one module body come from something deprecated. Like marks, a deprecation follows the
// value; unlike marks, it ends where it is reported, and where the analysis is in doubt.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/SmallVector.h>

#include "ir/program/program.h"
#include "ir/schema/schema.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

struct DeprecatedPart {
  // Attribute names and indexes from the value to the part; an empty step is any element. No step: the value itself.
  llvm::SmallVector<std::string, 2> path;
  ModuleId module;      // the body that `address` is relative to
  std::string address;  // `module.m.old`, `aws_s3_bucket.b.acl`
  std::string_view advice;
  SourceRange declaration;               // invalid for what a provider has deprecated
  const ModuleCallInfo* call = nullptr;  // of a module's output
  // Not null: the part is an object of this schema. It is not deprecated, but its attributes and blocks may be.
  const SchemaBlock* schema = nullptr;

  bool is_own() const { return path.empty() && schema == nullptr; }
};
using DeprecatedParts = std::vector<DeprecatedPart>;

// The deprecated attributes and blocks of a part that has a schema, without those nested deeper.
DeprecatedParts deprecated_members(const DeprecatedPart& object);

class DeprecatedValues {
 public:
  // `arguments`: what callers pass, by the instruction of the variable.
  DeprecatedValues(const Program& program, const ModuleIndex& modules, ModuleId module, SchemaSource* schemas,
                   llvm::DenseMap<uint32_t, DeprecatedParts> arguments);

  // Valid until the next call.
  const DeprecatedParts& of(InstId value);

 private:
  const DeprecatedParts& known(InstId value) const;
  const DeprecatedParts& operand(InstId id, uint32_t n) const { return known(body_.operand(id, n)); }
  llvm::SmallVector<InstId, 8> inputs(InstId id) const;
  DeprecatedParts compute(InstId id) const;
  DeprecatedParts of_resource(InstId id) const;
  DeprecatedParts of_output(InstId id) const;
  DeprecatedParts of_call(InstId id) const;
  DeprecatedParts of_constructor(InstId id) const;
  DeprecatedParts of_regions(InstId id) const;
  DeprecatedParts indexed(InstId id) const;
  DeprecatedParts own_of_operands(InstId id) const;

  const Program& program_;
  const ModuleIndex& modules_;
  ModuleId module_;
  const ModuleBody& body_;
  SchemaSource* schemas_;
  llvm::DenseMap<uint32_t, DeprecatedParts> parts_;  // only those that are not empty
  enum class Progress : std::uint8_t { New, Open, Done };
  std::vector<Progress> progress_;
};

}  // namespace pravo::passes
