#include "runtime/exec/guards/import_ids.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <string>
#include <vector>

#include <fmt/ranges.h>

#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

// No schema tells these. An attribute that is not set is left out, and one that is true stands for its name.
struct ComposedImportId {
  std::string_view type, separator, attributes;
};

// The types that public roots use most. Some have an identity since aws 6.
constexpr auto kComposedImportIds = std::to_array<ComposedImportId>({
    {"aws_api_gateway_deployment", "/", "rest_api_id id"},
    {"aws_appautoscaling_target", "/", "service_namespace resource_id scalable_dimension"},
    {"aws_default_route_table", "", "vpc_id"},
    {"aws_iam_role_policy_attachment", "/", "role policy_arn"},
    {"aws_route_table_association", "/", "subnet_id gateway_id route_table_id"},
    {"aws_security_group_rule", "_",
     "security_group_id type protocol from_port to_port cidr_blocks ipv6_cidr_blocks prefix_list_ids self "
     "source_security_group_id"},
});

}  // namespace

Value usual_import_id(std::string_view type, const Value& object) {
  if (!object.is_keyed()) return {};
  const auto* form = std::ranges::find(kComposedImportIds, type, &ComposedImportId::type);
  if (form == kComposedImportIds.end()) return object.find("id") == nullptr ? Value() : *object.find("id");
  std::vector<std::string> parts;
  MarkSet marks = object.marks();
  for (const auto word : std::views::split(form->attributes, ' ')) {
    const std::string_view name(word);
    const Value* value = object.find(name);
    if (value == nullptr) continue;
    marks |= value->deep_marks();
    value->walk([&](std::span<const PathStep>, const Value& part) {
      parts.push_back(part.kind() == ValueKind::Bool && part.as_bool() ? std::string(name) : scalar_text(part));
      return true;
    });
  }
  std::erase(parts, "");
  return Value::string(fmt::format("{}", fmt::join(parts, form->separator))).with_marks(marks);
}

}  // namespace pravo::runtime
