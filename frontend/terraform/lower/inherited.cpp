// The provider configurations that a module takes from its caller: those that its resources name and it does not
// have, and what the modules that it calls take from it.
#include "frontend/terraform/lower/body.h"

#include <algorithm>

#include <llvm/ADT/DenseSet.h>

namespace pravo::lower {

void BodyLowering::find_inherited_providers() {
  BodyFacts& facts = shared_.bodies[module_index_];
  facts.nodes_end = nodes_end_;
  auto inherit = [&](ProviderName provider) {
    if (std::find(facts.inherited.begin(), facts.inherited.end(), provider) == facts.inherited.end())
      facts.inherited.push_back(provider);
  };
  llvm::DenseMap<uint64_t, InstId> own;
  for (const ProviderInfo& provider : body_.providers)
    own.try_emplace(uint64_t{provider.local_name.index} << 32 | provider.alias.index, provider.inst);
  auto own_config = [&](ProviderName provider) {
    auto it = own.find(uint64_t{provider.local_name.index} << 32 | provider.alias.index);
    return it == own.end() ? InstId() : it->second;
  };

  llvm::DenseMap<uint64_t, bool> seen;
  for (const ResourceInfo& resource : body_.resources) {
    ProviderName provider{resource.provider_local_name, resource.provider_alias};
    if (!seen.try_emplace(uint64_t{provider.local_name.index} << 32 | provider.alias.index, true).second) continue;
    if (!own_config(provider).valid()) inherit(provider);
  }
  facts.passed.resize(module_.calls.size());
  for (uint32_t i = 0; i < module_.calls.size(); ++i) {
    const load::ModuleCall& call = module_.calls[i];
    if (call.status != load::ModuleStatus::Loaded) continue;
    for (ProviderName inner : shared_.bodies[call.target].inherited) {
      ProviderName outer = inner;
      for (const auto& [to, from] : call.providers)
        if (to.local_name.id == inner.local_name && to.alias.id == inner.alias)
          outer = {from.local_name.id, from.alias.id};
      InstId config = own_config(outer);
      if (!config.valid()) inherit(outer);
      facts.passed[i].push_back({inner, outer, config});
    }
  }
}

bool BodyLowering::may_be_inherited(const std::string& address) const {
  llvm::DenseSet<uint32_t> seen;
  std::vector<const load::Module*> callers{&module_};
  for (size_t i = 0; i < callers.size(); ++i)
    for (const load::ModuleCall& call : callers[i]->calls) {
      if (call.status != load::ModuleStatus::Loaded) return true;
      if (!seen.insert(call.target).second) continue;
      const load::Module& callee = shared_.configuration.modules[call.target];
      const auto is_default = [&](const auto& provider) {
        return !provider.alias.valid() &&
               callee.provider_address(text(provider.local_name.id), shared_.names) == address;
      };
      // An empty block only declares that the module takes the provider.
      const auto shadows = [&](const load::ProviderConfig& own) {
        return is_default(own) && !(own.config.attributes.empty() && own.config.blocks.empty());
      };
      if (std::ranges::any_of(callee.providers, shadows)) continue;
      for (const ResourceInfo& resource : shared_.program.body(ModuleId(call.target)).resources)
        if (!resource.provider_alias.valid() && resource.provider_address == address) return true;
      for (const load::ModuleCall& nested : callee.calls)
        for (const auto& [inner, outer] : nested.providers)
          if (is_default(outer)) return true;
      callers.push_back(&callee);
    }
  return false;
}

}  // namespace pravo::lower
