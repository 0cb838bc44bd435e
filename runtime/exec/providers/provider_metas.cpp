#include "runtime/exec/providers/provider_metas.h"

#include <algorithm>

#include "ir/diagnostics/runtime.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

// The block's value in the type of its schema, or why there is none.
std::string coerce_meta(const ProviderMetaBlock& block, const ProviderSchema& schema, Value& out) {
  if (!schema.provider_meta) return "this version of the provider does not support `provider_meta`";
  provider::Messages messages;
  out = coerce_config(*schema.provider_meta, block.value, messages);
  return provider::has_errors(messages) ? messages.front().summary : std::string();
}

}  // namespace

ProviderMetas::ProviderMetas(const RunContext& context, const StaticModules& modules, provider::Registry& providers,
                             Diagnostics& diags) {
  for (const ProviderMetaBlock& block : context.provider_metas) {
    const std::vector<ResourceInfo>& resources = context.program.body(block.module).resources;
    const bool used = std::any_of(resources.begin(), resources.end(),
                                  [&](const ResourceInfo& info) { return info.provider_address == block.provider; });
    const ProviderSchema* schema = providers.schema(block.provider);
    if (schema == nullptr) continue;
    Value value;
    if (const std::string error = coerce_meta(block, *schema, value); !error.empty()) {
      if (!used) continue;
      diags.emit(block.header, diag::InvalidProviderMeta, block.provider, error);
      valid_ = false;
      continue;
    }
    for (uint32_t m = 0; m < modules.size(); ++m)
      if (modules[m].body == block.module) values_.emplace(std::pair(modules[m].address, block.provider), value);
  }
}

Value ProviderMetas::find(const ResourceAddress& resource, const std::string& provider) const {
  if (values_.empty()) return {};
  const auto found = values_.find({resource.module->static_text(), provider});
  return found == values_.end() ? Value() : found->second;
}

}  // namespace pravo::runtime
