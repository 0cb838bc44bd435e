#include "frontend/cue/eval/comprehension.h"

#include <fmt/format.h>

#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/guards.h"
#include "frontend/cue/eval/projection.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/steps.h"
#include "frontend/cue/eval/unify.h"

namespace pravo::cue {

namespace {

constexpr size_t kMaxIterations = 1'000'000;

class ClauseRunner {
 public:
  ClauseRunner(Context& cx, Vertex& vertex, const Conjunct& comprehension, std::vector<Yield>& yields)
      : cx_(cx),
        vertex_(vertex),
        source_(comprehension),
        node_(comprehension.expression->as<syntax::Comprehension>()),
        yields_(yields) {}

  const Fault* run(size_t index, Env* env, const PendingClause* pending) {
    Conjunct here = source_;
    here.env = env;
    if (index == node_.clauses.size()) {
      here.expression = node_.body;
      here.reads = cx_.reads;
      if (yields_.size() >= kMaxIterations)
        throw LimitExceeded{node_.range, fmt::format("the comprehension has more than {} results", kMaxIterations)};
      yields_.push_back({here, pending});
      return nullptr;
    }
    const Node& clause = *node_.clauses[index];
    if (clause.kind == NodeKind::Let) return run(index + 1, cx_.make_env(env, &clause, nullptr), pending);
    const auto* loop = clause.get_if<syntax::For>();
    const Node* operand = loop != nullptr ? loop->source : clause.as<syntax::If>().condition;
    const Operand value = evaluate(cx_, here.with(operand), vertex_);
    if (value.fault != nullptr) return value.fault;
    if ((value.kinds() & (loop != nullptr ? kList | kStruct : kBool)) == 0)
      return cx_.fault(Fault::Kind::Invalid, vertex_, operand->range,
                       fmt::format("`{}` needs {}, not `{}`", loop != nullptr ? "for" : "if",
                                   loop != nullptr ? "a list or a struct" : "a bool", kinds_text(value.kinds())));
    if (loop != nullptr)
      return value.term != nullptr ? run_pending_loop(index, env, pending, value.term)
                                   : run_loop(index, env, pending, *value.vertex);
    if (value.term != nullptr) return run(index + 1, env, guarded(pending, as_condition(value.term)));
    return value.data.as_bool() ? run(index + 1, env, pending) : nullptr;
  }

 private:
  const PendingClause* guarded(const PendingClause* outer, const Term* condition) {
    return condition != nullptr ? cx_.arena.make<PendingClause>(outer, condition) : outer;
  }

  const Term* as_condition(const Term* value) { return TermBuilder(cx_, value->range).after(value, cx_.reads); }

  // In other data, a label such as `$from` means nothing special.
  bool is_group_or_empty(Vertex& source) {
    const auto is_setting = [&](const Vertex* member) { return is_group_setting(cx_, *member); };
    return llvm::all_of(members_of(cx_, source), is_setting) || holds_objects(cx_, source);
  }

  const Fault* run_loop(size_t index, Env* env, const PendingClause* pending, Vertex& source) {
    const Node& clause = *node_.clauses[index];
    if (source.state == Vertex::State::Running && &source != &vertex_) {
      await(cx_, source);
      return cx_.fault(Fault::Kind::Cycle, vertex_, clause.range, "the comprehension depends on its own result");
    }
    source.enumerated |= may_grow(source);
    // The iterations must not depend on each other's reads.
    const Reads* const outer = cx_.reads;
    const Reads* all = outer;
    for (Vertex* member : members_of(cx_, source)) {
      cx_.check_limits(clause.range);
      if (is_group_setting(cx_, *member) && is_group_or_empty(source)) continue;
      if (member->presence == Presence::Required)
        return cx_.fault(Fault::Kind::Incomplete, vertex_, clause.range,
                         fmt::format("the required field `{}` is not set", cx_.label_name(member->label)));
      cx_.reads = outer;
      const PendingClause* inner = guarded(pending, field_guard(cx_, *member));
      if (const Fault* fault = run(index + 1, cx_.make_env(env, &clause, member), inner)) return fault;
      all = cx_.join(all, cx_.reads);
    }
    cx_.reads = all;
    return nullptr;
  }

  const Fault* run_pending_loop(size_t index, Env* env, const PendingClause* pending, const Term* source) {
    const Node& clause = *node_.clauses[index];
    const TermBuilder terms(cx_, clause.range);
    // The keys of a table are known before its objects are.
    const Term* keys = keys_of_table(cx_, clause.range, source);
    const Kinds key_kinds = (source->kinds & kList ? kInt : 0) | (source->kinds & kStruct ? kString : 0);
    const Term* element = keys != nullptr ? terms.make(Term::Form::Element, key_kinds, {keys}) : terms.element(source);
    const Term* value = keys != nullptr ? terms.select(source, element) : element;
    Vertex& bound = cx_.vertex_of(cx_.pending_node(value, clause.range), &vertex_);
    cx_.rare(bound).key = keys != nullptr ? element : terms.key(element);
    return run(index + 1, cx_.make_env(env, &clause, &bound), cx_.arena.make<PendingClause>(pending, nullptr, element));
  }

  Context& cx_;
  Vertex& vertex_;
  const Conjunct& source_;
  const syntax::Comprehension& node_;
  std::vector<Yield>& yields_;
};

void collect_labels(const Node& node, Context::DeclaredLabels& declared) {
  if (const auto* field = node.get_if<syntax::Field>()) {
    if (field->label.valid()) declared.labels.push_back(field->label);
    declared.any |= field->form == syntax::Field::Form::Pattern;
  } else if (const auto* comprehension = node.get_if<syntax::Comprehension>()) {
    collect_labels(*comprehension->body, declared);
  } else if (const auto* literal = node.get_if<syntax::Struct>()) {
    for (const Node* declaration : literal->declarations) collect_labels(*declaration, declared);
  } else {
    declared.any |= node.kind != NodeKind::Let && node.kind != NodeKind::Ellipsis;
  }
}

// A false condition also decides the fields that its body would have set, such as those with a default.
void note_skipped(Context& cx, Vertex& vertex, const syntax::Struct& body) {
  for (const Node* declaration : body.declarations) {
    const auto* field = declaration->get_if<syntax::Field>();
    if (Vertex* arc = field != nullptr && field->label.valid() ? find_arc(vertex, field->label) : nullptr)
      add_conjunct(cx, *arc, {.expression = cx.type_node(kAnyKind), .reads = cx.reads});
  }
}

}  // namespace

const Fault* run_clauses(Context& cx, Vertex& vertex, const Conjunct& comprehension, std::vector<Yield>& yields) {
  return ClauseRunner(cx, vertex, comprehension, yields).run(0, comprehension.env, nullptr);
}

const Fault* insert_comprehension(Context& cx, Vertex& vertex, const Conjunct& comprehension) {
  std::vector<Yield> yields;
  if (const Fault* fault = run_clauses(cx, vertex, comprehension, yields)) return fault;
  const TermBuilder terms(cx, comprehension.expression->range);
  for (Yield& yield : yields) {
    yield.body.step = iteration_step(cx, comprehension, &yield - yields.data());
    if (yield.clause == nullptr && yield.body.guard == nullptr) {
      insert_body(cx, vertex, yield.body);
      continue;
    }
    const Term* guard = nullptr;
    const PendingClause* clause = yield.clause;
    for (; clause != nullptr && clause->loop == nullptr; clause = clause->outer)
      guard = terms.both(clause->condition, guard);
    if (clause == nullptr) {
      yield.body.guard = terms.both(yield.body.guard, guard);
      insert(cx, vertex, yield.body);
    } else if (make_struct(cx, vertex, yield.body)) {
      cx.rare(vertex).yields.push(cx.arena, yield);
    }
  }
  if (yields.empty() && cx.reads != nullptr)
    note_skipped(cx, vertex, *comprehension.expression->as<syntax::Comprehension>().body);
  return nullptr;
}

bool may_declare(Context& cx, const Node& comprehension, Label label) {
  const auto [entry, is_new] = cx.declared_labels.try_emplace(&comprehension);
  Context::DeclaredLabels& declared = entry->second;
  if (is_new) collect_labels(comprehension, declared);
  return declared.any || (label.valid() ? llvm::is_contained(declared.labels, label) : !declared.labels.empty());
}

}  // namespace pravo::cue
