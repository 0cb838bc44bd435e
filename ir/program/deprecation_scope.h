// `-deprecation=module:SCOPE`: the called modules whose deprecated variables and outputs cause warnings.
#pragma once

#include <cstdint>

namespace pravo {

enum class DeprecationScope : std::uint8_t {
  All,
  Local,  // modules that the root reaches through local paths only
  None,
};

}  // namespace pravo
