// Hover, inlay hints and the documentation of completion items.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/editor/terraform/resolver.h"

namespace pravo::driver::editor::terraform {

// All need a resolver with facts.
std::optional<Hover> hover(Resolver& resolver, const Document& document, uint32_t offset);
std::vector<InlayHint> inlay_hints(Resolver& resolver, const Document& document, Span span);

// Dynamic if it is not known.
Type type_of(Resolver& resolver, const Shape& shape);
// Whether a body must set it.
bool is_required(const Member& member);
bool is_deprecated(const Member& member);
std::string documentation(Resolver& resolver, const Shape& owner, const Member& member);

}  // namespace pravo::driver::editor::terraform
