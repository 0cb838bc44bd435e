// The state: what exists, as Terraform's state file version 4 records it (docs/reference/state.md). Attribute values
// stay JSON text until someone needs them, since most are only carried from one file to the next.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "ir/program/address.h"
#include "ir/schema/schema.h"
#include "ir/value/value.h"
#include "runtime/provider/terraform_version.h"
#include "runtime/state/apply_records.h"
#include "runtime/state/recorded_tag.h"
#include "runtime/state/transaction.h"

namespace pravo::runtime {

inline constexpr uint64_t kStateVersion = 4;

// A list of resources without instance keys (`module.a.t.n`), sorted; instances of a resource share theirs.
using DependencyList = std::shared_ptr<const std::vector<Str>>;

// What is recorded of an object that a provider keeps.
struct InstanceObject {
  bool tainted = false;
  bool create_before_destroy = false;
  bool skip_destroy = false;     // it outlives its block, which said `destroy = false`
  bool prevent_destroy = false;  // at the last apply
  uint64_t schema_version = 0;
  // The attributes: as text of the file (typed JSON of the provider's schema), or as a value that carries its
  // sensitive marks. Exactly one of the two is there.
  std::string attributes_json;
  std::optional<Value> value;
  std::vector<PathMarks> sensitive;  // with attributes_json
  std::string private_data;          // bytes of the provider's own
  DependencyList dependencies;       // null: none
  // The provider's identity of the object, as typed JSON; empty: none. Terraform writes a version without one, too.
  std::optional<uint64_t> identity_schema_version;
  std::string identity_json;
  // The instance of the resource's provider configuration that has the object, where that has `for_each`.
  InstanceKey provider_key;
  // Which parts were hidden from reviews at the last apply (ValueRedactor::record()). Empty: that is not known.
  std::string hidden;
  // The id of the change set that has created or updated it, until that one is finished.
  std::string deployment;
  // The digests of the write-only arguments that were last sent, as JSON. Empty: there are none.
  std::string write_only;
};

struct StateInstance {
  InstanceKey key;
  std::optional<InstanceObject> current;
  // Objects that were replaced and are still to be destroyed, by their 8 hex digits.
  std::map<std::string, InstanceObject> deposed;

  bool empty() const { return !current && deposed.empty(); }
};

// Whether one of its objects belongs to an instance of a provider with `for_each`.
bool has_provider_key(const StateInstance& instance);

struct StateResource {
  ResourceAddress address;
  std::string provider;                  // as ProviderConfigAddress
  std::vector<StateInstance> instances;  // sorted by key; empty ones until compact() takes them out
  size_t emptied = 0;                    // how many may be empty, see State::prune()

  StateInstance* find(const InstanceKey& key);
  const StateInstance* find(const InstanceKey& key) const;
  StateInstance& get(const InstanceKey& key);
};

struct StateOutput {
  Value value;
  bool sensitive = false;
  std::string hidden{};  // as that of an object, but also empty if nothing was hidden
};

// What conditions found; carried as records of the file.
enum class CheckStatus : uint8_t { Unknown, Pass, Fail, Error };
std::string_view check_status_text(CheckStatus status);
enum class CheckKind : uint8_t { Resource, Output, Check, Variable };

struct CheckObject {
  std::string address;
  CheckStatus status = CheckStatus::Unknown;
  std::vector<std::string> messages;
};

struct CheckRecord {
  CheckKind kind = CheckKind::Resource;
  std::string address;  // without instance keys
  CheckStatus status = CheckStatus::Unknown;
  std::vector<CheckObject> objects;
};

class State {
 public:
  State() = default;
  State(State&&) = default;
  State& operator=(State&&) = default;
  State clone() const;

  const AddressSyntax* addresses = &terraform_addresses();  // of its language
  std::string lineage;                                      // empty: a state that was never written
  uint64_t serial = 0;
  std::string terraform_version{kTerraformVersion};
  bool one_line = false;  // the file has OpenTofu's layout
  std::map<std::string, StateOutput> outputs;
  std::vector<CheckRecord> checks;
  std::vector<Transaction> transactions;  // oldest first; StateManager maintains them
  std::string unconfirmed;  // their list, if the backend stores nothing beside it; StateManager maintains it
  std::optional<std::vector<RecordedTag>> tags;  // of the last apply of a specification, if that is known
  ApplyRecords applies;

  // Resources by address text; sorted output is sorted_resources().
  StateResource* find(const ResourceAddress& address);
  const StateResource* find(const ResourceAddress& address) const;
  StateResource& get(const ResourceAddress& address, std::string_view provider);
  const StateInstance* find(const InstanceAddress& address) const;
  void remove(const ResourceAddress& address);
  // Takes a resource out, null where there is none, and puts one in at the address that it says, which must be free.
  std::unique_ptr<StateResource> take(const ResourceAddress& address);
  void put(std::unique_ptr<StateResource> resource);
  // Every resource, in no order.
  template <class F>
  void for_each(F&& visit) {
    for (auto& [text, resource] : resources_) visit(*resource);
  }
  template <class F>
  void for_each(F&& visit) const {
    for (const auto& [text, resource] : resources_) visit(std::as_const(*resource));
  }

  // In the file's order: by module text, mode, type, name.
  std::vector<const StateResource*> file_order() const;
  // In the order of InstanceAddress.
  std::vector<const StateResource*> address_order() const;
  size_t resource_count() const { return resources_.size(); }
  // No resources and no outputs.
  bool empty() const { return resources_.empty() && outputs.empty(); }
  bool has_resources() const { return !resources_.empty(); }

  // After the last object of an instance went: takes it out of its resource, and the resource with its last instance,
  // some time. Each at once would move all that come behind it, so that removing many would be quadratic.
  void prune(const InstanceAddress& address);
  // Takes out every instance without objects and every resource without instances; before a state is written or shown.
  void compact();
  // Empties InstanceObject::deployment everywhere.
  void clear_deployment_marks();

 private:
  std::unordered_map<std::string, std::unique_ptr<StateResource>> resources_;
};

// The object's value by its schema, with the marks that the state remembers and those of the schema.
Result<Value> decode_object(const InstanceObject& object, const SchemaBlock& schema);
// `value`, which a provider has read or upgraded from `object`, with the sensitive paths of the record.
Value with_recorded_marks(const Value& value, const InstanceObject& object);

// A lineage: a random UUID.
std::string new_uuid();

}  // namespace pravo::runtime
