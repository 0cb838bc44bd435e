#include "frontend/terraform/load/schema.h"

namespace pravo::load::schema {

namespace {

using enum Presence;

constexpr std::string_view kName[] = {"name"};
constexpr std::string_view kType[] = {"type"};
constexpr std::string_view kTypeAndName[] = {"type", "name"};
constexpr std::string_view kProviderLabel[] = {"provider"};

constexpr BlockRow kFileBlocks[] = {
    {"terraform", {}, &kTerraform},
    {"provider", kName, &kProvider},
    {"variable", kName, &kVariable},
    {"locals"},
    {"output", kName, &kOutput},
    {"module", kName, &kModule},
    {"resource", kTypeAndName, &kResource},
    {"data", kTypeAndName, &kData},
    {"ephemeral", kTypeAndName, &kEphemeral},
    {"moved", {}, &kMoved},
    {"import", {}, &kImport},
    {"check", kName, &kCheck},
    {"removed", {}, &kRemoved},
    {"action", kTypeAndName, &kAction},
    {"language", {}, &kLanguage, NewerRead},
};

constexpr ArgumentRow kTerraformArguments[] = {{"required_version"}, {"experiments"}, {"language"}};
constexpr BlockRow kTerraformBlocks[] = {
    {"backend", kType}, {"cloud"}, {"encryption"}, {"required_providers"}, {"provider_meta", kProviderLabel},
};

constexpr ArgumentRow kVariableArguments[] = {
    {"description"}, {"default"}, {"type"}, {"sensitive"}, {"nullable"}, {"ephemeral"}, {"deprecated"}, {"const"},
};
constexpr BlockRow kVariableBlocks[] = {{"validation", {}, &kCheckRule}};

constexpr ArgumentRow kOutputArguments[] = {
    {"value", Required}, {"description"}, {"sensitive"}, {"depends_on"}, {"ephemeral"}, {"type"}, {"deprecated"},
};
constexpr BlockRow kOutputBlocks[] = {{"precondition", {}, &kCheckRule}};

constexpr ArgumentRow kProviderArguments[] = {
    {"version"}, {"alias"}, {"count", Reserved}, {"depends_on", Reserved}, {"for_each"}, {"source", Reserved},
};
constexpr BlockRow kProviderBlocks[] = {{"_"}, {"lifecycle", {}, nullptr, Reserved}, {"locals", {}, nullptr, Reserved}};

constexpr ArgumentRow kResourceArguments[] = {{"count"}, {"for_each"}, {"provider"}, {"depends_on"}};
constexpr BlockRow kResourceBlocks[] = {
    {"locals", {}, nullptr, Reserved},
    {"lifecycle", {}, &kLifecycle},
    {"connection"},
    {"provisioner", kType, &kProvisioner},
    {"_"},
};
constexpr BlockRow kDataBlocks[] = {{"locals", {}, nullptr, Reserved}, {"lifecycle", {}, &kLifecycle}, {"_"}};

constexpr ArgumentRow kLifecycleArguments[] = {
    {"create_before_destroy"}, {"prevent_destroy"}, {"ignore_changes"},
    {"replace_triggered_by"},  {"destroy"},         {"enabled"},
};
constexpr BlockRow kLifecycleBlocks[] = {
    {"precondition", {}, &kCheckRule}, {"postcondition", {}, &kCheckRule}, {"action_trigger", {}, &kActionTrigger}};

constexpr ArgumentRow kActionArguments[] = {{"count"}, {"for_each"}, {"provider"}};
constexpr BlockRow kActionBlocks[] = {{"config"}};
constexpr ArgumentRow kActionTriggerArguments[] = {
    {"events", Required}, {"condition"}, {"actions", Required}, {"on_failure"}};

constexpr ArgumentRow kProvisionerArguments[] = {{"when"}, {"on_failure"}};
constexpr BlockRow kProvisionerBlocks[] = {{"connection"}, {"lifecycle", {}, nullptr, Reserved}, {"_"}};

constexpr ArgumentRow kModuleArguments[] = {
    {"source", Required},           {"version"}, {"count"}, {"for_each"}, {"depends_on"}, {"providers"},
    {"ignore_nested_deprecations"},
};
constexpr BlockRow kModuleBlocks[] = {
    {"_"},
    {"lifecycle", {}, &kModuleLifecycle},
    {"locals", {}, nullptr, Reserved},
    {"provider", kType, nullptr, Reserved},
};
constexpr ArgumentRow kModuleLifecycleArguments[] = {{"enabled"}};

constexpr BlockRow kCheckBlocks[] = {{"data", kTypeAndName, &kData}, {"assert", {}, &kCheckRule}};
constexpr ArgumentRow kCheckRuleArguments[] = {{"condition", Required}, {"error_message", Required}};

constexpr ArgumentRow kImportArguments[] = {
    {"to", Required}, {"id"}, {"identity"}, {"for_each"}, {"provider"},
};
constexpr ArgumentRow kMovedArguments[] = {{"from", Required}, {"to", Required}};

constexpr ArgumentRow kRemovedArguments[] = {{"from", Required}};
constexpr BlockRow kRemovedBlocks[] = {
    {"lifecycle", {}, &kRemovedLifecycle}, {"connection"}, {"provisioner", kType, &kProvisioner}};
constexpr ArgumentRow kRemovedLifecycleArguments[] = {{"destroy"}};

constexpr ArgumentRow kLanguageArguments[] = {{"edition"}, {"experiments"}};
constexpr BlockRow kLanguageBlocks[] = {{"compatible_with"}};

constexpr BlockRow kQueryFileBlocks[] = {
    {"list", kTypeAndName, &kList}, {"provider", kName, &kProvider}, {"variable", kName, &kVariable}, {"locals"}};
constexpr ArgumentRow kListArguments[] = {
    {"provider", Required}, {"count"}, {"for_each"}, {"include_resource"}, {"limit"},
};
constexpr BlockRow kListBlocks[] = {{"config"}};

constexpr BlockRow kTestFileBlocks[] = {
    {"run", kName, &kTestRun},
    {"variables"},
    {"provider", kName, &kProvider},
    {"mock_provider", kName, &kMockProvider},
    {"override_resource", {}, &kOverride},
    {"override_data", {}, &kOverride},
    {"override_ephemeral", {}, &kOverride},
    {"override_module", {}, &kOverrideModule},
    {"test", {}, &kTestSettings},
    {"variable", kName, &kVariable},
};
constexpr ArgumentRow kTestRunArguments[] = {
    {"command"}, {"providers"}, {"expect_failures"}, {"state_key"}, {"parallel"}, {"skip_cleanup", Newer},
};
constexpr BlockRow kTestRunBlocks[] = {
    {"plan_options", {}, &kTestPlanOptions},
    {"variables"},
    {"module", {}, &kTestModule},
    {"assert", {}, &kCheckRule},
    {"override_resource", {}, &kOverride},
    {"override_data", {}, &kOverride},
    {"override_ephemeral", {}, &kOverride},
    {"override_module", {}, &kOverrideModule},
};
constexpr ArgumentRow kTestPlanOptionsArguments[] = {{"mode"}, {"refresh"}, {"replace"}, {"target"}};
constexpr ArgumentRow kTestSettingsArguments[] = {{"parallel"}};
constexpr ArgumentRow kTestModuleArguments[] = {{"source"}, {"version"}};
constexpr ArgumentRow kMockProviderArguments[] = {{"alias"}, {"source"}, {"override_during"}, {"for_each"}};
constexpr BlockRow kMockDataBlocks[] = {
    {"mock_resource", kType, &kMock},      {"mock_data", kType, &kMock},      {"mock_ephemeral", kType, &kMock},
    {"override_resource", {}, &kOverride}, {"override_data", {}, &kOverride}, {"override_ephemeral", {}, &kOverride},
};
constexpr ArgumentRow kMockArguments[] = {{"defaults"}, {"override_during"}};
constexpr ArgumentRow kOverrideArguments[] = {{"target"}, {"values"}, {"override_during"}};
constexpr ArgumentRow kOverrideModuleArguments[] = {{"target"}, {"outputs"}, {"override_during"}};

constexpr ArgumentRow kDynamicArguments[] = {{"for_each", Required}, {"iterator"}, {"labels"}};
constexpr BlockRow kDynamicBlocks[] = {{"content"}};

}  // namespace

const BodySchema kFile{"a configuration file", {}, kFileBlocks};
const BodySchema kTerraform{"a `terraform` block", kTerraformArguments, kTerraformBlocks};
const BodySchema kVariable{"a `variable` block", kVariableArguments, kVariableBlocks};
const BodySchema kOutput{"an `output` block", kOutputArguments, kOutputBlocks};
const BodySchema kProvider{"a `provider` block", kProviderArguments, kProviderBlocks, true};
const BodySchema kResource{"a `resource` block", kResourceArguments, kResourceBlocks, true};
const BodySchema kData{"a `data` block", kResourceArguments, kDataBlocks, true};
const BodySchema kEphemeral{"an `ephemeral` block", kResourceArguments, kDataBlocks, true};
const BodySchema kAction{"an `action` block", kActionArguments, kActionBlocks};
const BodySchema kActionTrigger{"an `action_trigger` block", kActionTriggerArguments};
const BodySchema kLifecycle{"a `lifecycle` block", kLifecycleArguments, kLifecycleBlocks};
const BodySchema kProvisioner{"a `provisioner` block", kProvisionerArguments, kProvisionerBlocks, true};
const BodySchema kModule{"a `module` block", kModuleArguments, kModuleBlocks, true, false};
const BodySchema kModuleLifecycle{"the `lifecycle` block of a module call", kModuleLifecycleArguments, {}};
const BodySchema kCheck{"a `check` block", {}, kCheckBlocks};
const BodySchema kCheckRule{"a condition", kCheckRuleArguments, {}};
const BodySchema kImport{"an `import` block", kImportArguments, {}};
const BodySchema kMoved{"a `moved` block", kMovedArguments, {}};
const BodySchema kRemoved{"a `removed` block", kRemovedArguments, kRemovedBlocks};
const BodySchema kRemovedLifecycle{"a `lifecycle` block", kRemovedLifecycleArguments, {}};
const BodySchema kDynamic{"a `dynamic` block", kDynamicArguments, kDynamicBlocks};

const BodySchema kLanguage{"a `language` block", kLanguageArguments, kLanguageBlocks};
const BodySchema kQueryFile{"a query file", {}, kQueryFileBlocks};
const BodySchema kList{"a `list` block", kListArguments, kListBlocks};
const BodySchema kTestFile{"a test file", {}, kTestFileBlocks};
const BodySchema kTestSettings{"a `test` block", kTestSettingsArguments, {}};
const BodySchema kTestRun{"a `run` block", kTestRunArguments, kTestRunBlocks};
const BodySchema kTestPlanOptions{"a `plan_options` block", kTestPlanOptionsArguments, {}};
const BodySchema kTestModule{"a `module` block of a run", kTestModuleArguments, {}};
const BodySchema kMockProvider{"a `mock_provider` block", kMockProviderArguments, kMockDataBlocks};
const BodySchema kMockData{"a mock data file", {}, kMockDataBlocks};
const BodySchema kMock{"a mock", kMockArguments, {}};
const BodySchema kOverride{"an override", kOverrideArguments, {}};
const BodySchema kOverrideModule{"a module override", kOverrideModuleArguments, {}};

}  // namespace pravo::load::schema
