// What a plan says will happen to one object or output.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/program/address.h"
#include "ir/value/value.h"

namespace pravo::runtime {

enum class Action : uint8_t {
  NoOp,
  Create,
  Read,
  Update,
  DeleteThenCreate,
  CreateThenDelete,
  Delete,
  Forget,
  ForgetThenCreate
};

// Why the action is what it is, where that is not plain from the values.
enum class ActionReason : uint8_t {
  None,
  ReplaceBecauseTainted,
  ReplaceByRequest,
  ReplaceByTriggers,
  ReplaceBecauseCannotUpdate,
  DeleteBecauseNoResourceConfig,
  DeleteBecauseWrongRepetition,
  DeleteBecauseCountIndex,
  DeleteBecauseEachKey,
  DeleteBecauseEnabledFalse,
  DeleteBecauseNoModule,
  DeleteBecauseNoMoveTarget,
  ReadBecauseConfigUnknown,
  ReadBecauseDependencyPending,
  ReadBecauseCheckNested,
};

constexpr bool is_replace(Action action) {
  return action == Action::DeleteThenCreate || action == Action::CreateThenDelete || action == Action::ForgetThenCreate;
}
constexpr bool is_forget(Action action) { return action == Action::Forget || action == Action::ForgetThenCreate; }
constexpr bool is_destroy(Action action) {
  return action == Action::Delete || (is_replace(action) && !is_forget(action));
}

// The words of Terraform's JSON: {"no-op"}, {"delete", "create"}, ...
std::vector<std::string_view> action_words(Action action);
// "delete_because_count_index"; empty for None.
std::string_view action_reason_text(ActionReason reason);
std::optional<ActionReason> find_action_reason(std::string_view text);
// One word for saved plans: "create-then-delete".
std::string_view action_text(Action action);
std::optional<Action> find_action(std::string_view text);

// What an import finds its object by: one of the two, or neither where nothing is imported. It has no marks.
struct ImportKey {
  std::string id;
  Value identity{};

  bool empty() const { return id.empty() && identity.is_null(); }
  // The id, or a JSON object with the attributes of the identity that are set.
  std::string text() const;
};

// Why the apply reads a kept object again, and restores it if needed (docs/decisions/repairs.md).
struct Reread {
  std::vector<std::string> after;  // the replaced instances that it refers to
  bool is_indirect = false;        // it refers to them only through other kept instances
  bool holds_data = false;         // and nobody has confirmed their loss, so an empty object must not hide it

  bool empty() const { return after.empty(); }
};

// An argument that differs from its configuration, and that a `lifecycle` block of `pravoc.hcl` ignores.
struct HiddenDifference {
  std::string argument;
  std::string setting;  // "pravoc.hcl:3"

  std::string text() const { return "`" + argument + "` differs, but " + setting + " ignores that"; }
};

struct InstanceChange {
  InstanceAddress address;
  std::string previous_address;  // where the last run left the object; empty: it has not moved
  ImportKey import;              // the plan takes over what exists under this key; empty: it does not
  std::string deposed;           // 8 hex digits of a deposed object; empty: the current one
  std::string provider;          // as ProviderConfigAddress
  InstanceKey provider_key;      // its instance, where it has `for_each`
  Action action = Action::NoOp;
  ActionReason reason = ActionReason::None;
  // Objects of the schema's type with their marks; null: there is none. `after` may hold unknown parts.
  Value before;
  Value after;
  // As the provider read and planned them; null: it gave none.
  Value before_identity;
  Value after_identity;
  std::vector<Path> replace_paths;
  std::string planned_private;  // the provider's own data, handed back at apply
  uint64_t schema_version = 0;
  // Where the configuration cannot be another one at apply, and `after` has all of it: the attributes that only the
  // provider has set. The apply evaluates nothing then (docs/decisions/invariant-values.md).
  std::optional<std::vector<Str>> computed;

  std::vector<std::string> write_only;  // the arguments that it sends, as "block.name"
  std::string cause;                    // of a replacement, in one line without values; empty: `reason` says it all
  bool unread = false;                  // the record has stood in for the object
  bool keeps_deposed = false;  // of CreateThenDelete: deferred objects use the old one, so a later round destroys it
  Reread reread{};
  // The arguments and blocks to which the configuration gives elements, as `route` of a table. No saved plan has them.
  std::vector<Str> filled{};
  std::vector<HiddenDifference> hidden_differences{};

  bool has_moved() const { return !previous_address.empty(); }
  bool is_import() const { return !import.empty(); }
  // Whether there is something to tell and to apply.
  bool is_news() const { return action != Action::NoOp || has_moved() || is_import(); }
};

struct OutputChange {
  std::string name;
  Action action = Action::NoOp;
  Value before;  // null: there is none
  Value after;
  bool sensitive = false;  // it is, or was
  std::string cause{};     // only in a plan of several roots
};

}  // namespace pravo::runtime
