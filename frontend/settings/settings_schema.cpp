#include "frontend/settings/settings_schema.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/load.h"

namespace pravo::settings {

namespace {

using load::ArgumentRow;
using load::BodySchema;
constexpr auto kRequired = load::Presence::Required;

constexpr std::string_view kNameLabel[] = {"name"};
constexpr std::string_view kPatternLabel[] = {"pattern"};
constexpr load::BlockRow kSettingsBlocks[] = {{"preflight", {}, &kPreflightBody},
                                              {"check", {}, &kCheckSettingsBody},
                                              {"plan", {}, &kPlanBody},
                                              {"drift", {}, &kDriftBody},
                                              {"roots", kPatternLabel, &kRootsBody},
                                              {"backend", kNameLabel},
                                              {"location", kNameLabel, &kLocationBody},
                                              {"read_errors", kNameLabel, &kReadErrorsBody},
                                              {"request_budget", kNameLabel, &kBudgetBody},
                                              {"must_not_exist", kNameLabel},
                                              {"must_exist", kNameLabel},
                                              {"must_hold", kNameLabel},
                                              {"must_not_conflict", kNameLabel},
                                              {"must_be_within", kNameLabel},
                                              {"must_be_policy", kNameLabel},
                                              {"must_allow_destroy", kNameLabel},
                                              {"must_be_unused", kNameLabel},
                                              {"must_be_empty", kNameLabel},
                                              {"must_be_managed", kNameLabel},
                                              {"manages", kNameLabel},
                                              {"owns", kNameLabel},
                                              {"lifecycle", kPatternLabel, &kLifecycleSettingBody}};
constexpr load::BlockRow kCheckSettingsBlocks[] = {{"environment", kNameLabel, &kEnvironmentBody}};
// Each has a reader of its own.
constexpr ArgumentRow kSettingsArguments[] = {{"accept_version"},  {"dialect"},      {"exclude"},
                                              {"external_states"}, {"public_names"}, {"secret_names"},
                                              {"workspace_tag"}};
constexpr ArgumentRow kBudgetArguments[] = {{"interval", kRequired}, {"timeout"}};
constexpr ArgumentRow kCheckSettingsArguments[] = {{"conventions"}, {"exclude"}, {"fail_on"}, {"severity"}};
constexpr ArgumentRow kDriftArguments[] = {{"exclude"}};
constexpr ArgumentRow kEnvironmentArguments[] = {{"var_files"}, {"workspace"}};
constexpr ArgumentRow kLifecycleSettingArguments[] = {{"ignore_changes"}, {"prevent_destroy"}};
constexpr ArgumentRow kLocationArguments[] = {{"argument", kRequired}, {"import_id"}};
constexpr ArgumentRow kPlanArguments[] = {{"incremental"}, {"max_age"},           {"parallelism"},  {"allow_destroy"},
                                          {"strict"},      {"ephemeral_max_age"}, {"protect_data"}, {"data_types"}};
constexpr ArgumentRow kPreflightArguments[] = {{"mode"}, {"timeout"}, {"request_timeout"}, {"skip"}};
constexpr ArgumentRow kReadErrorsArguments[] = {{"present", kRequired}};
constexpr ArgumentRow kRootsArguments[] = {{"backend"}, {"backend_files"}, {"environments"}, {"reads"},
                                           {"tags"},    {"var_files"},     {"variables"},    {"workspace"}};

bool has_setting(const BodySchema& schema, std::string_view name) {
  const auto is_named = [&](const auto& row) { return row.name == name; };
  return std::ranges::any_of(schema.arguments, is_named) || std::ranges::any_of(schema.blocks, is_named);
}

// Such as `check { environment "NAME" { } }`.
std::vector<std::string> blocks_with_setting(const BodySchema& schema, std::string_view name) {
  std::vector<std::string> out;
  for (const load::BlockRow& row : schema.blocks) {
    if (row.body == nullptr) continue;
    const std::string header = fmt::format("{}{}", row.name, row.labels.empty() ? "" : R"( "...")");
    if (has_setting(*row.body, name)) out.push_back(header + " { }");
    for (const std::string& inner : blocks_with_setting(*row.body, name))
      out.push_back(fmt::format("{} {{ {} }}", header, inner));
  }
  return out;
}

}  // namespace

constexpr BodySchema kSettingsBody{"the settings file", kSettingsArguments, kSettingsBlocks};
constexpr BodySchema kBudgetBody{"a `request_budget` block", kBudgetArguments};
constexpr BodySchema kCheckSettingsBody{"the `check` block", kCheckSettingsArguments, kCheckSettingsBlocks};
constexpr BodySchema kDriftBody{"a `drift` block", kDriftArguments};
constexpr BodySchema kEnvironmentBody{"an `environment` block", kEnvironmentArguments};
constexpr BodySchema kLifecycleSettingBody{"a `lifecycle` block of the settings", kLifecycleSettingArguments};
constexpr BodySchema kLocationBody{"a `location` block", kLocationArguments};
constexpr BodySchema kPlanBody{"a `plan` block", kPlanArguments};
constexpr BodySchema kPreflightBody{"a `preflight` block", kPreflightArguments};
constexpr BodySchema kReadErrorsBody{"a `read_errors` block", kReadErrorsArguments};
constexpr BodySchema kRootsBody{"a `roots` block", kRootsArguments};

std::string place_of_setting(std::string_view name) {
  std::vector<std::string> places;
  if (has_setting(kSettingsBody, name)) places.emplace_back("at the top level of the file");
  for (const std::string& block : blocks_with_setting(kSettingsBody, name)) places.push_back("in `" + block + "`");
  return places.empty() ? "" : fmt::format("`{}` belongs {}", name, fmt::join(places, " or "));
}

load::Content read_settings_body(load::FileContext& context, const load::RawBody& body, const BodySchema& schema) {
  Diagnostics found;
  load::FileContext own{context.sources, context.names, found, context.tree};
  load::Content content = load::read_body(own, body, schema);
  for (Diagnostic fault : found.all()) {
    if (fault.kind == diag::UnknownArgument.kind || fault.kind == diag::UnknownBlock.kind) {
      const std::string_view name = context.sources.text(fault.range);
      if (std::string place = has_setting(schema, name) ? "" : place_of_setting(name); !place.empty()) {
        fault.help = std::move(place);
        fault.fixes.clear();  // they rename it
      }
    }
    context.diags.add(std::move(fault));
  }
  return content;
}

}  // namespace pravo::settings
