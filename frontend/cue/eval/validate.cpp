#include "frontend/cue/eval/validate.h"

#include <fmt/format.h>

#include "frontend/cue/eval/closedness.h"
#include "frontend/cue/eval/constraints.h"
#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/failures.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/print.h"
#include "frontend/cue/eval/schedule.h"

#include <llvm/ADT/DenseSet.h>

namespace pravo::cue {

namespace {

class Validator {
 public:
  Validator(Context& cx, size_t limit) : cx_(cx), limit_(limit) {}

  void visit(Vertex& vertex, Completeness completeness) {
    if (faults.size() >= limit_ || vertex.validating) return;
    expand(cx_, vertex);
    if (vertex.state == Vertex::State::Running || (vertex.validated && completeness == Completeness::Any)) return;
    const size_t known_faults = faults.size();
    const uint64_t early_reads = cx_.early_reads;
    vertex.validating = true;
    path_.push_back(&vertex);
    check(vertex, completeness);
    path_.pop_back();
    vertex.validating = false;
    vertex.validated =
        faults.size() == known_faults && early_reads == cx_.early_reads && undecided_.empty() && !may_grow(vertex);
  }

  std::vector<const Fault*> faults;

 private:
  void report(const Fault* fault, Completeness completeness) {
    if (!fault->is_incomplete() || completeness != Completeness::Any) faults.push_back(fault);
  }

  void check(Vertex& vertex, Completeness completeness) {
    if (vertex.fault != nullptr) {
      if (deferred_failure(cx_, vertex) == nullptr) report(vertex.fault, completeness);
      return;
    }
    if (is_shared(vertex)) return check_shared(vertex, completeness);
    if (vertex.solved) {
      if (&sole_disjunct(vertex) != &vertex) return visit(sole_disjunct(vertex), completeness);
      if (completeness != Completeness::Concrete) return;
      const Located chosen = default_of(cx_, vertex, position_of(vertex), vertex);
      return chosen.fault != nullptr ? report(chosen.fault, completeness) : visit(*chosen.vertex, completeness);
    }
    const size_t known_faults = faults.size();
    const size_t outer_undecided = undecided_.size();
    for (const Detail::OpenDisjunction& open : vertex.rare().open) undecided_.push_back(open.closer);
    for (const Task* task : vertex.details().tasks)
      if (task->state != Task::State::Done) undecided_.push_back(task->conjunct.closer);
    const Fault* blocked = fault_of(vertex);
    if (blocked != nullptr) report(blocked, completeness);
    check_arcs(vertex, completeness);
    const bool decided = undecided_.empty();
    undecided_.resize(outer_undecided);
    if (faults.size() != known_faults || blocked != nullptr || is_pending(vertex) || vertex.scalar != nullptr) return;
    if (vertex.is_struct || vertex.is_list) {
      if (const Fault* fault = decided ? check_compound(cx_, vertex) : nullptr) report(fault, completeness);
    } else if (completeness == Completeness::Concrete) {
      Fault* fault = cx_.fault(Fault::Kind::Incomplete, vertex, position_of(vertex),
                               fmt::format("{} is not concrete", describe_value(cx_, vertex)));
      fault->help = "the field has only a type or a constraint; give it a value, or delete it if it is optional";
      faults.push_back(fault);
    }
  }

  void check_shared(Vertex& vertex, Completeness completeness) {
    Vertex& group = sole_disjunct(vertex);
    if (group.is_object) return;
    if (llvm::is_contained(path_, &group))
      faults.push_back(cx_.fault(Fault::Kind::StructuralCycle, vertex, position_of(vertex), "structural cycle"));
    else if (shared_.insert({&group, static_cast<unsigned>(completeness)}).second)
      visit(group, completeness);
  }

  void check_arcs(Vertex& vertex, Completeness completeness) {
    if (completeness != Completeness::Any && !is_pending(vertex))
      for (const Pattern& pattern : vertex.details().patterns)
        if (pattern.form == Pattern::Form::Native)
          for (const Label label : definition_of(pattern).required()) find_or_define_arc(cx_, vertex, label);
    if (vertex.arcs.empty()) return;
    const Closedness closedness(cx_, vertex, undecided_);
    for (uint32_t i = 0; i < vertex.arcs.size() && faults.size() < limit_; ++i) {
      Vertex& arc = *vertex.arcs[i];
      apply_patterns(cx_, arc);
      if (arc.presence == Presence::Optional) continue;
      const bool is_data = arc.label.is_regular() || arc.label.is_index();
      if (!closedness.allows(arc)) {
        Fault* fault = cx_.fault(Fault::Kind::NotAllowed, arc, position_of(arc), "the field is not allowed");
        fault->closed = &vertex;
        faults.push_back(fault);
      } else if (arc.presence == Presence::Required && is_data && completeness != Completeness::Any) {
        Fault* fault = cx_.fault(Fault::Kind::Required, arc, position_of(vertex), "the required field is not set");
        fault->ranges.push_back(position_of(arc));
        faults.push_back(fault);
      } else {
        visit(arc, is_data ? completeness : Completeness::Any);
      }
    }
  }

  Context& cx_;
  size_t limit_;
  std::vector<const Closer*> undecided_;
  llvm::SmallVector<const Vertex*, 8> path_;
  llvm::DenseSet<std::pair<const Vertex*, unsigned>> shared_;
};

// Looks only at what is written out. A term with the wrong `kind` then fails before its recursive fields are evaluated.
const Fault* plain_error(Context& cx, Vertex& vertex) {
  expand(cx, vertex);
  if (vertex.fault != nullptr) return vertex.fault->is_incomplete() ? nullptr : vertex.fault;
  if (vertex.solved || vertex.state != Vertex::State::Done) return nullptr;
  const auto is_scalar = [](const Conjunct& one) { return one.expression->kind == NodeKind::Literal; };
  const auto is_compound = [](const Conjunct& one) {
    return one.expression->kind == NodeKind::Struct || one.expression->kind == NodeKind::List;
  };
  for (Vertex* arc : vertex.arcs) {
    if (arc->presence != Presence::Regular) continue;
    apply_patterns(cx, *arc);
    if (arc->conjuncts.size() > 1 &&
        (llvm::any_of(arc->conjuncts, is_scalar) || llvm::all_of(arc->conjuncts, is_compound)))
      if (const Fault* fault = plain_error(cx, *arc)) return fault;
  }
  return nullptr;
}

}  // namespace

std::vector<const Fault*> find_faults(Context& cx, Vertex& vertex, Completeness completeness, size_t limit) {
  Validator validator(cx, limit);
  validator.visit(vertex, completeness);
  return std::move(validator.faults);
}

const Fault* first_error(Context& cx, Vertex& vertex) {
  if (const Fault* fault = vertex.is_disjunct ? plain_error(cx, vertex) : nullptr) return fault;
  const std::vector<const Fault*> faults = find_faults(cx, vertex, Completeness::Any, 1);
  return faults.empty() ? nullptr : faults[0];
}

bool has_blocked_value(Context& cx, Vertex& original) {
  Vertex& vertex = sole_disjunct(original);
  if (fault_of(vertex) != nullptr) return true;
  return !vertex.solved && !is_shared(original) && llvm::any_of(vertex.arcs, [&](Vertex* arc) {
    return (arc->is_field() || arc->label.is_index()) && has_blocked_value(cx, *arc);
  });
}

}  // namespace pravo::cue
