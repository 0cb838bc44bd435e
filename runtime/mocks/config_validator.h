// Asks unconfigured providers to validate the configurations of a test suite, and caches their answers, so that a
// mocked suite starts no provider when it is repeated (docs/decisions/mock-validation.md).
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

#include "ir/program/program.h"
#include "runtime/provider/provider.h"

namespace pravo::runtime {

// Validates with one provider. For any thread.
class ProviderValidator {
 public:
  // `file` holds the answers of earlier invocations; empty: there is none.
  ProviderValidator(std::unique_ptr<provider::Provider> provider, std::string file)
      : provider_(std::move(provider)), file_(std::move(file)) {}

  // It is never configured. A plugin is started by the first call that needs it.
  provider::Provider& provider() { return *provider_; }
  // With `secret`, nothing that derives from the configuration is written to the file.
  provider::Messages validate(ResourceMode mode, const provider::ConfigRequest& request, bool secret);
  void save();

 private:
  struct Answer {
    provider::Messages warnings;
    bool storable = false;
    bool used = false;
  };
  void load();

  const std::unique_ptr<provider::Provider> provider_;
  const std::string file_;
  std::mutex mutex_;
  bool loaded_ = false;
  bool changed_ = false;
  std::unordered_map<std::string, Answer> answers_;  // by the digest of the request
};

// One for all runs of an invocation. For any thread.
class ConfigValidator {
 public:
  // `providers` must outlive it. `cache_directory` may be empty.
  ConfigValidator(const provider::Registry& providers, std::string cache_directory)
      : providers_(providers), cache_directory_(std::move(cache_directory)) {}
  // Writes the cache and stops the providers.
  ~ConfigValidator();
  ConfigValidator(const ConfigValidator&) = delete;
  ConfigValidator& operator=(const ConfigValidator&) = delete;

  // Null if there is no provider with this address.
  ProviderValidator* find(const std::string& address);

 private:
  const provider::Registry& providers_;
  const std::string cache_directory_;
  std::mutex mutex_;
  std::map<std::string, std::unique_ptr<ProviderValidator>> validators_;
};

// Whether a marked part of a configuration has a value, or a hint at one.
bool holds_secrets(const Value& config);

}  // namespace pravo::runtime
