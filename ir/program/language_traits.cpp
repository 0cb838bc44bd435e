#include "ir/program/language_traits.h"

#include "ir/program/cue_addresses.h"

namespace pravo {

namespace {

constexpr LanguageWordings kNoWordings{};

constexpr LanguageTraits kTerraformTraits{
    .path_addresses = false,
    .path_providers = false,
    .orders_instances = false,
    .moves_share_destinations = false,
    .ir_mirrors_source = true,
    .needs_schemas = false,
    .ephemeral_function_arguments = true,
    .has_pravo_provider = false,
    .has_dialects = true,
    .takes_tags = false,
    .backend_in_settings = false,
    .backend_record = "terraform.tfstate",
    .state_extension = "tfstate",
    .values = ValueSyntax::Terraform,
    .words = {.local_value = "local `{}`",
              .ephemeral_input = "`{}` is declared ephemeral",
              .ephemeral_block = "`ephemeral \"{}\"`",
              .import_source = "the `{}` of an import block",
              .move_advice = "move it with a `moved` block"},
    .wordings = &kNoWordings,
};

constexpr LanguageTraits kCueTraits{
    .path_addresses = true,
    .path_providers = true,
    .orders_instances = true,
    .moves_share_destinations = true,
    .ir_mirrors_source = false,
    .needs_schemas = true,
    .ephemeral_function_arguments = false,
    .has_pravo_provider = true,
    .has_dialects = false,
    .takes_tags = true,
    .backend_in_settings = true,
    .backend_record = "pravo-backend.json",
    .state_extension = "pravo.state",
    .values = ValueSyntax::Cue,
    .words = {.local_value = "`{}`",
              .ephemeral_input = "`{}` is a `#SecretEnv`",
              .ephemeral_block = "`#Ephemeral.{}`",
              .import_source = "`$import`",
              .move_advice = "move it with `$from`"},
    .wordings = &kCueWordings,
};

}  // namespace

const LanguageTraits& traits_of(const AddressSyntax& syntax) {
  return &syntax == &cue_addresses() ? kCueTraits : kTerraformTraits;
}

bool is_address_pattern(const AddressSyntax& syntax, std::string_view name) {
  return traits_of(syntax).path_addresses && is_cue_pattern(name);
}

}  // namespace pravo
