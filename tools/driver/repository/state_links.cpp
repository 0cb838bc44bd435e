#include "tools/driver/repository/state_links.h"

#include <fnmatch.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "ir/program/address_syntax.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/discovery.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/syntax_shapes.h"
#include "tools/driver/state/environment_guard.h"

namespace pravo::repository {

namespace {

struct NamingSetting {
  std::string_view backend;
  std::string_view name;
};
// Servers and accounts are left out: one has many spellings, and telling two apart wrongly would lose a link.
constexpr NamingSetting kNamingSettings[] = {
    {"azurerm", "storage_account_name"},
    {"azurerm", "container_name"},
    {"azurerm", "key"},
    {"consul", "path"},
    {"gcs", "bucket"},
    {"gcs", "prefix"},
    {"http", "address"},
    {"kubernetes", "secret_suffix"},
    {"pg", "schema_name"},
    {"remote", "organization"},
    {"s3", "bucket"},
    {"s3", "key"},
};

Shape or_else(const Shape& given, const Shape& fallback) { return given.texts().empty() ? fallback : given; }

Shape::Texts absolute_paths(const Shape& paths, const std::string& directory) {
  Shape::Texts out;
  for (const std::string& path : paths.texts())
    for (const std::string& place : places_of(directory, path)) out.insert(without_links(place));
  return out;
}

// Without what two spellings of one name differ in: outer slashes, and the server and the query of a URL.
std::string plain_name(std::string text) {
  if (const size_t scheme = text.find("://"); scheme != std::string::npos) {
    const size_t path = text.find_first_of("/\x01", scheme + 3);
    text = path == std::string::npos ? "" : text.substr(path, text.find('?', path) - path);
    if (text.starts_with(kAnyText)) return text;
  }
  text.erase(0, text.find_first_not_of('/'));
  return text.erase(text.find_last_not_of('/') + 1);
}

StateAddress remote_address(const std::string& backend, const Shape& arguments) {
  StateAddress out{backend == "cloud" ? "remote" : backend, {}};
  for (const NamingSetting& setting : kNamingSettings) {
    if (setting.backend != out.backend) continue;
    const std::string name(setting.name);
    for (const std::string& text : or_else(arguments.at(name), Shape::unknown()).texts())
      out.settings[name].insert(plain_name(text));
  }
  if (out.backend == "remote") {
    const Shape workspaces = arguments.at("workspaces");
    out.settings["workspace"] = or_else((workspaces | workspaces.rest()).at("name"), Shape::unknown()).texts();
  }
  return out;
}

Shape local_state_file(const Shape& arguments) {
  return or_else(arguments.at("path"), Shape::text("terraform.tfstate"));
}

Shape local_workspace_file(const Shape& arguments, const Shape& workspace) {
  return or_else(arguments.at("workspace_dir"), Shape::text("terraform.tfstate.d"))
      .followed_by(Shape::text("/"))
      .followed_by(workspace)
      .followed_by(Shape::text("/terraform.tfstate"));
}

StateAddress local_address(const Shape& paths, const std::string& directory) {
  return {"local", {{"path", absolute_paths(paths, directory)}}};
}

// Most backends make the workspace a part of one setting, and a reader may spell that out.
StateAddress::Settings stored_settings(const std::string& type, const Shape& arguments, const Shape& workspace,
                                       const std::string& directory) {
  Shape::Texts named = workspace.texts();
  const bool may_be_default =
      std::ranges::any_of(named, [](const std::string& name) { return overlap(name, "default"); });
  named.erase("default");
  const Shape others = Shape::one_of(named);
  if (type == "local")
    return local_address((may_be_default ? local_state_file(arguments) : Shape()) |
                             (named.empty() ? Shape() : local_workspace_file(arguments, others)),
                         directory)
        .settings;
  StateAddress::Settings out = remote_address(type, arguments).settings;
  const auto rename = [&](Shape::Texts& texts, const Shape& before, const Shape& after) {
    Shape::Texts renamed = before.followed_by(Shape::one_of(texts)).followed_by(after).texts();
    if (!may_be_default) texts.clear();
    if (!named.empty()) texts.merge(renamed);
  };
  const Shape slash = Shape::text("/");
  if (type == "s3")
    rename(out["key"],
           or_else(arguments.at("workspace_key_prefix"), Shape::text("env:"))
               .followed_by(slash)
               .followed_by(others)
               .followed_by(slash),
           Shape::text(""));
  else if (type == "azurerm")
    rename(out["key"], Shape::text(""), Shape::text("env:").followed_by(others));
  else if (type == "consul")
    rename(out["path"], Shape::text(""), Shape::text("-env:").followed_by(others));
  else if (!out.empty())
    out.try_emplace("workspace", workspace.texts());
  return out;
}

StateAddress state_of_reader(const Shape& data, const std::string& directory) {
  const Shape backend = data.at("backend");
  if (backend.texts().empty()) return local_address(or_else(data.at("path"), Shape::unknown()), directory);
  if (backend.exact() == nullptr) return {};
  const Shape arguments = data.at("config");
  const Shape workspace = data.at("workspace");
  // `workspace_dir` alone leaves the default workspace in the reader's own directory.
  const Shape others = workspace.texts().empty() ? Shape() : local_workspace_file(arguments, workspace);
  StateAddress out = *backend.exact() == "local" ? local_address(local_state_file(arguments) | others, directory)
                                                 : remote_address(*backend.exact(), arguments);
  out.stored = stored_settings(*backend.exact(), arguments, or_else(workspace, Shape::text("default")), directory);
  return out;
}

Shape body_shape(const load::Body& body, const driver::Compilation& c, const std::string& directory) {
  Shape::Fields fields;
  for (const load::Attribute& attribute : body.attributes) {
    // Not the value that loading has computed: another run may have other variables.
    SyntaxShapes shapes(c.sources, *attribute.value.tree, directory);
    const bool json_object =
        attribute.value.tree->json && attribute.value.tree->kind(attribute.value.node) != hcl::NodeKind::Template;
    fields[std::string(c.names.text(attribute.name.id))] =
        json_object ? Shape::unknown() : shapes.of(attribute.value.node);
  }
  for (const load::Block& block : body.blocks)
    fields[std::string(c.names.text(block.type.id))] = body_shape(block.body, c, directory);
  return Shape::object(std::move(fields));
}

// Of the block and, on top of it, the settings of an environment.
Shape with_settings(const Shape& block, const std::string& type, const driver::RootEnvironment& environment,
                    const std::string& directory) {
  driver::Compilation files;
  load::BackendBlock added{type, {}, {}};
  for (const std::string& path : environment.backend_files)
    if (load::file_kind(load::join_path(directory, path)) != load::FileKind::Regular) return Shape::unknown();
  driver::add_backend_options(added, environment.backend_arguments(directory), files, files.diags);
  Shape::Fields fields = block.fields();
  for (const load::BackendArgument& argument : added.arguments) fields[argument.name] = Shape::of(argument.value);
  return files.diags.has_errors() ? Shape::unknown() : Shape::object(std::move(fields));
}

StateAddress declared_state(const std::string& type, const Shape& block, const driver::RootEnvironment& environment,
                            const std::string& workspace, const std::string& directory) {
  const Shape arguments = with_settings(block, type, environment, directory);
  StateAddress out = written_state(Shape::text(type), arguments, directory);
  for (const std::string& url :
       (arguments.at("address") | arguments.at("endpoint") | arguments.at("endpoints").at("s3")).texts())
    out.server ^= std::hash<std::string>()(url);
  if (!workspace.empty()) out.stored = stored_settings(type, arguments, Shape::text(workspace), directory);
  return out;
}

StateAddress state_of_specification(driver::Compilation& c, const std::string& directory,
                                    const driver::RootEnvironment& environment) {
  Diagnostics diags;
  const std::optional<load::BackendBlock> block = driver::specification_block(c, diags);
  const std::string workspace = environment.fixed_workspace(driver::workspace_tag(c, diags));
  if (diags.has_errors()) return {};
  if (block) return declared_state(block->type, Shape::of(block->object()), environment, workspace, directory);
  const auto path_of = [](const std::string& name) {
    return Shape::text(driver::workspace_state_path(driver::specification_backend(), name));
  };
  return local_address(workspace.empty() ? path_of("default") | path_of({kAnyName}) : path_of(workspace), directory);
}

bool is_state_reader(std::string_view type) {
  return type == "terraform_remote_state" || type == "remote_outputs" || type == "tfe_outputs";
}

}  // namespace

StateAddress written_state(const Shape& backend, const Shape& arguments, const std::string& directory) {
  if (backend.exact() == nullptr) return {};
  const std::string& type = *backend.exact();
  const Shape workspace = Shape::text({kAnyName});
  if (type == "local")
    return local_address(or_else(arguments.at("path"), Shape::unknown()) | local_workspace_file(arguments, workspace),
                         directory);
  StateAddress out = remote_address(type, arguments);
  for (auto& [name, texts] : stored_settings(type, arguments, workspace, directory))
    if (out.settings.contains(name)) out.settings[name].merge(texts);
  return out;
}

StateAddress written_state(driver::Compilation& compilation, const std::string& directory,
                           const driver::RootEnvironment* environment) {
  const driver::RootEnvironment declared = environment == nullptr ? driver::RootEnvironment() : *environment;
  if (!compilation.is_terraform()) return state_of_specification(compilation, directory, declared);
  const std::optional<load::Backend>& backend = compilation.terraform().root().backend;
  const std::string type = backend ? backend->type : "local";
  const Shape block =
      backend ? body_shape(backend->config, compilation, directory) : Shape::object({{"path", local_state_file({})}});
  StateAddress out = declared_state(type, block, declared, declared.fixed_workspace(), directory);
  const auto is_named = [](const auto& setting) { return std::ranges::any_of(setting.second, is_exact); };
  if (environment == nullptr && !std::ranges::all_of(out.settings, is_named))
    for (const driver::RootEnvironment& guess : discover_environments(compilation).environments)
      if (guess.sets_backend()) out.guesses.push_back(declared_state(type, block, guess, "", directory).settings);
  return out;
}

std::vector<StateRead> read_states(ProgramShapes& shapes) {
  std::vector<StateRead> out;
  const Program& program = shapes.program();
  for (uint32_t module = 0; module < shapes.modules().size(); ++module) {
    const ModuleBody& body = shapes.modules().body(module);
    for (const ResourceInfo& resource : body.resources) {
      const std::string_view type = program.text(resource.type);
      if (!is_state_reader(type)) continue;
      const Shape data = body.inst(resource.inst).operand_count > 0 ? shapes.of(module, body.operand(resource.inst, 0))
                                                                    : Shape::unknown();
      const Shape workspaces = Shape::object({{"workspaces", Shape::object({{"name", data.at("workspace")}})}});
      const std::string_view name = program.text(resource.name);
      const std::string block = type == "remote_outputs" ? std::string(name) : fmt::format("data.{}.{}", type, name);
      out.push_back({type == "tfe_outputs" ? remote_address("remote", data | workspaces)
                                           : state_of_reader(data, shapes.directory()),
                     in_scope(shapes.modules()[module].address, block), module, resource.inst});
    }
  }
  return out;
}

bool is_external(const std::string& name, const std::vector<std::string>& patterns) {
  const auto without_scheme = [](const std::string& text) {
    const size_t end = text.find("://");
    return text.c_str() + (end == std::string::npos ? 0 : end + 3);
  };
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return ::fnmatch(without_scheme(pattern), without_scheme(name), 0) == 0;
  });
}

bool is_external(const StateAddress& read, const std::vector<std::string>& patterns) {
  if (patterns.empty() || read.stored.empty()) return false;
  Shape name = read.backend == "local" ? Shape::one_of(read.stored.at("path")) : Shape();
  for (const NamingSetting& setting : kNamingSettings) {
    if (setting.backend != read.backend) continue;
    const Shape part = Shape::one_of(read.stored.at(std::string(setting.name)));
    name = name.texts().empty() ? part : name.followed_by(Shape::text("/")).followed_by(part);
  }
  // Only a `*` matches an unknown part.
  return std::ranges::all_of(name.texts(), [&](const std::string& text) { return is_external(text, patterns); });
}

bool reads_states(const Program& program) {
  return std::ranges::any_of(program.bodies, [&](const auto& body) {
    return std::ranges::any_of(body->resources,
                               [&](const ResourceInfo& info) { return is_state_reader(program.text(info.type)); });
  });
}

}  // namespace pravo::repository
