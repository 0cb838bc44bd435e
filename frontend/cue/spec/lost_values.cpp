#include "frontend/cue/spec/lost_values.h"

#include "frontend/cue/syntax/children.h"
#include "ir/diagnostics/cue_eval.h"

namespace pravo::cue {

namespace {

class SelfReferences {
 public:
  SelfReferences(const SyntaxArena& arena, Diagnostics& diags) : arena_(arena), diags_(diags) {}

  void check(const Package& package) {
    for (const File& file : package.files) declare(*file.body);
    for (const File& file : package.files) visit_fields(*file.body, 0);
  }

 private:
  struct Own {
    const syntax::Struct* scope;
    Label label;
    size_t outer_names;
  };

  void declare(const Node& node) {
    if (const auto* field = node.get_if<syntax::Field>(); field != nullptr && field->label.valid())
      names_.push_back(arena_.name(field->label));
    if (const auto* let = node.get_if<syntax::Let>()) names_.push_back(let->name.text);
    if (const auto* loop = node.get_if<syntax::For>())
      names_.insert(names_.end(), {loop->key.text, loop->element.text});
    if (node.kind == NodeKind::Struct || node.kind == NodeKind::Comprehension)
      for_each_child(node, [&](Node& child) {
        if (child.kind != NodeKind::Struct && child.kind != NodeKind::Comprehension) declare(child);
      });
  }

  void visit(const Node& node) {
    const size_t outer = names_.size();
    if (node.kind == NodeKind::Struct || node.kind == NodeKind::Comprehension) declare(node);
    if (const auto* scope = node.get_if<syntax::Struct>())
      visit_fields(*scope, outer);
    else
      for_each_child(node, [&](Node& child) { visit(child); });
    names_.resize(outer);
  }

  void visit_fields(const syntax::Struct& scope, size_t outer_names) {
    for (const Node* declaration : scope.declarations) {
      if (const auto* field = declaration->get_if<syntax::Field>(); field != nullptr && field->label.valid())
        check_value(*field->value, {&scope, field->label, outer_names}, false);
      visit(*declaration);
    }
  }

  // A loop over the field itself is also a way to constrain its members, so it counts only if it hides another name.
  void check_value(const Node& value, const Own& own, bool is_loop) {
    if (const auto* reference = value.get_if<syntax::Reference>()) {
      if (reference->binding != syntax::Binding::Field || reference->scope != own.scope ||
          !(reference->label == own.label) ||
          (is_loop && !llvm::is_contained(std::span(names_).first(own.outer_names), reference->name)))
        return;
      diags_.emit(value.range, diag::CueCycle, fmt::format("`{}` refers to the field that it defines", reference->name))
          .help(fmt::format("to use an outer `{0}`, give it another name there, as in `let outer = {0}`",
                            reference->name));
    } else if (const auto* loop = value.get_if<syntax::For>()) {
      check_value(*loop->source, own, true);
    } else if (value.kind == NodeKind::Conjunction || value.kind == NodeKind::Disjunction ||
               value.kind == NodeKind::Struct || value.kind == NodeKind::Comprehension) {
      for_each_child(value, [&](Node& child) { check_value(child, own, is_loop); });
    }
  }

  const SyntaxArena& arena_;
  Diagnostics& diags_;
  std::vector<std::string_view> names_;  // in scope, outermost first
};

void check_block(Context& cx, Vertex& place, const SchemaBlock& schema, Diagnostics& diags);

void check_blocks(Context& cx, Vertex& place, const SchemaBlock& schema, NestingMode nesting, Diagnostics& diags) {
  if (nesting == NestingMode::Single || nesting == NestingMode::Group) return check_block(cx, place, schema, diags);
  if (const Vertex* blocks = settled(cx, place))
    for (Vertex* block : blocks->arcs)
      if (block->is_field() || block->label.is_index()) check_block(cx, *block, schema, diags);
}

// `[...{a: 1}]` is an empty list. Where there can be one block only, it is easily taken for that block.
void check_single_block(Context& cx, Vertex& place, Diagnostics& diags) {
  const Vertex* list = settled(cx, place);
  if (list == nullptr || !list->is_list || list->fixed_length || !list->arcs.empty() || list->pending != nullptr ||
      !list->rare().yields.empty())
    return;
  for (const Pattern& pattern : list->details().patterns)
    if (pattern.form == Pattern::Form::Elements && pattern.source.expression->range.valid()) {
      diags.emit(pattern.source.expression->range, diag::SpecNoEffect, cx.path(place), "the list has no block")
          .help("`[...{}]` only constrains the blocks that are written elsewhere; `[{}]` declares one");
      return;
    }
}

void check_block(Context& cx, Vertex& place, const SchemaBlock& schema, Diagnostics& diags) {
  const Vertex* block = settled(cx, place);
  if (block == nullptr) return;
  for (uint32_t i = 0; i < block->arcs.size(); ++i) {
    Vertex& arc = *block->arcs[i];
    if (!arc.is_field()) continue;
    const std::string_view name = cx.syntax.name(arc.label);
    settled(cx, arc);
    if (arc.is_result) {
      const auto* demand =
          llvm::find_if(arc.conjuncts, [](const Conjunct& one) { return one.from_field && one.required; });
      // Many schemas call `id` optional although it cannot be set.
      if (demand != arc.conjuncts.end() && arc.computed == Computed::UnlessSet && name != "id")
        diags
            .emit(position_of(place), diag::CueIncomplete,
                  fmt::format("{}: the required field is not set", cx.path(arc)))
            .note(demand->expression->range, "it is required here");
    } else if (const SchemaAttribute* attribute = schema.attribute(name)) {
      if (attribute->nested != nullptr)
        check_blocks(cx, arc, attribute->nested->block, attribute->nested->nesting, diags);
    } else if (const auto nested = std::ranges::find(schema.blocks, name, &SchemaNestedBlock::name);
               nested != schema.blocks.end()) {
      if (nested->max_items == 1) check_single_block(cx, arc, diags);
      check_blocks(cx, arc, nested->block, nested->nesting, diags);
    }
  }
}

}  // namespace

bool check_self_references(const Packages& packages, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  for (const Package& package : packages.all)
    if (package.origin == Package::Origin::Files) SelfReferences(packages.arena, diags).check(package);
  return diags.error_count() == errors;
}

void check_unset_arguments(Context& cx, const Object& object, Diagnostics& diags) {
  if (object.definition->schema != nullptr) check_block(cx, *object.vertex, *object.definition->schema, diags);
}

}  // namespace pravo::cue
