#include "tools/driver/repository/roles.h"

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "tools/driver/compile/settings_backend.h"

namespace pravo::repository {

namespace {

bool has_local_state(const std::string& directory, const std::string& name) {
  const std::string path = load::join_path(directory, name);
  return load::file_kind(path) != load::FileKind::Missing || load::file_kind(path + ".d") != load::FileKind::Missing;
}

}  // namespace

Role role_of(const RoleFacts& facts) {
  if (facts.is_named) return Role::Root;
  if (facts.is_wrapped) return facts.configures_backend ? Role::UsedLikeModule : Role::Part;
  if (facts.is_called && !facts.has_own_state) return facts.configures_providers ? Role::UsedLikeModule : Role::Part;
  return facts.is_library ? Role::Library : Role::Root;
}

RoleFacts facts_of_module(const load::Module& module, const std::string& directory) {
  return {.has_own_state = module.backend || has_local_state(directory, "terraform.tfstate"),
          .configures_backend = module.backend && !module.backend->config.attributes.empty(),
          .configures_providers = !module.providers.empty()};
}

RoleFacts facts_of_specification(const std::string& directory) {
  return {.has_own_state = driver::has_settings_backend(directory) || has_local_state(directory, "pravo.state")};
}

}  // namespace pravo::repository
