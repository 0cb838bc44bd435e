// The part of the emitter for tables (frontend/cue/eval/tables.h), whose objects have an instance for each row.
#include "frontend/cue/eval/tables.h"
#include "frontend/cue/spec/emitter.h"
#include "frontend/cue/spec/sites.h"
#include "ir/cue/pending/boxing.h"
#include "ir/diagnostics/cue_eval.h"

namespace pravo::cue {

namespace {

constexpr int64_t kFirstVariableCell = 2;

}  // namespace

InstId Emitter::table(const Term& term, Encoding encoding) {
  const Term& key = *term.operands[0];
  const InstId keys = value(*key.operands[0], Encoding::Boxed);
  const bool is_list = term.kinds == kList;
  const InstId all = add(is_list ? OpKind::ForList : OpKind::ForObject, term.range, std::array{keys});
  const RegionId region = builder_.open_region(all);
  const InstId each = add(OpKind::Each, term.range, std::array{all});
  scopes_.push_back({Scope::Values(), &key, {}, each});
  const InstId member = value(*select_row(cx_, term.range, term, &key), encoding);
  scopes_.pop_back();
  builder_.close_region(region, std::span<const InstId>(std::array{each, member}).subspan(is_list ? 1 : 0));
  if (is_list || encoding == Encoding::Plain) return all;
  const InstId order = builder_.object(any_, std::array{builder_.name(kOrderKey)}, std::array{keys});
  return call("merge", term.range, std::array{all, order});
}

InstId Emitter::lookup(const Term& term) {
  const InstId rows = value(*term.operands[0], Encoding::Boxed);
  const InstId keys = value(*term.operands[1], Encoding::Boxed);
  const InstId by_key = add(OpKind::ForObject, term.range, std::array{rows});
  const RegionId region = builder_.open_region(by_key);
  const InstId key = add(OpKind::Index, term.range, std::array{keys, add(OpKind::Key, term.range, std::array{by_key})});
  builder_.close_region(region, std::array{key, add(OpKind::Each, term.range, std::array{by_key})});
  return by_key;
}

void Emitter::bind_row(const Vertex& member, Terms variables, InstId key, InstId row, SourceRange range) {
  scopes_.push_back({Scope::Values(), nullptr, key, {}, &member});
  int64_t cell = kFirstVariableCell;
  for (const Term* variable : variables) {
    const InstId own_key = part_of(row, cell++, range);
    scopes_.push_back({Scope::Values(), variable, own_key, part_of(row, cell++, range)});
  }
}

InstId Emitter::bound(const Term& bind, llvm::function_ref<InstId(const Term&)> emit_value) {
  const InstId key = value(*bind.operands[0], Encoding::Plain);
  const InstId row = value(*bind.operands[1], Encoding::Boxed);
  const size_t outer = scopes_.size();
  bind_row(*bind.vertex, bind.operands.subspan(3), key, row, bind.range);
  const InstId result = emit_value(*bind.operands[2]);
  scopes_.resize(outer);
  return result;
}

InstId Emitter::instance(Vertex& vertex, const Object& object, SourceRange range) {
  if (object.site == nullptr) return object.inst;
  if (member_of(object.site) == nullptr)
    return add(OpKind::At, range, std::array{object.inst, constant(Value::number(0), range)});
  const Vertex* member = objects_.keyed_member(vertex);
  for (const Scope& scope : llvm::reverse(scopes_))
    if (member != nullptr && scope.member == member) return add(OpKind::At, range, std::array{object.inst, scope.key});
  diags_.emit(range, diag::CuePendingValue, fmt::format("it is not known which of `{}` is meant", object.address));
  return add(OpKind::Unknown, range, {});
}

InstId Emitter::instances(const Object& object) {
  const TermBuilder terms(cx_, object.range);
  owner_ = nullptr;
  const Term* entries = concat_at_site(cx_, object.site, [&](const Term* key, const Term* row) {
    const Term* entry = key != nullptr ? terms.make(Term::Form::List, kList, {key, row}) : terms.constant(Data());
    return terms.make(Term::Form::List, kList, {entry});
  });
  if (member_of(object.site) == nullptr) {
    const Term* count = terms.operation("len", kInt, {entries});
    return value(*terms.operation(">", kBool, {count, terms.constant(Data::integer(0))}), Encoding::Plain);
  }
  const InstId by_key = add(OpKind::ForObject, object.range, std::array{value(*entries, Encoding::Boxed)});
  const RegionId region = builder_.open_region(by_key);
  const InstId entry = add(OpKind::Each, object.range, std::array{by_key});
  const InstId key = part_of(entry, 0, object.range);
  builder_.close_region(region, std::array{key, part_of(entry, 1, object.range)});
  return by_key;
}

void Emitter::enter(const Object* object) {
  scopes_.resize(1);
  const Vertex* member = object != nullptr ? member_of(object->site) : nullptr;
  if (member == nullptr) return;
  const InstId expand = builder_.body().inst(object->inst).domain;
  const InstId key = add(OpKind::Key, object->range, std::array{expand});
  const InstId row = add(OpKind::Each, object->range, std::array{expand});
  const Vec<const Term*>& variables = known_table(*member->parent).members[member->label.id].variables;
  bind_row(*member, {variables.begin(), variables.size()}, key, row, object->range);
}

}  // namespace pravo::cue
