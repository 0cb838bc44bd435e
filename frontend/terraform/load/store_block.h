// The `store` block of terraform_data, whose presence chooses the schema.
#pragma once

#include <algorithm>

#include "frontend/terraform/load/declarations.h"

namespace pravo::load {

inline bool has_store_block(const Resource& resource, const Names& names) {
  if (resource.mode != ResourceMode::Managed || names.text(resource.type.id) != "terraform_data") return false;
  const auto is_store = [&](const Name& name) { return names.text(name.id) == "store"; };
  // JSON has blocks as attributes.
  return std::ranges::any_of(resource.config.attributes, is_store, &Attribute::name) ||
         std::ranges::any_of(resource.config.blocks, [&](const Block& block) {
           return is_store(block.labels.empty() ? block.type : block.labels[0]);
         });
}

}  // namespace pravo::load
