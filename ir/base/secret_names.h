// What a name says about its value. Reports of secrets rely on it where no schema or declaration does, so it prefers
// to miss one. Redaction prefers the opposite, and uses secret_literals.h.
#pragma once

#include <cstdint>
#include <string_view>

namespace pravo {

enum class NameMeaning : uint8_t {
  Unknown,
  Setting,   // `password_length`, `secret_arn`, `username`, `enable_token`
  Password,  // which a person may have chosen: `db_password`, `PGPASSWORD`
  Token,     // any other credential: `api_key`, `clientSecret`, `primary_connection_string`
};

// Words are separated by punctuation or by case.
NameMeaning meaning_of_name(std::string_view name);

inline bool names_credential(std::string_view name) { return meaning_of_name(name) >= NameMeaning::Password; }
inline bool names_setting(std::string_view name) { return meaning_of_name(name) == NameMeaning::Setting; }

// Whether the argument is the content of an entry in a secret store, such as the `data` of a `kubernetes_secret`.
bool is_secret_content(std::string_view resource_type, std::string_view argument);

}  // namespace pravo
