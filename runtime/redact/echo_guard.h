// The last guard before a provider's result is stored. Marks follow a secret into a provider but not out of it, so an
// attribute that repeats one is found by its text (docs/decisions/withheld-secrets.md).
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/schema.h"
#include "ir/value/value.h"

namespace pravo::runtime {

// What is stored in place of a text. Unlike an empty string, later runs can tell it from a real value.
inline constexpr std::string_view kWithheld = "(ephemeral value withheld)";

// Whether a string or a key in the value contains kWithheld.
bool has_withheld(const Value& value);
// The same within the arguments of an object, which a provider may write to its API: the name of one, or empty.
std::string withheld_argument(const SchemaBlock& schema, const Value& object);

// The ephemeral texts in those arguments of a provider configuration that are credentials by their schema or name.
std::vector<Str> ephemeral_credentials(const SchemaBlock& schema, const Value& config);

class EchoGuard {
 public:
  EchoGuard() = default;
  // For one object: `config` has its marks. `published` are the public texts of its provider's configuration, such as
  // default tags, which the provider may copy into the object.
  EchoGuard(const Value& config, std::span<const Str> credentials, std::span<const Str> published = {});

  // Replaces the texts of `object` that hold a secret, and returns the top-level attributes that did. `id` is
  // reported but kept. A text that `prior` or the stored arguments have too is no secret that withholding could keep.
  std::vector<std::string> withhold_from(Value& object, const Value& prior) const;

 private:
  Value config_;
  std::vector<Str> secrets_;
};

}  // namespace pravo::runtime
