// The secrets that nothing declares: what is named like one, and what a provider issues.
#pragma once

#include <optional>
#include <string_view>

#include "passes/marks/mark_reach.h"

namespace pravo::passes {

// The variables, locals, attributes and outputs of uninstalled modules that are named like a credential.
ProgramInsts find_named_secrets(const Program& program, SchemaSource* schemas);

// The attribute in which a resource or a data source has a secret of its own, whoever reads it. It is empty if only the
// type says that there is one. `schemas` may be null.
std::optional<std::string_view> issued_secret(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                                              SchemaSource* schemas);

// False if all that the value is made of are constants, hashes and what is named like a setting.
bool may_be_secret(const Program& program, const ModuleBody& body, InstId value);

// The resource or data source that a value is a part of; null if it is anything else.
const ResourceInfo* selected_from(const ModuleBody& body, InstId value);

}  // namespace pravo::passes
