#include "passes/leaks/indexed_outputs.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/index.h"
#include "ir/program/language_traits.h"
#include "ir/schema/schema_index.h"
#include "passes/analysis/fixes.h"
#include "passes/trace/mark_explain.h"

namespace pravo::passes {

namespace {

// Null unless the instruction is a resource or a data source.
const ResourceInfo* stored_block(const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  return inst.kind == OpKind::Resource || inst.kind == OpKind::Data ? &body.resources[inst.payload] : nullptr;
}

}  // namespace

void report_indexed_outputs(const Program& program, const MarkFacts& facts, std::span<const OutputInfo* const> suspects,
                            SchemaSource* schemas, const SourceManager& sources, Diagnostics& diags) {
  constexpr size_t kMostSources = 8;
  if (traits_of(program).needs_schemas || program.bodies.empty()) return;
  const ModuleId module(0);
  const ModuleBody& root = program.body(module);
  // Those that are sensitive without the index have been reported.
  std::vector<const OutputInfo*> outputs;
  for (const OutputInfo* output : suspects)
    if (!any(root.inst(output->inst).marks) &&
        !facts.trees.has(facts.at(module, root.operand(output->inst, 0)), MarkSet::Sensitive))
      outputs.push_back(output);
  if (outputs.empty()) return;

  IndexedSchemas indexed(schemas);
  MarkFacts with_index = propagate_marks(program, &indexed);
  Explainer explainer(program, with_index, &indexed);
  for (const OutputInfo* output : outputs) {
    const InstId value = root.operand(output->inst, 0);
    if (!with_index.trees.has(with_index.at(module, value), MarkSet::Sensitive)) continue;
    const std::string_view name = program.text(output->name);
    const SourceRange range = root.use_range(output->inst, 0);
    for (const SecretSource& source :
         explainer.sources(kAnyCall, module, value, Demand::anywhere(), MarkSet::Sensitive, kMostSources)) {
      const ResourceInfo* info = stored_block(program.body(source.module), source.inst);
      const std::string release = info == nullptr || source.possible ? "" : indexed.release(info->provider_address);
      if (release.empty()) continue;
      auto builder = diags.emit(range, diag::LikelySensitiveOutput, source.name, release, name);
      for (const TraceStep& step : source.trace) builder.step(step.range, step.message);
      builder.step(range, fmt::format("into output `{}`", name));
      if (auto fix = declare(sources, output->range, "sensitive", fmt::format("declare output `{}` sensitive", name)))
        builder.fix(fix->range, std::move(fix->replacement), std::move(fix->description));
      break;
    }
  }
}

}  // namespace pravo::passes
