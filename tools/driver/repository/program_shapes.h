// The shapes of the values of a program, in each module of its tree of calls.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "frontend/inputs.h"
#include "ir/program/program.h"
#include "passes/analysis/static_modules.h"
#include "passes/fold/constants.h"
#include "tools/driver/repository/shape.h"

namespace pravo::repository {

class ProgramShapes {
 public:
  // `directory` is the absolute one of the root. A root variable may be anything; its default and its value among
  // `inputs` are alternatives, since they may lead out of a directory, which an unknown part is not taken to do.
  // `chdir_from` is a directory from which runs may reach the root with -chdir, and so an alternative for `path.cwd`.
  ProgramShapes(const Program& program, std::string directory, frontend::Inputs inputs, std::string chdir_from = {});

  // For a declared environment: nothing overrides the values of its files. The workspace may be empty.
  void fix_environment(std::string workspace) { workspace_ = std::move(workspace); }

  const Program& program() const { return modules_.program(); }
  const passes::StaticModules& modules() const { return modules_; }
  const std::string& directory() const { return directory_; }

  // `module` is an index of modules().
  Shape of(uint32_t module, InstId id);
  // Of a call, with `list...` as one unknown argument.
  std::vector<Shape> arguments_of(uint32_t module, InstId id);

 private:
  struct ModuleShapes {
    std::shared_ptr<passes::ModuleConstants> constants;
    std::unordered_map<InstId, Shape> known;
  };

  Shape compute(uint32_t module, InstId id);
  Shape variable(uint32_t module, InstId id);
  Shape meta(const ModuleBody& body, InstId id) const;
  Shape element(uint32_t module, InstId id);
  Shape output(uint32_t module, InstId id);
  Shape of_regions(uint32_t module, InstId id);
  Shape concatenation(uint32_t module, InstId id);

  passes::StaticModules modules_;
  std::string directory_;
  std::string chdir_from_;
  frontend::Inputs inputs_;
  std::optional<std::string> workspace_;  // of fix_environment()
  passes::ConstantBudget budget_;
  std::vector<ModuleShapes> shapes_;
  std::unordered_map<const ModuleBody*, std::vector<RegionId>> regions_;
  unsigned depth_ = 0;
};

}  // namespace pravo::repository
