#include "runtime/diff/notation.h"

#include <fmt/format.h>

#include "ir/program/cue_addresses.h"
#include "ir/value/json_codec.h"
#include "ir/value/quoted.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

std::string shown_terraform_string(std::string_view text) {
  std::string quoted;
  append_quoted(quoted, text);
  return visible(quoted);
}

std::string terraform_source_string(std::string_view text) {
  std::string quoted;
  append_quoted(quoted, text);
  return escape_controls(quoted);
}

std::string terraform_declaration(const InstanceAddress& address) {
  const ResourceAddress& resource = address.resource;
  return fmt::format(R"({} "{}" "{}")", resource.mode == ResourceMode::Data ? "data" : "resource", resource.type,
                     resource.name);
}

std::string terraform_state_heading(const InstanceAddress& address) {
  return fmt::format("# {}:", address.to_string());
}

std::string terraform_move(std::string_view from, std::string_view to) {
  return fmt::format("moved {{\n  from = {}\n  to   = {}\n}}", from, to);
}

constexpr Notation kTerraformNotation{
    .string = shown_terraform_string,
    .source_string = terraform_source_string,
    .key = written_key,
    .declaration = terraform_declaration,
    .state_heading = terraform_state_heading,
    .move = terraform_move,
    .after_key = "",
    .before_value = " = ",
    .inline_object = "{{ {} }}",
    .sensitive = "(sensitive value)",
    .open_json = "jsonencode(",
    .open_text = "<<-EOT",
    .close_text = "EOT",
    .has_heredocs = true,
    .has_blocks = true,
    .indents_marks = true,
    .aligns_outputs = true,
    .deletes_to_null = true,
};

std::string shown_cue_string(std::string_view text) {
  std::string quoted;
  append_cue_string(quoted, text);
  return visible(quoted);
}

std::string shown_cue_label(std::string_view name) {
  std::string label;
  append_cue_label(label, name);
  return visible(label);
}

// `zones: "south-1":` for `zones."south-1"`.
std::string cue_declaration(const InstanceAddress& address) {
  std::string out;
  bool quoted = false;
  bool escaped = false;
  for (const char c : address.to_string()) {
    if (c == '.' && !quoted)
      out += ": ";
    else
      out += c;
    if (c == '"' && !escaped) quoted = !quoted;
    escaped = c == '\\' && !escaped;
  }
  return visible_line(out) + ":";
}

std::string cue_state_heading(const InstanceAddress& address) {
  return fmt::format("// {} ({}{})", address.to_string(),
                     address.resource.mode == ResourceMode::Data ? "data source " : "", address.resource.type);
}

std::string cue_move(std::string_view from, std::string_view to) {
  std::string out = "$from: ";
  append_json_string(out, from, false);
  return out.append("  // in ").append(to);
}

constexpr Notation kCueNotation{
    .string = shown_cue_string,
    .source_string = shown_cue_string,
    .key = shown_cue_label,
    .declaration = cue_declaration,
    .state_heading = cue_state_heading,
    .move = cue_move,
    .after_key = ":",
    .before_value = " ",
    .inline_object = "{{{}}}",
    .sensitive = "(sensitive)",
    .open_json = "json.Marshal(",
    .open_text = R"(""")",
    .close_text = R"(""")",
    .has_heredocs = false,
    .has_blocks = false,
    .indents_marks = false,
    .aligns_outputs = false,
    .deletes_to_null = false,
};

}  // namespace

const Notation& notation_of(ValueSyntax syntax) {
  switch (syntax) {
    case ValueSyntax::Terraform:
      return kTerraformNotation;
    case ValueSyntax::Cue:
      return kCueNotation;
  }
  PRAVOC_UNREACHABLE();
}

std::string written_key(std::string_view key) {
  bool bare = !key.empty();
  for (size_t i = 0; i < key.size() && bare; ++i) {
    const char c = key[i];
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    bare = letter || (i > 0 && ((c >= '0' && c <= '9') || c == '-'));
  }
  return bare ? std::string(key) : shown_terraform_string(key);
}

}  // namespace pravo::runtime
