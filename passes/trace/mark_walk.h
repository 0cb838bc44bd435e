// One search for the sources of a mark, breadth first; the inside of Explainer::sources().
#pragma once

#include <array>
#include <deque>
#include <map>
#include <unordered_set>

#include "passes/trace/mark_explain.h"

namespace pravo::passes {

// What happens to a value on its way into another one.
struct Via {
  enum class Kind : uint8_t {
    Silent,  // nothing to tell: an attribute is read
    Field,   // becomes the child `key` of an object or list; those that follow each other are told as one path
    Text,
  } kind = Kind::Silent;
  FieldKey key;
  std::string text;
  SourceRange range;
};

class MarkWalk {
 public:
  MarkWalk(Explainer& explainer, MarkSet mark, Tracing tracing)
      : explainer_(explainer), program_(explainer.program_), facts_(explainer.facts_), mark_(mark), tracing_(tracing) {}

  std::vector<SecretSource> run(ContextId context, ModuleId module, InstId inst, const Demand& demand, size_t limit);

 private:
  struct Step {
    ContextId context;
    ModuleId module;
    InstId inst;
    Demand demand;
    uint32_t bound;  // of which elements loops and expansions around it are: a row of `bounds_`, or kNoRow
    uint32_t next;   // the step that this one's value flows into; kNoRow: the sink
    Via via;         // how
  };
  struct Seen {
    ContextId context;
    ModuleId module;
    InstId inst;
    Demand demand;
    uint32_t bound;
    bool operator==(const Seen&) const = default;
  };
  // One element of a loop, or instance of an expansion, that is looked at alone.
  struct Bound {
    InstId owner;
    LoopPart part;
    std::vector<FieldKey> others;  // where the part is of no child in particular: what it is not
    uint32_t outer;                // a row of `bounds_`, or kNoRow
  };
  struct SeenHash {
    size_t operator()(const Seen& seen) const noexcept;
  };

  // --- mark_walk.cpp
  void expand(uint32_t index);
  void follow_operands(InstId id, const Demand& demand);
  std::string selected_member() const;
  // Follows the demand into an operand, if the mark is there. Returns whether it is.
  bool follow(InstId operand, Demand demand, Via via);
  bool follow_in(ContextId context, ModuleId module, InstId inst, Demand demand, Via via, uint32_t bound = kNoRow);
  // Into an operand that decides what the value is, without being part of it.
  void follow_choice(InstId operand, Via via);
  // Whether the current instruction is known not to hold the secret that it is marked for.
  bool loses_value();
  // Where a conversion lies between: the place, or what a set has swallowed.
  bool follow_converted(InstId operand, const Demand& demand, const Via& via);
  void source(std::string name, SourceRange range, std::string what, bool possible = false, std::string attribute = "",
              bool read_back = false);
  std::vector<TraceStep> trace(uint32_t index, SourceRange range, std::string what) const;

  // --- mark_walk_loops.cpp
  void loop(InstId id, const Demand& demand);
  void loop_values(InstId id, const Demand& demand);
  void instances(InstId id, const Demand& demand);
  void bound(InstId id, const Demand& demand);
  // The rows of all instances that a value is over, where they are known; else null.
  const std::vector<uint32_t>* instances_around(ModuleId module, InstId id);
  // The innermost bound element around an instruction; `from` is that of its user.
  uint32_t bound_around(InstId id, uint32_t from) const;
  uint32_t add_bound(InstId owner, LoopPart part, std::vector<FieldKey> others, uint32_t outer);
  // Calls f with the constants of the body, for the elements that the current step is about.
  template <class F>
  auto with_elements(F&& f) {
    ElementConstants& elements = explainer_.elements(current_.module);
    std::vector<const Bound*> chain;
    for (uint32_t i = current_.bound; i != kNoRow; i = bounds_[i].outer) chain.push_back(&bounds_[i]);
    for (size_t i = chain.size(); i-- > 0;) elements.bind(chain[i]->owner, chain[i]->part);
    auto result = f(elements);
    for (const Bound* bound : chain) elements.release(bound->part);
    return result;
  }
  // The child that a key chooses, where that is the same in every run of this call.
  std::optional<FieldKey> chosen(InstId key) {
    if (body().inst(key).kind == OpKind::Const) return constant_key(*program_.names, body().constant(key));
    if (std::optional<FieldKey> known = with_elements([&](ElementConstants& elements) { return elements.key(key); }))
      return known;
    // Marks join all elements for a key that differs by call, so only a search for values may narrow them.
    const Value* in_call =
        tracing_ == Tracing::Marks ? nullptr : explainer_.constant(current_.context, current_.module, key);
    return in_call != nullptr ? constant_key(*program_.names, *in_call) : std::nullopt;
  }
  void conditional(InstId id, const Demand& demand);
  void object(InstId id, const Demand& demand);
  void object_keyed(InstId id, const Demand& demand);
  void blocks(InstId id, const Demand& demand);

  // --- mark_walk_modules.cpp
  void variable(InstId id, const Demand& demand);
  void module_out(InstId id, const Demand& demand);
  void resource(InstId id, const Demand& demand);

  // --- mark_walk_calls.cpp
  void call(InstId id, const Demand& demand);
  // An element that a function has only moved, where the types say from where. False: any may be it.
  bool moved_element(InstId id, const FunctionInfo& function, const Demand& demand, const Via& via);
  void merge(InstId id, const Demand& demand, const Via& via);
  void zipmap(InstId id, const Demand& demand, const Via& via);
  void flatten(InstId id, const Demand& demand, const Via& via);
  // How deep lists nest in one, as far as marks show it.
  unsigned list_depth(InstId list);
  void product(InstId id, const Demand& demand, const Via& via);
  void own_of_operands(InstId id, const Demand& demand, const Via& via);

  void all_operands(InstId id, const Via& via);
  const ModuleBody& body() const { return program_.body(current_.module); }
  Via text(std::string text, SourceRange range) const { return {Via::Kind::Text, {}, std::move(text), range}; }
  Via here(std::string text) const { return this->text(std::move(text), body().range(current_.inst)); }
  Via field(FieldKey key, SourceRange range) const { return {Via::Kind::Field, key, {}, range}; }

  Explainer& explainer_;
  const Program& program_;
  MarkFacts& facts_;
  const MarkSet mark_;
  const Tracing tracing_;
  std::deque<Step> steps_;
  std::deque<Bound> bounds_;
  std::map<std::array<uint32_t, 5>, uint32_t> bound_rows_;  // by owner, source, result, index, outer
  std::map<std::pair<ModuleId, InstId>, std::vector<uint32_t>> instance_rows_;  // by expansion
  std::unordered_set<Seen, SeenHash> seen_;
  uint32_t index_ = 0;  // of the step that is being expanded
  Step current_;
  bool explained_ = false;  // that step has an operand with the mark, or is a source
  std::vector<SecretSource> found_;
};

}  // namespace pravo::passes
