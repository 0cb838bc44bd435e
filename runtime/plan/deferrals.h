// What a plan leaves to a later round of a staged apply. It holds no value.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::runtime {

enum class DeferralReason : uint8_t {
  InstanceCountUnknown,
  ResourceConfigUnknown,
  ProviderConfigUnknown,
  AbsentPrerequisite,
  DeferredPrerequisite,
};

// As in Terraform's JSON: "instance_count_unknown".
std::string_view deferral_reason_text(DeferralReason reason);
std::optional<DeferralReason> find_deferral_reason(std::string_view text);

struct DeferredChange {
  std::string address;  // of a block, without keys; or of one instance
  bool is_instance = false;
  std::string action = "create";  // as in JSON; for a block it is a placeholder, or "read"
  std::string module;
  std::string type;
  std::string name;
  std::string provider;  // host/namespace/type
  DeferralReason reason = DeferralReason::DeferredPrerequisite;
  std::string why;
  std::vector<std::string> notes;  // the path from the unknown value, and what else waits with it
};

struct Deferrals {
  std::vector<DeferredChange> changes;  // by address
  // Addresses without keys. These blocks, and all that depends on them, are left out of the plan.
  std::vector<std::string> blocks;
  std::vector<std::string> modules;
  std::vector<std::string> instances;     // with keys
  std::vector<std::string> outputs;       // of the root; they keep their values
  std::vector<std::string> replacements;  // deferred instances that a later round must be told to replace

  bool empty() const { return blocks.empty() && modules.empty() && instances.empty(); }
};

}  // namespace pravo::runtime
