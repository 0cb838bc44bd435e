// The record of one resource of a specification, in CUE syntax.
#pragma once

#include <string>

#include "ir/value/json_reader.h"
#include "runtime/state/cue/hidden_comments.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// The resource has one instance, which has an object. `schema` is needed for objects that have a value.
void append_record(std::string& out, const StateResource& resource, const SchemaBlock* schema);

// Adds the resource of a record, which cue_file_to_json() has converted, or fails the reader.
void read_record(JsonReader& reader, HiddenRecords hidden, State& state);

// Reading on would lose the field at the next write.
inline void refuse_unknown_field(JsonReader& reader) { reader.fail("this field is not part of the state format"); }

}  // namespace pravo::runtime
