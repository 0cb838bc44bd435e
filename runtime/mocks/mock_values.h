// The values that a mock or an override gives to computed attributes (docs/reference/mocks.md, "Values").
#pragma once

#include <string>
#include <string_view>

#include "ir/schema/schema.h"
#include "runtime/provider/provider.h"

namespace pravo::runtime {

// The `defaults` of a mock, or the `values` of an override.
struct MockValues {
  Value values = Value::empty_object();  // may be sensitive
  bool during_plan = false;              // `override_during = plan`
  bool strict = false;                   // as in OpenTofu: only computed attributes may be named
  std::string origin;                    // the location of the block, for messages
};

// Which computed attributes are still without a value: those that a configuration leaves null, or those that a plan
// leaves unknown.
enum class Vacant : uint8_t { Null, Unknown };

// `config` with unknown values for the computed attributes that it leaves null.
Value with_unknown_computed(const SchemaBlock& schema, const Value& config);

// `object`, which has no marks, with values for its vacant computed attributes: those of `mock`, else generated ones.
// Generated strings depend only on `seed` and on the attribute's path. The result is of no use after errors.
Value with_mock_values(const SchemaBlock& schema, const Value& object, Vacant vacant, const MockValues& mock,
                       std::string_view seed, provider::Messages& messages);

// `config` with sensitive marks on the attributes and blocks for which `mock` has sensitive values.
Value with_mock_marks(const SchemaBlock& schema, const Value& config, const MockValues& mock);

}  // namespace pravo::runtime
