#include "frontend/terraform/lower/standalone.h"

namespace pravo::lower {

Program lower_standalone(load::Expr expression, std::span<const std::string> variables, const SourceManager& sources,
                         Names& names, Diagnostics& diags, Dialect dialect) {
  load::Configuration configuration;
  configuration.dialect.dialect = dialect;
  load::Module& module = configuration.modules.emplace_back();
  module.is_template = true;
  module.directory.assign(1, '.');
  module.files.push_back(expression.tree->file);
  module.anywhere = expression.range();
  for (const std::string& variable : variables) {
    load::Variable& declared = module.variables.emplace_back();
    declared.name = {names.intern(variable), module.anywhere};
    declared.header = module.anywhere;
  }
  load::Output& output = module.outputs.emplace_back();
  output.name = {names.intern("result"), module.anywhere};
  output.header = module.anywhere;
  output.value = expression;
  return lower(configuration, sources, names, diags, {.runs_next = true});
}

}  // namespace pravo::lower
