// The configuration of a resource instance or a provider, as far as it is known without a plan.
#pragma once

#include "passes/analysis/provider_configs.h"

namespace pravo::runtime {

struct ValuePlace;

struct EvaluatedInstance {
  const ModuleBody* body = nullptr;
  const ResourceInfo* info = nullptr;
  InstanceAddress address;
  Value config;  // as it is written, with marks
  // kNoConfig if it is one of several instances of a provider, or if this stands for any instance of its block.
  passes::ConfigIndex provider = passes::kNoConfig;
  const ProviderInfo* provider_block = nullptr;  // instead of `info` and `address`
  const ValuePlace* place = nullptr;             // of `config`; valid only while the instance is visited
};

}  // namespace pravo::runtime
