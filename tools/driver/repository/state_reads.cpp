#include "tools/driver/repository/state_reads.h"

#include <fnmatch.h>

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "ir/program/address_syntax.h"

namespace pravo::repository {

StateAddress state_of_reader(const Shape& data, const std::string& directory) {
  const Shape backend = data.at("backend");
  // `#RemoteOutputs` can name a local state by its path alone.
  if (backend.texts().empty())
    return address_of_reader({"local", data.at("path").texts().empty() ? Shape::unknown() : data, directory}, {});
  if (backend.exact() == nullptr) return {};
  return address_of_reader({*backend.exact(), data.at("config"), directory}, data.at("workspace"));
}

bool is_state_reader(std::string_view type) {
  return type == "terraform_remote_state" || type == "remote_outputs" || type == "tfe_outputs";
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
      out.push_back({type == "tfe_outputs" ? address_of_reader({"remote", data | workspaces, ""}, {})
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
  // Only a `*` matches an unknown part.
  return !read.stored.empty() && std::ranges::all_of(read.stored, [&](const StateName& state) {
    const std::string name = state.container.empty() ? state.key : state.container + '/' + state.key;
    return is_external(name, patterns) || (!state.server.empty() && is_external(state.server + '/' + name, patterns));
  });
}

bool reads_states(const Program& program) {
  return std::ranges::any_of(program.bodies, [&](const auto& body) {
    return std::ranges::any_of(body->resources,
                               [&](const ResourceInfo& info) { return is_state_reader(program.text(info.type)); });
  });
}

}  // namespace pravo::repository
