#include "tools/driver/check/unfinished_code.h"

#include <algorithm>
#include <map>
#include <set>

#include "frontend/terraform/index/document.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/syntax.h"

namespace pravo::driver {

namespace {

// An error such as a missing operand lies behind its item.
const tfindex::Item* item_before(const std::vector<tfindex::Item>& items, uint32_t offset) {
  const auto next =
      std::ranges::upper_bound(items, offset, {}, [](const tfindex::Item& item) { return item.span.begin; });
  return next == items.begin() ? nullptr : &*std::prev(next);
}

bool declares_marks(const tfindex::Item& item) { return item.is_block("variable") || item.is_block("output"); }

void add_unfinished_item(const tfindex::Document& document, uint32_t offset, std::vector<SourceRange>& out) {
  const tfindex::Item* item = item_before(document.items, offset);
  // After a surplus brace, the rest of a block is at the top level.
  const tfindex::Item* block = item;
  while (block != nullptr && !block->is_block() && block != document.items.data()) --block;
  if (block != nullptr && declares_marks(*block) &&
      (block != item || document.line(offset) <= document.line(block->span.end)))
    return out.push_back({document.tree.file, block->span.begin, block->span.end});
  while (item != nullptr && item->is_block()) item = item_before(item->items, offset);
  if (item != nullptr && document.line(offset) <= document.line(item->span.end))
    out.push_back({document.tree.file, item->span.begin, std::max(offset, item->span.end)});
}

}  // namespace

bool loses_code(const Diagnostic& d) {
  return d.severity == Severity::Error &&
         !d.kind.has(diag::kNotInInterface | diag::kRootOnly | diag::kWarningInCheck) &&
         d.kind != diag::MissingModuleArgument.kind && d.kind != diag::ModuleDirectoryMissing.kind;
}

std::optional<std::vector<SourceRange>> find_unfinished_code(const SourceManager& sources,
                                                             const std::vector<Diagnostic>& errors) {
  std::map<FileId, std::set<uint32_t>> offsets;
  for (const Diagnostic& error : errors) {
    if (!error.range.valid() || error.kind.has(diag::kUnreadFile)) return std::nullopt;
    // That error lies at the next item, which is intact.
    if (error.kind != diag::UnclosedBracket.kind) offsets[error.range.file].insert(error.range.begin);
    // Such as an opening bracket, or the first of two declarations.
    for (const DiagnosticNote& note : error.notes)
      if (note.range.valid()) offsets[note.range.file].insert(note.range.begin);
  }
  std::vector<SourceRange> out;
  for (const auto& [file, places] : offsets) {
    const tfindex::Document document(sources, file);
    if (document.path.ends_with(".json") || document.is_override()) return std::nullopt;
    for (const uint32_t offset : places) add_unfinished_item(document, offset, out);
  }
  return out;
}

bool is_within_any(SourceRange range, const std::vector<SourceRange>& ranges) {
  return std::ranges::any_of(ranges, [&](SourceRange outer) {
    return outer.file == range.file && outer.begin <= range.begin && range.begin < outer.end;
  });
}

bool forget_unfinished_inputs(const Compilation& c, const Diagnostics& found, frontend::Inputs& inputs) {
  std::vector<Diagnostic> errors;
  for (const Diagnostic& d : found.all()) {
    if (d.severity != Severity::Error) continue;
    if (!d.range.valid() || !c.sources.name(d.range.file).ends_with(".tfvars")) return false;
    errors.push_back(d);
  }
  const std::optional<std::vector<SourceRange>> unfinished = find_unfinished_code(c.sources, errors);
  if (!unfinished) return false;
  for (const load::Variable& variable : c.terraform().root().variables) {
    const auto given = inputs.find(variable.name.id);
    const SourceRange place = given == inputs.end() ? SourceRange() : given->second.range;
    const auto may_lose_it = [&](const Diagnostic& error) {
      return error.range.file != place.file &&
             c.sources.text(error.range.file).find(c.names.text(variable.name.id)) != std::string_view::npos;
    };
    if (is_within_any(place, *unfinished) || std::ranges::any_of(errors, may_lose_it))
      inputs[variable.name.id].value = Value::unknown();
  }
  return true;
}

}  // namespace pravo::driver
