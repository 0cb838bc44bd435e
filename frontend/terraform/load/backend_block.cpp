#include "frontend/terraform/load/backend_block.h"

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/computed_backend.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/parse_files.h"
#include "ir/diagnostics/load.h"

namespace pravo::load {

namespace {

void add_backend_file(BackendBlock& block, FileText text, const std::string& name, SourceManager& sources, Names& names,
                      Diagnostics& diags) {
  const std::optional<FileId> file = add_file(std::move(text), name, true, sources, diags);
  if (!file) return;
  Diagnostics faults;
  hcl::SyntaxTree tree = hcl::parse_file(sources, *file, faults, hcl::JsonStrings::Literal);
  append_without_text(diags, faults, sources);
  if (faults.has_errors() || !tree.root.valid()) return;
  FileContext context{sources, names, diags, tree};
  add_backend_arguments(block, read_open_body(context, file_body(context)), sources, names, diags);
}

}  // namespace

Value BackendBlock::object() const {
  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(arguments.size());
  for (const BackendArgument& argument : arguments) entries.emplace_back(Str(argument.name), argument.value);
  return Value::object(std::move(entries));
}

SourceRange BackendBlock::range_of(std::string_view name) const {
  for (auto argument = arguments.rbegin(); argument != arguments.rend(); ++argument)
    if (argument->name == name) return argument->range;
  return header;
}

void add_backend_arguments(BackendBlock& block, const Body& body, const SourceManager& sources, const Names& names,
                           Diagnostics& diags) {
  add_backend_arguments(block, Backend{block.type, block.header, body}, sources, names, diags);
}

void add_backend_arguments(BackendBlock& block, const Backend& backend, const SourceManager& sources,
                           const Names& names, Diagnostics& diags) {
  const Body& body = backend.config;
  for (const Attribute& attribute : body.attributes)
    if (std::optional<Value> value = backend_argument(backend, attribute, sources, diags, Quote::No))
      block.arguments.push_back({std::string(names.text(attribute.name.id)), std::move(*value), attribute.name.range});
  for (const Block& nested : body.blocks) {
    const std::string_view name = names.text(nested.type.id);
    if (name == "workspaces" && (block.type == "cloud" || block.type == "remote") && nested.labels.empty()) {
      if (&nested != &body.blocks.front()) diags.emit(nested.header, diag::DuplicateDeclaration, "block", name);
      BackendBlock inner{block.type, nested.header, {}};
      add_backend_arguments(inner, nested.body, sources, names, diags);
      block.arguments.push_back({std::string(name), inner.object(), nested.header});
      continue;
    }
    diags.emit(nested.header, diag::UnknownBlock, name, fmt::format("the `{}` backend", block.type))
        .help(fmt::format("a backend has only arguments; an object is written as `{} = {{ ... }}`", name));
  }
}

void add_backend_config(BackendBlock& block, const std::string& given,
                        llvm::function_ref<bool(std::string_view)> is_compound, SourceManager& sources, Names& names,
                        Diagnostics& diags) {
  const size_t equals = given.find('=');
  if (is_backend_file(given)) return add_backend_file(block, read_file(given), given, sources, names, diags);
  std::string name = given.substr(0, equals);
  if (is_compound(name)) {
    FileText text;
    text.text = given + "\n";
    return add_backend_file(block, std::move(text), "-backend-config " + name, sources, names, diags);
  }
  block.arguments.push_back({std::move(name), Value::string(std::string_view(given).substr(equals + 1)), {}});
}

}  // namespace pravo::load
