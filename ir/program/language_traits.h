// The differences between source languages that remain after lowering. Shared code reads the trait that it depends on,
// and does not ask which language it has.
#pragma once

#include <cstdint>
#include <string_view>

#include "ir/diagnostics/wording.h"
#include "ir/program/address_syntax.h"

namespace pravo {

// Selects a row of runtime/diff/notation.h.
enum class ValueSyntax : uint8_t { Terraform, Cue };

// Parts of messages.
struct LanguageVocabulary {
  std::string_view local_value;      // a format for its name
  std::string_view ephemeral_input;  // a format for a variable's name
  std::string_view ephemeral_block;  // a format for its type
  std::string_view import_source;    // a format for `id` or `identity`
  std::string_view move_advice;
};

struct LanguageTraits {
  // An address is one path (cue_addresses.h), which has no module, mode, type or instance key. A path contains those
  // below it, and may hold another type of object after an edit.
  bool path_addresses;
  // A provider configuration is named by its path alone, not by its module, local name and alias.
  bool path_providers;
  // Dependencies connect single instances, not whole resources.
  bool orders_instances;
  // Several moves may have one destination; only the state tells whether they collide.
  bool moves_share_destinations;

  // Variables, locals, outputs and calls in the IR are those of the source, so lints, fixes and traces may name them.
  // Otherwise the IR is what remains after the front end has evaluated the source.
  bool ir_mirrors_source;
  // Lowering fails without the schema of every provider.
  bool needs_schemas;
  // A provider function accepts ephemeral arguments, and its result is then ephemeral.
  bool ephemeral_function_arguments;
  bool has_pravo_provider;

  // Terraform and OpenTofu read the language too, so it has a dialect, and errors name their summaries.
  bool has_dialects;
  // Inputs are tags and the environment, not `-var` and variable files.
  bool takes_tags;
  // The backend is declared in `pravoc.hcl`, not in the sources.
  bool backend_in_settings;
  std::string_view backend_record;  // its file name in the data directory
  std::string_view state_extension;

  ValueSyntax values;
  LanguageVocabulary words;
  const LanguageWordings* wordings;  // never null
};

// A syntax without traits of its own has those of the Terraform language.
const LanguageTraits& traits_of(const AddressSyntax& syntax);
inline const LanguageTraits& traits_of(const Program& program) { return traits_of(*program.addresses); }
inline const LanguageTraits& traits_of(const ResourceAddress& address) { return traits_of(address.module->syntax()); }

// Whether a resource's name is a path with a placeholder for the keys of its instances.
bool is_address_pattern(const AddressSyntax& syntax, std::string_view name);

}  // namespace pravo
