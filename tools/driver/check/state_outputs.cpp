#include "tools/driver/check/state_outputs.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "ir/base/secret_names.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/schema/schema_index.h"
#include "passes/marks/mark_propagate.h"
#include "passes/trace/mark_explain.h"
#include "tools/driver/check/unfinished_code.h"
#include "tools/driver/compile/assumed_schemas.h"

namespace pravo::driver {

namespace {

// Many outputs are declared sensitive out of caution, so without a known origin the name has to say that it is one.
bool is_named_like_secret(std::string_view name) { return names_credential(name) || name == "secret"; }

// Account ids and user names are often declared sensitive, or kept beside a password. A provider's own declaration is
// trusted, and a URL may contain a password.
bool is_sensitive_setting(const passes::SecretSource& source) {
  std::string_view name = source.member;
  if (name.empty() || name == source.attribute) {
    name = source.name;
    if (source.attribute == "value")
      name = name.substr(0, name.rfind('.'));
    else if (!source.attribute.empty() && !source.attribute.ends_with("username"))
      return false;
    name.remove_prefix(name.rfind('.') + 1);
  }
  return names_setting(name) && !name.ends_with("url") && !name.ends_with("uri");
}

class ExportedSecrets {
 public:
  ExportedSecrets(CheckedRoot& root, const Compilation& compilation)
      : compilation_(compilation),
        program_(*compilation_.program),
        known_(with_builtin_schemas(root.schemas, compilation_, root.directory)),
        schemas_(known_.get()),
        facts_(passes::propagate_marks(program_, &schemas_)),
        explainer_(program_, facts_, &schemas_) {}

  std::optional<ExportedSecret> of(const OutputInfo& output) {
    constexpr size_t kMostSources = 8;
    const ModuleBody& body = program_.body(ModuleId(0));
    const std::string_view name = program_.text(output.name);
    const std::vector<passes::SecretSource> sources =
        explainer_.sources(passes::kAnyCall, ModuleId(0), body.operand(output.inst, 0), passes::Demand::anywhere(),
                           MarkSet::Sensitive, kMostSources, passes::Tracing::Values);
    const auto source = std::ranges::find_if(sources, [&](const auto& one) {
      return !one.read_back && !one.possible && (is_named_like_secret(name) || !is_sensitive_setting(one));
    });
    if (source == sources.end()) {
      if (!any(body.inst(output.inst).marks & MarkSet::Sensitive) || !is_named_like_secret(name)) return std::nullopt;
      return ExportedSecret{"a sensitive value",
                            {{place(output.range), fmt::format("output `{}` is declared sensitive", name)}}};
    }
    ExportedSecret out{source->name.empty() ? "a sensitive value" : fmt::format("the secret `{}`", source->name), {}};
    for (const TraceStep& step : source->trace) out.trace.emplace_back(place(step.range), step.message);
    out.trace.emplace_back(place(body.use_range(output.inst, 0)), fmt::format("into output `{}`", name));
    return out;
  }

 private:
  FilePlace place(SourceRange range) const { return file_place(compilation_.sources, compilation_.prefix, range); }

  const Compilation& compilation_;
  const Program& program_;
  std::unique_ptr<SchemaSource> known_;
  IndexedSchemas schemas_;
  passes::MarkFacts facts_;
  passes::Explainer explainer_;
};

// Returns whether these are all the outputs of the compilation.
bool add_declared_outputs(CheckedRoot& root, Compilation& compilation, const RootOptions& options, StateOutputs& out) {
  if (!compilation.configuration->readable() || !compilation.configuration->has_files()) return false;
  bool complete = std::ranges::none_of(compilation.diags.all(), loses_code);
  CompileOptions lowering;
  static_cast<frontend::LoadOptions&>(lowering) = static_cast<const frontend::LoadOptions&>(options);
  lowering.sources = CompileOptions::Sources::Optional;
  lowering.read_variables = false;
  lowering.run_passes = false;
  lowering.schemas = &root.schemas;
  compile_loaded(compilation, lowering);
  if (!compilation.program || compilation.program->bodies.empty()) return false;
  // Its outputs are the result of an evaluation.
  if (!compilation.traits().ir_mirrors_source)
    complete = !compilation.diags.has_errors() &&
               std::ranges::count(compilation.diags.all(), diag::SpecNotChecked.kind, &Diagnostic::kind) == 0;

  const ModuleBody& body = compilation.program->body(ModuleId(0));
  ExportedSecrets secrets(root, compilation);
  for (const OutputInfo& output : body.outputs) {
    const bool sensitive = any(body.inst(output.inst).marks & MarkSet::Sensitive);
    const auto [known, is_new] = out.by_name.try_emplace(std::string(compilation.program->text(output.name)));
    // A reader gets the output if any variant lets it.
    if (is_new || !sensitive) known->second = {sensitive, secrets.of(output)};
  }
  return complete;
}

}  // namespace

StateOutputs read_declared_outputs(const std::string& directory, const RootOptions& options) {
  RootOptions own = options;
  own.tests = false;
  own.threads = 1;
  own.directory = directory;
  StateOutputs out;
  const std::unique_ptr<CheckedRoot> root = load_root(own);
  out.complete = !root->variants.truncated;
  for (Compilation* variant : root->compilations()) out.complete &= add_declared_outputs(*root, *variant, own, out);
  return out;
}

}  // namespace pravo::driver
