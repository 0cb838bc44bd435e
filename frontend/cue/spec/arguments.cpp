#include "frontend/cue/spec/arguments.h"

#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/guards.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/tables.h"
#include "ir/diagnostics/cue_eval.h"

#include <llvm/ADT/DenseSet.h>

namespace pravo::cue {

namespace {

std::vector<Argument> fields_set_on(Context& cx, const Object& object, bool with_settings,
                                    const Vertex* part = nullptr) {
  std::vector<Argument> arguments;
  for (Vertex* arc : (part != nullptr ? part : object.vertex)->arcs) {
    if (!arc->is_field()) continue;
    const std::string_view name = cx.syntax.name(arc->label);
    if (name == "$kind" || name == "$type" || name == "$source" || (name.starts_with('$') && !with_settings)) continue;
    expand(cx, *arc);
    if (arc->is_result) continue;
    Operand value = term_of(cx, *arc, *object.vertex);
    if (const Term* guard = field_guard(cx, *arc); guard != nullptr && value.fault == nullptr) {
      const TermBuilder terms(cx, guard->range);
      value.term = terms.choose(guard, value.term, terms.constant(Data()));
    }
    arguments.push_back({name, arc, std::move(value)});
  }
  return arguments;
}

// Compares terms whose objects may go by different names.
class ArgumentComparer {
 public:
  explicit ArgumentComparer(Objects& objects) : objects_(objects) {}

  bool same(const Term* a, const Term* b) {
    while (a->form == Term::Form::After) a = a->operands[0];
    while (b->form == Term::Form::After) b = b->operands[0];
    if (a == b || equal_.contains({a, b})) return true;
    // A second name may add checks.
    if (a->name == "expect" || b->name == "expect")
      return same(a->name == "expect" ? a->operands[0] : a, b->name == "expect" ? b->operands[0] : b);
    if (a->form != b->form || a->name != b->name || a->operands.size() != b->operands.size()) return false;
    if (is_constant(*a)) return identical(*a->constant, *b->constant);
    if (a->form == Term::Form::Result) return same_attribute(a->vertex, b->vertex);
    const bool result = a->form == Term::Form::Struct
                            ? same_fields(*a, *b)
                            : std::equal(a->operands.begin(), a->operands.end(), b->operands.begin(),
                                         [&](const Term* x, const Term* y) { return same(x, y); });
    if (result) equal_.insert({a, b});
    return result;
  }

 private:
  bool same_fields(const Term& a, const Term& b) {
    std::unordered_map<std::string_view, const Term*> fields;
    for (size_t i = 0; i < b.operands.size(); i += 2) fields[b.operands[i]->constant->text()] = b.operands[i + 1];
    for (size_t i = 0; i < a.operands.size(); i += 2) {
      const auto other = fields.find(a.operands[i]->constant->text());
      if (other == fields.end() || !same(a.operands[i + 1], other->second)) return false;
    }
    return true;
  }

  bool same_attribute(Vertex* a, Vertex* b) {
    if (a->is_object || b->is_object) return a->is_object && b->is_object && objects_.find(*a) == objects_.find(*b);
    return a->label.valid() && a->label == b->label && same_attribute(a->parent, b->parent);
  }

  Objects& objects_;
  llvm::DenseSet<std::pair<const Term*, const Term*>> equal_;
};

// Whether a second name stands for the same instances as its object: a copy of a table or of a condition may have other
// inputs.
bool has_same_instances(Objects& objects, const Object& name) {
  ArgumentComparer comparer(objects);
  for (const Site* site = name.first->site; site != nullptr; site = site->outer) {
    bool found = false;
    if (site->member != nullptr) {
      const Vertex* member = objects.keyed_member(*name.vertex);
      found = member != nullptr &&
              comparer.same(known_table(*member->parent).pending_rows, known_table(*site->member->parent).pending_rows);
    } else {
      bool is_copied = false;
      for (const Site* own = name.site; own != nullptr && !found; own = own->outer) {
        is_copied |= own->guard != nullptr && own->guard->range == site->guard->range;
        found = own->guard != nullptr && comparer.same(own->guard, site->guard);
      }
      found |= !is_copied;
    }
    if (!found) return false;
  }
  return true;
}

}  // namespace

std::vector<Argument> arguments_of(Context& cx, const Object& object) { return fields_set_on(cx, object, false); }

std::vector<Argument> arguments_in(Context& cx, const Object& object, const Vertex& part) {
  return fields_set_on(cx, object, false, &part);
}

Vertex* setting_of(Context& cx, Vertex& object, std::string_view name) {
  Vertex* arc = find_arc(object, cx.syntax.regular(name));
  return arc != nullptr && arc->presence == Presence::Regular ? arc : nullptr;
}

std::optional<Data> constant_setting(Evaluator& evaluator, Vertex& object, std::string_view name, Diagnostics& diags) {
  Context& cx = evaluator.context();
  Vertex* arc = setting_of(cx, object, name);
  if (arc == nullptr) return std::nullopt;
  if (field_guard(cx, *arc) != nullptr || contains_pending(cx, *arc)) {
    diags
        .emit(position_of(*arc), diag::CuePendingValue, fmt::format("`{}` must be known before the run", cx.path(*arc)))
        .help("use a constant, or a tag that is set with `-t`");
    return std::nullopt;
  }
  const Operand value = data_of(cx, *arc);
  cx.reads = nullptr;
  if (value.fault == nullptr) return value.data;
  evaluator.report(*value.fault, diags);
  return std::nullopt;
}

void check_second_name(Context& cx, Objects& objects, const Object& name, Diagnostics& diags) {
  if (!has_same_instances(objects, name)) {
    diags.emit(name.range, diag::SpecSecondName, name.address, name.first->address, "for` or `if")
        .note(name.first->range, "the object is declared here");
    return;
  }
  const std::vector<Argument> original = fields_set_on(cx, *name.first, true);
  ArgumentComparer comparer(objects);
  for (const Argument& argument : fields_set_on(cx, name, true)) {
    const auto known = std::ranges::find(original, argument.name, &Argument::name);
    if (argument.value.fault != nullptr) continue;
    if (known != original.end() &&
        (known->value.fault != nullptr || comparer.same(known->value.term, argument.value.term)))
      continue;
    diags.emit(name.range, diag::SpecSecondName, name.address, name.first->address, argument.name)
        .note(position_of(*argument.vertex), "set here")
        .note(name.first->range, "the object is declared here");
    return;
  }
}

}  // namespace pravo::cue
