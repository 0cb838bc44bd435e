// Schemas from a file in the shape of `terraform providers schema -json`.
#pragma once

#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/schema/schema.h"

namespace pravo::provider {

// The providers of a file's text. Only the schemas that somebody asks for are read, so that a file of megabytes costs
// little. Fails if the text is no such document.
std::expected<std::unique_ptr<SchemaSource>, std::string> parse_schemas(std::string text);
// The same of a file.
std::expected<std::unique_ptr<SchemaSource>, std::string> read_schema_file(const std::string& path);

// Several sources as one: the first that knows a provider answers.
class SchemaSources : public SchemaSource {
 public:
  void add(std::shared_ptr<SchemaSource> source) { sources_.push_back(std::move(source)); }
  const ProviderSchema* find(std::string_view address) override;

 private:
  std::vector<std::shared_ptr<SchemaSource>> sources_;
};

}  // namespace pravo::provider
