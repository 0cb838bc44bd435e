#include "tools/driver/repository/root_states.h"

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/literal.h"
#include "runtime/backend/kinds/kinds.h"
#include "tools/driver/compile/backend_scan.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/syntax_shapes.h"

namespace pravo::repository {

namespace {

// Not the values that loading has computed: another run may have other variables.
Shape backend_body_shape(const load::Body& body, const SourceManager& sources, const Names& names, RootBackend& out) {
  Shape::Fields fields;
  for (const load::Attribute& attribute : body.attributes) {
    Shape& field = fields[std::string(names.text(attribute.name.id))];
    Diagnostics ignored;
    if (const std::optional<Value> constant = load::evaluate_constant(sources, attribute.value, ignored)) {
      field = Shape::of(*constant);
      continue;
    }
    out.is_computed = true;
    const hcl::SyntaxTree& tree = *attribute.value.tree;
    field = tree.json && tree.kind(attribute.value.node) != hcl::NodeKind::Template
                ? Shape::unknown()
                : SyntaxShapes(sources, tree, out.settings.directory).of(attribute.value.node);
  }
  for (const load::Block& block : body.blocks)
    fields[std::string(names.text(block.type.id))] = backend_body_shape(block.body, sources, names, out);
  return Shape::object(std::move(fields));
}

RootBackend backend_of_module(const std::optional<load::Backend>& block, const SourceManager& sources,
                              const Names& names, const std::string& directory) {
  if (!block) return {{"local", local_arguments({}), directory}};
  RootBackend out{{block->type, {}, directory}, true};
  out.settings.arguments = backend_body_shape(block->config, sources, names, out);
  return out;
}

RootBackend backend_of_specification(const std::string& directory) {
  driver::Compilation c;
  c.prefix = directory + '/';
  c.language = driver::Language::Specification;
  const std::optional<load::BackendBlock> block = driver::specification_block(c, c.diags);
  std::string tag = driver::workspace_tag(c, c.diags);
  if (c.diags.has_errors()) return {{}, true};
  const Shape arguments = block ? Shape::of(block->object()) : local_arguments(driver::specification_backend());
  return {{block ? block->type : "local", arguments, directory}, block.has_value(), false, std::move(tag)};
}

Shape with_settings(const BackendSettings& block, const driver::RootEnvironment& environment) {
  for (const std::string& path : environment.backend_files)
    if (load::file_kind(join_path(block.directory, path)) != load::FileKind::Regular) return Shape::unknown();
  driver::Compilation files;
  load::BackendBlock added{block.type, {}, {}};
  driver::add_backend_options(added, environment.backend_arguments(block.directory), files, files.diags);
  Shape::Fields fields = block.arguments.fields();
  for (const load::BackendArgument& argument : added.arguments) fields[argument.name] = Shape::of(argument.value);
  return files.diags.has_errors() ? Shape::unknown() : Shape::object(std::move(fields));
}

// What is left to `-backend-config` or to environment variables does not tell two environments apart, since
// `-environment` does not select it. A variable of the root does.
bool can_have_twin(const RootBackend& backend, const StateName& state) {
  if (compare_states(state, state) == Sameness::Same) return true;
  return !backend.is_computed && remote::find_backend_kind(state.backend) != nullptr;
}

}  // namespace

Shape local_arguments(const load::LocalBackend& backend) {
  return Shape::object({{"path", Shape::text(backend.path)}, {"workspace_dir", Shape::text(backend.workspace_dir)}});
}

StateAddress RootBackend::written_in(const driver::RootEnvironment& environment) const {
  BackendSettings all = settings;
  if (has_block && environment.sets_backend()) all.arguments = with_settings(settings, environment);
  StateAddress out = address_of_writer(all, environment.fixed_workspace(workspace_tag));
  // Two files that cannot be read are not alike.
  if (all.arguments.is_unknown()) out.usual = {};
  return out;
}

RootBackend backend_of(const driver::Compilation& compilation, const std::string& directory) {
  if (!compilation.is_terraform()) return backend_of_specification(directory);
  return backend_of_module(compilation.terraform().root().backend, compilation.sources, compilation.names, directory);
}

std::shared_ptr<const RootBackend> backend_of(const std::string& directory) {
  static driver::Remembered<RootBackend> backends;
  return backends.get(directory, [&] {
    if (driver::is_specification_directory(directory)) return backend_of_specification(directory);
    const std::unique_ptr<driver::ScannedBackend> scanned = driver::scan_backend(directory);
    return backend_of_module(scanned->block, scanned->sources, scanned->names, directory);
  });
}

RootStates::RootStates(RootBackend own, const driver::RootDescription& root, const std::string& option)
    : backend(std::move(own)) {
  std::map<std::pair<StateName, std::string>, const driver::RootEnvironment*> seen;
  const auto find_twin = [&](const driver::RootEnvironment& one, const StateName& state) {
    if (!can_have_twin(backend, state)) return;
    const std::string workspace = is_exact(state.key) ? "" : one.fixed_workspace(backend.workspace_tag);
    const driver::RootEnvironment& first = *seen.try_emplace({state, workspace}, &one).first->second;
    if (first.name == one.name) return;
    twins.emplace(one.name, first.name);
    // A faulty pattern does not stop the listed environments.
    if (one.pattern.empty() || !first.pattern.empty()) twins.emplace(first.name, one.name);
  };
  for (const driver::RootEnvironment& one : root.choices_for(option)) {
    StateAddress written = backend.written_in(one);
    find_twin(one, written.usual);
    writers.add(std::move(written));
  }
  for (const driver::RootEnvironment& one : root.samples) find_twin(one, backend.written_in(one).usual);
}

std::shared_ptr<const RootStates> states_of(const std::string& directory, const std::string& option) {
  static driver::Remembered<RootStates> states;
  const std::shared_ptr<const driver::RootDescription> root = driver::description_of(directory, option);
  // Most options leave the environments as they are, and share an answer.
  const std::vector<driver::RootEnvironment>& all = root->choices_for(option);
  return states.get(fmt::format("{}/{}", all.empty() ? "" : all.back().name, directory),
                    [&] { return RootStates(*backend_of(directory), *root, option); });
}

}  // namespace pravo::repository
