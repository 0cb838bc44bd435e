#include "frontend/terraform/lower/misspelt_lookups.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include <llvm/ADT/ArrayRef.h>

#include "frontend/terraform/lower/suggestions.h"
#include "ir/base/slips.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/program/own_code.h"
#include "ir/program/walk.h"

namespace pravo::lower {

namespace {

// Of the value that this one is selected from.
OpKind kind_of_source(const ModuleBody& body, InstId id) {
  constexpr unsigned kMostSteps = 100;
  for (unsigned steps = 0; steps < kMostSteps; ++steps) {
    const OpKind kind = body.inst(id).kind;
    if (kind == OpKind::Each)
      id = body.operand(id, 0);
    else if (kind != OpKind::Attr && kind != OpKind::Index && kind != OpKind::Local && kind != OpKind::At &&
             kind != OpKind::Collect)
      return kind;
    id = body.operand(id, 0);
  }
  return OpKind::Unknown;
}

struct CaughtRead {
  InstId object;
  std::string_view name;
  SourceRange range;
};

std::vector<CaughtRead> reads_of_call(const Program& program, const ModuleBody& body, InstId call,
                                      std::string_view function) {
  std::vector<CaughtRead> out;
  const auto add_index = [&](InstId id) {
    if (const InstId key = body.operand(id, 1);
        body.inst(key).kind == OpKind::Const && body.constant(key).kind() == ValueKind::String)
      out.push_back({body.operand(id, 0), body.constant(key).as_string(), body.range(key)});
  };
  if (function == "lookup" && body.inst(call).operand_count == 3) add_index(call);
  if (out.empty() && function != "try" && function != "can") return out;
  for (std::vector<InstId> todo{call}; !todo.empty();) {
    const InstId id = todo.back();
    todo.pop_back();
    const Inst& inst = body.inst(id);
    if (inst.kind == OpKind::Attr)
      out.push_back({body.operand(id, 0), program.text(NameId(inst.payload)), body.range(id)});
    if (inst.kind == OpKind::Index) add_index(id);
    // Named values are declared outside the call.
    for (const uint32_t operand : body.operand_indexes(id))
      if (const SourceRange part = body.ranges[operand], whole = body.range(call);
          operand < id.index && part.file == whole.file && part.begin > whole.begin && part.end <= whole.end)
        todo.emplace_back(operand);
  }
  return out;
}

// Nothing if the read is no mistake, and empty if no name is similar.
std::optional<std::string_view> meant_attribute(Shared& shared, const ModuleBody& body, const CaughtRead& read) {
  const TypeId id = body.inst(read.object).type;
  if (!id.valid()) return {};
  const Type& type = shared.program.type(id);
  if (type.kind() != TypeKind::Object || type.find(read.name) != Type::npos || !shared.may_look(type.keys().size()))
    return {};
  // The keys of any other value may be a part of a secret.
  const OpKind source = kind_of_source(body, read.object);
  if (source != OpKind::Variable && source != OpKind::Object && op_info(source).payload != PayloadKind::Resource)
    return {};
  for (const Str& key : type.keys().all())
    if (is_slip(read.name, key.view(), true)) return key.view();
  // A literal may yet get the attribute, and another release of a provider may have it. A declared type drops it.
  return source == OpKind::Variable ? std::optional<std::string_view>("") : std::nullopt;
}

}  // namespace

void report_misspelt_lookups(Shared& shared) {
  std::set<std::pair<FileId, uint32_t>> reported;
  for (const Diagnostic& d : shared.diags.all()) reported.emplace(d.range.file, d.range.end);
  for (const auto& body : shared.program.bodies) {
    if (!is_own_code(*body)) continue;
    body->insts.each([&](InstId id, const Inst& inst) {
      if (inst.kind != OpKind::Call) return;
      const std::string_view function = shared.program.text(NameId(inst.payload));
      const std::vector<CaughtRead> reads = reads_of_call(shared.program, *body, id, function);
      // `lookup` catches only its own.
      for (const CaughtRead& read :
           llvm::ArrayRef<CaughtRead>(reads).take_front(function == "lookup" ? 1 : reads.size()))
        if (const std::optional<std::string_view> meant = meant_attribute(shared, *body, read);
            meant && std::ranges::count(reads, *meant, &CaughtRead::name) == 0 &&
            reported.emplace(read.range.file, read.range.end).second)
          suggest_name(shared.diags.emit(read.range, diag::MisspeltLookup, read.name, function), shared.sources,
                       read.range, read.name, *meant);
    });
  }
}

}  // namespace pravo::lower
