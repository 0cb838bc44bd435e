#include "tools/driver/editor/terraform/expression_walk.h"

#include <algorithm>
#include <utility>

#include "ir/base/trim.h"
#include "ir/base/unicode.h"

namespace pravo::driver::editor::terraform {

namespace {

using hcl::NodeId;
using hcl::NodeKind;
using Kind = Shape::Kind;

bool same_shape(const Shape& a, const Shape& b) {
  if (a.kind != b.kind || a.module != b.module || a.block != b.block) return false;
  return !a.element || !b.element || same_shape(*a.element, *b.element);
}

// Whether a shape says more than the type that the compiler infers.
bool is_informative(const Shape& shape) {
  if (shape.element) return is_informative(*shape.element);
  return shape.block != nullptr || shape.outputs() != nullptr;
}

bool is_one_of(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::count(names, name) > 0;
}

}  // namespace

void ExpressionWalk::emit(Role role, Span span, Span value, const Shape& owner, const Member& member) {
  if (!visit_) return;
  position.role = role;
  position.span = span;
  position.value = value;
  position.owner = owner;
  position.member = member;
  visit_(position);
}

Member ExpressionWalk::name(Role role, const Shape& owner, const Word& word, Span value) {
  Member member = resolver_.member(owner, word.text);
  emit(role, word.span, value, owner, member);
  return member;
}

void ExpressionWalk::escape(const Shape& shape, NodeId node) {
  const Shape* outputs = shape.outputs();
  if (outputs == nullptr) return;
  Member member;
  member.shape = *outputs;
  emit(Role::Escape, document_.span(node), {}, {}, member);
}

void ExpressionWalk::bind(const std::string& bound, Shape shape, Span declared) {
  scope.bindings = std::make_shared<const Binding>(Binding{bound, declared, std::move(shape), scope.bindings});
}

void ExpressionWalk::declare(const Word& word, const Shape& shape) {
  bind(word.text, shape, word.span);
  name(Role::Declaration, scope, word);
}

void ExpressionWalk::use(NodeId node) {
  if (visit_ && !skips(document_.span(node))) escape(evaluate(node), node);
}

void ExpressionWalk::use_children(NodeId node, uint32_t first) {
  for (uint32_t i = first; i < tree_.child_count(node); ++i) use(tree_.child(node, i));
}

Shape ExpressionWalk::opaque(NodeId node) const {
  Shape shape(Kind::Expression);
  shape.document = &document_;
  shape.span = document_.span(node);
  for (const Binding* binding = scope.bindings.get(); binding != nullptr; binding = binding->outer.get())
    shape.secret |= binding->shape.secret || (binding->shape.element && binding->shape.element->secret);
  return shape;
}

Shape ExpressionWalk::evaluate(NodeId node) {
  ++resolver_.depth;
  Shape shape = compute(node);
  --resolver_.depth;
  return shape;
}

Shape ExpressionWalk::compute(NodeId node) {
  const NodeKind kind = tree_.kind(node);
  if (kind == NodeKind::Variable) return step(scope, node, node);
  if (kind == NodeKind::GetAttr) return step(evaluate(tree_.child(node, 0)), tree_.child(node, 1), node);
  if (kind == NodeKind::Index || kind == NodeKind::LegacyIndex)
    return index(evaluate(tree_.child(node, 0)), tree_.child(node, 1), node);
  if (kind == NodeKind::Splat) return splat(node);
  if (kind == NodeKind::SplatItem) return splat_items_.empty() ? Shape() : splat_items_.back();
  if (kind == NodeKind::Paren) return evaluate(tree_.child(node, 0));
  if (kind == NodeKind::Template && tree_.child_count(node) == 1 &&
      tree_.kind(tree_.child(node, 0)) == NodeKind::Interpolation)
    return evaluate(tree_.child(tree_.child(node, 0), 0));
  if (kind == NodeKind::ForTuple || kind == NodeKind::ForObject || kind == NodeKind::TemplateFor) return loop(node);
  if (kind == NodeKind::Call) return call(node);
  if (kind == NodeKind::Conditional) {
    use(tree_.child(node, 0));
    return either(node, 1);
  }
  use_children(node, 0);
  return opaque(node);
}

Shape ExpressionWalk::step(const Shape& owner, NodeId name_node, NodeId whole) {
  const std::optional<Word> word = document_.word(name_node);
  return word ? name(Role::Use, owner, *word, document_.span(whole)).shape : Shape();
}

Shape ExpressionWalk::index(const Shape& base, NodeId key, NodeId whole) {
  if (!base.is_collection() && base.kind != Kind::Address && tree_.kind(key) == NodeKind::Template &&
      document_.word(key))
    return step(base, key, whole);
  use(key);
  // `module.a[0].b` of a call without `count` is an error, or the second half of a `try`.
  if (base.kind == Kind::Instance && tree_.kind(key) == NodeKind::Number) return base;
  if (!base.is_collection()) escape(base, whole);
  return resolver_.element(base);
}

Shape ExpressionWalk::splat(NodeId node) {
  const Shape source = resolver_.known(evaluate(tree_.child(node, 0)));
  const TypeKind type = source.type.kind();
  const bool is_sequence =
      source.kind == Kind::List ||
      (source.kind == Kind::Value && (type == TypeKind::List || type == TypeKind::Set || type == TypeKind::Tuple));
  splat_items_.push_back(is_sequence ? resolver_.element(source) : source);
  Shape each = evaluate(tree_.child(node, 1));
  splat_items_.pop_back();
  return Shape::holding(Kind::List, std::move(each));
}

Shape ExpressionWalk::iterate(const Shape& collection, NodeId node) {
  if (!collection.is_collection()) escape(collection, node);
  Shape item = resolver_.element(collection);
  // The compiler marks the result of a loop over a marked collection, not the values within the loop.
  if (Facts* facts = resolver_.facts()) {
    const ValueMarks marks = facts->marks(document_, document_.span(node));
    item.secret |= marks.pending || any(marks.whole);
  }
  return item;
}

Shape ExpressionWalk::loop(NodeId node) {
  const uint32_t names = tree_.has(node, hcl::kHasKey) ? 2 : 1;
  const uint32_t count = tree_.child_count(node);
  if (count <= names) return {};
  const Shape item = iterate(evaluate(tree_.child(node, names)), tree_.child(node, names));
  const auto outer = scope.bindings;
  for (uint32_t i = 0; i < names; ++i)
    if (const auto word = document_.word(tree_.child(node, i))) declare(*word, i + 1 == names ? item : Shape());
  const bool is_object = tree_.kind(node) == NodeKind::ForObject;
  const uint32_t result = names + (is_object ? 2 : 1);
  Shape element;
  for (uint32_t i = names + 1; i < count; ++i) {
    if (i == result)
      element = evaluate(tree_.child(node, i));
    else
      use(tree_.child(node, i));
  }
  scope.bindings = outer;
  if (!is_informative(element)) return opaque(node);
  if (tree_.has(node, hcl::kGroup)) element = Shape::holding(Kind::List, std::move(element));
  return Shape::holding(is_object ? Kind::Map : Kind::List, std::move(element));
}

// The value of any of the children from `first` on.
Shape ExpressionWalk::either(NodeId node, uint32_t first) {
  std::vector<std::pair<Shape, NodeId>> choices;
  for (uint32_t i = first; i < tree_.child_count(node); ++i) {
    const NodeId child = tree_.child(node, i);
    const NodeKind kind = tree_.kind(child);
    const bool is_empty = (kind == NodeKind::Tuple || kind == NodeKind::Object) && tree_.child_count(child) == 0;
    if (kind != NodeKind::Null && !is_empty) choices.emplace_back(evaluate(child), child);
  }
  if (!choices.empty() && is_informative(choices[0].first) &&
      std::ranges::all_of(choices, [&](const auto& choice) { return same_shape(choice.first, choices[0].first); }))
    return choices[0].first;
  for (const auto& [shape, child] : choices) escape(shape, child);
  return opaque(node);
}

Shape ExpressionWalk::call(NodeId node) {
  const Word word = document_.word(tree_.child(node, 0)).value_or(Word());
  Member function;
  function.name = word.text;
  function.kind = SymbolKind::Function;
  emit(Role::Function, word.span, document_.span(node), scope, function);
  const uint32_t arguments = tree_.child_count(node) - 1;
  if (arguments == 0 || tree_.has(node, hcl::kExpand)) {
    use_children(node, 1);
    return opaque(node);
  }
  if (is_one_of(word.text, {"try", "coalesce", "coalescelist", "concat", "tolist", "sensitive", "nonsensitive"}))
    return either(node, 1);

  const NodeId first = tree_.child(node, 1);
  const Shape subject = evaluate(first);
  const bool is_collection = subject.is_collection();
  if (word.text == "lookup" && arguments >= 2 &&
      (!is_collection || arguments == 2 || tree_.kind(tree_.child(node, 3)) == NodeKind::Null)) {
    Shape found = index(subject, tree_.child(node, 2), node);
    if (arguments > 2 && tree_.kind(tree_.child(node, 3)) != NodeKind::Null) escape(found, node);
    use_children(node, 3);
    return found;
  }
  use_children(node, 2);
  if (is_collection && is_one_of(word.text, {"one", "element"})) return *subject.element;
  if (is_collection && is_one_of(word.text, {"values", "slice", "reverse"}))
    return Shape::holding(Kind::List, *subject.element);
  if (!is_one_of(word.text, {"length", "can"}) && !(is_collection && word.text == "keys")) escape(subject, first);
  return opaque(node);
}

void ExpressionWalk::use_as(NodeId node, const Shape& expected) {
  const NodeKind kind = tree_.kind(node);
  if (kind != NodeKind::Tuple && kind != NodeKind::Object) return use(node);
  Shape body = expected;
  if (body.kind == Kind::Value && body.type.kind() == TypeKind::Object) body.kind = Kind::Body;
  for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
    const NodeId child = tree_.child(node, i);
    if (tree_.kind(child) != NodeKind::ObjectItem) {
      use_as(child, resolver_.element(expected));
      continue;
    }
    const NodeId value = tree_.child(child, 1);
    const std::optional<Word> key = document_.word(tree_.child(child, 0));
    if (key && (body.kind == Kind::Body || body.kind == Kind::Instance)) {
      use_as(value, name(Role::Key, body, *key, document_.span(value)).shape);
    } else {
      use(tree_.child(child, 0));
      use_as(value, resolver_.element(expected));
    }
  }
}

// As JSON and the syntax before Terraform 0.12 write it: `"module.a[0].b"`.
void ExpressionWalk::quoted_reference(Span span, const Shape& root) {
  const std::string_view text = document_.text().substr(0, span.end);
  Shape owner = root;
  for (size_t at = span.begin; at < text.size();) {
    if (text[at] == '.') {
      ++at;
    } else if (text[at] == '[') {
      at = std::min(text.find(']', at), text.size()) + 1;
      owner = resolver_.element(owner);
    } else {
      const size_t end = std::min(text.find_first_of(".[", at), text.size());
      const std::string_view part = trim(text.substr(at, end - at));
      if (!part.empty()) {
        const auto begin = static_cast<uint32_t>(part.data() - text.data());
        const Word word{normalize_nfc(part), {begin, begin + static_cast<uint32_t>(part.size())}};
        owner = name(Role::Use, owner, word).shape;
      }
      at = end;
    }
  }
}

void ExpressionWalk::reference(NodeId node, const Shape& root) {
  const NodeKind kind = tree_.kind(node);
  if (kind == NodeKind::Tuple) {
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) reference(tree_.child(node, i), root);
    return;
  }
  if (const auto word = document_.word(node); word && kind == NodeKind::Template)
    return quoted_reference(word->span, root);
  // The keys in a reference are expressions of the enclosing scope.
  std::vector<NodeId> steps;
  NodeId first = node;
  for (; tree_.kind(first) == NodeKind::GetAttr || tree_.kind(first) == NodeKind::Index ||
         tree_.kind(first) == NodeKind::LegacyIndex;
       first = tree_.child(first, 0))
    steps.push_back(first);
  Shape shape = tree_.kind(first) == NodeKind::Variable ? step(root, first, first) : evaluate(first);
  for (auto at = steps.rbegin(); at != steps.rend(); ++at) {
    const NodeId operand = tree_.child(*at, 1);
    shape = tree_.kind(*at) == NodeKind::GetAttr ? step(shape, operand, *at) : index(shape, operand, *at);
  }
}

void ExpressionWalk::provider_reference(NodeId node, const Module* module) {
  const Span span = document_.span(node);
  if (tree_.kind(node) == NodeKind::Error) return;
  if (tree_.kind(node) == NodeKind::Index) {  // an instance of a provider, in OpenTofu
    provider_reference(tree_.child(node, 0), module);
    return use(tree_.child(node, 1));
  }
  name(Role::Use, Shape(Kind::Declarations, module, Declared::Provider),
       document_.word(node).value_or(Word{std::string(document_.text(span)), span}));
}

void ExpressionWalk::type_constraint(NodeId node) {
  const NodeKind kind = tree_.kind(node);
  if (kind == NodeKind::Variable || kind == NodeKind::Name)
    if (const auto word = document_.word(node)) name(Role::Use, Shape(Kind::TypeKeywords), *word);
  for (uint32_t i = kind == NodeKind::ObjectItem ? 1 : 0; i < tree_.child_count(node); ++i)
    type_constraint(tree_.child(node, i));
}

Shape shape_of_expression(Resolver& resolver, const Module& module, const Document& document, NodeId node) {
  return ExpressionWalk(resolver, document, &module, nullptr).evaluate(node);
}

}  // namespace pravo::driver::editor::terraform
