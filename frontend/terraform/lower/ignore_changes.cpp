// The paths of `ignore_changes`.
#include <algorithm>
#include <optional>
#include <ranges>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/lower/body.h"
#include "ir/base/unicode.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/preflight.h"
#include "ir/schema/index_names.h"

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

// Without the provider, any of its indexed releases may be the one.
bool may_have_argument(std::string_view provider, std::string_view type, std::string_view name) {
  bool is_indexed = false;
  for (const IndexedNames& release : IndexedNames::releases_of(provider))
    if (const std::optional<IndexedBody> body = release.type(IndexedKind::Resource, type)) {
      if (name == "id" || body->find(name)) return true;
      is_indexed = true;
    }
  return !is_indexed;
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

void BodyLowering::lower_ignore_settings(const load::Resource& resource, uint32_t index) {
  ResourceInfo& info = body_.resources[index];
  std::vector<IgnoreSetting>& settings = shared_.refactorings.modules[module_index_].ignore_settings;
  if (resource.ignore_all_setting.valid() && !std::exchange(info.ignore_all_changes, true))
    settings.push_back({index, {}, resource.ignore_all_setting});
  for (const load::Expr& expr : resource.ignore_settings) {
    const load::Reference reference = *load::as_reference(shared_.sources, expr);
    const Schema* schema = resource_type(resource).schema;
    const bool fits = schema != nullptr
                          ? schema->block.type.find(reference.root) != Type::npos
                          : may_have_argument(info.provider_address, text(resource.type.id), reference.root);
    if (expr.range().file == shared_.configuration.own_settings)
      shared_.ignore_settings.try_emplace(expr.range().begin, expr.range(), false).first->second.second |= fits;
    if (!fits) continue;
    const std::optional<Path> path =
        schema == nullptr ? path_of(reference) : ignored_path(schema->block.type, reference);
    if (!path || std::ranges::contains(info.ignore_changes, *path)) continue;
    info.ignore_changes.push_back(*path);
    settings.push_back({index, *path, expr.range()});
  }
}

void report_unmatched_ignore_settings(Shared& shared) {
  for (const load::Module& module : shared.configuration.modules)
    if (!std::ranges::all_of(module.calls, [](const auto& call) { return call.status == load::ModuleStatus::Loaded; }))
      return;
  for (const auto& [range, is_used] : std::views::values(shared.ignore_settings))
    if (!is_used)
      shared.diags.emit(range, diag::LifecycleUnmatched, "no resource at this address has the attribute")
          .help("`pravoc schema TYPE` lists the attributes of a type");
}

}  // namespace pravo::lower
