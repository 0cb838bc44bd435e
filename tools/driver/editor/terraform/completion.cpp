#include "tools/driver/editor/terraform/completion.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "frontend/hcl/char_class.h"
#include "frontend/terraform/load/address.h"
#include "ir/base/trim.h"
#include "tools/driver/editor/terraform/choices_at.h"
#include "tools/driver/editor/terraform/describe.h"
#include "tools/driver/editor/terraform/functions.h"
#include "tools/driver/editor/terraform/markdown.h"
#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

namespace {

using Kind = Shape::Kind;

constexpr std::string_view kPlaceholder = "x_";

// What may be missing for the name at the cursor to be parsed, in the order in which it is tried.
struct Repair {
  std::string_view after_name;
  std::string_view after_line;
};
constexpr Repair kRepairs[] = {
    {"", ""}, {" = 0", ""}, {"", " {}"}, {"\" {}", ""}, {" : 0", ""}, {" => 0", ""}, {"()", ""},
};

bool is_name_byte(char c) { return hcl::is_identifier_byte(c) || static_cast<unsigned char>(c) >= 0x80; }

// The name around the cursor, with the namespace of a function.
Span name_at(std::string_view text, uint32_t offset) {
  Span span{offset, offset};
  while (span.begin > 0) {
    if (is_name_byte(text[span.begin - 1]))
      --span.begin;
    else if (text.substr(0, span.begin).ends_with("::"))
      span.begin -= 2;
    else
      break;
  }
  while (span.begin < offset && text[span.begin] == '-') ++span.begin;
  while (span.end < text.size() && is_name_byte(text[span.end])) ++span.end;
  return span;
}

uint32_t end_of_line(std::string_view text, uint32_t offset) {
  return static_cast<uint32_t>(std::min(text.find_first_of("\r\n", offset), text.size()));
}

// Only the top-level item at the cursor, at its original offset: the tolerant parser is slow on large files.
std::string repaired_text(const Document& document, uint32_t offset, Span name, const Repair& repair, bool truncate) {
  const std::string_view text = document.text();
  const uint32_t line_end = truncate ? name.end : end_of_line(text, offset);
  Span kept{0, truncate ? name.end : static_cast<uint32_t>(text.size())};
  for (const Item& item : document.items) {
    if (item.span.begin <= name.begin) kept.begin = item.span.begin;
    if (item.span.begin > line_end) kept.end = std::min(kept.end, item.span.begin);
  }
  // The padding is a line of its own, because recovery measures indentation.
  const std::string padding = kept.begin == 0 ? "" : std::string(kept.begin - 1, ' ') + '\n';
  return fmt::format("{}{}{}{}{}{}{}{}", padding, document.text({kept.begin, offset}), kPlaceholder,
                     document.text({offset, name.end}), repair.after_name, document.text({name.end, line_end}),
                     repair.after_line, document.text({line_end, kept.end}));
}

class Completer {
 public:
  Completer(Resolver& resolver, const Document& document, const Occurrence& at, Span name)
      : resolver_(resolver), document_(document), at_(at) {
    rest_ = trim(document.text({name.end, end_of_line(document.text(), name.end)}));
    result_.replace = name;
    if (at.owner.declared == Declared::Provider) result_.replace.begin = std::min(name.begin, at.span.begin);
    is_item_name_ = at.span == at.item->name.span;
  }

  Completions run() {
    const bool is_call = at_.role == Role::Function;
    if (!is_call) add_members();
    if (at_.owner.kind == Kind::Scope && document_.kind != FileKind::Variables) add_functions();
    if (at_.owner.kind == Kind::Scope && !is_call)
      for (const char* constant : {"true", "false", "null"}) result_.items.push_back({constant, SymbolKind::Keyword});
    return std::move(result_);
  }

 private:
  // Arguments that the body sets already.
  std::set<std::string> taken() const {
    std::set<std::string> names;
    if (!is_item_name_) return names;
    for (const Item& item : at_.item->parent ? at_.item->parent->items : document_.items)
      if (!item.is_block() && item.name.span.begin != at_.span.begin) names.insert(item.name.text);
    return names;
  }

  void add_members() {
    const Shape& owner = at_.owner;
    if (owner.kind == Kind::Scope && document_.kind == FileKind::Variables) return;
    const bool is_body = owner.kind == Kind::Body;
    std::set<std::string> seen = taken();
    std::vector<CompletionItem> optional;
    for (const std::string& name : resolver_.members(owner)) {
      if (!seen.insert(name).second || (owner.declared != Declared::Provider && !load::is_identifier(name))) continue;
      // Reading thousands of schemas would take seconds.
      if (owner.kind == Kind::SchemaTypes) {
        result_.items.push_back({name, SymbolKind::Resource});
        continue;
      }
      const Member member = resolver_.member(owner, name);
      if (is_body && at_.role == Role::Label && !is_item_name_ && member.nested == nullptr &&
          (owner.block == nullptr || owner.block->block_or_form(name) == nullptr))
        continue;
      (is_body && !is_required(member) ? optional : result_.items).push_back(item(member));
    }
    result_.items.insert(result_.items.end(), optional.begin(), optional.end());
  }

  CompletionItem item(const Member& member) {
    CompletionItem item{member.name, member.kind};
    item.documentation = documentation(resolver_, at_.owner, member);
    item.deprecated = is_deprecated(member);
    if (member.kind != SymbolKind::Resource && member.kind != SymbolKind::Module && member.kind != SymbolKind::Block)
      if (const Type type = type_of(resolver_, member.shape); !type.is_dynamic()) item.detail = short_type(type);
    if (at_.owner.kind != Kind::Body) return item;
    if (is_required(member)) item.detail += item.detail.empty() ? "required" : ", required";
    if (!(rest_.empty() || rest_.starts_with('}')) || (at_.role == Role::Label && !is_item_name_)) return item;
    item.snippet = member.name;
    if (member.kind != SymbolKind::Block) {
      item.snippet += " = $0";
      return item;
    }
    for (size_t i = 0; member.block_row != nullptr && i < member.block_row->labels.size(); ++i)
      item.snippet += fmt::format(" \"${}\"", i + 1);
    item.snippet += " {\n\t$0\n}";
    return item;
  }

  void add_functions() {
    const Module* module = &resolver_.project().owner(document_);
    for (const std::string& name : function_names(resolver_, module)) {
      auto signature = function_signature(resolver_, module, name);
      if (!signature) continue;
      result_.items.push_back({name, SymbolKind::Function, std::move(signature->label),
                               std::move(signature->documentation), rest_.starts_with('(') ? "" : name + "($0)"});
    }
  }

  Resolver& resolver_;
  const Document& document_;
  const Occurrence& at_;
  std::string_view rest_;  // of the line, after the name
  bool is_item_name_;
  Completions result_;
};

Completions complete_name(Resolver& resolver, const Document& document, uint32_t offset, Span name) {
  const bool is_number = name.begin < name.end && hcl::char_class(document.text()[name.begin]) == hcl::CharClass::Digit;
  if (is_number) return {name, {}};
  // Without the text after the cursor, no later bracket can be mistaken for the end of an open one.
  for (const bool truncate : {false, true}) {
    for (const Repair& repair : kRepairs) {
      Document repaired(document.path, repaired_text(document, offset, name, repair, truncate));
      const size_t added = kPlaceholder.size() + repair.after_name.size() + repair.after_line.size();
      repaired.inserted = {offset, offset + static_cast<uint32_t>(added)};
      const std::optional<Occurrence> at = occurrence_at(resolver, repaired, offset + 1);
      if (!at) continue;
      if (at->role == Role::Source || (at->role == Role::Declaration && at->owner.declared != Declared::Provider))
        return {name, {}};
      return Completer(resolver, document, *at, name).run();
    }
  }
  return {name, {}};
}

}  // namespace

Completions complete(Resolver& resolver, const Document& document, uint32_t offset) {
  const Span name = name_at(document.text(), offset);
  if (document.tree.json) return {name, {}};
  const std::optional<QuotedText> quoted = quoted_text_at(document.text(), offset);
  const Repair closing{quoted && !quoted->is_closed ? "\"" : "", ""};
  Document marked(document.path, repaired_text(document, offset, name, closing, false));
  marked.inserted = {offset, offset + static_cast<uint32_t>(kPlaceholder.size() + closing.after_name.size())};
  const std::vector<CompletionItem> values = choice_items(choices_at(resolver, marked, offset + 1), quoted);
  if (quoted && !values.empty()) return {quoted->content, values};
  Completions out = complete_name(resolver, document, offset, name);
  out.items.insert(out.items.begin(), values.begin(), values.end());
  return out;
}

}  // namespace pravo::driver::editor::terraform
