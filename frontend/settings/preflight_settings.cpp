#include "frontend/settings/preflight_settings.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "ir/diagnostics/preflight.h"

namespace pravo::settings {

namespace {

struct Catalogue {
  std::string_view prefix;  // of its resource types
  std::string_view extension;
  std::string_view text;

  bool is_in(CataloguePart part) const {
    if (part == CataloguePart::All || extension == ".members.hcl") return true;
    return part == CataloguePart::Static &&
           (extension == ".hcl" || extension == ".values.hcl" || extension == ".limits.hcl");
  }
};

constexpr Catalogue kCatalogues[] = {
#include "catalogues.inc"
};

void add_catalogue(const Catalogue& catalogue, llvm::function_ref<bool(std::string_view)> wanted, Names& names,
                   PreflightSettings& out, std::vector<std::string>& rule_names) {
  SourceManager sources;
  Diagnostics diags;
  const FileId id = sources.add(std::string(catalogue.prefix), std::string(catalogue.text));
  SettingsFile file = read_settings_file(sources, id, names, diags, wanted);
  PRAVOC_CHECK(!diags.has_errors());
  for (PreflightRule& rule : file.rules) {
    rule.built_in = true;
    out.rules.push_back(std::move(rule));
  }
  for (const auto& [type, range] : file.skip) out.underived.insert(type);
  out.locations.merge(file.locations);
  out.late_errors.merge(file.late_errors);
  out.budgets.merge(file.budgets);
  std::ranges::move(file.rule_names, std::back_inserter(rule_names));
}

bool is_unique_rule(const PreflightRule& rule) { return rule.kind == PreflightRule::Kind::MustNotExist; }

// A type has at most one `must_not_exist` rule, since a create is read at most once.
void take_over_types(const PreflightRule& rule, std::vector<PreflightRule>& earlier, Diagnostics& diags) {
  for (PreflightRule& other : earlier) {
    if (!is_unique_rule(other)) continue;
    for (const RuleTarget& target : rule.targets)
      if (std::erase_if(other.targets, [&](const RuleTarget& old) { return old.type == target.type; }) > 0 &&
          !other.built_in)
        diags
            .emit(target.range, diag::InvalidPreflightRule, fmt::format("pre-flight rule `{}`", rule.name),
                  fmt::format("`{}` already has a `must_not_exist` rule", target.type))
            .note(other.range, "the other rule is here");
  }
}

void skip_rule(const std::string& name, SourceRange range, const std::vector<std::string>& rule_names,
               PreflightSettings& out, Diagnostics& diags) {
  // Any resource type may have a derived check, which is named after it.
  if (name.find('_') == std::string::npos && std::ranges::count(rule_names, name) == 0) {
    const std::string_view meant = closest_name(name, {rule_names.begin(), rule_names.end()});
    diags
        .emit(range, diag::InvalidPreflightRule, "pre-flight settings",
              fmt::format("there is no rule `{}` to skip", name))
        .help(meant.empty() ? "" : fmt::format("did you mean `{}`?", meant));
  }
  out.underived.insert(name);
  for (PreflightRule& rule : out.rules) {
    if (is_unique_rule(rule) && rule.name == name)
      for (const RuleTarget& target : rule.targets) out.underived.insert(target.type);
    std::erase_if(rule.targets, [&](const RuleTarget& target) { return rule.name == name || target.type == name; });
  }
}

}  // namespace

PreflightSettings load_preflight_settings(const SourceManager& sources, std::optional<FileId> file,
                                          const std::set<std::string_view>& types, CataloguePart part, Names& names,
                                          Diagnostics& diags) {
  PreflightSettings out;
  SettingsFile own;
  if (file) own = read_settings_file(sources, *file, names, diags, [](std::string_view /*type*/) { return true; });
  for (const Catalogue& catalogue : kCatalogues) {
    const auto first = types.lower_bound(catalogue.prefix);
    if (!own.skip.empty() || (catalogue.is_in(part) && first != types.end() && first->starts_with(catalogue.prefix)))
      add_catalogue(
          catalogue, [&](std::string_view type) { return types.contains(type); }, names, out, own.rule_names);
  }
  for (PreflightRule& rule : own.rules) {
    std::erase_if(out.rules, [&](const PreflightRule& other) { return other.name == rule.name; });
    if (is_unique_rule(rule)) take_over_types(rule, out.rules, diags);
    out.rules.push_back(std::move(rule));
  }
  for (const auto& [name, range] : own.skip) skip_rule(name, range, own.rule_names, out, diags);
  for (auto& [prefix, location] : own.locations) out.locations[prefix] = std::move(location);
  for (auto& [prefix, pattern] : own.late_errors) out.late_errors[prefix] = std::move(pattern);
  for (const auto& [prefix, budget] : own.budgets) out.budgets[prefix] = budget;
  out.excluded_drift = std::move(own.excluded_drift);
  out.mode = own.mode.value_or(out.mode);
  out.timeout = own.timeout.value_or(out.timeout);
  out.request_timeout = own.request_timeout.value_or(out.request_timeout);
  return out;
}

PreflightSettings load_catalogues(Names& names) {
  PreflightSettings out;
  std::vector<std::string> rule_names;
  for (const Catalogue& catalogue : kCatalogues)
    if (catalogue.is_in(CataloguePart::Static))
      add_catalogue(
          catalogue, [](std::string_view /*type*/) { return true; }, names, out, rule_names);
  return out;
}

}  // namespace pravo::settings
