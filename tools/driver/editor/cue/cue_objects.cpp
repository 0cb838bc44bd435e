#include "tools/driver/editor/cue/cue_objects.h"

#include <fmt/format.h>
#include <llvm/ADT/StringMap.h>

#include "frontend/cue/eval/export.h"
#include "frontend/cue/spec/arguments.h"
#include "frontend/cue/spec/earlier_paths.h"
#include "ir/cue/encode.h"

namespace pravo::driver::editor {

namespace {

using CueObjectNumbers = llvm::DenseMap<const cue::Object*, size_t>;

class CueContentWriter {
 public:
  CueContentWriter(cue::Context& cx, cue::Objects& objects, const CueObjectNumbers& numbers)
      : cx_(cx), objects_(objects), numbers_(numbers) {}

  std::string write(const cue::Object& object) {
    out_ = fmt::format("{} {} {} {}", static_cast<int>(object.kind()), object.definition->provider,
                       object.definition->type, numbers_.lookup(object.provider));
    for (const cue::Argument& argument : cue::arguments_of(cx_, object)) write_field(argument.name, argument.value);
    for (const char* name : {"$lifecycle", "$import"})
      if (cue::Vertex* setting = cue::setting_of(cx_, *object.vertex, name))
        write_field(name, cue::term_of(cx_, *setting, *object.vertex));
    return std::move(out_);
  }

 private:
  void write_field(std::string_view name, const cue::Operand& value) {
    out_ += fmt::format("\n{}:", name);
    if (value.fault == nullptr) write_term(*value.term);
  }

  void write_term(const cue::Term& term) {
    cx_.check_limits(term.range);
    // Neither a dependency nor a check changes the value, and the message of a check has addresses in it.
    if (term.form == cue::Term::Form::After || term.name == "expect" || term.name == "fail")
      return write_term(*term.operands[0]);
    if (cue::is_constant(term)) {
      out_ += cue::to_cue(*term.constant) + ",";
      return;
    }
    if (term.form == cue::Term::Form::Result) return write_attribute(*term.vertex);
    const auto [known, is_new] = written_.try_emplace(&term, written_.size());
    out_ += fmt::format("%{}", known->second);
    if (!is_new) return;
    out_ += fmt::format("={}{}(", static_cast<int>(term.form), term.name);
    for (const cue::Term* operand : term.operands) write_term(*operand);
    out_ += ')';
  }

  void write_attribute(cue::Vertex& vertex) {
    if (vertex.is_object || vertex.parent == nullptr) {
      out_ += fmt::format("@{}", vertex.is_object ? numbers_.lookup(objects_.find(vertex)) : 0);
      return;
    }
    write_attribute(*vertex.parent);
    out_ += fmt::format(".{},", vertex.label.valid() ? cx_.label_name(vertex.label) : "");
  }

  cue::Context& cx_;
  cue::Objects& objects_;
  const CueObjectNumbers& numbers_;
  llvm::DenseMap<const cue::Term*, size_t> written_;
  std::string out_;
};

std::optional<Location> literal_of_object(CueModel& model, const cue::Object& object) {
  for (const cue::Conjunct& conjunct : llvm::reverse(object.vertex->conjuncts)) {
    const cue::Node* literal = conjunct.declares ? last_struct_literal(*conjunct.expression) : nullptr;
    if (literal == nullptr || !literal->range.valid() || !model.sources().text(literal->range).starts_with('{'))
      continue;
    if (llvm::any_of(model.packages().root().files,
                     [&](const cue::File& file) { return file.id == literal->range.file; }))
      return model.location(literal->range);
  }
  return std::nullopt;
}

void sort_by_addresses(std::vector<const cue::Object*>& objects, const std::vector<CueObject>& order) {
  llvm::StringMap<size_t> from_end;
  for (size_t i = 0; i < order.size(); ++i) from_end[order[i].address] = order.size() - i;
  llvm::stable_sort(objects, [&](const cue::Object* a, const cue::Object* b) {
    return from_end.lookup(a->address) > from_end.lookup(b->address);
  });
}

}  // namespace

std::optional<std::vector<CueObject>> cue_objects(CueModel& model, const std::vector<CueObject>& order) {
  std::vector<CueObject> out;
  Diagnostics errors;
  const auto describe = [&] {
    cue::Evaluator& evaluator = model.evaluator();
    if (!evaluator.validate(evaluator.root(), cue::Completeness::Concrete, errors)) return;
    cue::Objects objects(evaluator, errors);
    std::vector<const cue::Object*> declared;
    for (const cue::Object& object : objects.all()) {
      if (object.is_second_name())
        cue::check_second_name(model.context(), objects, object, errors);
      else
        declared.push_back(&object);
    }
    sort_by_addresses(declared, order);
    CueObjectNumbers numbers;
    for (const cue::Object* object : declared) numbers.try_emplace(object, numbers.size() + 1);
    for (const cue::Object& object : llvm::make_pointee_range(declared)) {
      out.push_back({object.address, object.kind() == cue::ObjectKind::Resource,
                     object.kind() == cue::ObjectKind::Output,
                     CueContentWriter(model.context(), objects, numbers).write(object),
                     cue::earlier_paths(evaluator, *object.vertex, errors), literal_of_object(model, object)});
    }
  };
  if (!model.is_intact() || !model.evaluate(describe) || errors.has_errors()) return std::nullopt;
  return out;
}

const cue::Node* last_struct_literal(const cue::Node& node) {
  if (const auto* both = node.get_if<cue::syntax::Conjunction>())
    for (const cue::Node* operand : llvm::reverse(both->operands))
      if (const cue::Node* found = last_struct_literal(*operand)) return found;
  return node.kind == cue::NodeKind::Struct ? &node : nullptr;
}

}  // namespace pravo::driver::editor
