#include "runtime/exec/plan/pending_destroys.h"

#include "ir/program/cue_addresses.h"

namespace pravo::runtime {

bool PendingDestroys::any(const std::string& address, const ModulePath* module, IsDestroyed is_destroyed) {
  if (!by_address_) {
    by_address_.emplace();
    prior_.for_each([&](const StateResource& resource) {
      if (resource.address.mode == ResourceMode::Managed)
        by_address_->emplace(resource.address.static_text(), &resource);
    });
  }
  const auto [answer, is_new] = answers_.try_emplace({address, module}, false);
  if (!is_new) return answer->second;
  const bool is_pattern = is_cue(*prior_.addresses) && is_cue_pattern(address);
  for (auto at = by_address_->lower_bound(is_pattern ? "" : address); at != by_address_->end(); ++at) {
    if (is_pattern && !match_cue_pattern(address, at->first)) continue;
    if (!is_pattern && (address.ends_with('.') ? !at->first.starts_with(address) : at->first != address)) break;
    const StateResource& resource = *at->second;
    if (module != nullptr && *resource.address.module != *module) continue;
    for (const StateInstance& instance : resource.instances)
      if (is_destroyed(resource, instance)) return answer->second = true;
  }
  return false;
}

}  // namespace pravo::runtime
