#include "tools/driver/editor/terraform/describe.h"

#include <utility>

#include <fmt/format.h>

#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/provider_docs.h"
#include "tools/driver/editor/terraform/functions.h"
#include "tools/driver/editor/terraform/keywords.h"
#include "tools/driver/editor/terraform/listed_values.h"
#include "tools/driver/editor/terraform/markdown.h"
#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

namespace {

using Kind = Shape::Kind;

constexpr std::pair<MarkSet, std::string_view> kMarkNames[] = {{MarkSet::Ephemeral, "ephemeral"},
                                                               {MarkSet::Sensitive, "sensitive"}};

std::string attribute_flags(const SchemaAttribute& attribute) {
  std::string flags = attribute.required ? "Required" : attribute.optional ? "Optional" : "Read-only";
  if (attribute.optional && attribute.computed) flags += ", computed";
  if (attribute.sensitive) flags += ", sensitive";
  if (attribute.write_only) flags += ", write-only";
  if (attribute.deprecated) flags += ", deprecated";
  return flags + ".";
}

std::string block_flags(const SchemaNestedBlock& nested) {
  std::string flags = nested.min_items > 0 ? "Required block" : "Optional block";
  if (nested.max_items > 0) flags += fmt::format(", at most {}", nested.max_items);
  if (nested.block.deprecated) flags += ", deprecated";
  return flags + ".";
}

const SchemaBlock* schema_of(const Shape& shape) { return shape.element ? schema_of(*shape.element) : shape.block; }

std::string declaration_text(Resolver& resolver, const Member& member) {
  const Symbol& symbol = member.symbol;
  std::string text;
  if (symbol.kind == Declared::Variable) text = is_required(member) ? "Required." : "Optional.";
  std::string listed;
  for (const std::string& literal : listed_values(member).literals)
    listed += (listed.empty() ? "Its validation lists " : ", ") + code_span(literal);
  if (!listed.empty()) add_paragraph(text, listed + ".");
  if (symbol.kind == Declared::Variable || symbol.kind == Declared::Output) {
    if (const auto description = symbol.module->literal(symbol.kind, symbol.name, "description"))
      add_paragraph(text, plain_text(description->text));
  } else if (symbol.kind == Declared::Call) {
    const Module* callee = resolver.project().callee(*symbol.module, symbol.name);
    text = callee ? fmt::format("The module in {}.", code_span(resolver.project().relative(callee->directory)))
                  : "The module is not installed.";
  } else if (symbol.kind == Declared::Provider) {
    const auto& addresses = symbol.module->provider_addresses;
    if (const auto at = addresses.find(symbol.name.substr(0, symbol.name.find('.'))); at != addresses.end())
      text = code_span(at->second);
  } else if (const SchemaBlock* block = symbol.kind == Declared::Local ? nullptr : schema_of(member.shape)) {
    text = provider_description(block->description, block->markdown);
  }
  return text;
}

// The parts of a value that is given to something secret are not named.
std::string marks_text(Facts& facts, const Document& document, Span value, bool is_secret = false) {
  const ValueMarks marks = facts.marks(document, value);
  std::string text;
  for (const auto& [mark, name] : kMarkNames) {
    if (!contains(marks.anywhere, mark)) continue;
    const MarkOrigins origins = facts.origins(document, value, mark);
    std::string line = fmt::format("**{}**", name);
    for (size_t i = 0; i < origins.parts.size() && !is_secret && !contains(marks.whole, mark); ++i)
      line += (i == 0 ? " in " : ", ") + code_span(origins.parts[i]);
    for (size_t i = 0; i < origins.sources.size(); ++i) {
      const auto& [source, place] = origins.sources[i];
      line += fmt::format("{}{} ({})", i == 0 ? ", from " : ", ", code_span(source.empty() ? "sensitive()" : source),
                          plain_text(place));
    }
    add_paragraph(text, line);
  }
  return text;
}

std::string marks_label(ValueMarks marks) {
  std::string label;
  for (const auto& [mark, name] : kMarkNames)
    if (contains(marks.anywhere, mark))
      label += fmt::format("{}{}{}", label.empty() ? "" : ", ", contains(marks.whole, mark) ? "" : "partly ", name);
  return label;
}

bool has_value(const Shape& shape) {
  return shape.kind == Kind::Value || shape.kind == Kind::Expression || shape.is_collection();
}

// A `default` and the `value` of an output are as secret as what their block declares.
Shape described_shape(Resolver& resolver, const Occurrence& at) {
  if (at.member.argument_row == nullptr || at.item->parent == nullptr ||
      (at.member.name != "default" && at.member.name != "value"))
    return at.member.shape;
  const auto [kind, name] = tfindex::declared_by(*at.item->parent);
  Shape declared =
      resolver.member(Shape(Kind::Declarations, &resolver.project().owner(*at.document), kind), name).shape;
  return declared.secret ? declared : at.member.shape;
}

// The first line of a hover: `var.region: string`.
std::string heading(Resolver& resolver, const Occurrence& occurrence) {
  const Member& member = occurrence.member;
  const Declared kind = member.symbol.kind;
  std::string name = kind == Declared::None ? member.name : member.symbol.address();
  if (member.kind == SymbolKind::Resource || member.kind == SymbolKind::Module) {
    if (!member.shape.is_collection()) return name;
    return name + (member.shape.kind == Kind::List ? ": list of instances" : ": map of instances");
  }
  if (!has_value(member.shape) || kind == Declared::Provider || occurrence.role == Role::Label) return name;
  const Shape shape = described_shape(resolver, occurrence);
  Type type = type_of(resolver, shape);
  if (occurrence.value != Span() && (shape.secret ? type.is_dynamic() : type.has_dynamic()))
    if (Type inferred = resolver.facts()->type(*occurrence.document, occurrence.value); !inferred.is_dynamic())
      type = shape.secret ? without_attribute_names(inferred) : std::move(inferred);
  const bool is_named_value = kind == Declared::Variable || kind == Declared::Local || kind == Declared::Output;
  return type.is_dynamic() && !is_named_value ? name : name + ": " + long_type(type);
}

// Variable files and tests are not compiled with the module, so their values have the marks of the variable.
std::string marks_at(Resolver& resolver, const Occurrence& at) {
  if (at.value == Span()) return "";
  if (at.document->kind == FileKind::Configuration)
    return marks_text(*resolver.facts(), *at.document, at.value, described_shape(resolver, at).secret);
  const Symbol symbol =
      at.document->kind == FileKind::Variables && at.role == Role::Key
          ? Symbol{Declared::Variable, &resolver.project().owner(*at.document), at.item->top().name.text}
          : at.member.symbol;
  const auto* declarations = symbol.kind == Declared::Variable ? symbol.declarations() : nullptr;
  if (declarations == nullptr) return marks_text(*resolver.facts(), *at.document, at.value);
  return marks_text(*resolver.facts(), *declarations->front().document, declarations->front().item->header);
}

std::string values_at(Resolver& resolver, const Occurrence& at) {
  const Document* document = at.document;
  Span span = at.value;
  if (const auto* declarations = document->kind == FileKind::Variables ? at.member.symbol.declarations() : nullptr) {
    document = declarations->front().document;
    span = declarations->front().item->header;
  }
  if (span == Span() || document->kind != FileKind::Configuration) return "";
  // A default is as secret as its variable.
  const bool is_default =
      at.member.argument_row != nullptr && (at.member.name == "default" || at.member.name == "value");
  ValueTable table = resolver.facts()->values(*document, span, is_default ? at.item->top().label(0) : at.member.name);
  if (at.role == Role::Key && described_shape(resolver, at).secret)
    for (ValueRow& row : table.rows) row.value = row.value.with_marks(MarkSet::Sensitive);
  return values_markdown(table, ValueSyntax::Terraform);
}

std::string link_at(Project& project, const Occurrence& at) {
  const bool is_type = at.owner.kind == Kind::SchemaTypes;
  const bool is_argument = at.role != Role::Use && (at.member.attribute != nullptr || at.member.nested != nullptr);
  const auto* declarations = at.member.symbol.declarations();
  const Item* block = is_type                   ? at.item
                      : is_argument             ? &at.item->top()
                      : declarations != nullptr ? declarations->front().item
                                                : nullptr;
  const Declared kind = block != nullptr ? tfindex::declared_by(*block).first : Declared::None;
  if (kind != Declared::Resource && kind != Declared::Data && kind != Declared::Ephemeral) return "";
  for (const Item* outer = at.item; is_argument && outer != nullptr; outer = outer->parent)
    if (outer->is_block("provisioner") || outer->is_block("connection")) return "";
  const Module& module = project.owner(*block->document);
  const std::vector<std::string> roots = project.workspace().roots_of(block->document->path);
  const ResourceMode mode = kind == Declared::Data       ? ResourceMode::Data
                            : kind == Declared::Resource ? ResourceMode::Managed
                                                         : ResourceMode::Ephemeral;
  return documentation_link(roots.empty() ? module.directory : roots.front(),
                            provider_address(&module, provider_of_block(*block)), mode, block->label(0),
                            is_argument ? at.member.name : "");
}

bool is_uninstalled_output(const Shape& owner) { return owner.kind == Kind::Instance && owner.module == nullptr; }

std::string remote_output_text(const Project& project, const Module& writer, const std::string& name) {
  const std::string root = code_span(project.relative(writer.directory));
  if (writer.find(Declared::Output, name) == nullptr) return fmt::format("The root {} has no such output.", root);
  std::string text = fmt::format("An output of the root {}.", root);
  if (const auto description = writer.literal(Declared::Output, name, "description"))
    add_paragraph(text, plain_text(description->text));
  return text;
}

std::string hover_text(Resolver& resolver, const Occurrence& occurrence) {
  const Member& member = occurrence.member;
  const Declared kind = member.symbol.kind;
  const bool is_declared_elsewhere = kind == Declared::RemoteOutput || is_uninstalled_output(occurrence.owner);
  if (member.symbol.declarations() == nullptr && kind != Declared::None && kind != Declared::Binding &&
      !is_declared_elsewhere)
    return "";
  std::string title;
  std::string text;
  if (occurrence.role == Role::Function) {
    const auto signature = function_signature(resolver, occurrence.owner.module, member.name);
    if (!signature) return "";
    title = signature->label;
    text = signature->documentation;
  } else {
    title = heading(resolver, occurrence);
    text = documentation(resolver, occurrence.owner, member);
    add_paragraph(text, link_at(resolver.project(), occurrence));
  }
  const std::string marks = marks_at(resolver, occurrence);
  const std::string values = values_at(resolver, occurrence);
  if (title == member.name && text.empty() && marks.empty() && values.empty() && kind == Declared::None) return "";
  std::string markdown = code_block(title);
  add_paragraph(markdown, marks);
  add_paragraph(markdown, values);
  add_paragraph(markdown, text);
  return markdown;
}

// On the first line of an argument, where its name is.
uint32_t hint_offset(const Document& document, const Item& argument) {
  const Span value = document.span(argument.value);
  return document.text(value).find('\n') == std::string_view::npos ? value.end : argument.name.span.end;
}

void add_count_hints(Facts& facts, const Document& document, Span range, std::vector<InlayHint>& hints) {
  std::vector<Span> headers;
  std::vector<uint32_t> offsets;
  for (const Item& block : document.items)
    for (const char* name : {"count", "for_each"})
      if (const Item* argument = block.argument(name);
          argument != nullptr && range.touches(hint_offset(document, *argument))) {
        headers.push_back(block.header);
        offsets.push_back(hint_offset(document, *argument));
      }
  const std::vector<ValueTable> counts = facts.counts(document, headers);
  for (size_t i = 0; i < counts.size(); ++i)
    if (std::string label = counts_label(counts[i]); !label.empty())
      hints.push_back({offsets[i], std::move(label), values_markdown(counts[i], ValueSyntax::Terraform)});
}

void add_hints(Resolver& resolver, const Document& document, const std::vector<Item>& items, Span range,
               std::vector<InlayHint>& hints) {
  for (const Item& item : items) {
    if (item.span.end < range.begin || item.span.begin > range.end) continue;
    add_hints(resolver, document, item.items, range, hints);
    Span value = item.header;
    uint32_t offset = item.header.end;
    if (!item.is_block()) {
      value = document.span(item.value);
      offset = hint_offset(document, item);
    } else if (item.name.text != "variable" || item.argument("sensitive") || item.argument("ephemeral")) {
      continue;
    }
    if (!range.touches(offset)) continue;
    const ValueMarks marks = resolver.facts()->marks(document, value);
    if (!any(marks.anywhere)) continue;
    const auto at =
        marks.whole == marks.anywhere ? std::nullopt : occurrence_at(resolver, document, item.name.span.begin);
    const bool is_secret = at && described_shape(resolver, *at).secret;
    hints.push_back({offset, marks_label(marks), marks_text(*resolver.facts(), document, value, is_secret)});
  }
}

}  // namespace

Type type_of(Resolver& resolver, const Shape& shape) {
  if (!shape.is_collection() || !shape.type.is_dynamic()) return resolver.known(shape).type;
  Type element = type_of(resolver, *shape.element);
  if (element.depth() >= kMaxDepth) return {};
  return shape.kind == Kind::List ? Type::list(std::move(element)) : Type::map(std::move(element));
}

bool is_required(const Member& member) {
  if (member.attribute != nullptr) return member.attribute->required;
  if (member.nested != nullptr) return member.nested->min_items > 0;
  if (member.argument_row != nullptr) return member.argument_row->presence == load::Presence::Required;
  const Symbol& symbol = member.symbol;
  return symbol.kind == Declared::Variable && symbol.module != nullptr &&
         symbol.module->argument(symbol.kind, symbol.name, "default").item == nullptr;
}

bool is_deprecated(const Member& member) {
  return (member.attribute && member.attribute->deprecated) || (member.nested && member.nested->block.deprecated);
}

std::string documentation(Resolver& resolver, const Shape& owner, const Member& member) {
  std::string text;
  if (member.attribute != nullptr) {
    text = attribute_flags(*member.attribute);
    if (member.rule) add_paragraph(text, rule_markdown(*member.rule));
    add_paragraph(text, provider_description(member.attribute->description, member.attribute->markdown));
  } else if (member.nested != nullptr) {
    text = block_flags(*member.nested);
    add_paragraph(text, provider_description(member.nested->block.description, member.nested->block.markdown));
  } else if (member.symbol.declarations() != nullptr) {
    text = declaration_text(resolver, member);
  } else if (const Module* writer = resolver.state_writer(owner)) {
    text = remote_output_text(resolver.project(), *writer, member.name);
  } else if (is_uninstalled_output(owner)) {
    text = "An output of a module that is not installed. Run " + driver::init_command() + ".";
  } else if (member.shape.kind == Kind::Declarations && !member.shape.prefix.empty()) {
    if (const SchemaBlock* block = resolver.resource(owner.module, member.shape.declared, member.name, "").block) {
      text = member.shape.declared == Declared::Data ? "A data source" : "A resource type";
      text += block->deprecated ? ", deprecated." : ".";
      add_paragraph(text, provider_description(block->description, block->markdown));
    }
  } else if (member.argument_row != nullptr || member.block_row != nullptr) {
    text = body_keyword_text(member.name);
  } else if (member.kind == SymbolKind::Keyword) {
    text = scope_keyword_text(member.name);
  } else if (member.rule) {  // of a key in an attribute that may be a block
    text = rule_markdown(*member.rule);
  }
  return text;
}

std::optional<Hover> hover(Resolver& resolver, const Document& document, uint32_t offset) {
  const std::optional<Occurrence> occurrence = occurrence_at(resolver, document, offset);
  if (!occurrence || occurrence->role == Role::Source) return std::nullopt;
  std::string markdown = hover_text(resolver, *occurrence);
  if (markdown.empty()) return std::nullopt;
  return Hover{occurrence->span, std::move(markdown)};
}

std::vector<InlayHint> inlay_hints(Resolver& resolver, const Document& document, Span span) {
  std::vector<InlayHint> hints;
  if (document.kind == FileKind::Configuration) {
    add_hints(resolver, document, document.items, span, hints);
    add_count_hints(*resolver.facts(), document, span, hints);
  }
  if (document.kind != FileKind::Variables) return hints;
  const Module& module = resolver.project().owner(document);
  for (const Item& item : document.items) {
    const auto* declarations = module.find(Declared::Variable, item.name.text);
    if (declarations == nullptr || !span.touches(item.name.span.end)) continue;
    const Declaration& variable = declarations->front();
    if (std::string label = marks_label(resolver.facts()->marks(*variable.document, variable.item->header));
        !label.empty())
      hints.push_back({item.name.span.end, std::move(label), ""});
  }
  return hints;
}

}  // namespace pravo::driver::editor::terraform
