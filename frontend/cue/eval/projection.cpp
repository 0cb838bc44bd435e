#include "frontend/cue/eval/projection.h"

#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/tables.h"
#include "ir/base/sizes.h"

#include <llvm/ADT/DenseSet.h>

namespace pravo::cue {

namespace {

using Form = Term::Form;
using Projection = llvm::function_ref<const Term*(const Term*)>;

constexpr std::string_view kUndefined = "undefined field";

// Applies `project` to each value that the term may stand for. Null if it gives null for all of them.
const Term* project_inside(const TermBuilder& terms, const Term* term, Projection project) {
  if (term->name == "fail") return term;
  if (term->form == Form::After && term->vertex == nullptr) {
    const Term* part = project_inside(terms, term->operands[0], project);
    return part != nullptr ? terms.after(part, term->reads) : nullptr;
  }
  if (term->form == Form::Checked) {
    const Term* part = project_inside(terms, term->operands[0], project);
    return part != nullptr ? terms.with_checks(part, term->operands.subspan(1)) : nullptr;
  }
  if (term->form == Form::Bind) {
    std::vector<const Term*> operands(term->operands.begin(), term->operands.end());
    operands[2] = project_inside(terms, operands[2], project);
    if (operands[2] == nullptr) return nullptr;
    Term* bound = terms.make(Form::Bind, operands[2]->kinds, operands);
    bound->vertex = term->vertex;
    bound->type = operands[2]->type;
    return bound;
  }
  if (term->form != Form::Choose) return project(term);
  const Term* condition = term->operands[0];
  const Term* then = project_inside(terms, term->operands[1], project);
  const Term* otherwise = project_inside(terms, term->operands[2], project);
  const auto lacks_value = [](const Term* arm) { return arm == nullptr || arm->kinds == 0; };
  if (lacks_value(then) && lacks_value(otherwise)) return nullptr;
  return terms.choose(condition, then != nullptr ? then : terms.failure(condition, kUndefined),
                      otherwise != nullptr ? otherwise : terms.failure(condition, kUndefined));
}

class PartSelector {
 public:
  PartSelector(Context& cx, SourceRange range, const Term* key)
      : cx_(cx), range_(range), terms_(cx, range), key_(key) {}

  const Term* select(const Term* base) {
    return project_inside(terms_, base, [this](const Term* value) { return select_in(*value); });
  }

 private:
  const Term* select_in(const Term& value) {
    if (value.form == Form::Table) return select_row(cx_, range_, value, key_);
    if (!is_constant(*key_)) return terms_.select_in_value(&value, key_);
    const Data& key = *key_->constant;
    if (value.form == Form::After) return select_at(*value.vertex, value);
    if (value.form == Form::List) {
      const std::optional<int64_t> index = key.is(kInt) ? key.number().to_int64() : std::nullopt;
      return index && *index >= 0 && *index < std::ssize(value.operands) ? value.operands[static_cast<size_t>(*index)]
                                                                         : nullptr;
    }
    if (value.form != Form::Struct && value.form != Form::Merge) return terms_.select_in_value(&value, key_);
    for (size_t i = 0; i < value.operands.size() && key.is(kString); ++i) {
      if (value.form == Form::Merge) {
        if (const Term* part = select(value.operands[i])) return part;
      } else if (i % 2 == 0 && value.operands[i]->constant->text() == key.text()) {
        return value.operands[i + 1];
      }
    }
    return nullptr;
  }

  const Term* select_at(Vertex& place, const Term& value) {
    const Data& key = *key_->constant;
    const Term* part = select(value.operands[0]);
    if (part == nullptr && !key.is(kString)) return nullptr;
    const Label label =
        key.is(kString) ? cx_.syntax.regular(key.text()) : Label::index(to_size(key.number().to_int64().value_or(0)));
    Vertex* holder = settled(cx_, place);
    Vertex* arc = holder != nullptr ? find_or_define_arc(cx_, *holder, label) : nullptr;
    if (arc == nullptr) return part;
    if (part != nullptr) return terms_.at_place(part, *arc, nullptr);
    // Without a schema an attribute is made when it is first selected, so the object's term lacks it.
    if (arc->computed != Computed::Never) settled(cx_, *arc);
    return is_unset_block(*arc) || arc->is_result ? terms_.result(*arc) : nullptr;
  }

  Context& cx_;
  SourceRange range_;
  TermBuilder terms_;
  const Term* key_;
};

void add_objects(const Term& term, llvm::DenseSet<const Term*>& seen, std::vector<Vertex*>& objects) {
  if (!term.has_objects || !seen.insert(&term).second) return;
  if (term.form == Form::After && term.vertex != nullptr && term.vertex->is_object)
    return objects.push_back(term.vertex);
  for (const Term* operand : term.operands) add_objects(*operand, seen, objects);
}

}  // namespace

const Term* select_part(Context& cx, SourceRange range, const Term* base, const Term* key) {
  return PartSelector(cx, range, key).select(base);
}

const Term* keys_of_table(Context& cx, SourceRange range, const Term* base) {
  bool only_tables = base->has_objects;
  if (!only_tables) return nullptr;
  const Term* keys = project_inside(TermBuilder(cx, range), base, [&](const Term* value) {
    only_tables &= value->form == Form::Table;
    return only_tables ? value->operands[0]->operands[0] : nullptr;
  });
  return only_tables ? keys : nullptr;
}

std::vector<Vertex*> objects_in(const Term& term) {
  llvm::DenseSet<const Term*> seen;
  std::vector<Vertex*> objects;
  add_objects(term, seen, objects);
  return objects;
}

}  // namespace pravo::cue
