#include "frontend/cue/eval/evaluator.h"

#include <set>

#include "frontend/cue/eval/closedness.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/eval/schedule.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/cue_eval.h"

namespace pravo::cue {

namespace {

// Address space only: pages are used as the recursion reaches them.
constexpr unsigned kEvaluationStackBytes = 256U << 20;
constexpr unsigned kStackReserveBytes = 16U << 20;
constexpr size_t kMaxReportedFaults = 100;
constexpr size_t kMaxPositions = 12;

Diagnostics::Builder emit_fault(Diagnostics& diags, Fault::Kind kind, SourceRange range, const std::string& message) {
  switch (kind) {
    case Fault::Kind::Conflict:
    case Fault::Kind::Explicit:
      return diags.emit(range, diag::CueConflict, message);
    case Fault::Kind::NotAllowed:
    case Fault::Kind::ReadOnly:
      return diags.emit(range, diag::CueFieldNotAllowed, message);
    case Fault::Kind::Undefined:
    case Fault::Kind::Missing:
      return diags.emit(range, diag::CueUndefinedField, message);
    case Fault::Kind::Invalid:
      return diags.emit(range, diag::CueInvalidOperation, message);
    case Fault::Kind::StructuralCycle:
    case Fault::Kind::Cycle:
      return diags.emit(range, diag::CueCycle, message);
    case Fault::Kind::Unsupported:
      return diags.emit(range, diag::CuePendingValue, message);
    case Fault::Kind::Incomplete:
    case Fault::Kind::Required:
      break;
  }
  return diags.emit(range, diag::CueIncomplete, message);
}

std::vector<SourceRange> positions_of(const Fault& fault) {
  std::vector<SourceRange> ranges;
  const auto add = [&](SourceRange range) {
    const auto overlaps = [&](SourceRange known) {
      return known.file == range.file && known.begin < range.end && range.begin < known.end;
    };
    if (range.valid() && ranges.size() < kMaxPositions && llvm::none_of(ranges, overlaps)) ranges.push_back(range);
  };
  for (const SourceRange range : fault.ranges) add(range);
  if (fault.kind == Fault::Kind::Conflict || fault.kind == Fault::Kind::NotAllowed)
    for (const Conjunct& conjunct : fault.at->conjuncts) add(conjunct.expression->range);
  if (ranges.empty()) ranges.push_back(position_of(*fault.at));
  return ranges;
}

}  // namespace

Evaluator::Evaluator(Packages& packages) : packages_(packages), cx_(packages.arena) {
  for (const FileId file : packages.by_path) cx_.file_ranks.try_emplace(file.index, cx_.file_ranks.size() + 1);
}

bool Evaluator::run(Diagnostics& diags, llvm::function_ref<void()> work) {
  bool finished = false;
  run_on_stack(kEvaluationStackBytes, [&] {
    cx_.stack_limit =
        reinterpret_cast<uintptr_t>(__builtin_frame_address(0)) - (kEvaluationStackBytes - kStackReserveBytes);
    try {
      work();
      finished = true;
    } catch (const LimitExceeded& limit) {
      diags.emit(limit.range.valid() ? limit.range : cx_.last_range, diag::CueLimit, limit.message);
    }
  });
  return finished;
}

Vertex& Evaluator::root() {
  Vertex& vertex = package_vertex(cx_, packages_.root());
  cx_.root = &vertex;
  return vertex;
}

Vertex& Evaluator::expression(const syntax::Struct& parsed) {
  Vertex* scope = &root();
  expand(cx_, *scope);
  if (scope->solved) scope = scope->rare().disjuncts[0].vertex;
  Env* env = cx_.make_env(nullptr, &parsed, nullptr);
  env->vertex = scope;
  Vertex& value = cx_.make_vertex(nullptr);
  value.conjuncts.push(cx_.arena, {parsed.declarations[0], env});
  return value;
}

Vertex& Evaluator::unify(Vertex& base, Data data) {
  return unify(base, *cx_.constant_node(cx_.keep(std::move(data)), {}));
}

Vertex& Evaluator::unify(Vertex& base, const Node& data) {
  Vertex& value = cx_.vertex_of(cx_.reference_node(base, {}), nullptr);
  value.conjuncts.push(cx_.arena, {&data});
  return value;
}

bool Evaluator::validate(Vertex& vertex, Completeness completeness, Diagnostics& diags) {
  std::vector<const Fault*> faults = find_faults(cx_, vertex, completeness, kMaxReportedFaults);
  // An incomplete value is often only the consequence of an error.
  if (!llvm::all_of(faults, [](const Fault* fault) { return fault->is_incomplete(); }))
    llvm::erase_if(faults, [](const Fault* fault) { return fault->is_incomplete(); });
  // A fault in a template recurs in each of its instances.
  std::set<std::tuple<uint32_t, uint32_t, std::string>> seen;
  for (const Fault* fault : faults) {
    const SourceRange range = positions_of(*fault)[0];
    const std::string field = fault->kind == Fault::Kind::Required ? cx_.label_name(fault->at->label) : std::string();
    if (seen.emplace(range.file.index, range.begin, fault->message + field).second) report(*fault, diags);
  }
  return faults.empty();
}

void Evaluator::report(const Fault& fault, Diagnostics& diags) {
  const std::vector<SourceRange> ranges = positions_of(fault);
  Diagnostics::Builder diagnostic = emit_fault(diags, fault.kind, ranges[0], cx_.message_of(fault));
  for (const SourceRange range : llvm::drop_begin(ranges))
    diagnostic.note(range, fault.is_incomplete() ? "declared here" : "unified with this");
  for (const Fault* cause : fault.causes) diagnostic.note(positions_of(*cause)[0], cx_.message_of(*cause));
  std::string help = fault.closed != nullptr ? suggest_field(cx_, *fault.closed, fault.at->label) : fault.help;
  if (fault.closed != nullptr) diagnostic.subject(cx_.label_name(fault.at->label));
  if (fault.kind == Fault::Kind::Conflict && fault.at != nullptr && (fault.at->kinds & kStruct) == 0)
    for (const Detail::Source& source : fault.at->details().sources)
      if (help.empty()) help = suggest_attribute(cx_, source.vertex);
  if (!help.empty()) diagnostic.help(help);
}

}  // namespace pravo::cue
