// The interface of a provider, shaped after protocol 6: one method per call, values instead of bytes. What is
// built in implements it directly; the client of provider processes implements it over gRPC. Values carry no marks.
//
// A method may be called from several threads at once, except configure() and stop(), which come first and last.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/schema/schema.h"
#include "ir/value/result.h"
#include "ir/value/value.h"

namespace pravo::provider {

// What a provider says: text of its own words, and the attribute it speaks of.
struct Message {
  Severity severity = Severity::Error;
  std::string summary;
  std::string detail;
  Path attribute;
  // The detail is what the provider wrote as it broke down. Its calls run side by side: it may speak of any of them.
  bool last_words = false;
  bool own_summary = false;  // the summary is about the provider, in words of ours: nothing in it is secret
  bool timed_out = false;    // the call was cancelled after the `timeout` of its request
  DiagnosticCause cause = DiagnosticCause::Unspecified;
  bool own_detail = false;              // like `own_summary`
  std::string detail_without_values{};  // if set, it replaces `detail` in a call with a secret
};
using Messages = std::vector<Message>;

bool has_errors(const Messages& messages);

struct Capabilities {
  bool plan_destroy = false;  // wants to be asked before a destroy
  bool move_resource_state = false;
  bool generate_resource_config = false;
};

struct Deferred {
  enum class Reason : uint8_t { Unknown, ResourceConfigUnknown, ProviderConfigUnknown, AbsentPrerequisite } reason;
};

// What the run knows when it opens an ephemeral resource. The plugin protocol has no field for it.
struct OpenContext {
  bool is_apply = false;
  bool follows_change = false;             // this run changes one of its dependencies
  bool follows_round = false;              // this plan comes after a round of a staged apply
  const std::atomic<int>* stop = nullptr;  // above 0 after an interrupt
  // Shows a line of progress. Any thread may call it until the resource is closed.
  std::function<void(std::string)> progress = [](const std::string&) {};
};

struct ConfigRequest {
  std::string_view type;  // of the resource, data source or ephemeral; empty for the provider's own
  Value config;
  Value provider_meta{};                // of the module, or null; only for reading a data source
  std::chrono::milliseconds timeout{};  // for reading a data source; zero: none
  const OpenContext* opening = nullptr;
};

struct UpgradeRequest {
  std::string_view type;
  uint64_t version = 0;   // the schema version that the state was written with
  std::string_view json;  // the attributes, as the state file has them: also those that the schema has no more
};

// An object that was one of another type, perhaps of another provider, until a `moved` block made it one of this.
struct MoveRequest {
  std::string_view type;
  std::string_view source_provider;  // host/namespace/type
  std::string_view source_type;
  uint64_t source_version = 0;
  std::string_view json;  // the attributes, as the state file has them
  std::string_view private_data;
  std::string_view identity_json{};  // as the state file has it; empty: none
  uint64_t identity_version = 0;
};

struct ReadRequest {
  std::string_view type;
  Value state;
  std::string_view private_data;
  Value provider_meta{};
  Value identity{};                     // null: none is known
  std::chrono::milliseconds timeout{};  // zero: none
};

struct PlanRequest {
  std::string_view type;
  Value prior;
  Value proposed;
  Value config;
  std::string_view prior_private;
  Value provider_meta{};
  Value prior_identity{};
  std::string_view planned_private{};  // of the saved plan, when it is made again during the apply
};

struct ApplyRequest {
  std::string_view type;
  Value prior;
  Value planned;
  Value config;
  std::string_view planned_private;
  Value provider_meta{};
  Value planned_identity{};  // of a destroy: that of the object
};

struct ImportRequest {
  std::string_view type;
  std::string_view id;                  // empty: `identity` names the object
  Value identity{};                     // an object of the type's identity schema, or null
  std::chrono::milliseconds timeout{};  // zero: none
};

struct StateResponse {
  Value state;
  std::string private_data;
  Messages messages;
  std::optional<Deferred> deferred;
  Value identity{};  // of a read or moved object; null: the provider gave none
};

struct IdentityResponse {
  Value identity;
  Messages messages;
};

struct PlanResponse {
  Value planned;
  std::vector<Path> requires_replace;
  std::string planned_private;
  bool legacy_type_system = false;
  Messages messages;
  std::optional<Deferred> deferred;
  Value planned_identity{};
};

struct ApplyResponse {
  // The new state; where the call failed, what is known to exist. Nothing: the provider said nothing of it.
  std::optional<Value> state;
  std::string private_data;
  bool legacy_type_system = false;
  // It was asked, and there is no answer that makes sense: it broke down, or was ended. Whatever it did is done.
  bool unanswered = false;
  Messages messages;
  Value identity{};
};

struct ImportResponse {
  struct Object {
    std::string type;
    Value state;
    std::string private_data;
    Value identity{};  // null: the provider gave none
  };
  std::vector<Object> objects;
  Messages messages;
};

struct OpenResponse {
  Value result;
  std::string private_data;
  std::optional<std::chrono::system_clock::time_point> renew_at;
  Messages messages;
  std::optional<Deferred> deferred;
};

struct RenewResponse {
  std::string private_data;
  std::optional<std::chrono::system_clock::time_point> renew_at;
  Messages messages;
};

struct PlanActionResponse {
  Messages messages;
  std::optional<Deferred> deferred;
};

// Takes the progress messages of an action, on the thread that invokes it.
using ActionProgress = std::function<void(std::string_view)>;

struct ValidateListRequest {
  std::string_view type;
  Value config;            // an object of the type's schema in `list_resources`
  Value include_resource;  // a bool; may be null or unknown
  Value limit;             // a number; may be null or unknown
};

struct ListRequest {
  std::string_view type;
  Value config;
  bool include_resource = false;
  int64_t limit = 0;  // the most results that are wanted
};

// An object that a list found.
struct ListResult {
  Value identity;  // of the type's identity schema; null: the provider gave none
  std::string display_name;
  Value resource;  // of the resource type's schema; null: it was not asked for
};

// Takes the results of a list as they arrive, on the thread that lists. False: no more are wanted.
using ListReceiver = std::function<bool(ListResult)>;

struct GenerateConfigResponse {
  Value config;  // an object of the resource type's schema
  Messages messages;
};

class Provider {
 public:
  virtual ~Provider() = default;

  // GetProviderSchema; of an unconfigured provider too. Stays as it is.
  virtual const ProviderSchema& schema() = 0;
  // Makes the schemas available, for which a plugin may have to be started. Errors: the provider cannot be used.
  virtual const Messages& load_schemas() {
    static const Messages kNone;
    return kNone;
  }
  // Discards what a plugin has printed so far, so that a later crash does not report it.
  virtual void forget_output() {}
  virtual Capabilities capabilities() { return {}; }
  // Whether calls return at once, so that nothing is gained by making them on a thread of their own.
  virtual bool immediate() const { return false; }
  // Whether managed objects are anywhere but in the state, so that a call that was cut off may have left one behind.
  virtual bool has_objects() const { return true; }
  // The same for opening and closing ephemeral resources.
  virtual bool opens_at_once() const { return immediate(); }

  virtual Messages validate_provider(const Value& config) = 0;
  virtual Messages configure(const Value& config) = 0;
  // Asks calls that are under way to end soon.
  virtual void stop() {}
  // Whether it broke down, so that every call fails from now on. Another instance may do better.
  virtual bool broken() { return false; }

  virtual Messages validate_resource(const ConfigRequest& request) = 0;
  virtual StateResponse upgrade_resource_state(const UpgradeRequest& request) = 0;
  // For types with an identity; `version` and `json` are those of the recorded identity.
  virtual IdentityResponse upgrade_resource_identity(const UpgradeRequest& request);
  // For providers with the capability; the others refuse.
  virtual StateResponse move_resource_state(const MoveRequest& request);
  virtual StateResponse read_resource(const ReadRequest& request) = 0;
  virtual PlanResponse plan_resource_change(const PlanRequest& request) = 0;
  virtual ApplyResponse apply_resource_change(const ApplyRequest& request) = 0;
  virtual ImportResponse import_resource_state(const ImportRequest& request) = 0;

  virtual Messages validate_data(const ConfigRequest& request) = 0;
  virtual StateResponse read_data(const ConfigRequest& request) = 0;

  virtual Messages validate_ephemeral(const ConfigRequest& request) = 0;
  virtual OpenResponse open_ephemeral(const ConfigRequest& request) = 0;
  virtual RenewResponse renew_ephemeral(std::string_view type, std::string_view private_data) = 0;
  virtual Messages close_ephemeral(std::string_view type, std::string_view private_data) = 0;

  // The defaults of these refuse: a provider has actions and lists only if its schema says so.
  virtual Messages validate_action(const ConfigRequest& request);
  virtual PlanActionResponse plan_action(const ConfigRequest& request);
  virtual Messages invoke_action(const ConfigRequest& request, const ActionProgress& progress);
  virtual Messages validate_list(const ValidateListRequest& request);
  // Ends at the first error. Returns the messages of all results.
  virtual Messages list_resource(const ListRequest& request, const ListReceiver& receive);
  // The configuration for an object with this state. For providers with the capability.
  virtual GenerateConfigResponse generate_resource_config(std::string_view type, const Value& state);

  // Of an unconfigured provider; `name` without namespace. An error's `argument` is set where it has one.
  virtual Result<Value> call_function(std::string_view name, std::span<const Value> arguments) = 0;
};

// What tells one release of a provider from another. One that is run as it is, such as a program that is being worked
// on, has no version.
struct Release {
  std::string version;
  std::vector<std::string> checksums;  // that its package may have; none: any
  std::string build{};                 // tells apart the programs of a plugin without a version

  // Whether both may be the same. Of what has no version nobody knows.
  bool may_be(const Release& other) const;
};

// Providers by address. Each configuration of a provider is an instance of its own.
class Registry {
 public:
  using Factory = std::function<std::unique_ptr<Provider>()>;

  void add(std::string address, Factory factory, Release release = {});
  bool has(std::string_view address) const { return factories_.find(address) != factories_.end(); }
  std::unique_ptr<Provider> create(std::string_view address) const;
  // Without a version also for an unknown address.
  const Release& release(std::string_view address) const;
  // The schema of a provider, of an instance that is kept for it; null for an unknown address.
  const ProviderSchema* schema(std::string_view address);
  // The instance behind schema(), for functions.
  Provider* unconfigured(std::string_view address);

 private:
  std::map<std::string, Factory, std::less<>> factories_;
  std::map<std::string, Release, std::less<>> releases_;
  std::map<std::string, std::unique_ptr<Provider>, std::less<>> unconfigured_;
};

}  // namespace pravo::provider
