#include "tools/driver/editor/cue/cue_instances.h"

#include <fmt/format.h>
#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/STLExtras.h>

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/syntax/children.h"
#include "passes/analysis/secret_classifier.h"
#include "tools/driver/editor/cue/cue_index.h"
#include "tools/driver/secrets/cue_origins.h"
#include "tools/driver/secrets/cue_secrets.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

namespace {

// Innermost first, with `wanted` itself.
bool find_cue_ancestors(const cue::Node& node, const cue::Node& wanted, std::vector<const cue::Node*>& out) {
  bool found = &node == &wanted;
  cue::for_each_child(node, [&](cue::Node& child) { found = found || find_cue_ancestors(child, wanted, out); });
  if (found) out.push_back(&node);
  return found;
}

class CueValueReader {
 public:
  CueValueReader(CueModel& model, const CueSecretTexts& texts) : model_(model), secrets_(model, texts) {}

  void read(const CueName& name, const std::string& environment, ValueTable& out) {
    const auto instances = instances_of(name);
    out.is_complete &= instances.size() <= kMostValues;
    for (size_t i = 0; i < std::min(instances.size(), kMostValues); ++i) {
      const auto [holder, vertex] = instances[i];
      ValueRow row{environment, instances.size() > 1 ? public_path(*holder) : ""};
      row.value = value_of(*vertex, row);
      if (passes::is_named_secret(row.value, passes::suspicion_of(model_.sources().text(name.range))))
        row.value = row.value.with_marks(MarkSet::Sensitive);
      if (!row.absence.empty()) row.value = Value();
      add_origins(*vertex, name.range, row);
      out.rows.push_back(std::move(row));
    }
  }

 private:
  // Each with the struct that it is in.
  std::vector<std::pair<cue::Vertex*, cue::Vertex*>> instances_of(const CueName& name) {
    std::vector<const cue::Node*> around;
    for (const cue::Package& package : model_.packages().all)
      for (const cue::File& file : package.files)
        if (file.id == name.range.file && around.empty()) find_cue_ancestors(*file.body, *name.node, around);
    const auto scope = llvm::find_if(around, [](const cue::Node* node) {
      return node->kind == cue::NodeKind::Field || node->kind == cue::NodeKind::Struct ||
             node->kind == cue::NodeKind::Comprehension || node->kind == cue::NodeKind::Alias;
    });
    const auto* field =
        scope == around.end() || name.role == CueName::Role::Local ? nullptr : (*scope)->get_if<cue::syntax::Field>();
    std::vector<std::pair<cue::Vertex*, cue::Vertex*>> out;
    if (field != nullptr)
      for (cue::Vertex* vertex : fields_)
        if (const auto* own = llvm::find_if(vertex->conjuncts,
                                            [&](const cue::Conjunct& one) { return one.expression == field->value; });
            own != vertex->conjuncts.end())
          out.emplace_back(vertex->parent, name.declares() ? vertex : &value_in(*name.node, own->env));
    if (out.empty() && has_one_value(name, around)) out.emplace_back(name.value, name.value);
    return out;
  }

  cue::Vertex& value_in(const cue::Node& node, cue::Env* env) {
    cue::Vertex* target = cue::resolve(cx_, {&node, env}, *env->vertex).vertex;
    cx_.reads = nullptr;
    return target != nullptr && target->label.valid() ? *target : cue::intermediate(cx_, {&node, env}, nullptr);
  }

  // The index has only the first round of a loop, and no instance of a definition.
  static bool has_one_value(const CueName& name, std::span<const cue::Node* const> around) {
    for (size_t i = 0; i < around.size(); ++i) {
      if (const auto* field = around[i]->get_if<cue::syntax::Field>();
          field != nullptr && (!field->label.valid() || field->label.is_definition()))
        return false;
      if (const auto* loop = around[i]->get_if<cue::syntax::Comprehension>();
          loop != nullptr && (name.declares() || around[i - 1] != loop->clauses.front()))
        return false;
    }
    return true;
  }

  std::string public_path(cue::Vertex& vertex) {
    cue::Vertex* named = &vertex;
    for (cue::Vertex* at = &vertex; at->parent != nullptr; at = at->parent)
      if (secrets_.has_secret_label(*at)) named = at->parent;
    return cx_.path(*named);
  }

  Value value_of(cue::Vertex& vertex, ValueRow& row) {
    cx_.check_limits({});
    cue::Vertex* view = cue::settled(cx_, vertex);
    if (const cue::Fault* fault = (view != nullptr ? *view : vertex).fault;
        fault != nullptr && !fault->is_incomplete()) {
      row.absence = "its evaluation fails";
      return {};
    }
    if (view == nullptr) return Value::unknown();
    if (secrets_.is_withheld(vertex)) return Value::unknown().with_marks(MarkSet::Sensitive);
    if (view->is_object || view->is_result) {
      row.awaited.insert(public_path(*view));
      return Value::unknown();
    }
    if (cue::is_pending(*view) || view->fault != nullptr) {
      llvm::DenseSet<const cue::Term*> seen;
      if (const cue::Operand pending = cue::term_of(cx_, vertex, vertex); pending.fault == nullptr)
        add_awaited(*pending.term, seen, row);
      cx_.reads = nullptr;
      return Value::unknown();
    }
    return view->scalar == nullptr && (view->is_list || view->is_struct) ? members_value(*view, row)
                                                                         : cue_scalar_value(cx_, vertex);
  }

  Value members_value(cue::Vertex& view, ValueRow& row) {
    std::vector<Value> elements;
    std::vector<std::pair<Str, Value>> fields;
    for (cue::Vertex* member : cue::members_of(cx_, view)) {
      Value value = value_of(*member, row);
      if (value.depth() + 1 >= kMaxDepth) return Value::unknown();
      if (view.is_list)
        elements.push_back(std::move(value));
      else if (!member->is_result)
        fields.emplace_back(Str(cx_.syntax.name(member->label)), std::move(value));
    }
    return view.is_list ? Value::tuple(std::move(elements)) : Value::object(std::move(fields));
  }

  void add_awaited(const cue::Term& term, llvm::DenseSet<const cue::Term*>& seen, ValueRow& row) {
    if (!seen.insert(&term).second) return;
    cx_.check_limits(term.range);
    if (term.form == cue::Term::Form::Result) row.awaited.insert(public_path(*term.vertex));
    for (const cue::Term* operand : term.operands) add_awaited(*operand, seen, row);
  }

  void add_origins(const cue::Vertex& vertex, SourceRange own, ValueRow& row) const {
    const SourceManager& sources = model_.sources();
    const auto place = [&](SourceRange range) {
      return fmt::format("{}:{}", sources.name(range.file), sources.position(range.file, range.begin).line);
    };
    for (const cue::Conjunct& one : vertex.conjuncts)
      if (const SourceRange range = one.expression->range; range.valid() && one.declares && place(range) != place(own))
        row.origins.push_back(place(range));
  }

  CueModel& model_;
  cue::Context& cx_ = model_.context();
  const std::vector<cue::Vertex*> fields_ = cue_fields_below(cx_, model_.evaluator().root());
  CueSecrets secrets_;
};

}  // namespace

void add_cue_values(CueModel& model, const CueSecretTexts& secrets, SourceRange cursor, const std::string& environment,
                    ValueTable& out) {
  const CueIndex index(model, cursor);
  const CueName* name = index.at(cursor.file, cursor.begin);
  if (name == nullptr || name->node == nullptr || name->value == nullptr || name->value->label.is_definition() ||
      cue_view(model.context(), *name->value).is_object)
    return;
  CueValueReader(model, secrets).read(*name, environment, out);
}

}  // namespace pravo::driver::editor
