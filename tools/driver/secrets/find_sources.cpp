#include "tools/driver/secrets/find_sources.h"

#include "tools/driver/compile/root_description.h"
#include "tools/driver/secrets/cue_constants.h"

namespace pravo::driver {

passes::SecretNames secret_names_of(const Compilation& compilation, const std::string& directory) {
  return compilation.described ? compilation.described->root.secret_names : description_of(directory)->secret_names;
}

passes::SecretSources find_secret_sources(const Compilation& compilation, const std::string& directory,
                                          SchemaSource* schemas) {
  passes::SecretSources out{{*compilation.program, schemas}, secret_names_of(compilation, directory)};
  set_secret_inputs(out, compilation.inputs, compilation.sources);
  add_secret_constants(compilation, schemas, out);
  return out;
}

void set_secret_inputs(passes::SecretSources& sources, const frontend::Inputs& inputs, const SourceManager& files) {
  sources.input_files.clear();
  for (const auto& [name, input] : inputs)
    if (input.range.valid()) sources.input_files.emplace(name, files.name(input.range.file));
}

}  // namespace pravo::driver
