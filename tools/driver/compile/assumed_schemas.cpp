#include "tools/driver/compile/assumed_schemas.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "ir/base/version.h"
#include "runtime/builtin/own_providers.h"
#include "runtime/install/lock_file.h"
#include "runtime/install/opentofu.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

namespace {

std::optional<Version> locked_version(const Compilation& compilation, const std::string& directory,
                                      const std::string& text) {
  SourceManager sources;
  Diagnostics ignored;  // `init` and runs report a damaged lock file
  const install::LockFile lock = install::read_lock_file(compilation.environment.resolve(directory), sources, ignored);
  const std::optional<install::ProviderAddress> address = install::parse_provider_address(text);
  if (!address) return std::nullopt;
  for (const install::ProviderAddress& key : {*address, install::twin_address(*address)})
    if (const auto found = lock.providers.find(key); found != lock.providers.end()) return found->second.version;
  return std::nullopt;
}

std::vector<VersionConstraint> constraints_on(const Compilation& compilation, const std::string& address) {
  std::vector<VersionConstraint> constraints;
  for (const frontend::ProviderRequirement& required : compilation.configuration->providers(false))
    if (required.address == address)
      if (const auto parsed = parse_version_constraints(required.constraints))
        constraints.insert(constraints.end(), parsed->begin(), parsed->end());
  return constraints;
}

class AssumedSchemas : public SchemaSource {
 public:
  AssumedSchemas(SchemaSource& exact, const Compilation& compilation, std::string directory)
      : exact_(exact), compilation_(compilation), directory_(std::move(directory)) {}

  const ProviderSchema* find(std::string_view address) override {
    if (const ProviderSchema* schema = exact_.find(address)) return schema;
    const builtin::OwnProvider* own = builtin::find_own_provider(address);
    if (own == nullptr) return nullptr;
    const auto [at, fresh] = assumed_.try_emplace(own, nullptr);
    if (fresh && may_use_major_version(*own)) at->second = own_provider_schema(address);
    return at->second;
  }

 private:
  bool may_use_major_version(const builtin::OwnProvider& own) const {
    const std::string address = own.address(compilation_.dialect.dialect);
    const Version ours = parse_version(own.version).value_or(Version());
    auto same_major = [&](const Version& version) { return version.segments.front() == ours.segments.front(); };
    if (const std::optional<Version> locked = locked_version(compilation_, directory_, address))
      return same_major(*locked);
    const std::vector<VersionConstraint> constraints = constraints_on(compilation_, address);
    return is_acceptable(ours, constraints) ||
           std::any_of(constraints.begin(), constraints.end(), [&](const VersionConstraint& constraint) {
             return same_major(constraint.version) && is_acceptable(constraint.version, constraints);
           });
  }

  SchemaSource& exact_;
  const Compilation& compilation_;
  std::string directory_;
  std::map<const builtin::OwnProvider*, const ProviderSchema*> assumed_;
};

}  // namespace

const ProviderSchema* own_provider_schema(std::string_view address) {
  const builtin::OwnProvider* own = builtin::find_own_provider(address);
  if (own == nullptr) return nullptr;
  static std::mutex mutex;
  static std::map<const builtin::OwnProvider*, ProviderSchema> schemas;
  const std::lock_guard lock(mutex);
  const auto [at, fresh] = schemas.try_emplace(own);
  if (fresh) at->second = own->make()->schema();
  return &at->second;
}

std::unique_ptr<SchemaSource> with_builtin_schemas(SchemaSource& exact, const Compilation& compilation,
                                                   std::string directory) {
  return std::make_unique<AssumedSchemas>(exact, compilation, std::move(directory));
}

bool may_use_release(const Compilation& compilation, const std::string& address, const Version& release) {
  const std::optional<Version> locked = locked_version(compilation, compilation.prefix + ".", address);
  return locked ? compare_versions(*locked, release) >= 0
                : is_acceptable(release, constraints_on(compilation, address));
}

}  // namespace pravo::driver
