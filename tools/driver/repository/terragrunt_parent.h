#pragma once

namespace pravo::repository {

// Whether Terragrunt is among the ancestors of this process.
bool is_started_by_terragrunt();

}  // namespace pravo::repository
