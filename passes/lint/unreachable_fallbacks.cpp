#include "passes/lint/unreachable_fallbacks.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/program/language_traits.h"
#include "ir/program/own_code.h"
#include "ir/program/walk.h"
#include "passes/fold/written_paths.h"

namespace pravo::passes {

namespace {

// A part of the type of a variable.
struct DeclaredPart {
  const Type* type;
  const Defaults* defaults;  // null: it has none
  bool may_be_unset;         // it is null unless somebody sets it
};

template <class T>
const T* named_entry(const std::vector<std::pair<Str, T>>& entries, std::string_view name) {
  const auto found = std::ranges::find_if(entries, [&](const auto& entry) { return entry.first.view() == name; });
  return found == entries.end() ? nullptr : &found->second;
}

std::optional<DeclaredPart> declared_attribute(const DeclaredPart& object, std::string_view name) {
  const size_t index = object.type->kind() == TypeKind::Object ? object.type->find(name) : Type::npos;
  if (index == Type::npos) return std::nullopt;
  const Value* fallback = object.defaults == nullptr ? nullptr : named_entry(object.defaults->values, name);
  return DeclaredPart{&object.type->elements()[index],
                      object.defaults == nullptr ? nullptr : named_entry(object.defaults->attributes, name),
                      object.type->is_optional(index) && (fallback == nullptr || fallback->is_null())};
}

bool is_null_literal(const ModuleBody& body, InstId id) {
  return body.inst(id).kind == OpKind::Const && body.constant(id).is_null();
}

// Null, `""`, `false`, `[]` and `{}`. Most code that gets null in place of these does the same.
bool is_blank_literal(const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  if (inst.kind != OpKind::Const)
    return (inst.kind == OpKind::Tuple || inst.kind == OpKind::Object || inst.kind == OpKind::Template) &&
           inst.operand_count == 0;
  const Value& value = body.constant(id);
  return value.is_null() || (value.is_compound() && value.length() == 0) ||
         (value.kind() == ValueKind::String && value.as_string().empty()) ||
         (value.kind() == ValueKind::Bool && !value.as_bool());
}

class FallbackSearch {
 public:
  FallbackSearch(const Program& program, const ModuleBody& body) : program_(program), body_(body) {}

  void run(Diagnostics& diags) const {
    body_.insts.each([&](InstId id, const Inst& inst) {
      if (inst.kind == OpKind::Call && (inst.flags & kExpandLast) == 0) check_call(id, diags);
    });
  }

 private:
  static constexpr unsigned kMostSteps = 20;

  std::string_view name_of(InstId id) const { return program_.text(NameId(body_.inst(id).payload)); }

  void check_call(InstId call, Diagnostics& diags) const {
    const uint32_t count = body_.inst(call).operand_count;
    const std::string_view function = name_of(call);
    if (function == "try" && count >= 2) {
      const InstId read = body_.operand(call, 0);
      // The fallback is used if the object itself is null.
      if (body_.inst(read).kind == OpKind::Attr)
        if (const auto object = part_of(body_.operand(read, 0), 0); object && !object->may_be_unset)
          report(call, *object, name_of(read), 1, diags);
    } else if (function == "lookup" && count == 3) {
      const InstId key = body_.operand(call, 1);
      if (body_.inst(key).kind == OpKind::Const && body_.constant(key).kind() == ValueKind::String)
        if (const auto object = part_of(body_.operand(call, 0), 0))
          report(call, *object, body_.constant(key).as_string(), 2, diags);
    }
  }

  void report(InstId call, const DeclaredPart& object, std::string_view name, uint32_t operand,
              Diagnostics& diags) const {
    const std::optional<DeclaredPart> attribute = declared_attribute(object, name);
    const InstId fallback = body_.operand(call, operand);
    if (!attribute || !attribute->may_be_unset || is_blank_literal(body_, fallback) || expects_null(call)) return;
    auto found = diags.emit(body_.use_range(call, operand), diag::UnreachableFallback, name, name_of(call));
    // A literal often repeats the default of the provider, which null selects too.
    if (body_.inst(fallback).kind == OpKind::Const) found.doubt(Doubt::Harmless);
    // `coalesce` fails where `try` would go on to a third argument.
    if (const SourceRange at = body_.range(call); operand == 1 && body_.inst(call).operand_count == 2)
      found.fix({at.file, at.begin, at.begin + static_cast<uint32_t>(name_of(call).size())}, "coalesce",
                "use `coalesce`");
  }

  // The author then knows that the result may be null.
  bool expects_null(InstId call) const {
    bool found = false;
    body_.insts.each([&](InstId id, const Inst& inst) {
      if (inst.kind == OpKind::Binary || (inst.kind == OpKind::Call && name_of(id) == "coalesce"))
        found |= std::ranges::contains(body_.operand_indexes(id), call.index) &&
                 (inst.kind == OpKind::Call || is_null_literal(body_, body_.operand(id, 1)));
    });
    return found;
  }

  // Nothing unless the value is selected from a variable by steps that cannot fail.
  std::optional<DeclaredPart> part_of(InstId id, unsigned steps) const {
    if (steps == kMostSteps) return std::nullopt;
    id = behind_locals(body_, id);
    const Inst& inst = body_.inst(id);
    if (const VariableInfo* variable = inst.kind == OpKind::Variable ? variable_of(body_, id) : nullptr)
      return DeclaredPart{&variable->type.type, &variable->type.defaults,
                          (inst.flags & kHasDefault) != 0 && is_null_literal(body_, body_.operand(id, 0))};
    if (inst.kind == OpKind::Attr) {
      const std::optional<DeclaredPart> object = part_of(body_.operand(id, 0), steps + 1);
      return object && !object->may_be_unset ? declared_attribute(*object, name_of(id)) : std::nullopt;
    }
    if (inst.kind != OpKind::Each || body_.inst(body_.operand(id, 0)).operand_count == 0) return std::nullopt;
    const std::optional<DeclaredPart> all = part_of(body_.operand(body_.operand(id, 0), 0), steps + 1);
    if (!all || !all->type->is_collection()) return std::nullopt;
    const bool has_defaults = all->defaults != nullptr && !all->defaults->element.empty();
    return DeclaredPart{&all->type->element(), has_defaults ? &all->defaults->element.front() : nullptr, false};
  }

  const Program& program_;
  const ModuleBody& body_;
};

}  // namespace

void report_unreachable_fallbacks(const Program& program, Diagnostics& diags) {
  if (!traits_of(program).ir_mirrors_source) return;
  const auto has_optional = [](const VariableInfo& variable) { return variable.type.type.has_optional(); };
  for (const auto& body : program.bodies)
    if (is_own_code(*body) && std::ranges::any_of(body->variables, has_optional))
      FallbackSearch(program, *body).run(diags);
}

}  // namespace pravo::passes
