#include "tools/driver/editor/terraform/choices_at.h"

#include <optional>
#include <utility>
#include <vector>

#include "tools/driver/editor/terraform/listed_values.h"
#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

namespace {

// Where a value goes: to an argument, or to a part of it.
struct ValuePlace {
  const Item* argument = nullptr;
  std::vector<Word> keys{};  // of the objects around it, from the outside
  bool is_element = false;   // of a list, after the last key
};

std::optional<ValuePlace> value_place(const Document& document, uint32_t offset) {
  using hcl::NodeKind;
  const Item* item = tfindex::item_at(document.items, offset);
  while (item != nullptr && item->is_block()) item = tfindex::item_at(item->items, offset);
  if (item == nullptr || !document.span(item->value).touches(offset)) return std::nullopt;
  const hcl::SyntaxTree& tree = document.tree;
  ValuePlace place{item};
  for (hcl::NodeId node = item->value;;) {
    const NodeKind kind = tree.kind(node);
    if (kind == NodeKind::Variable || kind == NodeKind::Template)
      return kind == NodeKind::Variable || document.word(node) ? std::optional(std::move(place)) : std::nullopt;
    uint32_t at = 0;
    while (at < tree.child_count(node) && !document.span(tree.child(node, at)).touches(offset)) ++at;
    if (at == tree.child_count(node)) return std::nullopt;
    if (kind == NodeKind::Tuple) {
      place.is_element = true;
    } else if (kind == NodeKind::ObjectItem) {
      std::optional<Word> key = document.word(tree.child(node, 0));
      if (at == 0 || !key) return std::nullopt;
      place.keys.push_back(std::move(*key));
      place.is_element = false;
    } else if (kind != NodeKind::Object && kind != NodeKind::Paren && (kind != NodeKind::Conditional || at == 0)) {
      return std::nullopt;
    }
    node = tree.child(node, at);
  }
}

ValueChoices choices_for_place(Resolver& resolver, const Document& document, const ValuePlace& place) {
  const auto member_at = [&](const Word& name) {
    std::optional<Occurrence> found = occurrence_at(resolver, document, name.span.begin);
    return found && found->role == Role::Key ? std::move(found->member) : Member();
  };
  Member member = member_at(place.argument->name);
  const Item* block = place.argument->parent;
  if (member.argument_row != nullptr && member.name == "default" && block != nullptr && block->is_block("variable"))
    member = resolver.member(Shape(Shape::Kind::Declarations, &resolver.project().owner(document), Declared::Variable),
                             std::string(block->label(0)));
  if (member.symbol.kind == Declared::Variable) {
    std::vector<std::string> keys;
    for (const Word& key : place.keys) keys.push_back(key.text);
    return listed_values(member, keys);
  }
  if (!place.keys.empty()) member = member_at(place.keys.back());
  return member.rule ? choices_of_rule(*member.rule, terraform_string) : ValueChoices();
}

}  // namespace

ValueChoices choices_at(Resolver& resolver, const Document& document, uint32_t offset) {
  const std::optional<ValuePlace> place = value_place(document, offset);
  if (!place) return {};
  ValueChoices choices = choices_for_place(resolver, document, *place);
  if (choices.is_for_elements != place->is_element) choices.literals.clear();
  return choices;
}

}  // namespace pravo::driver::editor::terraform
