#include "tools/driver/check/suppress_directives.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/text_encoding.h"
#include "ir/base/text_search.h"
#include "ir/base/trim.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/suppressible.h"
#include "ir/value/json_reader.h"
#include "tools/driver/check/suppress_comments.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kDirectivePrefix = "pravoc";
constexpr std::string_view kDirectiveForm = "write `pravoc:ignore ID reason`, and separate several ids with commas";
constexpr std::string_view kTflintLine = "tflint-ignore: ";
constexpr std::string_view kTflintFile = "tflint-ignore-file: ";

constexpr std::pair<std::string_view, DiagnosticKind> kTflintEquivalents[] = {
    {"terraform_unused_declarations", diag::UnusedVariable.kind},
    {"terraform_unused_declarations", diag::UnusedLocal.kind},
    {"terraform_unused_declarations", diag::UnusedData.kind},
    {"terraform_unused_declarations", diag::UnusedProvider.kind},
    {"terraform_required_providers", diag::ProviderVersionArgument.kind},
    {"terraform_required_providers", diag::AssumedProvider.kind},
    {"terraform_required_providers", diag::IncompleteProviderRequirement.kind},
    {"terraform_required_version", diag::MissingRequiredVersion.kind},
    {"terraform_module_version", diag::MissingModuleVersion.kind},
    {"terraform_module_pinned_source", diag::UnpinnedModuleSource.kind},
    {"terraform_typed_variables", diag::UntypedVariable.kind},
    {"terraform_map_duplicate_keys", diag::RepeatedKey.kind},
    {"terraform_empty_list_equality", diag::ConstantComparison.kind},
};

// `rules` follows the annotation's keyword. As in tflint, the list ends at the next comment character.
void add_tflint_rules(std::string_view rules, uint32_t begin, uint32_t end, std::vector<IgnoredRange>& out) {
  llvm::SmallVector<llvm::StringRef, 4> names;
  llvm::StringRef(rules.substr(0, rules.find_first_of("\n*/#"))).split(names, ',');
  for (const llvm::StringRef name : names)
    for (const auto& [rule, kind] : kTflintEquivalents)
      if (trim(name) == rule || trim(name) == "all") out.push_back({diagnostic_id(kind), begin, end});
}

// An annotation covers the line on which its comment starts and the next one, whatever they hold.
void read_tflint_comment(std::string_view text, const SourceComment& comment, std::vector<IgnoredRange>& out) {
  const size_t begin = comment.range.begin;
  if (const size_t at = comment.body.find(kTflintLine); at != std::string_view::npos) {
    const size_t line_end = std::min(text.find('\n', begin), text.size());
    add_tflint_rules(comment.body.substr(at + kTflintLine.size()), static_cast<uint32_t>(text.rfind('\n', begin) + 1),
                     static_cast<uint32_t>(std::min(text.find('\n', line_end + 1), text.size())), out);
  }
  const size_t at = comment.body.find(kTflintFile);
  if (at != std::string_view::npos && without_byte_order_mark(text.substr(0, begin)).empty())
    add_tflint_rules(comment.body.substr(at + kTflintFile.size()), 0, UINT32_MAX, out);
}

// Removes and returns the characters of an id, or of a misspelling of one.
std::string_view take_directive_word(std::string_view& text) {
  size_t length = 0;
  while (length < text.size() && (llvm::isAlnum(text[length]) || text[length] == '-' || text[length] == '_')) ++length;
  const std::string_view word = text.substr(0, length);
  text.remove_prefix(length);
  return word;
}

std::string_view skip_characters(std::string_view text, std::string_view characters) {
  return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

// Also allows the decoration of `## ...`, `/// ...` and `/** ...`.
std::string_view directive_start(std::string_view body) { return skip_characters(body, " \t\r\n#/*"); }

bool starts_with_program_name(std::string_view body) {
  return llvm::StringRef(directive_start(body).substr(0, kDirectivePrefix.size())).equals_insensitive(kDirectivePrefix);
}

class DirectiveReader {
 public:
  DirectiveReader(SourceRange comment, Diagnostics& diags, std::vector<IgnoredRange>& out)
      : comment_(comment), diags_(diags), out_(out) {}

  // `text` starts with the program's name, in any case.
  void read(std::string_view text, SourceRange subject) {
    std::string_view rest = skip_characters(text.substr(kDirectivePrefix.size()), ":-_ \t");
    const std::string_view prefix = text.substr(0, text.size() - rest.size());
    const std::string_view verb = take_directive_word(rest);
    const bool whole_file = verb == "ignore-file";
    if (prefix != "pravoc:" || (verb != "ignore" && !whole_file)) return report_unknown_verb(prefix, verb);
    if (!whole_file && !subject.valid())
      return report("no code follows it in this block",
                    "put the comment above the code, or at the end of its first line");
    for (const std::string_view id : read_ids(rest))
      out_.push_back({id, whole_file ? 0 : subject.begin, whole_file ? UINT32_MAX : subject.end, comment_});
  }

 private:
  void report(std::string_view problem, std::string_view help) {
    diags_.emit(comment_, diag::InvalidIgnoreComment, problem).help(std::string(help));
  }

  void report_unknown_verb(std::string_view prefix, std::string_view verb) {
    const std::string lower = llvm::StringRef(verb).lower();
    const std::string_view meant = closest_name(lower, {"ignore", "ignore-file"});
    // Prose may start with the program's name too: "pravoc ignores this", "pravoc: see below".
    const bool is_prose = prefix.ends_with(' ') ? lower != meant : meant.empty() && prefix != "pravoc:";
    if (is_prose || verb.empty()) return;
    report(fmt::format("`{}{}` is not a directive", prefix, verb),
           meant.empty() ? std::string(kDirectiveForm) : fmt::format("did you mean `pravoc:{}`?", meant));
  }

  std::vector<std::string_view> read_ids(std::string_view rest) {
    std::vector<std::string_view> ids;
    for (bool first = true, more = true; more; first = false) {
      rest = skip_characters(rest, " \t");
      const std::string_view id = take_directive_word(rest);
      if (first && id.empty()) report("an id must follow `pravoc:ignore`", kDirectiveForm);
      // Every id has a hyphen, so in "ID, because ..." the comma starts the reason.
      if (id.empty() || (!first && id.find_first_of("-_") == std::string_view::npos)) return ids;
      if (const DiagnosticRow* row = find_suppressible(id)) ids.push_back(row->id);
      rest = skip_characters(rest, " \t");
      more = rest.starts_with(',');
      if (more) rest.remove_prefix(1);
    }
    if (const std::string_view word = take_directive_word(rest); find_diagnostic(word) != nullptr)
      report(fmt::format("`{}` is read as the reason", word), "separate ids with commas");
    return ids;
  }

  const DiagnosticRow* find_suppressible(std::string_view id) {
    const DiagnosticRow* row = find_diagnostic(id);
    if (row != nullptr && (is_suppressible(*row) || is_sometimes_warning(*row))) return row;
    if (row != nullptr)
      report(fmt::format("`{}` stops a plan and cannot be ignored", id), "fix the error, and remove the comment");
    else
      report(fmt::format("there is no diagnostic `{}`", id), unknown_diagnostic_help(id));
    return nullptr;
  }

  SourceRange comment_;
  Diagnostics& diags_;
  std::vector<IgnoredRange>& out_;
};

// JSON has no comments, but Terraform skips a property `//`. That of the top-level object can cover the file.
void read_json_comment(std::string_view text, FileId file, Diagnostics& diags, std::vector<IgnoredRange>& out) {
  JsonReader reader(text);
  if (reader.peek() != JsonReader::Token::Object) return;
  JsonString key;
  for (bool more = reader.begin_object(key); more; more = reader.next_in_object(key)) {
    if (reader.peek() != JsonReader::Token::String || key.view() != "//") {
      if (!reader.skip_value()) return;
      continue;
    }
    const auto begin = static_cast<uint32_t>(reader.offset());
    JsonString value;
    if (!reader.read_string(value)) return;
    const std::string_view body = value.view();
    if (body.starts_with(kTflintFile)) add_tflint_rules(body.substr(kTflintFile.size()), 0, UINT32_MAX, out);
    const SourceRange range{file, begin, static_cast<uint32_t>(reader.offset())};
    if (body.starts_with("pravoc:ignore "))
      diags.emit(range, diag::InvalidIgnoreComment, "JSON supports only `pravoc:ignore-file`");
    else if (starts_with_program_name(body))
      DirectiveReader(range, diags, out).read(directive_start(body), {});
  }
}

}  // namespace

std::vector<IgnoredRange> read_ignore_comments(const SourceManager& sources, FileId file, Diagnostics& diags) {
  std::vector<IgnoredRange> out;
  const std::string_view text = sources.text(file);
  const std::string_view name = sources.name(file);
  if (!contains_text(text, "ravoc") && !contains_text(text, "tflint-ignore")) return out;
  if (name.ends_with(".json")) {
    read_json_comment(text, file, diags, out);
    return out;
  }
  const auto is_directive = [](std::string_view body) {
    return starts_with_program_name(body) || contains_text(body, "tflint-ignore");
  };
  if (!name.ends_with(".tf") && !name.ends_with(".tofu") && !name.ends_with(".tfvars") && !name.ends_with(".hcl") &&
      !name.ends_with(".cue"))
    return out;
  for (const SourceComment& comment : find_comments(sources, file, is_directive)) {
    if (starts_with_program_name(comment.body))
      DirectiveReader(comment.range, diags, out).read(directive_start(comment.body), comment.subject);
    read_tflint_comment(text, comment, out);
  }
  return out;
}

}  // namespace pravo::driver
