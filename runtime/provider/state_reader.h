// What a walk asks of a provider whose data source reads other states.
#pragma once

#include <vector>

#include "runtime/provider/provider.h"

namespace pravo::provider {

// It is immediate() but for the reads of remote states. `arguments` is the object of the data source.
class StateReader : public Provider {
 public:
  // Whether reading that state takes requests.
  virtual bool is_remote(const Value& arguments) const = 0;
  // The outputs of that state with marks on their secrets, if it has been read.
  virtual std::vector<Value> secret_outputs(const Value& arguments) const = 0;
  // Later reads fetch again.
  virtual void expire_states() = 0;
};

}  // namespace pravo::provider
