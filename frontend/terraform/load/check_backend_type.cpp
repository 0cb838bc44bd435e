// The type of the root module's backend, against those of Terraform and OpenTofu. A run supports fewer.
#include <algorithm>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/checks.h"
#include "ir/diagnostics/load.h"

namespace pravo::load {

void check_backend_type(const Configuration& configuration, Diagnostics& diags) {
  const std::optional<Backend>& backend = configuration.root().backend;
  if (!backend) return;
  const std::vector<std::string_view> known = {"azurerm",    "cloud", "consul", "cos", "gcs", "http",   "inmem",
                                               "kubernetes", "local", "oci",    "oss", "pg",  "remote", "s3"};
  if (std::ranges::count(known, backend->type) > 0) return;
  constexpr std::string_view kRemoved[] = {"artifactory", "etcd", "etcdv3", "manta", "swift"};
  auto report = diags.emit(backend->header, diag::UnknownBackend, backend->type);
  if (std::ranges::count(kRemoved, backend->type) > 0)
    report.help("Terraform 1.3 removed it; migrate the state to another backend with an earlier release");
  else if (const std::string_view meant = closest_name(backend->type, known); !meant.empty())
    report.help(fmt::format("did you mean `{}`?", meant));
}

}  // namespace pravo::load
