#include "passes/analysis/write_only.h"

#include <fmt/format.h>

namespace pravo::passes {

const SchemaAttribute* write_only_counterpart(const SchemaBlock& schema, std::string_view stored) {
  const SchemaAttribute* attribute = schema.attribute(fmt::format("{}_wo", stored));
  return attribute != nullptr && attribute->write_only ? attribute : nullptr;
}

const SchemaAttribute* version_argument(const SchemaBlock& schema, std::string_view write_only) {
  for (std::string_view suffix : {"_version", "_revision"})
    if (const SchemaAttribute* own = schema.attribute(fmt::format("{}{}", write_only, suffix))) return own;
  for (const SchemaAttribute& attribute : schema.attributes)
    if (attribute.name.ends_with("_wo_version") &&
        schema.attribute(attribute.name.substr(0, attribute.name.rfind('_'))) == nullptr)
      return &attribute;
  return nullptr;
}

std::string_view ephemeral_replacement(ResourceMode mode, std::string_view type) {
  if (mode != ResourceMode::Managed) return mode == ResourceMode::Data ? type : "";
  if (type == "random_string" || type == "random_id") return "random_password";
  return type == "random_password" || type == "random_bytes" || type == "tls_private_key" ? type : "";
}

}  // namespace pravo::passes
