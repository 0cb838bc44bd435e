// How a mark got to where it was found: a walk from the place backwards over the graph, along the operands that
// carry the mark, in both directions over module boundaries, to the sources of the secret. Nothing of this is stored
// while marks are propagated: it is worked out when there is a leak to report.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "passes/marks/mark_elements.h"
#include "passes/marks/mark_propagate.h"
#include "passes/trace/mark_demand.h"

namespace pravo::passes {

// A chain of calls: in which call of its module a body is looked at. The first stands for "any call".
using ContextId = Id<struct CallContextTag>;
inline constexpr ContextId kAnyCall{0};

struct SecretSource {
  ModuleId module;
  InstId inst;
  std::string name;              // as a user names it: `var.token`; empty: a value that sensitive() marks
  bool variable = false;         // a variable's declaration (not an ephemeral block, ...)
  bool output = false;           // nothing but the declaration of a module's output
  bool possible = false;         // a whole object, of which only a `dynamic` block may make something secret
  std::vector<TraceStep> trace;  // from the source; the sink is not in it
  std::string attribute;         // of a resource; empty: the whole of it
  std::string member;      // with Tracing::Values, the last part that is selected from it: `host` of `var.db.host`
  bool read_back = false;  // not the source, but a resource that was given the secret and returns it
};

enum class Tracing : uint8_t {
  Marks,   // each source once, by any path that carries its mark
  Uses,    // each attribute of a source, and the resources that the secret is read back from
  Values,  // as Uses, but only by paths that carry the secret itself: not its hash, a choice made by it, or dead code
};

class Explainer {
 public:
  Explainer(const Program& program, MarkFacts& facts, SchemaSource* schemas);

  ContextId context(ContextId parent, ModuleId caller, CallId call);
  // Every chain of calls that leads to a body, at most `limit`: each brings secrets of its own.
  std::vector<ContextId> contexts(ModuleId module, size_t limit);
  // An instruction's value if it is the same in every run of this chain of calls, else null.
  const Value* constant(ContextId context, ModuleId module, InstId inst);
  // Whether a block with this `count` or `for_each` (invalid: none), or a call in the chain, has no instance in any
  // run.
  bool has_no_instance(ContextId context, ModuleId module, InstId expand);
  // `module.a.module.b.` of a body in this chain of calls; where that leaves it open, in its first calls.
  std::string address_prefix(ContextId context, ModuleId module) const;
  // What a tree of a body is in this chain of calls: symbols replaced as far as the chain reaches.
  MarkTreeId concrete(ContextId context, MarkTreeId tree);

  // The sources of a mark, each with a shortest path, in the order in which they are met; at most `limit`. Empty
  // where the work for all explanations of this program has become too much.
  std::vector<SecretSource> sources(ContextId context, ModuleId module, InstId inst, const Demand& demand, MarkSet mark,
                                    size_t limit, Tracing tracing = Tracing::Marks);
  // Whether that has happened.
  bool exhausted() const { return steps_left_ == 0; }

 private:
  struct Context {
    ContextId parent;
    ModuleId caller;
    CallId call;
    std::vector<MarkTreeId> inputs;
    std::unordered_map<uint32_t, MarkTreeId> known;
  };
  std::vector<MarkTreeId>& inputs_of(ContextId context);
  ElementConstants& elements(ModuleId module);
  std::shared_ptr<ModuleConstants> constants(ContextId context, ModuleId module);

  const Program& program_;
  MarkFacts& facts_;
  SchemaSource* schemas_;
  std::vector<Context> contexts_;
  std::map<std::array<uint32_t, 3>, ContextId> context_ids_;        // by parent, caller, call
  std::map<uint32_t, std::unique_ptr<ElementConstants>> elements_;  // by module
  ConstantBudget budget_;
  std::map<std::pair<ContextId, ModuleId>, std::shared_ptr<ModuleConstants>> constants_;
  size_t steps_left_;

  friend class MarkWalk;
};

// `var.token`, `local.x`, `aws_db.main`, ...: a node as the configuration names it; empty for other values.
std::string node_name(const Program& program, ModuleId module, InstId inst);
// Whether the result, such as a hash, does not contain the argument.
bool is_one_way_function(std::string_view name);
// `b` of `a.b`, `a["b"]` and `lookup(a, "b")`; empty for other values.
std::string_view selected_name(const Program& program, const ModuleBody& body, InstId inst);

}  // namespace pravo::passes
