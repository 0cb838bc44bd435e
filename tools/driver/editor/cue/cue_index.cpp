// The walk instantiates each scope as the evaluator does. It also enters what the evaluator never reaches, such as the
// body of a false `if` or an unused pattern, and makes stand-in vertices for the fields there.
#include "tools/driver/editor/cue/cue_index.h"

#include <map>
#include <span>
#include <utility>

#include "frontend/cue/eval/builtins.h"
#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/syntax/children.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

namespace {

// The key of a declaration is its location, and that of a vertex its address.
uint64_t cue_key(SourceRange range) { return uint64_t{1} << 63 | uint64_t{range.file.index} << 32 | range.begin; }
uint64_t cue_key(const cue::Vertex& vertex) { return reinterpret_cast<uintptr_t>(&vertex); }

bool has_conjunct(const cue::Vertex& vertex, const cue::Node* expression) {
  return llvm::any_of(vertex.conjuncts, [&](const cue::Conjunct& one) { return one.expression == expression; });
}

}  // namespace

class CueIndexer {
 public:
  CueIndexer(CueModel& model, CueIndex& index, std::optional<SourceRange> around)
      : model_(model), cx_(model.context()), index_(index), around_(around) {}

  void run() {
    for (const cue::Package& package : model_.packages().all)
      for (const cue::File& file : package.files) note_fields(*file.body);
    for (const cue::Package& package : model_.packages().all)
      for (const cue::File& file : package.files) {
        for (const cue::Import& import : file.imports) add({Role::Import, import_range(import), cue_key(import.range)});
        if (is_wanted(*file.body)) visit_struct(*file.body, nullptr, cue_view(cx_, cue::package_vertex(cx_, package)));
      }
  }

 private:
  using Role = CueName::Role;
  using Vertex = cue::Vertex;
  using Env = cue::Env;
  using Field = cue::syntax::Field;

  static SourceRange import_range(const cue::Import& import) {
    return import.alias.text.empty() ? import.range : import.alias.range;
  }

  void note_fields(const cue::Node& node) {
    if (const auto* field = node.get_if<Field>(); field != nullptr && field->form != Field::Form::Pattern)
      index_.field_of_value_[field->value] = field;
    cue::for_each_child(node, [this](cue::Node& child) { note_fields(child); });
  }

  bool is_wanted(const cue::Node& node) const {
    return !around_ ||
           (node.range.file == around_->file && node.range.begin <= around_->begin && around_->end <= node.range.end);
  }

  void add(CueName name) {
    if (!name.range.valid()) return;
    const std::string_view text = model_.sources().text(name.range);
    if (name.role != Role::Import && text.size() >= 2 && text.starts_with('"') && text.ends_with('"'))
      name.range = {name.range.file, name.range.begin + 1, name.range.end - 1};
    index_.symbols_.insert(name.key);
    if (!repeating_) index_.names_.push_back(name);
  }

  void add_local(const cue::Identifier& name, const cue::Node& node, Vertex* value) {
    if (!name.text.empty()) add({Role::Local, name.range, cue_key(name.range), &node, value});
  }

  // The name at `range` denotes this field.
  void link(SourceRange range, const Vertex& field) {
    index_.symbols_.unionSets(cue_key(range), cue_key(field));
    for (const SourceRange declared : index_.declarations_of(field))
      index_.symbols_.unionSets(cue_key(range), cue_key(declared));
  }

  // The field or element that `value` is written for, or else a stand-in with the constraints that it would have.
  Vertex& member(Vertex& holder, cue::Label label, const cue::Node& value, Env* env) {
    if (Vertex* arc = cue::find_or_define_arc(cx_, holder, label); arc != nullptr && has_conjunct(*arc, &value))
      return *arc;
    Vertex& stand_in = cx_.make_vertex(&holder);
    stand_in.label = label;
    stand_in.patterns_applied = 0;
    cue::Conjunct conjunct{&value, env};
    conjunct.declares = conjunct.from_field = true;
    stand_in.conjuncts.push(cx_.arena, conjunct);
    return stand_in;
  }

  Vertex& any_value(Vertex* parent) {
    Vertex& vertex = cx_.vertex_of(cx_.type_node(cue::kAnyKind), parent);
    cx_.rare(vertex).key = cue::TermBuilder(cx_, {}).text("");
    return vertex;
  }

  cue::Operand evaluate(const cue::Node& node, Env* env) {
    cue::Operand value = cue::evaluate(cx_, {&node, env}, *env->vertex);
    cx_.reads = nullptr;
    return value;
  }

  // Invalid unless the expression is a constant that is not read from an object, and so cannot be marked.
  cue::Label label_of(const cue::Node& node, Env* env) {
    const cue::Operand key = cue::evaluate(cx_, {&node, env}, *env->vertex);
    if (std::exchange(cx_.reads, nullptr) != nullptr || key.fault != nullptr || key.term != nullptr) return {};
    if (key.kinds() == cue::kString) return cx_.syntax.regular(key.data.text());
    constexpr int64_t kMaxIndex = 1 << 28;
    const int64_t index = key.kinds() == cue::kInt ? key.data.number().to_int64().value_or(-1) : -1;
    return index >= 0 && index < kMaxIndex ? cue::Label::index(static_cast<size_t>(index)) : cue::Label();
  }

  // `place` is the vertex that the expression is unified into, or null for an operand.
  void visit(const cue::Node& node, Env* env, Vertex* place) {
    if (!is_wanted(node)) return;
    cx_.check_limits(node.range);
    const auto placed = [&] { return place != nullptr ? place : &cue::intermediate(cx_, {&node, env}, nullptr); };
    switch (node.kind) {
      case cue::NodeKind::Reference:
        visit_path(node, env);
        if (!repeating_ && !index_.names_.empty() && index_.names_.back().node == &node)
          index_.names_.back().place = place;
        return;
      case cue::NodeKind::Selector:
      case cue::NodeKind::Index:
        visit_path(node, env);
        return;
      case cue::NodeKind::Struct:
        return visit_struct(node.as<cue::syntax::Struct>(), env, cue_view(cx_, *placed()));
      case cue::NodeKind::List:
        return visit_list(node.as<cue::syntax::List>(), env, cue_view(cx_, *placed()));
      case cue::NodeKind::Conjunction:
        for (const cue::Node* operand : node.as<cue::syntax::Conjunction>().operands) visit(*operand, env, placed());
        return;
      case cue::NodeKind::Alias: {
        const auto& alias = node.as<cue::syntax::Alias>();
        add_local(alias.name, alias, placed());
        return visit(*alias.value, cx_.make_env(env, &alias, placed()), placed());
      }
      default:
        // A struct in `close({})` or in a disjunction has the constraints of `place`.
        cue::for_each_child(node, [&](cue::Node& child) {
          const bool passes = node.kind == cue::NodeKind::Disjunction || cue::argument_of_close(node) == &child;
          visit(child, env, passes ? place : nullptr);
        });
    }
  }

  void visit_struct(const cue::syntax::Struct& node, Env* outer, Vertex& holder) {
    Env* env = cx_.make_env(outer, &node, nullptr);
    env->vertex = &holder;
    for (const cue::Node* declaration : node.declarations)
      if (const auto* field = declaration->get_if<Field>(); field != nullptr && field->label.valid())
        fields_.try_emplace({env, field->label.bits()}, &member(holder, field->label, *field->value, env));
    for (const cue::Node* declaration : node.declarations) {
      if (!is_wanted(*declaration)) continue;
      if (const auto* field = declaration->get_if<Field>()) {
        visit_field(*field, env, holder);
      } else if (const auto* let = declaration->get_if<cue::syntax::Let>()) {
        visit_let(*let, env, env);
      } else if (const auto* comprehension = declaration->get_if<cue::syntax::Comprehension>()) {
        visit_clauses(comprehension->clauses, env, [&](Env* inner) { visit(*comprehension->body, inner, &holder); });
      } else {
        visit(*declaration, env, &holder);
        if (declaration->kind == cue::NodeKind::Reference && !repeating_) index_.names_.back().container = &holder;
      }
    }
  }

  // `scope` is the environment in which references find the `let`.
  void visit_let(const cue::syntax::Let& let, Env* env, Env* scope) {
    Vertex& value = cue::intermediate(cx_, {let.value, scope}, nullptr);
    add_local(let.name, let, &value);
    visit(*let.value, env, &value);
  }

  void visit_field(const Field& field, Env* env, Vertex& holder) {
    cue::Label label = field.label;
    if (field.expression != nullptr) {
      visit(*field.expression, env, nullptr);
      if (field.form == Field::Form::Dynamic) label = label_of(*field.expression, env);
    }
    if (field.form == Field::Form::Pattern)
      for (Vertex* arc : cue::members_of(cx_, holder)) {
        cue::apply_patterns(cx_, *arc);
        if (!label.valid() && has_conjunct(*arc, field.value)) label = arc->label;
      }
    Env* inner = cx_.make_env(env, &field, nullptr);
    Vertex& value = member(holder, label.valid() ? label : cx_.syntax.regular("*"), *field.value, inner);
    inner->bound = &value;
    add_local(field.alias, field, &value);
    add_local(field.label_alias, field, nullptr);
    if (field.label.valid()) {
      add({Role::Field, field.label_range, cue_key(field.label_range), &field, &value, &holder, env});
      link(field.label_range, value);
      link(field.label_range, *fields_.at({env, label.bits()}));
      if (const Vertex* arc = cue::find_arc(holder, label)) link(field.label_range, *arc);
    }
    visit(*field.value, inner, &value);
  }

  void visit_list(const cue::syntax::List& node, Env* env, Vertex& holder) {
    for (size_t i = 0; i < node.elements.size(); ++i) {
      const auto visit_element = [&](const cue::Node& value, Env* inner) {
        if (is_wanted(value)) visit(value, inner, &member(holder, cue::Label::index(i), value, inner));
      };
      const cue::Node& element = *node.elements[i];
      if (const auto* comprehension = element.get_if<cue::syntax::Comprehension>())
        visit_clauses(comprehension->clauses, env, [&](Env* inner) { visit_element(*comprehension->body, inner); });
      else if (const auto* rest = element.get_if<cue::syntax::Ellipsis>())
        cue::for_each_child(*rest, [&](cue::Node& type) { visit_element(type, env); });
      else
        visit_element(element, env);
    }
  }

  void visit_clauses(std::span<cue::Node* const> clauses, Env* env, llvm::function_ref<void(Env*)> visit_body) {
    if (clauses.empty()) return visit_body(env);
    const cue::Node& clause = *clauses.front();
    if (const auto* let = clause.get_if<cue::syntax::Let>()) {
      Env* scope = cx_.make_env(env, let, nullptr);
      visit_let(*let, env, scope);
      return visit_clauses(clauses.subspan(1), scope, visit_body);
    }
    cue::for_each_child(clause, [&](cue::Node& operand) { visit(operand, env, nullptr); });
    const auto* loop = clause.get_if<cue::syntax::For>();
    if (loop == nullptr) return visit_clauses(clauses.subspan(1), env, visit_body);
    const std::vector<Vertex*> elements = loop_elements(*loop, env);
    add_local(loop->key, *loop, nullptr);
    add_local(loop->element, *loop, elements.front());
    // Later iterations only link more fields to the names of the first.
    const bool was_repeating = repeating_;
    for (Vertex* element : elements) {
      visit_clauses(clauses.subspan(1), cx_.make_env(env, loop, element), visit_body);
      if (was_repeating || around_) break;
      repeating_ = true;
    }
    repeating_ = was_repeating;
  }

  // Never empty.
  std::vector<Vertex*> loop_elements(const cue::syntax::For& loop, Env* env) {
    const cue::Operand source = evaluate(*loop.source, env);
    if (source.term != nullptr) {
      const cue::TermBuilder terms(cx_, loop.range);
      const cue::Term* element = terms.element(source.term);
      Vertex& bound = cx_.vertex_of(cx_.pending_node(element, loop.range), env->vertex);
      cx_.rare(bound).key = terms.key(element);
      return {&bound};
    }
    std::vector<Vertex*> elements;
    if (source.vertex != nullptr) elements = cue::members_of(cx_, *source.vertex);
    if (elements.empty()) elements.push_back(&any_value(env->vertex));
    return elements;
  }

  // Returns the value of an identifier, a selector or an index; null if it has none.
  Vertex* visit_path(const cue::Node& node, Env* env) {
    if (const auto* reference = node.get_if<cue::syntax::Reference>()) return visit_reference(*reference, env);
    if (const auto* selector = node.get_if<cue::syntax::Selector>())
      return select(node, visit_path(*selector->base, env), selector->label, selector->label_range, env);
    if (const auto* index = node.get_if<cue::syntax::Index>()) {
      Vertex* base = visit_path(*index->base, env);
      visit(*index->index, env, nullptr);
      const cue::Label label = label_of(*index->index, env);
      const bool is_name = index->index->kind == cue::NodeKind::Literal && label.is_regular();
      return select(node, base, label, is_name ? index->index->range : SourceRange(), env);
    }
    Vertex* value = &cue::intermediate(cx_, {&node, env}, nullptr);
    visit(node, env, value);
    return value;
  }

  Vertex* select(const cue::Node& node, Vertex* base, cue::Label label, SourceRange range, Env* env) {
    Vertex* holder = base != nullptr ? &cue_view(cx_, *base) : nullptr;
    Vertex* value = holder != nullptr && label.valid() ? cue::find_or_define_arc(cx_, *holder, label) : nullptr;
    if (value != nullptr && range.valid()) link(range, *value);
    if (value == nullptr && holder != nullptr) value = resolve(node, env);
    add({Role::Selector, range, cue_key(range), &node, value, holder, env});
    return value;
  }

  Vertex* resolve(const cue::Node& node, Env* env) {
    Vertex* value = cue::resolve(cx_, {&node, env}, *env->vertex).vertex;
    cx_.reads = nullptr;
    return value;
  }

  Vertex* visit_reference(const cue::syntax::Reference& node, Env* env) {
    using Binding = cue::syntax::Binding;
    Vertex* value = nullptr;
    if (node.binding == Binding::Field) {
      Env* scope = env;
      while (scope->scope != node.scope) scope = scope->up;
      const auto own = fields_.find({scope, node.label.bits()});
      value = own != fields_.end() ? own->second : cue::find_arc(*scope->vertex, node.label);
    } else if (node.binding == Binding::Import) {
      if (node.import->package->origin != cue::Package::Origin::Library) value = resolve(node, env);
    } else if (node.binding != Binding::Predeclared) {
      value = resolve(node, env);
    }
    const SourceRange local = local_declaration(node);
    if (!local.valid() && value != nullptr) link(node.range, *value);
    add({Role::Reference, node.range, cue_key(local.valid() ? local : node.range), &node, value, nullptr, env});
    return value;
  }

  // Invalid for a field that is named by its label, and for a predeclared name.
  SourceRange local_declaration(const cue::syntax::Reference& node) const {
    using Binding = cue::syntax::Binding;
    switch (node.binding) {
      case Binding::Field:
        if (node.name == cx_.syntax.name(node.label)) break;
        for (const cue::Node* declaration : node.scope->as<cue::syntax::Struct>().declarations)
          if (const auto* field = declaration->get_if<Field>(); field != nullptr && field->alias.text == node.name)
            return field->alias.range;
        break;
      case Binding::DynamicField:
        return node.target->as<Field>().alias.range;
      case Binding::Let:
        return node.target->as<cue::syntax::Let>().name.range;
      case Binding::PatternLabel:
        return node.scope->as<Field>().label_alias.range;
      case Binding::PatternField:
        return node.scope->as<Field>().alias.range;
      case Binding::Value:
        return node.scope->as<cue::syntax::Alias>().name.range;
      case Binding::Key:
        return node.scope->as<cue::syntax::For>().key.range;
      case Binding::Element:
        return node.scope->as<cue::syntax::For>().element.range;
      case Binding::Import:
        return node.import->range;
      case Binding::Unresolved:
      case Binding::Predeclared:
        break;
    }
    return {};
  }

  CueModel& model_;
  cue::Context& cx_;
  CueIndex& index_;
  const std::optional<SourceRange> around_;
  std::map<std::pair<const Env*, uint32_t>, Vertex*> fields_;  // by scope and label
  bool repeating_ = false;
};

CueIndex::CueIndex(CueModel& model, std::optional<SourceRange> around) { CueIndexer(model, *this, around).run(); }

const CueName* CueIndex::at(FileId file, uint32_t offset) const {
  const CueName* found = nullptr;
  for (const CueName& name : names_)
    if (name.range.file == file && Span{name.range.begin, name.range.end}.touches(offset) &&
        (found == nullptr || offset < name.range.end))
      found = &name;
  return found;
}

std::vector<SourceRange> CueIndex::declarations_of(const cue::Vertex& vertex) const {
  std::vector<SourceRange> out;
  for (const cue::Conjunct& conjunct : vertex.conjuncts) {
    const auto* made = conjunct.expression->get_if<cue::Evaluated>();
    // The evaluator copies a struct in an object's arguments as references to its fields.
    if (made != nullptr && made->form == cue::Evaluated::Form::Reference && made->target->label == vertex.label)
      llvm::append_range(out, declarations_of(*made->target));
    const cue::syntax::Field* field = conjunct.from_field ? field_of_value_.lookup(conjunct.expression) : nullptr;
    if (field != nullptr && !llvm::is_contained(out, field->label_range)) out.push_back(field->label_range);
  }
  return out;
}

}  // namespace pravo::driver::editor
