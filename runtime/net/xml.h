// Reads the small XML documents of storage APIs, with Expat, which is loaded on first use.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/support/outcome.h"

namespace pravo::remote {

// Attributes are dropped.
struct XmlElement {
  std::string name;
  std::string text;
  std::vector<XmlElement> children;

  // The first child of that name, or null.
  const XmlElement* child(std::string_view wanted) const;
  // Its text; empty if there is none.
  std::string text_of(std::string_view wanted) const;
};

// The root element. A malformed or truncated document is a transient failure; one with a DTD is refused.
std::expected<XmlElement, Failure> parse_xml(std::string_view document);

}  // namespace pravo::remote
