// The paths of `ignore_changes`.
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/lower/body.h"
#include "ir/base/unicode.h"
#include "ir/diagnostics/lower.h"

namespace pravo::lower {

namespace {

using StepKind = load::ReferenceStep::Kind;

Path path_of(const load::Reference& reference) {
  Path path;
  path.push_back(PathStep::attribute(normalized(reference.root)));
  for (const load::ReferenceStep& step : reference.steps) {
    switch (step.kind) {
      case StepKind::Attribute:
        path.push_back(PathStep::attribute(Str(step.text)));
        break;
      case StepKind::StringKey:
        path.push_back(PathStep::key(Str(step.text)));
        break;
      case StepKind::NumberKey: {
        auto number = Number::parse(step.text);
        auto position = number ? number->to_int64() : std::nullopt;
        path.push_back(PathStep::at(position && *position >= 0 ? static_cast<uint64_t>(*position) : 0));
        break;
      }
      case StepKind::OtherKey:
      case StepKind::Computed:
        break;
    }
  }
  return path;
}

}  // namespace

std::optional<Path> BodyLowering::ignored_path(Type type, const load::Reference& reference) {
  Path path = path_of(reference);
  const auto enter = [&](std::string_view name, SourceRange range, SourceRange fixable) {
    if (const size_t at = type.find(name); at != Type::npos) {
      type = Type(type.elements()[at]);
      return true;
    }
    std::vector<std::string_view> names;
    for (const Str& key : type.keys().all()) names.push_back(key.view());
    suggest(report(range, diag::NoSuchAttribute, name), fixable, name, names);
    return false;
  };
  if (!enter(reference.root, reference.root_range, reference.root_range)) return std::nullopt;
  for (const load::ReferenceStep& step : reference.steps) {
    const TypeKind kind = type.kind();
    const bool is_attribute = step.kind == StepKind::Attribute;
    if (kind == TypeKind::Dynamic || kind == TypeKind::Tuple) break;
    if (kind == TypeKind::Object) {
      if (!enter(step.text, step.range, is_attribute ? step.range : SourceRange())) return std::nullopt;
    } else if (kind == TypeKind::List && step.kind == StepKind::StringKey && &step == &reference.steps.back()) {
      // Terraform ignores all blocks for `pool["size"]`, and modules rely on that to keep their objects.
      path.pop_back();
    } else if (kind == TypeKind::Map || (kind == TypeKind::List && !is_attribute)) {
      type = Type(type.element());
    } else {
      auto builder = is_attribute ? report(step.range, diag::NoAttributes, type.friendly_name(), step.text)
                                  : report(step.range, diag::NoElements, type.friendly_name());
      if (kind == TypeKind::List) builder.help(fmt::format("name an element, as in `[0].{}`", step.text));
      if (kind == TypeKind::Set) builder.help("the elements of a set have no key; ignore the whole set");
      return std::nullopt;
    }
  }
  return path;
}

std::vector<Path> BodyLowering::lower_ignore_changes(const load::Resource& resource) {
  std::vector<Path> paths;
  const Schema* schema = resource_type(resource).schema;
  for (const load::Expr& expr : resource.ignore_changes) {
    const auto reference = load::as_reference(shared_.sources, expr);
    if (!reference) continue;
    if (schema == nullptr)
      paths.push_back(path_of(*reference));
    else if (std::optional<Path> path = ignored_path(schema->block.type, *reference))
      paths.push_back(std::move(*path));
  }
  return paths;
}

}  // namespace pravo::lower
