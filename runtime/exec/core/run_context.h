// The inputs and results of a plan and an apply.
#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/preflight_rules.h"
#include "ir/program/refactoring.h"
#include "runtime/exec/core/observer.h"
#include "runtime/exec/core/order.h"
#include "runtime/exec/core/read_slots.h"
#include "runtime/interp/interpreter.h"
#include "runtime/interp/source_compiler.h"
#include "runtime/plan/plan_kind.h"
#include "runtime/provider/run_log.h"
#include "runtime/state/apply_records.h"
#include "runtime/state/recorded_tag.h"
#include "runtime/support/digest.h"

namespace pravo::passes {
struct SecretSources;
}  // namespace pravo::passes

namespace pravo::preflight {
class MemberListing;
}

namespace pravo::runtime {

// A root input variable that has a value from outside: files, environment, command line.
struct RootVariable {
  NameId name;
  Value value;                    // converted to the declared type, with its marks
  std::optional<Value> as_given;  // before that, where the loader kept it
  bool insisted = false;          // named on the command line, so that a saved plan must agree with it
};

struct ImportCandidate;
struct IncrementalRound;
class LeftBehind;
struct RecoverySurvey;
class TestDoubles;
struct TestHooks;
class UpstreamRoots;

// A module's `provider_meta` block.
struct ProviderMetaBlock {
  ModuleId module;
  std::string provider;  // host/namespace/type
  Value value;
  SourceRange header;
};

// Its value keys the digests of write-only arguments. No provider or provisioner gets it.
inline constexpr std::string_view kWriteOnlyKeyVariable = "PRAVO_WRITE_ONLY_KEY";

// Everything that plan and apply have in common.
struct RunContext {
  explicit RunContext(const Program& p) : program(p) {}

  const Program& program;
  std::shared_ptr<Order> order;  // of the program; required to plan and apply
  std::vector<RootVariable> variables;
  // Root outputs that modules declare sensitive, but the root does not: their values are never shown.
  std::vector<std::string> hidden_outputs;
  std::vector<ProviderMetaBlock> provider_metas;
  Environment environment;
  std::string directory = ".";  // of the root module: where relative paths of its functions start
  std::string workspace = "default";
  std::string source_digest;                     // digest_sources() of the configuration's files
  std::optional<std::vector<RecordedTag>> tags;  // what an apply leaves in State::tags
  bool tags_are_new = false;                     // the stored state has others
  ApplyRecords applies;                          // what an apply starts with in State::applies
  std::string deployment;                        // the id of the change set that is applied; empty: none
  unsigned parallelism = 10;
  ReadSlots read_slots = ReadSlots::Common;
  std::optional<std::chrono::milliseconds> ephemeral_max_age;
  // How long after a replacement a read of its parts may still give an old answer.
  std::chrono::milliseconds settle_time = std::chrono::seconds(10);
  SourceCompiler* compiler = nullptr;  // null: what needs it is refused
  MarkOracle* oracle = nullptr;        // debug builds: what the mark analysis predicts
  Observer* observer = nullptr;        // may be null
  // How often the user asked to stop: once, nothing new starts; twice, providers are told to stop.
  const std::atomic<int>* stop = nullptr;
  const Refactorings* refactorings = nullptr;  // null: nothing moves, is removed or imported
  // Whether the last time that came to this process alone, and not from a terminal to all that run on it; may be null.
  const std::atomic<bool>* stop_was_sent = nullptr;
  // A kill is about to follow, so providers are told to stop at once; may be null.
  const std::atomic<bool>* terminating = nullptr;
  LeftBehind* left_behind = nullptr;             // where to note what would stay if the run ended at once; may be null
  provider::RunLog* log = nullptr;               // of the providers; may be null
  const PreflightSettings* preflight = nullptr;  // null: no pre-flight checks
  TestDoubles* doubles = nullptr;                // the mocks and overrides of a test run; null outside tests
  const TestHooks* test = nullptr;               // null outside tests
  // Computed when first needed. Empty in a run that nobody is shown.
  std::function<const passes::SecretSources&()> secret_sources;
  bool shows_sensitive = false;                 // what has no mark is not hidden
  std::vector<Value> other_secrets;             // that child processes may print, such as the passphrase of the state
  std::function<std::string()> write_only_key;  // of an encrypted state; it may be empty, and so may its result
  std::function<std::vector<Value>()> likely_secrets;  // among the inputs, for the log; may be empty
  std::function<std::string(SourceRange)> locate;      // "main.tf:3"; may be empty
  // The address that a module's `required_providers` gives a name, or "". Without it, templates cannot call providers.
  std::function<std::string(const ModuleBody&, std::string_view local_name)> required_provider;

  bool stopping() const { return stop != nullptr && stop->load() > 0; }
};

// The lines of the configuration that differ from the commit of the last apply.
struct Edits {
  std::string commit;
  // The first such line of an expression; an invalid range if there is none.
  std::function<SourceRange(SourceRange, bool may_span_lines)> first_in;
  std::map<uint32_t, SourceRange> assignments{};  // of the root variables that are set, by NameId
};

struct PlanOptions {
  PlanKind kind;
  bool refresh = true;
  std::vector<InstanceAddress> replace;    // -replace
  std::vector<InstanceAddress> triggered;  // those of them that an earlier round's `replace_triggered_by` has added
  bool follows_round = false;              // an earlier round of this command was applied
  std::vector<TargetAddress> targets;      // -target
  std::vector<TargetAddress> excludes;     // -exclude
  bool generate_config = false;            // of what is imported and not declared
  // What interrupted runs may have created; null: nothing.
  const std::vector<ImportCandidate>* unconfirmed = nullptr;
  RecoverySurvey* survey = nullptr;  // takes what is found out about them; such a plan is not to be applied
  ReadScope reading = ReadScope::All;
  IncrementalRound* incremental = nullptr;  // null: there is no cache of no-ops
  std::optional<TargetAddress> explained;   // for Plan::explanations
  std::vector<InstanceChange> known_drift;  // that the prior state has taken in already
  std::optional<Edits> edits;               // nothing: they are not known
  std::string explained_output;             // its address
  DestroyPolicy policy;
  std::string dropped_tag;  // of a specification: a tag that the last apply had, and this run has not
  std::string timestamp;    // for Plan::created; empty: now
  // Whether the block had `prevent_destroy` in the revision that a change starts from; may be empty.
  std::function<bool(const ResourceAddress&)> is_protected_in_base;
  // Gives the result to use in place of what a data source has read; may be empty.
  std::function<Value(const InstanceAddress&, const Value&)> replay;
  bool allows_deferral = false;
  bool withholds_reads = false;                 // from a provider whose configuration waits for a planned change
  UpstreamRoots* upstream = nullptr;            // in a plan of several roots, which is never applied
  preflight::MemberListing* listing = nullptr;  // takes the place of the pre-flight checks
  bool traces_secrets = false;                  // Plan::secret_flow is needed, even if nothing is shown
  bool records_secrets = false;                 // the plan is applied, and so needs it unless there is no source
  // For that flow: the sensitive outputs of other roots that reach this one through Terragrunt, and by root variable
  // the texts that are made from them. The unknown parts of such a variable count too.
  std::vector<Value> foreign_secrets;
  std::map<std::string, std::set<std::string, std::less<>>> secret_inputs;

  template <class Kind>
  bool is() const {
    return std::holds_alternative<Kind>(kind);
  }
};

struct ApplyResult {
  bool ok = false;
  bool interrupted = false;
  unsigned added = 0;
  unsigned changed = 0;
  unsigned destroyed = 0;
  unsigned imported = 0;
  unsigned forgotten = 0;
  unsigned invoked = 0;
  bool is_incomplete = false;  // it has left deferred changes to another round
  State state;                 // as it is now, written or not
};

}  // namespace pravo::runtime
