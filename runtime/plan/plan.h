// A plan: what an apply would do, and everything that it may rely on. It never holds an ephemeral value.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ir/base/dialect.h"
#include "ir/program/target.h"
#include "runtime/plan/action_invocation.h"
#include "runtime/plan/change.h"
#include "runtime/plan/deferrals.h"
#include "runtime/plan/preflight_results.h"
#include "runtime/plan/review_record.h"
#include "runtime/provider/provider.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

struct PlanVariable {
  std::string name;
  Value value;  // of the declared type, with its sensitive mark
  Value shown;  // as the user gave it, which is what Terraform's JSON shows
  enum class Source : uint8_t { Default, Implicit, Option };  // Implicit: the environment or an automatic file
  Source source = Source::Default;
};

// Configuration for an object that is imported and has none yet.
struct GeneratedConfig {
  std::string address;
  std::string text;
};

// The instances that a `count` or `for_each` gave.
struct PlannedExpansion {
  uint32_t count = 0;
  KeySet keys;  // of a `for_each`
};

// Something that a file function read, and that went into the arguments of a planned change.
struct PlannedFile {
  enum class Kind : uint8_t { Contents, Existence, Listing };
  Kind kind = Kind::Contents;
  std::string path;                // relative to the root module, unless it is outside of it
  std::string pattern;             // of a listing by `fileset`
  std::string digest;              // of the contents; "none" where there is no file
  std::vector<std::string> names;  // of a listing
  bool sensitive = false;          // the path is
  // These are not saved.
  bool is_template = false;
  std::set<std::pair<uint32_t, uint32_t>> sites{};  // as CallSite
};

struct SecretFlow;

// Why something changes, for `pravoc why`.
struct Explanation {
  std::string address;
  std::string deposed{};
  Action action = Action::NoOp;
  bool unread = false;
  std::vector<std::vector<TraceStep>> traces{};  // one for each attribute that matters
};

// What the causes of a destroy show.
struct DestroyOrigin {
  std::set<std::string> unset;                 // the variables among its sources that have their defaults, as "`var.x`"
  bool comes_from_outside = false;             // a file or a data source is among them
  std::map<InstanceAddress, Action> upstream;  // the changes among them
  std::string deferred_read;                   // the data source whose deferral alone forces the replacement
};

// Which objects a plan reads: all, those whose record shows a change, or those that differ from an earlier no-op.
enum class ReadScope : uint8_t { All, Minimal, Incremental };

enum class PlanMode : uint8_t { Normal, Destroy, RefreshOnly };

struct Plan {
  PlanMode mode = PlanMode::Normal;
  bool errored = false;
  std::string created;  // RFC 3339
  std::string workspace = "default";
  std::string environment;  // of -environment
  Dialect dialect = Dialect::NotChosen;
  std::vector<TargetAddress> targets;                  // -target, or the action of -invoke; none: everything
  std::vector<TargetAddress> excludes;                 // -exclude
  std::string source_digest;                           // of the configuration that was planned
  std::string backend_digest;                          // of the name of a remote state; empty for a local one
  std::string local_state;                             // the state's path in the local backend; empty for a remote one
  bool backend_is_complete = false;                    // the block had all settings of the remote backend
  std::map<std::string, provider::Release> providers;  // those with a version, by address
  std::vector<std::string> tags;                       // of a specification: the arguments of -t, as they were given
  std::vector<std::string> changed_tags;               // names of those that differ from the last apply
  std::vector<PlanVariable> variables;                 // root variables that are not ephemeral, by name
  std::vector<std::string> ephemeral_given;            // names of ephemeral root variables that had a value
  std::vector<std::string> ephemeral_null;             // names of those that had none and whose default is null
  std::vector<InstanceChange> changes;                 // in the order of addresses; what stays as it is included
  std::vector<InstanceChange> drift;          // what changed outside, as changes from the state to what was read
  std::vector<OutputChange> outputs;          // of the root module, by name
  std::vector<ActionInvocation> invocations;  // by action, then by trigger
  Deferrals deferrals;
  unsigned round = 1;  // of a staged apply; not saved
  std::vector<CheckRecord> checks;
  PreflightResults preflight;
  std::vector<std::string> hidden_outputs;              // as in RunContext
  std::vector<std::string> same_endpoints;              // provider configurations that satisfy has_same_endpoint()
  std::map<std::string, std::string> server_variables;  // as ServerVariables
  std::map<std::string, std::string> server_arguments;  // of the provider blocks that read no resource
  std::map<std::string, std::string> partly_sent;  // variable_digest() of those that only some recipients get again
  // In a plan of several roots: hash_of_server() for each provider instance that has one. It is not saved.
  std::map<std::string, size_t> servers;
  // Those that may come out differently at apply, as when they read files: by address of the resource or module call.
  std::map<std::string, PlannedExpansion> expansions;
  // Outputs of called modules that have a value, known or not, by the module's address. A destroy needs none.
  std::map<std::string, std::set<std::string>> module_outputs;
  // The known values among them that the apply could compute differently, by module address and instruction. They may
  // be secret, so a saved plan has none.
  std::map<std::pair<std::string, InstId>, Value> promised_outputs;
  std::vector<PlannedFile> files;
  std::vector<PlannedFile> all_files;  // not saved: with PlanOptions::traces_secrets, also those that may change
  ReviewRecord review;
  DestroyPolicy policy;                              // not saved
  std::map<InstanceAddress, DestroyOrigin> origins;  // not saved
  std::shared_ptr<SecretFlow> secret_flow;           // null if the plan needs no trace; not saved
  // Not saved: the nodes of the ephemeral resources that reach the write-only arguments of each planned instance.
  std::map<InstanceAddress, std::set<uint32_t>> ephemeral_inputs;
  // The attributes that the changes refer to, for drift_to_tell(). If this is unset, any attribute may be one.
  std::optional<std::vector<RelevantAttribute>> relevant;
  std::vector<GeneratedConfig> generated;  // where PlanOptions ask for it
  ReadScope reading = ReadScope::All;
  uint64_t unread = 0;                    // objects and data sources whose record has stood in for them
  std::vector<Explanation> explanations;  // not saved
  // Of a plan without changes: the number of objects whose record of `prevent_destroy` differs. It is not saved.
  size_t outdated_protections = 0;
  // The keys of the unconfirmed objects that are absent, or that the plan or the state has by their records.
  std::set<std::string> settled;
  // By such a key, the address of an object that was adopted by its name, and that no user has confirmed.
  std::map<std::string, std::string> unfinished;
  // Not saved: where `moved` blocks have taken the addresses of unconfirmed objects.
  std::map<std::string, std::string> unconfirmed_moves;
  // The prior state has what the state file has not: objects at new addresses, imported ones.
  bool is_ahead = false;
  State prior;  // after reading what exists; its lineage and serial are those of the file

  // Those of the language that was planned.
  const AddressSyntax& addresses() const { return *prior.addresses; }
  const std::string& address_of_unconfirmed(const std::string& recorded) const {
    const auto moved = unconfirmed_moves.find(recorded);
    return moved == unconfirmed_moves.end() ? recorded : moved->second;
  }
  // Whether it leaves out what -target and -exclude say.
  bool is_limited() const { return !targets.empty() || !excludes.empty(); }
  // Whether it leaves out anything, also for a later round.
  bool partial() const { return is_limited() || !deferrals.empty(); }
  // Whether it was made with -invoke: a refresh-only plan whose target is an action.
  bool is_invoke() const { return !targets.empty() && targets[0].mode == ResourceMode::Action; }
  // Whether there is anything to do.
  bool applyable() const;
  // Whether its text or its comment may have a value.
  bool shows_values() const;
};

// The object of the prior state that a change is about; null if there is none.
const InstanceObject* prior_object(const Plan& plan, const InstanceChange& change);

// How many objects are made, changed and destroyed; a replacement makes one and destroys one.
struct PlanCounts {
  unsigned import = 0;
  unsigned add = 0;
  unsigned change = 0;
  unsigned destroy = 0;
  unsigned forget = 0;
  unsigned invoke = 0;
};
PlanCounts count_changes(const Plan& plan);

// Of the instances of resources and data sources.
struct GraphCounts {
  uint64_t objects = 0;
  uint64_t planned = 0;  // by their provider
  uint64_t unread = 0;

  // "Graph: planned 2 of 9, 7 not read"
  std::string summary() const;
  std::string json() const;
};
GraphCounts count_graph(const Plan& plan);

}  // namespace pravo::runtime
