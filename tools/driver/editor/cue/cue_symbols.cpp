#include "tools/driver/editor/cue/cue_symbols.h"

#include <utility>

#include <fmt/format.h>

#include "frontend/cue/syntax/children.h"
#include "frontend/cue/syntax/parse.h"
#include "tools/driver/editor/cue/cue_repair.h"

namespace pravo::driver::editor {

namespace {

class CueOutliner {
 public:
  CueOutliner(const SourceManager& sources, const cue::SyntaxArena& arena) : sources_(sources), arena_(arena) {}

  void collect(const cue::Node& node, std::vector<DocumentSymbol>& out) const {
    if (const auto* field = node.get_if<cue::syntax::Field>()) {
      DocumentSymbol symbol = make(*field, field->label_range, SymbolKind::Attribute);
      // A computed label may hold any literal.
      if (!field->label.valid()) symbol.name = field->form == cue::syntax::Field::Form::Pattern ? "[...]" : "(...)";
      collect(*field->value, symbol.children);
      if (!symbol.children.empty()) symbol.kind = SymbolKind::Block;
      classify(*field->value, symbol);
      if (field->label.is_definition()) symbol.kind = SymbolKind::Type;
      out.push_back(std::move(symbol));
    } else if (const auto* let = node.get_if<cue::syntax::Let>()) {
      out.push_back(make(*let, let->name.range, SymbolKind::Local));
      collect(*let->value, out.back().children);
    } else {
      cue::for_each_child(node, [&](cue::Node& child) { collect(child, out); });
    }
  }

 private:
  DocumentSymbol make(const cue::Node& node, SourceRange name, SymbolKind kind) const {
    return {std::string(sources_.text(name)), {}, kind, {node.range.begin, node.range.end}, {name.begin, name.end}, {}};
  }

  // By the definition that the value selects, such as `$aws.#Resource.aws_vpc`.
  void classify(const cue::Node& value, DocumentSymbol& symbol) const {
    constexpr std::pair<std::string_view, SymbolKind> kKinds[] = {
        {"#Provider", SymbolKind::Provider},     {"#Resource", SymbolKind::Resource},
        {"#Data", SymbolKind::Resource},         {"#Ephemeral", SymbolKind::Resource},
        {"#Function", SymbolKind::Function},     {"#Output", SymbolKind::Output},
        {"#Env", SymbolKind::Variable},          {"#SecretEnv", SymbolKind::Variable},
        {"#RemoteOutputs", SymbolKind::Resource}};
    if (const auto* both = value.get_if<cue::syntax::Conjunction>())
      for (const cue::Node* operand : both->operands) classify(*operand, symbol);
    const auto* last = value.get_if<cue::syntax::Selector>();
    if (last == nullptr) return;
    const auto* family = last->label.is_regular() ? last->base->get_if<cue::syntax::Selector>() : last;
    for (const auto& [name, kind] : kKinds) {
      if (family == nullptr || arena_.name(family->label) != name) continue;
      symbol.kind = kind;
      symbol.detail = family == last ? std::string(name) : fmt::format("{}.{}", name, arena_.name(last->label));
    }
  }

  const SourceManager& sources_;
  const cue::SyntaxArena& arena_;
};

}  // namespace

std::vector<DocumentSymbol> cue_outline(const std::string& text) {
  SourceManager sources;
  cue::SyntaxArena arena;
  Diagnostics unused;
  std::vector<DocumentSymbol> out;
  if (const std::optional<cue::File> file =
          cue::parse_file(sources, sources.add("", repair_cue(text)), {}, arena, unused))
    CueOutliner(sources, arena).collect(*file->body, out);
  return out;
}

}  // namespace pravo::driver::editor
