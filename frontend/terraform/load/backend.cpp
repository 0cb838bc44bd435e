#include "frontend/terraform/load/backend.h"

#include <utility>

#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/backend_block.h"
#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/computed_backend.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/parse_files.h"
#include "ir/diagnostics/load.h"
#include "ir/value/convert.h"

namespace pravo::load {

namespace {

constexpr std::string_view kLocal = "the `local` backend";
constexpr std::string_view kArguments = "the supported arguments are `path` and `workspace_dir`";

void require_values(const Backend& backend, const Body& body, const SourceManager& sources, Diagnostics& diags,
                    Quote quote = Quote::Yes) {
  for (const Attribute& attribute : body.attributes) backend_argument(backend, attribute, sources, diags, quote);
  for (const Block& block : body.blocks) require_values({}, block.body, sources, diags, quote);
}

std::optional<std::string>* find_argument(BackendArguments& arguments, std::string_view name) {
  if (name == "path") return &arguments.path;
  return name == "workspace_dir" ? &arguments.workspace_dir : nullptr;
}

void read_arguments(const Backend& backend, const Body& body, const SourceManager& sources, const Names& names,
                    Diagnostics& diags, BackendArguments& out, Quote quote = Quote::Yes) {
  for (const Attribute& attribute : body.attributes) {
    std::string_view name = names.text(attribute.name.id);
    std::optional<std::string>* target = find_argument(out, name);
    if (target == nullptr) {
      diags.emit(attribute.name.range, diag::UnknownArgument, name, kLocal).help(std::string(kArguments));
      continue;
    }
    std::optional<Value> value = backend_argument(backend, attribute, sources, diags, quote);
    if (!value || value->is_null()) continue;
    Result<Value> text = convert(*value, Type::string());
    if (text.ok() && !text->is_unknown() && !text->as_string().empty())
      *target = std::string(text->as_string());
    else
      diags.emit(attribute.value.range(), diag::UnsuitableValue, "a path");
  }
  for (const Block& block : body.blocks)
    diags.emit(block.header, diag::UnknownBlock, names.text(block.type.id), kLocal);
}

// A file may be for a backend whose arguments are secrets.
void read_file_of_arguments(const std::string& path, bool local, SourceManager& sources, Names& names,
                            Diagnostics& diags, BackendArguments& out) {
  std::optional<FileId> file = add_file(read_file(path), path, true, sources, diags);
  if (!file) return;
  Diagnostics faults;
  hcl::SyntaxTree tree = hcl::parse_file(sources, *file, faults, hcl::JsonStrings::Literal);
  append_without_text(diags, faults, sources);
  if (faults.has_errors() || !tree.root.valid()) return;
  FileContext context{sources, names, diags, tree};
  const Body body = read_open_body(context, file_body(context));
  if (local)
    read_arguments({}, body, sources, names, diags, out, Quote::No);
  else
    require_values({}, body, sources, diags, Quote::No);
}

}  // namespace

LocalBackend read_backend(const Configuration& configuration, const SourceManager& sources, const Names& names,
                          Diagnostics& diags, const BackendArguments& given) {
  LocalBackend local;
  if (configuration.modules.empty() || !configuration.root().backend) return local;
  const Backend& backend = *configuration.root().backend;
  if (backend.type != "local") {
    require_values(backend, backend.config, sources, diags);
    return local;
  }
  BackendArguments arguments;
  read_arguments(backend, backend.config, sources, names, diags, arguments);
  for (const BackendArguments* each : {&std::as_const(arguments), &given}) {
    if (each->path) local.path = *each->path;
    if (each->workspace_dir) local.workspace_dir = *each->workspace_dir;
  }
  return local;
}

BackendArguments read_backend_arguments(const std::vector<std::string>& texts, const Configuration& configuration,
                                        SourceManager& sources, Names& names, Diagnostics& diags) {
  BackendArguments out;
  const std::optional<Backend>& backend = configuration.root().backend;
  const bool local = backend && backend->type == "local";
  for (const std::string& text : texts) {
    out.given = true;
    const size_t equals = text.find('=');
    if (is_backend_file(text)) {
      read_file_of_arguments(text, local, sources, names, diags, out);
      continue;
    }
    if (!local) continue;
    const std::string name = text.substr(0, equals);
    std::optional<std::string>* target = find_argument(out, name);
    if (target == nullptr)
      diags.emit({}, diag::UnknownArgument, name, kLocal).help(std::string(kArguments));
    else if (equals + 1 == text.size())
      diags.emit({}, diag::UnsuitableValue, "a path")
          .note({}, "`-backend-config` sets an empty value for `" + name + "`");
    else
      *target = text.substr(equals + 1);
  }
  return out;
}

}  // namespace pravo::load
