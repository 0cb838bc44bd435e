#include "tools/pravoc/console/missing_part.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace pravo::cli {

namespace {

bool is_in_region(const ModuleBody& body, InstId inst) {
  return std::any_of(body.regions.begin(), body.regions.end(),
                     [&](const Region& region) { return region.begin <= inst && inst < region.end; });
}

// The names that a value has, as far as anyone may know; nothing where it is no object and no map.
std::optional<KeySet> keys_of(const Program& program, const ModuleBody& body, InstId base,
                              llvm::function_ref<std::optional<Value>(InstId)> value_of) {
  if (!is_in_region(body, base)) {
    std::optional<Value> value = value_of(base);
    if (!value || any(value->marks())) return std::nullopt;
    if (value->is_keyed()) return value->keys();
  }
  const Type& type = program.type(body.inst(base).type);
  if (type.kind() != TypeKind::Object) return std::nullopt;
  return type.keys();
}

// The name that the instruction looks for.
std::optional<std::string> wanted_name(const Program& program, const ModuleBody& body, InstId inst) {
  if (body.inst(inst).kind == OpKind::Attr) return std::string(program.text(NameId(body.inst(inst).payload)));
  if (body.inst(inst).kind != OpKind::Index) return std::nullopt;
  const InstId key = body.operand(inst, 1);
  if (body.inst(key).kind != OpKind::Const || body.constant(key).kind() != ValueKind::String) return std::nullopt;
  return std::string(body.constant(key).as_string());
}

std::string list_of(std::span<const std::string_view> names) {
  constexpr size_t kMostNames = 8;
  if (names.empty()) return {};
  const size_t shown = std::min(names.size(), kMostNames);
  std::string out = fmt::format("available names: `{}`", fmt::join(names.first(shown), "`, `"));
  if (shown < names.size()) out += fmt::format(" and {} more", names.size() - shown);
  return out;
}

}  // namespace

void explain_missing_part(const Program& program, const ModuleBody& body, InstId first,
                          llvm::function_ref<std::optional<Value>(InstId)> value_of, Diagnostic& diagnostic) {
  for (InstId inst = first; inst.index < body.insts.size(); ++inst.index) {
    const std::optional<std::string> wanted = wanted_name(program, body, inst);
    if (!wanted) continue;
    const bool attribute = body.inst(inst).kind == OpKind::Attr;
    const SourceRange base = body.use_range(inst, 0);
    if (diagnostic.range != (attribute ? base : body.use_range(inst, 1))) continue;
    const std::optional<KeySet> keys = keys_of(program, body, body.operand(inst, 0), value_of);
    if (!keys) return;
    std::vector<std::string_view> names;
    for (const Str& key : keys->all()) names.push_back(key.view());
    if (std::find(names.begin(), names.end(), *wanted) != names.end()) continue;
    if (attribute) diagnostic.range = {base.file, base.end, body.range(inst).end};
    const std::string_view meant = closest_name(*wanted, names);
    if (diagnostic.help.empty())
      diagnostic.help = meant.empty() ? list_of(names) : fmt::format("did you mean `{}`?", meant);
    return;
  }
}

}  // namespace pravo::cli
