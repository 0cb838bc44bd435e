// Which provider configuration each resource uses: its module's own, one that a caller passes by name, the one that is
// inherited, or the empty one that nobody wrote.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ir/program/address.h"
#include "passes/analysis/static_modules.h"

namespace pravo::passes {

using ConfigIndex = uint32_t;
inline constexpr ConfigIndex kNoConfig = UINT32_MAX;

struct ProviderConfig {
  std::string address;  // of the provider: host/namespace/type
  std::string name;     // as states name it: module.a.provider["host/namespace/type"].alias
  uint32_t module = 0;  // where its block is; a module with such a block has one instance
  InstId inst;          // invalid: nobody wrote it, so it is empty
  // What new records name it. That is `name`, but an instance of a specification without arguments has `{}` appended:
  // its objects can be destroyed after it was removed.
  std::string recorded = {};
  InstId expand = {};  // of its `for_each`; invalid: it has none
  // Of one instance of a block with `for_each`, which a run adds when it needs it: the block's own entry, and the key.
  // `name` ends with the key, `recorded` does not.
  ConfigIndex block = kNoConfig;
  InstanceKey key = {};

  bool needs_key() const { return expand.valid() && key.is_none(); }
};

// The path of a specification's provider instance, from the alias in a record.
std::string_view provider_instance_path(std::string_view alias);

// Where the instance of a resource's provider is selected: in its own block, or in a module call around it.
struct ProviderKeySource {
  uint32_t module = 0;  // whose expression it is
  InstId key;           // invalid: there is none
};

class ProviderConfigs {
 public:
  explicit ProviderConfigs(const StaticModules& modules);

  size_t size() const { return configs_.size(); }
  const ProviderConfig& operator[](ConfigIndex config) const { return configs_[config]; }

  // kNoConfig where there is none, which was reported when the configuration was read.
  ConfigIndex of_resource(uint32_t module, uint32_t resource) const { return of_resource_[module][resource]; }
  // The one that a state names. The default configuration of a provider that the configuration does not mention is
  // added, since it needs no block; any other may be gone (kNoConfig).
  ConfigIndex find(std::string_view name);
  // One instance of a block, whether or not its `for_each` has the key. Without a key, the block itself.
  ConfigIndex instance(ConfigIndex block, const InstanceKey& key);
  ConfigIndex block_of(ConfigIndex config) const {
    return config == kNoConfig || configs_[config].block == kNoConfig ? config : configs_[config].block;
  }
  ProviderKeySource key_source(uint32_t module, uint32_t resource) const;

 private:
  ConfigIndex resolve(uint32_t module, std::string address, std::string alias);
  ConfigIndex add(ProviderConfig config);

  const StaticModules& modules_;
  std::deque<ProviderConfig> configs_;  // references stay valid while instances are added
  std::vector<std::vector<ConfigIndex>> of_resource_;
  std::map<std::string, ConfigIndex, std::less<>> by_name_;
};

}  // namespace pravo::passes
