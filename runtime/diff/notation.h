// How plans and states write values and objects in each language.
#pragma once

#include <string>
#include <string_view>

#include "ir/program/language_traits.h"

namespace pravo::runtime {

struct Notation {
  // Their results are safe for a terminal.
  std::string (*string)(std::string_view text);
  std::string (*source_string)(std::string_view text);  // to be pasted into a source file
  std::string (*key)(std::string_view name);            // bare if possible, else in quotes

  std::string (*declaration)(const InstanceAddress& address);  // precedes the `{` of an object
  std::string (*state_heading)(const InstanceAddress& address);
  std::string (*move)(std::string_view from, std::string_view to);

  // The padding that aligns values stands between these two.
  std::string_view after_key;
  std::string_view before_value;
  std::string_view inline_object;  // a format for its members
  std::string_view sensitive;
  std::string_view open_json;
  std::string_view open_text;  // of a string with several lines
  std::string_view close_text;

  bool has_heredocs;  // the line break before close_text is part of the string
  bool has_blocks;    // otherwise nested blocks are written as values
  bool indents_marks;
  bool aligns_outputs;
  bool deletes_to_null;  // each attribute of a destroyed object ends with `-> null`
};

const Notation& notation_of(ValueSyntax syntax);

// An attribute name or map key in the Terraform language.
std::string written_key(std::string_view key);

}  // namespace pravo::runtime
