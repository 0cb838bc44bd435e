#include "tools/driver/repository/unit_cache.h"

namespace pravo::repository {

std::shared_ptr<const TerragruntUnit> UnitCache::read(const std::string& directory, const std::string& top) {
  UnitCache* cache = ScopedUnitCache::current();
  if (cache != nullptr) {
    const std::lock_guard lock(cache->mutex_);
    if (const auto known = cache->units_.find({directory, top}); known != cache->units_.end()) return known->second;
  }
  auto unit = std::make_shared<const TerragruntUnit>(read_terragrunt_unit(directory, top));
  if (cache == nullptr) return unit;
  const std::lock_guard lock(cache->mutex_);
  return cache->units_.try_emplace({directory, top}, std::move(unit)).first->second;
}

}  // namespace pravo::repository
