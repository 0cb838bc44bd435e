#include "tools/pravoc/lsp/schema_loader.h"

#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/index/owner.h"
#include "ir/program/target.h"
#include "ir/schema/builtin_schemas.h"
#include "tools/driver/check/exported_schemas.h"
#include "tools/driver/compile/installed_providers.h"

namespace pravo::lsp {

void SchemaLoader::changed_on_disk(const std::string& path) {
  // An attempt during `init` may have met half a package.
  std::erase_if(done_, [&](const auto& root) { return path.starts_with(tfindex::data_directory_of(root.first)); });
}

std::optional<SchemaLoader::Step> SchemaLoader::step() {
  for (const auto& [root, uninstalled] : roots_) {
    if (!uninstalled.empty() && !std::exchange(has_advised_, true)) return Step{{}, advice_for(uninstalled)};
    if (!may_start_) continue;
    // Not every editor reports what `init` writes.
    const std::string entries = driver::installed_entries(root, Environment());
    if (std::exchange(done_[root], entries) == entries) continue;
    const driver::SchemaExport result = driver::export_schemas(root, Environment());
    Step step;
    // No file of the root has changed, but any check may now end differently.
    if (result.has_news) step.changed_path = root + "/.terraform/providers";
    if (!result.fault.empty() && !std::exchange(has_failed_, true))
      step.advice = fmt::format("pravoc cannot load the schemas of `{}`: {}. See `pravoc explain schemas-not-loaded`.",
                                root, result.fault);
    return step;
  }
  return std::nullopt;
}

std::string SchemaLoader::advice_for(const std::vector<std::string>& uninstalled) const {
  std::vector<std::string> names;
  names.reserve(uninstalled.size());
  for (const std::string& address : uninstalled) names.emplace_back(provider_shorthand(address));
  return fmt::format("pravoc has no schema for {}, so arguments are not fully checked. Run {} in the root module{}.",
                     choices({}, std::move(names)),
                     driver::has_own_init() ? "`pravoc init`" : "`terraform init` or `tofu init`",
                     may_start_ || driver::has_own_init() ? "" : ", and then `pravoc check -load-schemas`");
}

}  // namespace pravo::lsp
