// What `pravoc.hcl` and its blocks may hold. The blocks of pre-flight rules are in rule_reader.cpp.
#pragma once

#include "frontend/terraform/load/body.h"

namespace pravo::settings {

extern const load::BodySchema kSettingsBody;  // the file's own
extern const load::BodySchema kBudgetBody;
extern const load::BodySchema kCheckSettingsBody;
extern const load::BodySchema kDriftBody;
extern const load::BodySchema kEnvironmentBody;
extern const load::BodySchema kLifecycleSettingBody;
extern const load::BodySchema kLocationBody;
extern const load::BodySchema kPlanBody;
extern const load::BodySchema kPreflightBody;
extern const load::BodySchema kReadErrorsBody;
extern const load::BodySchema kRootsBody;

// Where a setting of this name belongs, as the help of an error; empty if no block has one.
std::string place_of_setting(std::string_view name);

// As load::read_body(), but the error for a setting in the wrong block names the right one.
load::Content read_settings_body(load::FileContext& context, const load::RawBody& body, const load::BodySchema& schema);

inline load::Content read_top_settings(load::FileContext& context) {
  return read_settings_body(context, load::file_body(context), kSettingsBody);
}

}  // namespace pravo::settings
