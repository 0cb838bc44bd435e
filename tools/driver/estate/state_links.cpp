#include "tools/driver/estate/state_links.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "ir/program/address_syntax.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/estate/pattern.h"
#include "tools/driver/estate/syntax_shapes.h"

namespace pravo::estate {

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

StateAddress state_of_reader(const Shape& data, const std::string& directory) {
  const Shape backend = data.at("backend");
  if (backend.texts().empty()) return local_address(or_else(data.at("path"), Shape::unknown()), directory);
  if (backend.exact() == nullptr) return {};
  const Shape arguments = data.at("config");
  if (*backend.exact() != "local") return remote_address(*backend.exact(), arguments);
  const Shape workspace = data.at("workspace");
  // `workspace_dir` alone leaves the default workspace in the reader's own directory.
  const Shape others = workspace.texts().empty() ? Shape() : local_workspace_file(arguments, workspace);
  return local_address(local_state_file(arguments) | others, directory);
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

bool may_be_same(const StateAddress& a, const StateAddress& b) {
  if (a.backend.empty() || b.backend.empty()) return true;
  return a.backend == b.backend && std::ranges::all_of(a.settings, [&](const auto& setting) {
           const auto other = b.settings.find(setting.first);
           return other == b.settings.end() || std::ranges::any_of(setting.second, [&](const std::string& text) {
                    return std::ranges::any_of(other->second, [&](const std::string& t) { return overlap(text, t); });
                  });
         });
}

bool is_surely_written(const StateAddress& read, const StateAddress& written) {
  return read.backend == written.backend && !read.settings.empty() &&
         std::ranges::all_of(read.settings, [&](const auto& setting) {
           const auto other = written.settings.find(setting.first);
           return other != written.settings.end() && setting.second.size() == 1 && is_exact(*setting.second.begin()) &&
                  other->second.contains(*setting.second.begin());
         });
}

// Whether both name the same, apart from the workspace.
bool is_spelt_out(const Shape::Texts& read, const Shape::Texts& written) {
  if (read.size() != 1 || read.begin()->find(kAnyText) != std::string::npos) return false;
  const std::string& name = *read.begin();
  return written.contains(name) || (is_exact(name) && std::ranges::any_of(written, [&](const std::string& text) {
                                      return text.find(kAnyText) == std::string::npos && overlap(name, text);
                                    }));
}

// The place that holds the state, such as a bucket, often comes from a variable or from `-backend-config`. The name of
// the state is then enough, unless it is one that everybody uses.
bool is_evidently_written(const StateAddress& read, const StateAddress& written) {
  constexpr std::string_view kPlaces[] = {"bucket", "container_name", "organization", "storage_account_name"};
  constexpr std::string_view kCommonNames[] = {"state", "terraform", "terraform.tfstate", "terraform/state", "tfstate"};
  if (read.backend != written.backend || read.settings.empty()) return false;
  bool same_place = true;
  bool common_name = false;
  for (const auto& [name, texts] : read.settings) {
    const auto other = written.settings.find(name);
    const bool same = other != written.settings.end() && is_spelt_out(texts, other->second);
    if (std::ranges::count(kPlaces, name) > 0)
      same_place &= same;
    else if (!same)
      return false;
    else
      common_name |= std::ranges::count(kCommonNames, *texts.begin()) > 0;
  }
  return (same_place || !common_name) && may_be_same(read, written);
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
  // A reader may spell out the name under which the backend stores a workspace.
  const auto add_workspaces = [&](const std::string& name, const Shape& before, const Shape& after) {
    Shape::Texts& texts = out.settings[name];
    texts.merge(before.followed_by(Shape::one_of(texts)).followed_by(after).texts());
  };
  if (type == "s3") {
    const Shape prefix = or_else(arguments.at("workspace_key_prefix"), Shape::text("env:"));
    add_workspaces("key", prefix.followed_by(Shape::text({'/', kAnyName, '/'})), Shape::text(""));
  } else if (type == "azurerm") {
    add_workspaces("key", Shape::text(""), Shape::text("env:").followed_by(workspace));
  } else if (type == "consul") {
    add_workspaces("path", Shape::text(""), Shape::text("-env:").followed_by(workspace));
  }
  return out;
}

StateAddress written_state(driver::Compilation& compilation, const std::string& directory) {
  if (compilation.is_terraform()) {
    const std::optional<load::Backend>& backend = compilation.terraform().root().backend;
    if (backend)
      return written_state(Shape::text(backend->type), body_shape(backend->config, compilation, directory), directory);
    return written_state(Shape::text("local"), Shape::object({{"path", local_state_file({})}}), directory);
  }
  Diagnostics diags;
  const std::optional<load::BackendBlock> block = driver::specification_block(compilation, diags);
  if (diags.has_errors()) return {};
  if (block) return written_state(Shape::text(block->type), Shape::of(block->object()), directory);
  return local_address(Shape::one_of({"pravo.state", fmt::format("pravo.state.d/{}/pravo.state", kAnyName)}),
                       directory);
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

StateWriters find_writers(const StateAddress& read, const std::vector<StateAddress>& written) {
  StateWriters sure{{}, true};
  StateWriters possible;
  for (size_t i = 0; i < written.size(); ++i) {
    if (is_surely_written(read, written[i]))
      sure.indexes.push_back(i);
    else if (may_be_same(read, written[i]))
      possible.indexes.push_back(i);
  }
  // Two roots do not share a state, so one whose backend is partial has another.
  return sure.indexes.empty() ? possible : sure;
}

std::optional<size_t> find_evident_writer(const StateAddress& read, const std::vector<StateAddress>& written) {
  for (const auto is_writer : {is_surely_written, is_evidently_written}) {
    std::vector<size_t> writers;
    for (size_t i = 0; i < written.size(); ++i)
      if (is_writer(read, written[i])) writers.push_back(i);
    if (!writers.empty()) return writers.size() == 1 ? std::optional(writers[0]) : std::nullopt;
  }
  return std::nullopt;
}

bool reads_states(const Program& program) {
  return std::ranges::any_of(program.bodies, [&](const auto& body) {
    return std::ranges::any_of(body->resources,
                               [&](const ResourceInfo& info) { return is_state_reader(program.text(info.type)); });
  });
}

}  // namespace pravo::estate
