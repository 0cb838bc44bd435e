#include "runtime/backend/kinds/kinds.h"

#include <array>

#include "runtime/backend/azurerm/backend.h"
#include "runtime/backend/consul/backend.h"
#include "runtime/backend/gcs/backend.h"
#include "runtime/backend/hosted/backend.h"
#include "runtime/backend/http/backend.h"
#include "runtime/backend/pg/backend.h"
#include "runtime/backend/s3/backend.h"

namespace pravo::remote {

namespace {

using KindGetter = const BackendKind& (*)();
// By name, so that only the chosen backend builds its list of settings.
constexpr std::array<std::pair<std::string_view, KindGetter>, 8> kBackendKinds = {{{"azurerm", azurerm_backend},
                                                                                   {"cloud", cloud_backend},
                                                                                   {"consul", consul_backend},
                                                                                   {"gcs", gcs_backend},
                                                                                   {"http", http_backend},
                                                                                   {"pg", pg_backend},
                                                                                   {"remote", remote_backend},
                                                                                   {"s3", s3_backend}}};

}  // namespace

const BackendKind* find_backend_kind(std::string_view name) {
  for (const auto& [known, kind] : kBackendKinds)
    if (known == name) return &kind();
  return nullptr;
}

std::string backend_names() {
  std::string out = "`local`";
  for (const auto& [name, kind] : kBackendKinds) out.append(", `").append(name).append("`");
  return out;
}

StateName name_remote_backend_state(const std::string& type, const KnownSettings& settings,
                                    const std::string& workspace) {
  if (const BackendKind* kind = find_backend_kind(type)) return kind->name_state(settings, workspace);
  if (type == "kubernetes") return {type, {kAnyText}, "", workspace + '/' + settings.text("secret_suffix")};
  return {type};
}

Outcome<std::shared_ptr<Backend>> configure_backend(const BackendKind& kind, const Value& given,
                                                    const Environment& environment) {
  Outcome<Value> object = conform_settings(kind.settings, given);
  if (object.failure) return *object.failure;
  return kind.configure(Settings(std::move(object.value), environment));
}

}  // namespace pravo::remote
