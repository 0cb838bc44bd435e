// prove: what becomes of each secret of a program. Where mark-check reports the places that must not take a secret,
// this lists those that do take it, and who is trusted there: together they are every place that it can reach.
#pragma once

#include <functional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "passes/marks/mark_propagate.h"

namespace pravo::passes {

enum class PlaceKind : uint8_t {
  Provider,     // the configuration of a provider
  Ephemeral,    // the configuration of an ephemeral resource
  WriteOnly,    // a write-only argument of a managed resource
  Provisioner,  // the command of a provisioner
  Connection,   // how provisioners reach a machine
  Condition,    // decides whether a condition holds, which is recorded
  Removed,      // `ephemeralasnull` or `nonsensitive`: the author says that what comes out is no secret
  Recorded,     // stored in state and plans; sensitive values, and ephemeral ones in a `store` block
  KeyProvider,  // the settings of one that encrypts states or plans
  Unseen,       // an argument of a module that is not installed
};
std::string_view place_kind_text(PlaceKind kind);  // "provider", "write-only", ...

struct SecretPlace {
  PlaceKind kind;
  std::string name;     // as a part of a sentence: "provider `aws`", "`aws_db_instance.main.password_wo`"
  std::string trusted;  // who is handed the value there, in the same way; empty: nobody
  SourceRange range;
  bool assumed = false;  // write-only by its name alone: no schema says so
  enum class Holder : uint8_t { Object, Output, Action } holder = Holder::Object;  // of a recorded value
};

struct Secret {
  std::string name;  // `var.token`, `ephemeral.vault_secret.db`
  MarkSet mark;      // Ephemeral or Sensitive
  SourceRange range;
  // Reported by mark-check: it reaches a place that must not take it, so nothing is proved.
  bool leaks = false;
  std::vector<SecretPlace> places;  // in the order of the source
};

// A part of the configuration that the proof could not look into.
struct ProofGap {
  enum class Kind : uint8_t {
    Provider,  // no schema: its sensitive attributes are unknown
    Indexed,   // a provider that only the index describes
    Type,      // a type that the indexed or built-in release of its provider lacks
    Module,    // not installed
  } kind;
  std::string name;     // a provider's address, a type, or a module call
  std::string release;  // Indexed: "hashicorp/aws 6.46.0"
  auto operator<=>(const ProofGap&) const = default;
};

struct Proof {
  std::vector<ProofGap> gaps;   // sorted
  std::vector<Secret> secrets;  // ephemeral ones first, then in the order of the source
  bool complete = true;         // false: the program has so many ways that not all were followed
};

// A place that is evaluated apart from the program, from variables and local values of the root module.
struct OutsideRecipient {
  SecretPlace place;
  std::set<std::string> names;  // `var.NAME` and `local.NAME`
};

// `diags` holds what check_marks() reported. `schemas` may be null; the index stands in for the providers that it
// lacks.
Proof prove(const Program& program, MarkFacts& facts, SchemaSource* schemas, const Diagnostics& diags,
            std::span<const OutsideRecipient> outside = {});

// The same, and `visit` gets a shortest path from each secret to each of its places; the place is not a step of it.
using PathVisitor = std::function<void(const Secret&, const SecretPlace&, const std::vector<TraceStep>&)>;
Proof prove_with_paths(const Program& program, MarkFacts& facts, SchemaSource* schemas, const Diagnostics& diags,
                       std::span<const OutsideRecipient> outside, const PathVisitor& visit);

}  // namespace pravo::passes
