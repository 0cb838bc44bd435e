// The subset of CUE in which a state is written, converted from and to JSON: structs, lists, strings on one line,
// JSON's numbers, booleans and null. Numbers stay text, so no digit is lost. Neither direction recurses.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace pravo::runtime {

// Appends a valid JSON value, laid out as `cue fmt` does it for a value that starts on an unindented line.
void append_cue_value(std::string& out, std::string_view json);
// The same for the members of an object, as the fields of a file.
void append_cue_file(std::string& out, std::string_view json);

// The fields of a file as a JSON object. The error has the position and quotes no text.
std::expected<std::string, std::string> cue_file_to_json(std::string_view text);
// "line 3, column 2": where the part of a file starts that became the byte at `json_offset`.
std::string cue_position_of(std::string_view text, size_t json_offset);

}  // namespace pravo::runtime
