// What is done to one object, from values to values: the calls of its provider in their order, with every rule of
// docs/internals/planning.md checked. Free of everything else, so that it can run on any thread. Values carry no marks
// here.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "runtime/plan/change.h"
#include "runtime/plan/identity.h"
#include "runtime/plan/rules.h"
#include "runtime/provider/provider.h"
#include "runtime/redact/echo_guard.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// What lifecycle arguments and options ask of a change.
struct ChangeOptions {
  std::vector<Path> ignore;
  bool ignore_all = false;
  bool create_before_destroy = false;
  ActionReason replace = ActionReason::None;  // ReplaceByRequest or ReplaceByTriggers: replace even without a change
  EchoGuard guard;                            // for every state that the provider returns
};

// --- reading what exists

struct RefreshInput {
  std::string_view type;
  const Schema* schema = nullptr;
  const InstanceObject* recorded = nullptr;
  bool refresh = true;  // false: take what is recorded
  // What it was before a `moved` block made it one of this type; empty: nothing else.
  std::string source_type;
  std::string source_provider;
  Value provider_meta;  // also for planning the change
};

struct RefreshOutput {
  bool failed = false;
  provider::Messages messages;
  Value recorded;  // by the schema; null where nothing is recorded
  Value current;   // what is there now; null: gone
  std::string private_data;
  ObjectIdentity identity;    // of what is there now
  bool new_identity = false;  // it is not what the record has
  bool corrected = false;     // the upgrade has changed the attributes, although their version was current
};

RefreshOutput refresh_object(provider::Provider& provider, const RefreshInput& input);

// Whether a record has to be rewritten even if its attributes have not drifted.
inline bool is_outdated(const InstanceObject& object, const Schema& schema, const RefreshOutput& refreshed) {
  return object.schema_version != schema.version || object.private_data != refreshed.private_data ||
         refreshed.new_identity || refreshed.corrected;
}

// The record after a refresh. `value` is what was read, with its marks.
InstanceObject refreshed_record(InstanceObject object, Value value, const Schema& schema,
                                const RefreshOutput& refreshed);

// An object that exists, found by the id or identity that its provider knows it by, and read.
struct ImportOutput {
  bool failed = false;
  provider::Messages messages;
  InstanceObject object;
};
// With `drops_others`, objects of other types that the provider returns as well give a warning, not an error.
ImportOutput import_object(provider::Provider& provider, std::string_view type, const Schema& schema,
                           const ImportKey& key, const Value& provider_meta, bool drops_others = false);

// --- planning

// What the unknown settings of a provider may select. Tags and timeouts select nothing.
enum class ProviderDoubt : uint8_t { None, Account, Server };

struct PlanInput {
  std::string_view type;
  const Schema* schema = nullptr;
  RefreshInput refresh;
  ImportKey import;  // of an object that is to be imported; empty: none
  Value config;      // coerced; null: the object is to go
  ChangeOptions options;
  std::optional<RefreshOutput> refreshed;  // if `refresh` was done before
  bool only_reads_changes = false;         // refresh only if the record shows a change
  bool only_reads = false;                 // nothing is validated or planned
  ProviderDoubt doubt = ProviderDoubt::None;
};

struct PlanOutput {
  bool failed = false;
  bool unread = false;
  bool is_deferred = false;      // it has failed, but the provider expects a later plan to succeed
  bool refresh_ignored = false;  // because of `doubt`
  // Not null: because of `doubt`, this is the plan of the record, and that is the plan of a different
  // answer.
  std::shared_ptr<const PlanOutput> of_answer;
  provider::Messages messages;
  RefreshOutput refreshed;
  ImportKey import;  // of the input
  Action action = Action::NoOp;
  ActionReason reason = ActionReason::None;
  Value planned;
  std::vector<Path> replace_paths;
  std::string planned_private;
  Value planned_identity;
};

PlanOutput plan_object(provider::Provider& provider, const PlanInput& input);

// --- applying

struct ApplyInput {
  std::string_view type;
  const Schema* schema = nullptr;
  Action action = Action::NoOp;  // Create, Update, Delete, or the replace whose create half this is
  Value before;                  // null for a create
  Value config;                  // known now; null for a delete
  Value planned;                 // what the plan promised
  Value identity;                // of `before`
  std::string prior_private;
  std::string planned_private;
  ChangeOptions options;
  Value provider_meta;
  bool deposed = false;  // of a delete, which is then planned again from `prior_private`
};

struct ApplyOutput {
  bool failed = false;
  provider::Messages messages;
  bool called = false;         // the provider was asked to change something
  bool unanswered = false;     // and nobody knows what it did
  std::optional<Value> state;  // what exists now; null value: nothing. Nothing: as before
  std::string private_data;
  ObjectIdentity identity;  // of `state`
  bool tainted = false;
};

ApplyOutput apply_object(provider::Provider& provider, const ApplyInput& input);

// --- data sources

struct DataInput {
  std::string_view type;
  const Schema* schema = nullptr;
  Value config;
  Value provider_meta;
  EchoGuard guard{};  // only reports: other providers are configured from such results
};

struct DataOutput {
  bool failed = false;
  provider::Messages messages;
  Value state;
};

DataOutput read_data(provider::Provider& provider, const DataInput& input);

// --- ephemeral resources

struct OpenOutput {
  bool failed = false;
  bool is_postponed = false;  // to the apply, which changes a dependency first
  provider::Messages messages;
  Value result;
  // Whether there is something to close: also after a failure, where the provider opened it before we refused it.
  bool open = false;
  std::string private_data;
  std::optional<std::chrono::system_clock::time_point> renew_at;
};

OpenOutput open_ephemeral(provider::Provider& provider, const DataInput& input, const provider::OpenContext& context);

}  // namespace pravo::runtime
