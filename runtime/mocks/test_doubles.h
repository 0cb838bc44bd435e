// The mocks and overrides of one run of a test file: which of them stands in for a provider, an object or a module.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/program/address.h"
#include "passes/analysis/provider_configs.h"
#include "runtime/mocks/config_validator.h"
#include "runtime/mocks/mock_values.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// By the address of an instance, or of a resource in one module instance.
using ObjectOverrides = std::map<std::string, MockValues, std::less<>>;

struct MockedProvider {
  std::map<std::pair<ResourceMode, std::string>, MockValues> defaults;  // by type
  MockValues fallback;                                                  // for the other types
  ObjectOverrides overrides;
  std::set<std::string, std::less<>> keys;  // of its `for_each`
};

struct DoubleDeclarations {
  std::string seed;                                              // differs between runs
  std::map<std::string, MockedProvider, std::less<>> providers;  // by ProviderConfigAddress
  ObjectOverrides overrides;                                     // of the file and the run
  std::map<std::string, Value, std::less<>> modules;             // outputs, by the address of an instance or a call
  bool covers_module_instances = false;  // as in OpenTofu: a target without the keys of its modules matches in all
};

// An object that a walk is about to plan or apply.
struct TestedObject {
  const InstanceAddress& address;
  const passes::ProviderConfig& provider;
  const InstanceObject* recorded = nullptr;  // null: it is new, or a data source
  bool cleanup = false;                      // the whole state is destroyed
};

// For one thread at a time. The providers that it returns live as long as it does.
class TestDoubles {
 public:
  TestDoubles(DoubleDeclarations declared, ConfigValidator& validator)
      : declared_(std::move(declared)), validator_(validator) {}

  // What replaces a provider configuration, or null.
  provider::Provider* mock(const passes::ProviderConfig& config);
  // Whether the mock of a configuration has the instance with its key. Nothing if it is not mocked.
  std::optional<bool> has_instance(const passes::ProviderConfig& config) const;
  // What validates the configuration of a resource before a run. `config` has its private marks.
  provider::Provider* validator(const passes::ProviderConfig& provider, ResourceMode mode, const Value& config);

  // What takes the calls for an object in place of `configured`, which is its mock or its real provider. `config` has
  // its private marks, and is null if the object is to be destroyed.
  provider::Provider& provider_for(const TestedObject& object, provider::Provider& configured, const Value& config);
  // `config` with the marks of the values that the object gets.
  Value with_marks(const TestedObject& object, const SchemaBlock& schema, const Value& config) const;
  // Whether an object exists although this run only simulates it. Such an object must stay in the state.
  bool must_keep(const TestedObject& object) const;

  // The object that replaces the outputs of a module instance, or null.
  const Value* module_outputs(const ModulePath& module) const;

  // The targets of the file's and the run's overrides that have not stood in for anything so far.
  std::vector<std::string> unused_overrides() const;

 private:
  const MockedProvider* mocked(const passes::ProviderConfig& config) const;
  const MockValues* find_override(const TestedObject& object) const;
  // Null if the object is neither overridden nor mocked.
  const MockValues* values_of(const TestedObject& object) const;
  provider::Provider* keep(std::unique_ptr<provider::Provider> made);

  const DoubleDeclarations declared_;
  ConfigValidator& validator_;
  mutable std::set<std::string, std::less<>> used_;                // targets of overrides
  std::map<std::string, provider::Provider*, std::less<>> mocks_;  // by provider address
  std::vector<std::unique_ptr<provider::Provider>> stand_ins_;
};

}  // namespace pravo::runtime
