#include "runtime/builtin/sdk/reference.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/value/json_codec.h"

namespace pravo::sdk {

namespace {

// What a user has to know besides the description.
std::string remarks(const Attribute& a) {
  std::string out;
  auto add = [&](std::string_view text) { out += fmt::format("{}{}", out.empty() ? "" : "; ", text); };
  if (a.by_default) add(fmt::format("default `{}`", *encode_json(*a.by_default)));
  if (!a.words.empty()) {
    std::string list;
    for (const std::string& word : a.words) list += fmt::format("{}`{}`", list.empty() ? "" : ", ", word);
    add("one of " + list);
  }
  if (a.is_whole && a.least != INT64_MIN)
    add(a.most == INT64_MAX ? fmt::format("at least {}", a.least) : fmt::format("{} to {}", a.least, a.most));
  if (a.needs_new) add("changing it forces replacement");
  if (a.schema.sensitive) add("sensitive");
  if (a.schema.write_only) add("write-only: never stored in the plan or state");
  if (a.schema.deprecated) add("deprecated: " + a.instead);
  if (!out.empty()) out[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(out[0])));
  return out;
}

void write_rows(std::string& out, const std::vector<Attribute>& attributes, bool results) {
  std::vector<const Attribute*> sorted;
  for (const Attribute& attribute : attributes)
    if (attribute.schema.computed_only() == results) sorted.push_back(&attribute);
  if (sorted.empty()) return;
  std::sort(sorted.begin(), sorted.end(), [](const Attribute* a, const Attribute* b) {
    return std::pair(!a->schema.required, std::string_view(a->schema.name)) <
           std::pair(!b->schema.required, std::string_view(b->schema.name));
  });
  out += results ? "\nResults:\n\n" : "\nArguments:\n\n";
  for (const Attribute* a : sorted) {
    const std::string more = remarks(*a);
    out += fmt::format("- `{}` (`{}`{}): {}{}.\n", a->schema.name, a->schema.type.to_string(),
                       a->schema.required ? ", required" : "", a->schema.description, more.empty() ? "" : ". " + more);
  }
}

std::string count_text(const Block& block) {
  if (block.nesting == NestingMode::Single || block.nesting == NestingMode::Group || block.max_items == 1)
    return block.min_items > 0 ? "one block" : "at most one block";
  return block.min_items > 0 ? "one or more blocks" : "any number of blocks";
}

void write_inside(std::string& out, const std::vector<Attribute>& attributes) {
  for (const Attribute& attribute : attributes) {
    if (attribute.inside.empty()) continue;
    out += fmt::format("\nObjects in `{}`:\n", attribute.schema.name);
    for (bool results : {false, true}) write_rows(out, attribute.inside, results);
    write_inside(out, attribute.inside);
  }
}

void write_body(std::string& out, const Body& body) {
  if (!body.deprecated.empty()) out += fmt::format("\nDeprecated: {}.\n", body.deprecated);
  write_rows(out, body.attributes, false);
  write_inside(out, body.attributes);
  for (const Block& block : body.blocks) {
    out += fmt::format("\n`{}`, {}: {}{}\n", block.name, count_text(block), block.description,
                       block.replaces ? " Changing it forces replacement." : "");
    write_rows(out, block.attributes, false);
  }
  write_rows(out, body.attributes, true);
}

void write_declared(std::string& out, std::string_view what, const Declared& declared) {
  out += fmt::format("\n## {} `{}`\n\n{}\n", what, declared.type, declared.body.description);
  if (!declared.example.empty()) out += fmt::format("\n```hcl\n{}\n```\n", declared.example);
  write_body(out, declared.body);
}

}  // namespace

std::string reference_page(const Definition& definition, std::string_view address, std::string_view version) {
  std::string out = fmt::format("# Provider `{}`\n\n{}\n\n`{}`, as documented for version {}.\n", definition.name,
                                definition.body.description, address, version);
  write_body(out, definition.body);
  for (const Resource& resource : definition.resources) {
    write_declared(out, "Resource", resource);
    if (!resource.import_id.empty()) out += fmt::format("\nThe import id is {}.\n", resource.import_id);
    if (!resource.identity.attributes.empty()) out += "\nIts identity has these attributes:\n\n";
    for (const Attribute& attribute : resource.identity.attributes)
      out += fmt::format("- `{}` ({} in an import): {}\n", attribute.schema.name,
                         attribute.schema.required ? "required" : "optional", attribute.schema.description);
  }
  for (const DataSource& source : definition.data_sources) write_declared(out, "Data source", source);
  for (const Ephemeral& ephemeral : definition.ephemerals) write_declared(out, "Ephemeral resource", ephemeral);
  for (const ActionType& action : definition.actions) write_declared(out, "Action", action);
  for (const Function& function : definition.functions) {
    std::string parameters;
    for (const SchemaParameter& parameter : function.signature.parameters)
      parameters += fmt::format("{}{} {}", parameters.empty() ? "" : ", ", parameter.name, parameter.type.to_string());
    out +=
        fmt::format("\n## Function `provider::{}::{}`\n\n{}\n\n```\n{}({}) {}\n```\n", definition.name, function.name,
                    function.description, function.name, parameters, function.signature.result.to_string());
  }
  return out;
}

}  // namespace pravo::sdk
