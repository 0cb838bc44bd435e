// The state file's text.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/state/state.h"
#include "runtime/support/text_stream.h"

namespace pravo::runtime {

// The state in a file's text; an empty text is an empty state. `name` is what messages call the file. Nothing, after
// a diagnostic, when the text is damaged or of a version that is not understood.
std::optional<State> parse_state(std::string_view text, std::string_view name, Diagnostics& diags,
                                 const AddressSyntax& syntax = terraform_addresses());

// The schema of a resource, as the type of its attributes in the file.
class StateSchemas {
 public:
  virtual ~StateSchemas() = default;
  // Null: not known (such an object has its attributes as text).
  virtual const SchemaBlock* find(const StateResource& resource) = 0;
};

// The attributes of an object as a state stores them. `schema` is needed if the object has a value.
struct StoredAttributes {
  std::string json;
  std::vector<PathMarks> marks;
};
StoredAttributes stored_attributes(const InstanceObject& object, const SchemaBlock* schema);

// The file's text, byte for byte as Terraform writes the same state.
std::string format_state(const State& state, StateSchemas& schemas);
// The same in parts; in one line, and without a line break at its end, it can be a part of another text.
enum class StateLayout : uint8_t { File, OneLine };
void stream_state(const State& state, StateSchemas& schemas, StateLayout layout, TextSink sink);

// A resource as the file's text has it, with this instance alone, in one line.
std::string format_instance(const StateResource& resource, const StateInstance& instance, StateSchemas& schemas);

// Resources in that form, as a state without anything else. The error says why one is damaged.
std::expected<State, std::string> parse_resources(const std::vector<std::string_view>& resources,
                                                  const AddressSyntax& syntax = terraform_addresses());

}  // namespace pravo::runtime
