// Why a document of a registry or a mirror is not the JSON object that it should be.
#pragma once

#include <string>
#include <string_view>

#include "ir/text_encoding.h"

namespace pravo::install {

// Text to append to an error about `document`: " (CAUSE; REMEDY)" if the way it was saved explains it, else nothing.
inline std::string json_encoding_note(std::string_view document) {
  // The parser accepts a byte order mark and CR line ends, and an error page may hold any character.
  const std::string_view text = without_byte_order_mark(document);
  const auto fault = text.starts_with('<') ? wide_encoding(text) : find_text_fault(text);
  return !fault || fault == TextFault::CarriageReturns ? "" : " (" + describe_text_fault(*fault) + ")";
}

}  // namespace pravo::install
