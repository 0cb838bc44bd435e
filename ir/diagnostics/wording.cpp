#include "ir/diagnostics/wording.h"

#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/runtime.h"

namespace pravo {

namespace {

constexpr std::string_view kAddressHelp = "use the address as the plan shows it: 'site.token', 'zones.\"south-1\"'";
constexpr std::string_view kSensitiveKeysHelp =
    "addresses are shown and stored, so the labels and conditions of objects must not depend on a sensitive value";
constexpr std::string_view kSensitiveOutputHelp =
    "add `sensitive: true` to the output, or remove the sensitive value from it";
constexpr std::string_view kUnknownKeysHelp =
    "first apply what the data source waits for, or the resource that gives the value, with `-target`";
constexpr std::string_view kRecordedLeak =
    "{}: references {}, but ephemeral values may only be used in write-only attributes, provider configuration "
    "and other ephemeral resources (anything else is recorded in state)";
constexpr std::string_view kImportLeak = "`$import` references {1}, but its value is shown in the plan and recorded";
constexpr std::string_view kImportLeakHelp = "import with an ID that is not secret";

constexpr DiagnosticWording kCueMessages[] = {
    {diag::InvalidForEach.kind, "cannot tell which objects this `for` declares: {}", kUnknownKeysHelp},
    {diag::InvalidEnabled.kind, "cannot tell whether this object exists: {}", kUnknownKeysHelp},
    {diag::SensitiveInForEach.kind, "{} determines the objects of {}, whose keys are shown", kSensitiveKeysHelp},
    {diag::SensitiveInEnabled.kind, "{} determines the existence of {}", kSensitiveKeysHelp},
};

constexpr DiagnosticWording kCueLeaks[] = {
    {diag::EphemeralInResource.kind, kRecordedLeak,
     "the generated package marks the attributes that accept it with `@pravo(write_only)`"},
    {diag::EphemeralInData.kind, kRecordedLeak,
     "an equivalent `#Ephemeral` resource reads the data without recording it"},
    {diag::EphemeralInRootOutput.kind,
     "output {} references {}; outputs are recorded in state, so ephemeral values cannot be used in them",
     "remove the value from the output"},
    {diag::SensitiveInOutput.kind, "output {} references {}, but is not declared sensitive", kSensitiveOutputHelp},
    {diag::EphemeralInImport.kind, kImportLeak, kImportLeakHelp},
    {diag::SensitiveInImport.kind, kImportLeak, kImportLeakHelp},
};

constexpr DiagnosticHelp kCueHelps[] = {
    {diag::EphemeralNotAllowed.kind,
     "ephemeral values may only be used in write-only attributes, provider configuration and other ephemeral "
     "resources"},
    {diag::SensitiveOutputValue.kind, kSensitiveOutputHelp},
    {diag::ProviderFromResource.kind,
     "reads and plans that need the provider before then will fail; split the specification, or configure the "
     "provider from a tag or `pravo.#Env`"},
    {diag::MovedToItself.kind, "remove `$from`"},
    {diag::AmbiguousMove.kind, "an object can have only one address; remove one of the two `$from` fields"},
    {diag::CollidingMoves.kind,
     "an address can hold only one object; remove the path of the other from `$from`, and declare that one if it is "
     "not to be destroyed"},
    {diag::MoveCycle.kind, "to swap two objects, use `pravoc state mv`"},
    {diag::MovedInstanceDeclared.kind, "remove the resource at the old address, or remove `$from`"},
    {diag::ImportUndeclared.kind, "declare the resource in the specification first"},
    {diag::ProviderConfigRemoved.kind,
     "restore the provider instance until the object is destroyed, or remove the object from the state with "
     "`pravoc state rm`"},
    {diag::ReplaceUnmatched.kind, kAddressHelp},
    {diag::TargetUnmatched.kind, kAddressHelp},
    {diag::VariableChanged.kind,
     "a saved plan stores the value of each `pravo.#Env`; restore the environment variable, or run `pravoc plan` "
     "again"},
    {diag::EphemeralVariableMissing.kind, "its value is not saved in the plan; set the environment variable again"},
};

}  // namespace

constinit const LanguageWordings kCueWordings{kCueMessages, kCueLeaks, kCueHelps};

}  // namespace pravo
