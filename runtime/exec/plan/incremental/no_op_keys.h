// The digests that key a no-op. No ephemeral or write-only value enters one, nor a sensitive value of an object
// (docs/decisions/incremental-plans.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ir/base/environment.h"
#include "ir/program/program.h"
#include "runtime/plan/no_op_cache.h"
#include "runtime/provider/provider.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// Of a provider's package and configuration. Nothing if an argument other than a credential is unknown or ephemeral.
std::optional<std::string> provider_digest(std::string_view salt, const std::string& address,
                                           const provider::Release& release, const SchemaBlock& schema,
                                           const Value& config, const Environment& environment);

// `value` is that of `record`, with its marks.
NoOpKey record_digest(std::string_view salt, const SchemaBlock& schema, const InstanceObject& record,
                      const Value& value);

struct NoOpSubject {
  std::string_view provider;  // provider_digest()
  std::string_view type;
  const ResourceInfo& info;
  const SchemaBlock& schema;
  const Value& config;  // with its marks
  const Value& provider_meta;
};

// Nothing if the configuration is not known, or has a secret that is not the recorded one.
std::optional<NoOpKey> no_op_key(const NoOpSubject& subject, const Value& recorded, const NoOpKey& record_digest);

// As NoOp::stale.
uint64_t differing_attributes(const Value& recorded, const Value& read);
inline uint64_t attribute_bit(size_t index) { return uint64_t{1} << (index % 64); }

}  // namespace pravo::runtime
