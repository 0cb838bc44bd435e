#include "frontend/cue/spec/tag_values.h"

#include "frontend/cue/eval/evaluator.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/term.h"
#include "frontend/cue/load/data_file.h"
#include "frontend/cue/spec/definitions.h"
#include "ir/diagnostics/cue_eval.h"

namespace pravo::cue {

namespace {

// It outlives each evaluator, so it owns its terms.
struct UnknownTagNode : Evaluated {
  Data name;
  Term name_term;
  const Term* operand = &name_term;
  Term value;
};

Node* make_unknown_tag(SyntaxArena& arena, const UnsetTag& tag) {
  auto* node = arena.make<UnknownTagNode>(tag.range);
  node->name = Data::string(std::string(tag.name));
  node->name_term.kinds = kString;
  node->name_term.constant = &node->name;
  node->value.form = Term::Form::Operation;
  node->value.kinds = tag.kinds;
  node->value.range = tag.range;
  node->value.operands = {&node->operand, 1};
  node->value.name = kUnknownTag;
  node->form = Evaluated::Form::Pending;
  node->term = &node->value;
  return node;
}

// Null if the path leads to no field.
Vertex* tagged_field(Evaluator& evaluator, const UnsetTag::Use& use) {
  Vertex* field = &evaluator.root();
  for (const Label label : use.path) {
    const Vertex* chosen = settled(evaluator.context(), *field);
    field = label.valid() ? find_arc(chosen != nullptr ? *chosen : *field, label) : nullptr;
    if (field == nullptr) break;
  }
  return field;
}

class TagDomain {
 public:
  TagDomain(Evaluator& evaluator, const UnsetTag& tag) : evaluator_(evaluator), cx_(evaluator.context()), tag_(tag) {}

  std::vector<TagValue> values() {
    Vertex& all = cx_.vertex_of(cx_.type_node(tag_.kinds), nullptr);
    for (const UnsetTag::Use& use : tag_.uses) {
      Vertex* field = tagged_field(evaluator_, use);
      const Vertex* chosen = field != nullptr ? settled(cx_, *field) : nullptr;
      if (chosen != nullptr && chosen->scalar != nullptr) defaults_.push_back(chosen->scalar);
      if (field != nullptr) all.conjuncts.push(cx_.arena, {cx_.reference_node(*field, {})});
    }
    if (has_default()) values_.emplace_back();
    expand(cx_, all);
    if (!all.solved) add_alternative(all);
    for (const Detail::Disjunct& disjunct : all.rare().disjuncts) add_alternative(*disjunct.vertex);
    if (is_open_)
      for (const Data& shorthand : tag_.shorthands) add_constant(shorthand, tag_.range);
    if (is_open_ || values_.empty()) values_.push_back({TagValue::Kind::Unknown});
    return std::move(values_);
  }

 private:
  bool has_default() const { return defaults_.size() == tag_.uses.size(); }

  void add_alternative(const Vertex& value) {
    // No value of the tag's type fits, as in `*1 | int @tag(n)`.
    if (value.fault != nullptr && value.fault->kind == Fault::Kind::Conflict) return;
    if (value.scalar != nullptr) {
      add_constant(*value.scalar, value.witness != nullptr ? value.witness->range : SourceRange());
    } else if (tag_.kinds == kBool) {
      for (const bool truth : {false, true}) add_constant(Data::boolean(truth), tag_.range);
    } else {
      is_open_ = true;
    }
  }

  void add_constant(const Data& value, SourceRange spelling) {
    if (has_default() && llvm::all_of(defaults_, [&](const Data* one) { return identical(*one, value); })) return;
    if (llvm::none_of(values_, [&](const TagValue& known) { return identical(known.constant, value); }))
      values_.push_back({TagValue::Kind::Constant, value, spelling});
  }

  Evaluator& evaluator_;
  Context& cx_;
  const UnsetTag& tag_;
  std::vector<const Data*> defaults_;
  std::vector<TagValue> values_;
  bool is_open_ = false;
};

bool is_about_incomplete_value(const Diagnostic& d) {
  return d.kind.has(diag::kIncomplete) || d.kind == diag::SpecNotChecked.kind;
}

bool has_diagnostic(const Diagnostics& diags, const Diagnostic& d) {
  return llvm::any_of(diags.all(), [&](const Diagnostic& other) {
    return other.kind == d.kind && other.range == d.range && other.message == d.message;
  });
}

void report_unset_tag(const UnsetTag& tag, const Diagnostic& consequence, Diagnostics& diags) {
  Diagnostic unset(consequence.severity == Severity::Error ? diag::CueIncomplete.kind : consequence.kind, tag.range);
  unset.message = fmt::format("the tag `{}` is not set, and has no default", tag.name);
  diags.add(std::move(unset))
      .subject(std::string(tag.name))
      .note(consequence.range, consequence.message)
      .help(fmt::format("pass `-t {}=VALUE`", tag.name));
}

}  // namespace

std::vector<TagValue> possible_values(Packages& packages, const UnsetTag& tag) {
  Evaluator evaluator(packages);
  Definitions definitions(evaluator.context(), nullptr);
  evaluator.context().native_package = [&](const Package& package) { return &definitions.package(package); };
  std::vector<TagValue> values{{TagValue::Kind::Unknown}};
  Diagnostics reported_by_lowering;
  evaluator.run(reported_by_lowering, [&] { values = TagDomain(evaluator, tag).values(); });
  return values;
}

void assume_tag(Packages& packages, UnsetTag& tag, const TagValue& value) {
  Node* node = value.kind == TagValue::Kind::Unknown ? make_unknown_tag(packages.arena, tag) : nullptr;
  if (value.kind == TagValue::Kind::Constant) {
    auto* literal = packages.arena.make<syntax::Literal>(tag.range);
    literal->value = value.constant;
    node = literal;
  }
  for (const UnsetTag::Use& use : tag.uses) {
    std::vector<Node*>& operands = operands_of_value(*use.field, packages.arena);
    std::erase(operands, tag.assumed);
    if (node != nullptr) operands.push_back(node);
  }
  tag.assumed = node;
}

void blame_unset_tags(Packages& packages, Diagnostics& diags, llvm::function_ref<void(Diagnostics&)> lower) {
  if (llvm::none_of(diags.all(), is_about_incomplete_value)) return;
  std::vector<std::pair<UnsetTag*, TagValue>> suspects;
  for (UnsetTag& tag : packages.unset_tags.values) {
    if (tag.assumed != nullptr) continue;
    TagValue value = possible_values(packages, tag).front();
    assume_tag(packages, tag, value);
    if (tag.assumed != nullptr) suspects.emplace_back(&tag, std::move(value));
  }
  if (suspects.empty()) return;
  Diagnostics with_all;
  lower(with_all);
  const auto is_consequence = [&](const Diagnostic& d) {
    return is_about_incomplete_value(d) && !has_diagnostic(with_all, d);
  };
  Diagnostics result;
  for (const auto& [tag, value] : suspects) {
    assume_tag(packages, *tag, {});
    Diagnostics without;
    if (suspects.size() > 1) lower(without);
    const std::vector<Diagnostic>& found = (suspects.size() > 1 ? without : diags).all();
    if (const auto first = llvm::find_if(found, is_consequence); first != found.end())
      report_unset_tag(*tag, *first, result);
    assume_tag(packages, *tag, value);
  }
  for (const auto& [tag, value] : suspects) assume_tag(packages, *tag, {});
  // A program that lacks a part must keep an error.
  if (result.empty() || (diags.has_errors() && !result.has_errors())) return;
  for (const Diagnostic& d : diags.all())
    if (!is_consequence(d)) result.add(d);
  diags = std::move(result);
}

}  // namespace pravo::cue
