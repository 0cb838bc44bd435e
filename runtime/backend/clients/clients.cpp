#include "runtime/backend/clients/clients.h"

#include <algorithm>

#include "runtime/backend/azurerm/backend.h"
#include "runtime/backend/consul/backend.h"
#include "runtime/backend/gcs/backend.h"
#include "runtime/backend/hosted/backend.h"
#include "runtime/backend/http/backend.h"
#include "runtime/backend/pg/backend.h"
#include "runtime/backend/s3/backend.h"

namespace pravo::remote {

std::expected<std::shared_ptr<Backend>, Failure> configure_backend(const BackendKind& kind, const Value& given,
                                                                   const Environment& environment) {
  struct Entry {
    std::string_view name;
    std::expected<std::shared_ptr<Backend>, Failure> (*configure)(const Settings& settings);
  };
  static constexpr Entry kClients[] = {{"azurerm", azurerm::configure}, {"cloud", configure_cloud},
                                       {"consul", consul::configure},   {"gcs", gcs::configure},
                                       {"http", http::configure},       {"pg", pg::configure},
                                       {"remote", configure_remote},    {"s3", s3::configure}};
  const Entry* client = std::ranges::find(kClients, kind.name, &Entry::name);
  PRAVOC_CHECK(client != std::end(kClients));
  std::expected<Value, Failure> object = conform_settings(kind.settings, given);
  if (!object) return std::unexpected(object.error());
  return client->configure(Settings(std::move(*object), environment));
}

}  // namespace pravo::remote
