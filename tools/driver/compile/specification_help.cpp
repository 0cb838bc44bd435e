#include "tools/driver/compile/specification_help.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/runtime.h"

namespace pravo::driver {

namespace {

struct SpecificationHelp {
  DiagnosticKind kind;
  std::string_view text;
};

constexpr std::string_view kAddressHelp = "use the address as the plan shows it: 'site.token', 'zones.\"south-1\"'";

constexpr SpecificationHelp kSpecificationHelp[] = {
    {diag::EphemeralNotAllowed.kind,
     "ephemeral values may only be used in write-only attributes, provider configuration and other ephemeral "
     "resources"},
    {diag::SensitiveOutputValue.kind, "add `sensitive: true` to the output, or remove the sensitive value from it"},
    {diag::ProviderFromResource.kind,
     "reads and plans that need the provider before then will fail; split the specification, or configure the "
     "provider from a tag or `pravo.#Env`"},
    {diag::MovedToItself.kind, "remove `$from`"},
    {diag::AmbiguousMove.kind, "an object can have only one address; remove one of the two `$from` fields"},
    {diag::CollidingMoves.kind, "an address can hold only one object; remove one of the two `$from` fields"},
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

void use_specification_help(Diagnostics& diags) {
  Diagnostics reworded;
  for (Diagnostic d : diags.all()) {
    const auto* row = std::ranges::find(kSpecificationHelp, d.kind, &SpecificationHelp::kind);
    if (row != std::end(kSpecificationHelp)) d.help = row->text;
    reworded.add(std::move(d));
  }
  diags = std::move(reworded);
}

}  // namespace pravo::driver
