// Finds whole secrets in values that carry no marks (docs/reference/secrets.md#find-stored-secrets).
#pragma once

#include <string>
#include <unordered_map>

#include "ir/value/value.h"

namespace pravo::runtime {

class SecretCopies {
 public:
  SecretCopies() = default;
  SecretCopies(SecretCopies&&) = default;

  // Adds the strings and long numbers of a value, also those inside JSON.
  void add(const Value& value, const std::string& where = {});
  bool empty() const { return texts_.empty(); }
  // The `where` of a secret that the text holds, encoded or not; null if it holds none.
  const std::string* find(std::string_view text) const;

 private:
  void add_parts(std::string_view text, const std::string& where);
  void insert(std::string text, const std::string& where);
  const std::string* secret_in(std::string_view text) const;
  const std::string* exact_secret_in(std::string_view text) const;

  std::unordered_map<std::string, std::string> texts_;
  // By their first bytes, so that the time of a search does not grow with the number of secrets.
  using ByStart = std::unordered_multimap<std::string_view, const std::pair<const std::string, std::string>*>;
  ByStart starts_;
  ByStart words_;               // the short ones
  bool ignore_layout_ = false;  // some secret has white space
};

}  // namespace pravo::runtime
