#include "tools/driver/compile/assumed_schemas.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <llvm/ADT/StringMap.h>

#include "ir/base/version.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/diagnostics/load.h"
#include "runtime/install/lock/lock_file.h"
#include "runtime/install/lock/opentofu.h"
#include "runtime/provider/own_providers.h"
#include "runtime/provider/schema_file.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

namespace {

// A copy of what the built-in providers answer, so that `check` does not link them.
constexpr std::string_view kOwnSchemas =
#include "own_schemas.inc"
    ;

std::vector<VersionConstraint> constraints_on(const Compilation& compilation, const std::string& address) {
  std::vector<VersionConstraint> constraints;
  for (const frontend::ProviderRequirement& required : compilation.configuration->providers(false))
    if (required.address == address)
      if (const auto parsed = parse_version_constraints(required.constraints))
        constraints.insert(constraints.end(), parsed->begin(), parsed->end());
  return constraints;
}

class AssumedSchemas : public UninstalledSchemas {
 public:
  AssumedSchemas(SchemaSource& exact, const Compilation& compilation, std::string directory)
      : exact_(exact), compilation_(compilation), directory_(std::move(directory)) {}

  const ProviderSchema* find(std::string_view address) override {
    const auto [at, fresh] = schemas_.try_emplace(address, nullptr);
    if (fresh) at->second = look_up(address);
    return at->second;
  }

  const IndexMatch* index_match(std::string_view address) override {
    auto known = matches_.find(address);
    if (known == matches_.end()) {
      known = matches_.try_emplace(std::string(address)).first;
      if (IndexedNames::of(address))
        known->second = match_index(address, {locked_version(compilation_, directory_, known->first),
                                              constraints_on(compilation_, known->first)});
    }
    return known->second ? &*known->second : nullptr;
  }

 private:
  const ProviderSchema* look_up(std::string_view address) const {
    if (const ProviderSchema* schema = exact_.find(address)) return schema;
    const builtin::OwnProvider* own = builtin::find_own_provider(address);
    return own != nullptr && may_use_major_version(*own) ? own_provider_schema(address) : nullptr;
  }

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
  llvm::StringMap<const ProviderSchema*> schemas_;
  std::map<std::string, std::optional<IndexMatch>, std::less<>> matches_;
};

}  // namespace

const ProviderSchema* own_provider_schema(std::string_view address) {
  const builtin::OwnProvider* own = builtin::find_own_provider(address);
  if (own == nullptr) return nullptr;
  static const std::unique_ptr<SchemaSource> kSchemas = provider::parse_schemas(std::string(kOwnSchemas)).value();
  return kSchemas->find(own->address());
}

std::unique_ptr<UninstalledSchemas> with_builtin_schemas(SchemaSource& exact, const Compilation& compilation,
                                                         std::string directory) {
  return std::make_unique<AssumedSchemas>(exact, compilation, std::move(directory));
}

std::optional<Version> locked_version(const Compilation& compilation, const std::string& directory,
                                      const std::string& address) {
  SourceManager sources;
  Diagnostics ignored;  // `init` and runs report a damaged lock file
  const install::LockFile lock = install::read_lock_file(compilation.environment.resolve(directory), sources, ignored);
  const std::optional<install::ProviderAddress> parsed = install::parse_provider_address(address);
  if (!parsed) return std::nullopt;
  for (const install::ProviderAddress& key : {*parsed, install::twin_address(*parsed)})
    if (const auto found = lock.providers.find(key); found != lock.providers.end()) return found->second.version;
  return std::nullopt;
}

void offer_own_providers(Diagnostic& d) {
  if (d.kind != diag::UnknownArgument.kind && d.kind != diag::CueFieldNotAllowed.kind) return;
  for (const builtin::OwnProvider& own : builtin::own_providers())
    if (std::ranges::count(own.extra_arguments, d.subject) > 0)
      d.notes.push_back(
          {{},
           fmt::format("pravoc's built-in `{0}` provider has this argument; PRAVO_OWN_PROVIDERS={0} selects it",
                       own.name)});
}

}  // namespace pravo::driver
