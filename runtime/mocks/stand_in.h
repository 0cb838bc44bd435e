// The providers that take the place of a real one for a single object of a test.
#pragma once

#include <memory>
#include <string>

#include "runtime/mocks/config_validator.h"
#include "runtime/mocks/mock_values.h"

namespace pravo::runtime {

struct StandInOptions {
  ProviderValidator* validator = nullptr;
  const MockValues* values = nullptr;  // null: all are generated
  std::string seed;                    // of generated strings
  bool secret = true;                  // the configuration holds marked values
  Value imported;                      // the configuration from which an override imports; null: imports are refused
};

// Changes nothing outside the state. The real provider only validates.
std::unique_ptr<provider::Provider> make_simulator(StandInOptions options);

// For an object that a mock has created or altered, and that a real provider manages now. `real` reads and plans it,
// and is never asked to update or destroy a mocked object.
std::unique_ptr<provider::Provider> make_handover(provider::Provider& real, StandInOptions options);

}  // namespace pravo::runtime
