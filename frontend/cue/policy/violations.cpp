#include "frontend/cue/policy/violations.h"

#include <algorithm>
#include <utility>

#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/evaluator.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/schedule.h"
#include "ir/program/cue_addresses.h"

namespace pravo::cue {

namespace {

constexpr size_t kMaxViolations = 100;
constexpr size_t kDepthOfChangeFields = 4;  // resource_changes[0].change.after

// Of the terms of a disjunction, the one that failed deepest says most: `{a: 1}` in `null | {a: 1}`.
const Fault& deepest_cause(const Fault& fault) {
  const Fault* deepest = &fault;
  for (const Fault* cause : fault.causes)
    if (const Fault& inner = deepest_cause(*cause); inner.at->depth > deepest->at->depth) deepest = &inner;
  return *deepest;
}

bool is_unconstrained(const Vertex& vertex) {
  return vertex.kinds == kAnyKind && !vertex.solved && !vertex.maybe_struct && vertex.scalar == nullptr &&
         vertex.arcs.empty() && vertex.rare().constraints.empty() && vertex.details().patterns.empty();
}

// Unification alone would accept whatever the document lacks or does not know, so the result is compared with it.
class ViolationFinder {
 public:
  ViolationFinder(Context& cx, FileId document) : cx_(cx), document_(document) {}

  void check(Vertex& vertex, const Value& value) {
    add_faults(vertex);
    compare(vertex, value);
  }

  std::vector<Violation> take() && { return std::move(found_); }

 private:
  void add_faults(Vertex& vertex) {
    for (const Fault* outer : find_faults(cx_, vertex, Completeness::Final, kMaxViolations)) {
      const Fault& fault = deepest_cause(*outer);
      Violation::Kind kind = Violation::Kind::Undecided;
      if (fault.kind == Fault::Kind::Conflict || fault.kind == Fault::Kind::NotAllowed)
        kind = Violation::Kind::Conflict;
      if (fault.kind == Fault::Kind::Explicit) kind = Violation::Kind::Explicit;
      if (fault.kind == Fault::Kind::Required) kind = Violation::Kind::Absent;
      add(kind, *fault.at, fault.ranges, fault.message);
    }
  }

  void check_hidden(Vertex& vertex) {
    cx_.check_limits({});
    if (vertex.label.is_hidden()) add_faults(vertex);
    Vertex& value = sole_disjunct(vertex);
    if (value.solved || value.fault != nullptr) return;
    for (Vertex* arc : value.arcs)
      if (arc->presence == Presence::Regular && !arc->label.is_definition()) check_hidden(*arc);
  }

  void compare(Vertex& vertex, const Value& value) {
    cx_.check_limits({});
    expand(cx_, vertex);
    if (found_.size() >= kMaxViolations || vertex.fault != nullptr) return;
    if (value.is_unknown()) {
      if (!is_unconstrained(vertex)) add(Violation::Kind::Unknown, vertex);
    } else if (vertex.solved) {
      compare_disjuncts(vertex, value);
    } else {
      // Evaluating a field may add others.
      for (uint32_t i = 0; i < vertex.arcs.size(); ++i)
        compare_arc(*vertex.arcs[i], value);  // NOLINT(modernize-loop-convert)
    }
  }

  // One term that holds is enough.
  void compare_disjuncts(Vertex& vertex, const Value& value) {
    std::vector<Violation> of_last;
    for (const Detail::Disjunct& disjunct : vertex.rare().disjuncts) {
      ViolationFinder trial(cx_, document_);
      trial.check(*disjunct.vertex, value);
      if (trial.found_.empty()) return;
      of_last = std::move(trial.found_);
    }
    for (Violation& violation : of_last) add(std::move(violation));
  }

  // An optional field that is almost one of the document's. Only where the format fixes the names: a provider may have
  // `tag` in one type and `tags` in another.
  bool is_misspelt(const Vertex& arc, const Value& parent) const {
    constexpr size_t kMostLettersOff = 2;
    if (!arc.label.is_regular() || parent.kind() != ValueKind::Object) return false;
    const bool is_fixed = parent.find("format_version") != nullptr || parent.find("provider_name") != nullptr ||
                          parent.find("after_sensitive") != nullptr;
    const std::string_view name = cx_.syntax.name(arc.label);
    if (!is_fixed || parent.find(name) != nullptr || path_of(arc).size() > kDepthOfChangeFields) return false;
    std::vector<std::string_view> names;
    for (size_t i = 0; i < parent.length(); ++i)
      if (const std::string_view key = parent.key(i).view();
          key.size() <= name.size() + kMostLettersOff && name.size() <= key.size() + kMostLettersOff)
        names.push_back(key);
    return !closest_name(name, names).empty();
  }

  void compare_arc(Vertex& arc, const Value& parent) {
    if (arc.presence == Presence::Optional && is_misspelt(arc, parent)) add(Violation::Kind::Absent, arc);
    if (arc.presence != Presence::Regular || arc.label.is_definition()) return;
    // CUE lets a hidden field stay incomplete, but here it may be an assertion.
    if (arc.label.is_hidden()) return check_hidden(arc);
    const Value* value = nullptr;
    if (parent.kind() == ValueKind::Object && arc.label.is_regular()) value = parent.find(cx_.syntax.name(arc.label));
    if (parent.kind() == ValueKind::Tuple && arc.label.is_index() && arc.label.id < parent.length())
      value = &parent.element(arc.label.id);
    apply_patterns(cx_, arc);
    if (value == nullptr)
      add(Violation::Kind::Absent, arc);
    else
      compare(arc, *value);
  }

  void add(Violation::Kind kind, const Vertex& at, const std::vector<SourceRange>& ranges = {},
           const std::string& detail = {}) {
    const auto range = std::ranges::find_if(ranges, [&](SourceRange r) { return is_in_policy(r); });
    add({kind, path_of(at), range == ranges.end() ? position_in_policy(at) : *range, detail});
  }

  // One for each place and constraint.
  void add(Violation violation) {
    const auto same = [&](const Violation& known) {
      return known.path == violation.path && (violation.detail.empty() || known.range == violation.range);
    };
    if (found_.size() < kMaxViolations && std::ranges::none_of(found_, same)) found_.push_back(std::move(violation));
  }

  bool is_in_policy(SourceRange range) const { return range.valid() && range.file != document_; }

  SourceRange position_in_policy(const Vertex& vertex) const {
    for (const Vertex* step = &vertex; step != nullptr; step = step->parent)
      for (const Conjunct& conjunct : step->conjuncts)
        if (is_in_policy(conjunct.expression->range)) return conjunct.expression->range;
    return {};
  }

  // Up to the first hidden field, definition or intermediate value.
  Path path_of(const Vertex& vertex) const {
    Path path;
    for (const Vertex* step = &vertex; step->parent != nullptr; step = step->parent) {
      if (step->label.is_regular())
        path.push_back(PathStep::attribute(Str(cx_.syntax.name(step->label))));
      else if (step->label.is_index())
        path.push_back(PathStep::at(step->label.id));
      else
        path.clear();
    }
    std::ranges::reverse(path);
    return path;
  }

  Context& cx_;
  FileId document_;
  std::vector<Violation> found_;
};

}  // namespace

void append_document(std::string& out, const Value& value, MarkedValues marked) {
  if (value.is_unknown() || (marked == MarkedValues::Hidden && any(value.marks()))) {
    out += '_';
  } else if (value.is_compound()) {
    const bool keyed = value.kind() == ValueKind::Object;
    out += keyed ? '{' : '[';
    for (size_t i = 0; i < value.length(); ++i) {
      if (i > 0) out += ", ";
      if (keyed) {
        append_cue_string(out, value.key(i).view());
        out += ": ";
      }
      append_document(out, value.element(i), marked);
    }
    out += keyed ? '}' : ']';
  } else if (value.kind() == ValueKind::String) {
    append_cue_string(out, value.as_string());
  } else if (value.kind() == ValueKind::Number) {
    out += value.as_number().to_string();
  } else if (value.kind() == ValueKind::Bool) {
    out += value.as_bool() ? "true" : "false";
  } else {
    out += "null";
  }
}

std::optional<std::vector<Violation>> find_violations(Packages& policy, SourceManager& sources, const Value& document,
                                                      MarkedValues marked) {
  // Source text, because the evaluator's data cannot hold `_`.
  std::string text;
  append_document(text, document, marked);
  // These would quote the document.
  Diagnostics unshown;
  const syntax::Struct* parsed = load_expression(policy, text, sources, unshown);
  if (parsed == nullptr) return std::nullopt;
  const Node* data = parsed->declarations[0];

  Evaluator evaluator(policy);
  Context& cx = evaluator.context();
  cx.unknowns = data->range.file;
  ViolationFinder finder(cx, data->range.file);
  const bool finished = evaluator.run(unshown, [&] {
    Vertex& root = evaluator.root();
    Env* env = cx.make_env(nullptr, parsed, nullptr);
    env->vertex = &root;
    add_conjunct(cx, root, {data, env});
    finder.check(root, document);
  });
  sources.release(data->range.file);
  if (!finished) return std::nullopt;
  return std::move(finder).take();
}

}  // namespace pravo::cue
