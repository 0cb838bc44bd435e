// Configurations for which no front end is asked, because there is nothing that it could load.
#pragma once

#include <memory>

#include "frontend/frontend.h"

namespace pravo::driver {

// A directory whose language cannot be told, or that was given the options of the other language.
std::unique_ptr<frontend::Configuration> unreadable_configuration();

// A directory that has only the state of a specification. As in a Terraform directory without files, the objects can
// be shown, refreshed and destroyed.
std::unique_ptr<frontend::Configuration> empty_specification(Names& names);

}  // namespace pravo::driver
