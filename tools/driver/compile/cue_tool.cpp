#include "tools/driver/compile/cue_tool.h"

#include "frontend/cue/eval/evaluator.h"
#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/print.h"
#include "ir/cue/encode.h"

namespace pravo::driver {

namespace {

void append_cue_value(const CueRequest& request, cue::Evaluator& evaluator, cue::Vertex& value,
                      const SourceManager& sources, Diagnostics& diags, std::string& out) {
  const bool encodes = request.action != CueRequest::Action::Vet && request.format != CueRequest::Format::Cue;
  const bool concrete = encodes || request.concrete;
  if (!evaluator.validate(value, concrete ? cue::Completeness::Concrete : cue::Completeness::Any, diags) ||
      request.action == CueRequest::Action::Vet)
    return;
  if (!encodes) {
    out += cue::print_value(evaluator.context(), value, sources);
    return;
  }
  const cue::Operand data = cue::data_of(evaluator.context(), value);
  if (data.fault != nullptr) return evaluator.report(*data.fault, diags);
  if (request.format == CueRequest::Format::Json)
    out.append(cue::to_json(data.data, "    ")).append("\n");
  else
    out.append(out.empty() ? "" : "---\n").append(cue::to_yaml(data.data));
}

}  // namespace

std::optional<std::string> run_cue(const CueRequest& request, SourceManager& sources, Diagnostics& diags) {
  cue::PackageRequest package = request.package;
  package.separate_data = request.action == CueRequest::Action::Vet;
  const std::unique_ptr<cue::Packages> packages = cue::load_packages(package, sources, diags);
  std::vector<const cue::syntax::Struct*> expressions;
  for (const std::string& text : request.expressions)
    if (!diags.has_errors()) expressions.push_back(cue::load_expression(*packages, text, sources, diags));
  if (diags.has_errors()) return std::nullopt;
  cue::Evaluator evaluator(*packages);
  std::string out;
  evaluator.run(diags, [&] {
    std::vector<cue::Vertex*> values;
    if (expressions.empty()) values.push_back(&evaluator.root());
    for (const cue::syntax::Struct* expression : expressions) values.push_back(&evaluator.expression(*expression));
    for (cue::Vertex* value : values) {
      if (packages->documents.empty()) append_cue_value(request, evaluator, *value, sources, diags, out);
      for (const cue::File& document : packages->documents)
        append_cue_value(request, evaluator, evaluator.unify(*value, *document.body), sources, diags, out);
    }
  });
  return diags.has_errors() ? std::nullopt : std::optional(std::move(out));
}

}  // namespace pravo::driver
