// Which directories below a `DIR/...` are roots, for every command and the editor (docs/reference/repository.md).
#pragma once

#include <cstdint>
#include <string>

#include "frontend/terraform/load/config.h"

namespace pravo::repository {

enum class Role : uint8_t {
  Root,
  Part,
  // These are taken for parts without proof, so the user is told when a change reaches them.
  Library,         // nothing uses it
  UsedLikeModule,  // but it is configured like a root
};

struct RoleFacts {
  // What the directory itself shows.
  bool has_own_state = false;
  bool configures_backend = false;  // its `backend` block is not empty
  bool configures_providers = false;
  bool is_library = false;  // see looks_like_library()
  // How the run has reached it.
  bool is_named = false;    // by an argument of its own
  bool is_called = false;   // or imported, or run by a test
  bool is_wrapped = false;  // as the source or an include of a Terragrunt unit
};

Role role_of(const RoleFacts& facts);

// Whether `check` and the editor look at it by itself, and not only as a part of its users.
inline bool stands_alone(Role role) { return role == Role::Root || role == Role::Library; }

// These two leave `is_library` to the caller, since it matters only where nothing calls the directory.
RoleFacts facts_of_module(const load::Module& module, const std::string& directory);
RoleFacts facts_of_specification(const std::string& directory);

}  // namespace pravo::repository
