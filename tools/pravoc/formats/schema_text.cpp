#include "tools/pravoc/formats/schema_text.h"

#include <cstdint>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/cue/gen/schema_writer.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

namespace {

size_t attribute_count(const SchemaBlock& block) {
  size_t count = block.attributes.size();
  for (const SchemaNestedBlock& nested : block.blocks) count += attribute_count(nested.block);
  return count;
}

std::string attribute_traits(const SchemaAttribute& attribute) {
  std::string out = attribute.required ? "required" : attribute.computed_only() ? "read-only" : "optional";
  if (attribute.computed && attribute.optional) out += ", computed";
  if (attribute.sensitive) out += ", sensitive";
  if (attribute.write_only) out += ", write-only";
  return attribute.deprecated ? out + ", deprecated" : out;
}

std::string block_traits(const SchemaNestedBlock& nested) {
  std::string out = nested.min_items > 0 ? "required" : "optional";
  if (nested.min_items > 1) out += fmt::format(", at least {}", nested.min_items);
  if (nested.nesting != NestingMode::Single && nested.nesting != NestingMode::Group)
    out += nested.max_items > 0 ? fmt::format(", at most {}", nested.max_items) : ", repeatable";
  return nested.block.deprecated ? out + ", deprecated" : out;
}

class SchemaPrinter {
 public:
  using Values = std::optional<IndexedValues>;

  SchemaPrinter(SchemaSyntax syntax, std::string folded_path)
      : is_cue_(syntax == SchemaSyntax::Cue), folded_path_(std::move(folded_path)) {}

  std::string print(const std::string& header, const SchemaBlock& block, const Values& values) && {
    describe(block.description);
    body(header + " {", block.deprecated ? "deprecated" : "", block, values, "}");
    return std::move(out_);
  }

 private:
  void line(const std::string& code, const std::string& comment) {
    out_.append(depth_ * 2, ' ').append(printable(code));
    if (!comment.empty())
      out_ += fmt::format("{}{} {}", code.empty() ? "" : " ", is_cue_ ? "//" : "#", printable(comment));
    out_ += '\n';
  }

  void describe(const std::string& description) {
    constexpr size_t kColumns = 92;
    const std::string wrapped = wrap_text(description, 0, kColumns);
    llvm::SmallVector<llvm::StringRef> lines;
    llvm::StringRef(wrapped).split(lines, '\n', -1, /*KeepEmpty=*/false);
    for (const llvm::StringRef text : lines) line("", text.trim().str());
  }

  // Required arguments come first, and attributes that can only be read last.
  void body(const std::string& opening, const std::string& traits, const SchemaBlock& block, const Values& values,
            const std::string& closing) {
    line(opening, traits);
    ++depth_;
    for (const bool required : {true, false}) {
      for (const SchemaAttribute& member : block.attributes)
        if (member.required == required && !member.computed_only()) attribute(member, values);
      for (const SchemaNestedBlock& member : block.blocks)
        if ((member.min_items > 0) == required) nested_block(member, inside(values, member.name));
    }
    for (const SchemaAttribute& member : block.attributes)
      if (member.computed_only()) attribute(member, values);
    --depth_;
    line(closing, "");
  }

  // Without CUE's `?` and `!`: a field that is copied with one of them would not be set.
  std::string assignment(const std::string& name) const {
    return is_cue_ ? cue::gen::field_label(name) + ": " : name + " = ";
  }

  std::pair<std::string, std::string> brackets(NestingMode nesting) const {
    if (nesting == NestingMode::List || nesting == NestingMode::Set) return {"[{", "}]"};
    if (nesting == NestingMode::Map) return {is_cue_ ? "{KEY: {" : "{ KEY = {", "}}"};
    return {"{", "}"};
  }

  static Values inside(const Values& values, std::string_view name) {
    return values ? values->inside(name) : std::nullopt;
  }

  void describe_values(const Values& values, const std::string& name, std::string_view subject) {
    if (const std::optional<ValueRule> rule = values ? values->find(name) : std::nullopt)
      describe(fmt::format("In release {}, {}{} must be {}.", rule->version,
                           rule->is_for_elements ? "each element of " : "", subject, describe_rule(*rule, SIZE_MAX)));
  }

  void attribute(const SchemaAttribute& member, const Values& values) {
    describe(member.description);
    describe_values(values, member.name, "this");
    const Values inner = inside(values, member.name);
    // An attribute that may be written as a block is printed as its type.
    if (inner && member.nested == nullptr && member.type.is_collection() &&
        member.type.element().kind() == TypeKind::Object)
      for (size_t i = 0; i < member.type.element().keys().size(); ++i) {
        const std::string key(member.type.element().keys()[i]);
        describe_values(inner, key, fmt::format("its `{}`", key));
      }
    const std::string start = assignment(member.name);
    if (member.nested == nullptr)
      return line(start + (is_cue_ ? cue::gen::type_text(member.type) : member.type.to_string()),
                  attribute_traits(member));
    const auto [opening, closing] = brackets(member.nested->nesting);
    body(start + opening, attribute_traits(member), member.nested->block, inner, closing);
  }

  void nested_block(const SchemaNestedBlock& member, const Values& values) {
    describe(member.block.description);
    const auto [opening, closing] = brackets(is_cue_ ? member.nesting : NestingMode::Single);
    const std::string start =
        is_cue_ ? assignment(member.name) : member.name + (member.nesting == NestingMode::Map ? " \"KEY\" " : " ");
    if (folded_path_.empty()) return body(start + opening, block_traits(member), member.block, values, closing);
    line(start + opening + closing,
         fmt::format("{}; see `pravoc schema {}.{}`", block_traits(member), folded_path_, member.name));
  }

  const bool is_cue_;
  const std::string folded_path_;  // empty: nested blocks are shown
  size_t depth_ = 0;
  std::string out_;
};

}  // namespace

std::string schema_text(const std::string& header, const SchemaBlock& block, const std::optional<IndexedValues>& values,
                        const std::string& path, SchemaSyntax syntax) {
  constexpr size_t kMaxAttributes = 500;
  return SchemaPrinter(syntax, attribute_count(block) > kMaxAttributes ? path : "").print(header, block, values);
}

const SchemaBlock* nested_schema(const SchemaBlock& block, std::string_view name) {
  if (const SchemaNestedBlock* nested = block.block_or_form(name)) return &nested->block;
  const SchemaAttribute* attribute = block.attribute(name);
  return attribute != nullptr && attribute->nested != nullptr ? &attribute->nested->block : nullptr;
}

}  // namespace pravo::cli
