#include "runtime/exec/core/provider_words.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"

namespace pravo::runtime {

SourceRange range_of(const Program& program, const ModuleBody& body, InstId config, std::span<const PathStep> path,
                     SourceRange fallback) {
  SourceRange out = fallback;
  InstId at = config;
  for (const PathStep& step : path) {
    const Inst& inst = body.inst(at);
    if (inst.kind == OpKind::Object && step.kind != PathStep::Kind::Index) {
      std::span<const NameId> fields = body.fields(at);
      auto field = std::find_if(fields.begin(), fields.end(),
                                [&](NameId name) { return program.text(name) == step.name.view(); });
      if (field == fields.end()) break;
      auto operand = static_cast<uint32_t>(field - fields.begin());
      out = body.use_range(at, operand);
      at = body.operand(at, operand);
      continue;
    }
    // All blocks come from one `dynamic`: whichever it is, it is written there.
    if (inst.kind == OpKind::Blocks && inst.operand_count == 1 &&
        body.inst(body.operand(at, 0)).kind == OpKind::ForList) {
      out = body.use_range(at, 0);
      if (step.kind != PathStep::Kind::Index) break;
      at = body.operand(body.regions[body.inst(body.operand(at, 0)).payload].yield, 0);
      continue;
    }
    bool sequence = inst.kind == OpKind::Blocks || inst.kind == OpKind::Tuple;
    if (!sequence || step.kind != PathStep::Kind::Index || step.index >= inst.operand_count) break;
    out = body.use_range(at, static_cast<uint32_t>(step.index));
    at = body.operand(at, static_cast<uint32_t>(step.index));
  }
  return out.valid() ? out : fallback;
}

bool report_messages(const Asked& asked, const provider::Messages& messages,
                     llvm::function_ref<void(std::string&)> hide, bool as_warnings, Diagnostics& diags) {
  bool errors = false;
  // The plugin framework validates attributes in the order of a Go map.
  const auto place_of = [&](const provider::Message& one) {
    return asked.config.valid() ? range_of(asked.program, asked.body, asked.config, one.attribute, asked.fallback)
                                : asked.fallback;
  };
  provider::Messages sorted = messages;
  std::ranges::stable_sort(sorted, {}, [&](const provider::Message& one) {
    return std::pair(place_of(one).begin, path_to_string(one.attribute));
  });
  for (const provider::Message& message : sorted) {
    std::string summary = message.summary;
    std::string detail = message.detail;
    if (!message.own_summary) hide(summary);
    if (!message.own_detail) hide(detail);
    const SourceRange range = place_of(message);
    std::string text = summary;
    std::string place = path_to_string(message.attribute);
    if (!place.empty()) {
      hide(place);
      text = fmt::format("`{}`: {}", place.substr(place.front() == '.' ? 1 : 0), summary);
    }
    if (!asked.what.empty() && message.severity == Severity::Error) text = fmt::format("{}: {}", asked.what, text);
    const std::string prefix = text.substr(0, text.size() - summary.size());
    if (message.severity == Severity::Error && !as_warnings) {
      errors = true;
      auto error = diags.emit(range, diag::ProviderError, text, detail);
      error.address(asked.address).cause(message.cause).subject(prefix);
      for (const DiagnosticNote& note : asked.error_notes) error.note(note.range, note.message);
    } else {
      diags.emit(range, diag::ProviderWarning, text, detail).address(asked.address).subject(prefix);
      errors |= message.severity == Severity::Error;
    }
  }
  return errors;
}

}  // namespace pravo::runtime
