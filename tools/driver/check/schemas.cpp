#include "tools/driver/check/schemas.h"

#include "ir/schema/builtin_schemas.h"
#include "ir/schema/schema_index.h"
#include "runtime/provider/own_providers.h"
#include "runtime/provider/schema_file.h"
#include "tools/driver/check/exported_schemas.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/installed_providers.h"

namespace pravo::driver {

namespace {

// The built-in providers that PRAVO_OWN_PROVIDERS selects.
class ChosenOwnSchemas : public SchemaSource {
 public:
  explicit ChosenOwnSchemas(Environment environment) : environment_(std::move(environment)) {}

  const ProviderSchema* find(std::string_view address) override {
    return builtin::is_own_provider_chosen(address, environment_) ? own_provider_schema(address) : nullptr;
  }

 private:
  Environment environment_;
};

}  // namespace

std::unique_ptr<SchemaSource> root_schemas(const std::string& directory, const Environment& environment,
                                           const std::vector<std::shared_ptr<SchemaSource>>& given,
                                           std::optional<Dialect> dialect) {
  auto all = std::make_unique<provider::SchemaSources>();
  for (const std::shared_ptr<SchemaSource>& source : given) all->add(source);
  if (installed_providers.kept_schemas != nullptr)
    all->add(installed_providers.kept_schemas(directory, environment,
                                              dialect ? *dialect : directory_dialect(directory, environment)));
  else
    all->add(std::make_unique<ChosenOwnSchemas>(environment));
  all->add(exported_schemas(directory, environment));
  return all;
}

const ProviderSchema* best_known_schema(SchemaSource* exact, std::string_view address) {
  const ProviderSchema* schema = find_builtin_provider(address);
  if (schema == nullptr && exact != nullptr) schema = exact->find(address);
  if (schema == nullptr) schema = own_provider_schema(address);
  return schema != nullptr ? schema : find_indexed_provider(address);
}

}  // namespace pravo::driver
