#include "passes/analysis/secret_uses.h"

#include <algorithm>

#include <llvm/ADT/STLExtras.h>

#include "ir/base/secret_names.h"
#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "ir/schema/schema_index.h"
#include "ir/value/with_elements.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/analysis/sources.h"

namespace pravo::passes {

namespace {

Value type_argument(const Program& program, const ModuleBody& body, const ResourceInfo& info) {
  const InstId config = body.operand(info.inst, 0);
  for (uint32_t i = 0; body.inst(config).kind == OpKind::Object && i < body.inst(config).operand_count; ++i)
    if (const InstId value = body.operand(config, i);
        program.text(body.fields(config)[i]) == "type" && body.inst(value).kind == OpKind::Const)
      return body.constant(value);
  return Value::unknown();
}

Value with_secret_part(const Value& value, std::span<const std::string_view> path,
                       llvm::function_ref<Value(const Value&)> mark_part) {
  if (path.empty()) return value.is_null() ? value : mark_part(value);
  if (!value.is_compound() || any(value.marks())) return value;
  const bool has_keys = value.is_keyed();
  std::vector<Value> parts(value.elements().begin(), value.elements().end());
  for (size_t i = 0; i < parts.size(); ++i)
    if (!has_keys || path.back().empty() || path.back() == value.key(i).view())
      parts[i] = with_secret_part(parts[i], path.first(path.size() - 1), mark_part);
  return with_elements(value, std::move(parts));
}

}  // namespace

bool has_plain_value(std::string_view resource_type, const Value& type) {
  if (resource_type != "aws_ssm_parameter") return !is_secret_content(resource_type, "value");
  return !type.is_unknown() && !type.equals_raw(Value::string("SecureString"));
}

bool is_plain_parameter(std::string_view resource_type, const Value& object, std::string_view attribute) {
  const Value* type = resource_type == "aws_ssm_parameter" && attribute == "value" ? object.find("type") : nullptr;
  return type != nullptr && has_plain_value(resource_type, *type);
}

bool names_context(llvm::StringRef name) {
  constexpr std::string_view kWords[] = {"app",  "database",    "dbname",  "domain",   "engine",
                                         "env",  "environment", "host",    "location", "name",
                                         "port", "prefix",      "project", "region",   "stage"};
  return llvm::is_contained(kWords, name.substr(name.find_last_of("_-") + 1).lower());
}

class SecretUses::Search {
 public:
  Search(const Program& program, SchemaSource* schemas, SecretUses& out)
      : program_(program), schemas_(schemas), out_(out) {}

  void run() {
    for (uint32_t module = 0; module < modules_.size(); ++module) calls_[&modules_.body(module)].push_back(module);
    for (const auto& body : program_.bodies) add_sinks(*body);
    for (const Reason reason : {Reason::Declared, Reason::Argument, Reason::Document})
      slice(reason).run([&](const ValuePart& part) { return visit(part, reason); });
  }

 private:
  Slice& slice(Reason reason) { return slices_.try_emplace(reason, modules_, Slice::Reach::Contents).first->second; }

  void add(const ModuleBody& body, InstId id, Reason reason) {
    for (const uint32_t module : calls_[&body]) slice(reason).add({module, id});
  }

  void add_sinks(const ModuleBody& body) {
    body.insts.each([&](InstId id, const Inst& inst) {
      if ((any(inst.marks) && inst.kind != OpKind::MarkRemove) ||
          (inst.kind == OpKind::ModuleArg && is_named_secret(body, NameId(inst.payload), body.operand(id, 0))))
        add(body, id, Reason::Declared);
      for (uint32_t i = 0; inst.kind == OpKind::Object && i < inst.operand_count; ++i)
        if (is_named_secret(body, body.fields(id)[i], body.operand(id, i)))
          add(body, body.operand(id, i), Reason::Argument);
    });
    for (const ResourceInfo& info : body.resources)
      add_arguments(body, info.inst, find_schema(program_, info, &schemas_),
                    has_plain_value(program_.text(info.type), type_argument(program_, body, info)));
    for (const ProviderInfo& info : body.providers)
      if (const ProviderSchema* schema = schemas_.find(info.address)) add_arguments(body, info.inst, &schema->provider);
  }

  // SecretMarker judges literals and structures by their contents.
  bool is_named_secret(const ModuleBody& body, NameId name, InstId value) {
    const Inst& inst = body.inst(value);
    const TypeKind type = inst.type.valid() ? program_.type(inst.type).kind() : TypeKind::Dynamic;
    if (inst.kind == OpKind::Const || inst.kind == OpKind::Blocks ||
        (type != TypeKind::String && type != TypeKind::Dynamic))
      return false;
    const auto [known, is_new] = names_.try_emplace(name);
    if (is_new) known->second = meaning_of_name(program_.text(name)) >= NameMeaning::Password;
    return known->second;
  }

  void add_arguments(const ModuleBody& body, InstId block, const SchemaBlock* schema, bool skips_value = false) {
    for_each_argument(
        program_, body, body.operand(block, 0), schema, [](InstId) { return true; },
        [&](InstId object, uint32_t field, const SchemaBlock* inner, const std::string& path) {
          const std::string_view name = program_.text(body.fields(object)[field]);
          if (skips_value && path.empty() && name == "value") return;
          const SchemaAttribute* attribute = inner == nullptr ? nullptr : inner->attribute(name);
          if (is_write_only(inner, name) ||
              (attribute != nullptr &&
               (attribute->sensitive || (attribute->nested && attribute->nested->block.any_sensitive))))
            add(body, body.operand(object, field), Reason::Argument);
        });
  }

  // Returns whether the instruction passes the part on unchanged.
  bool visit(const ValuePart& part, Reason reason) {
    const ModuleBody& body = modules_.body(part.module);
    const Inst& inst = body.inst(part.id);
    if ((inst.kind == OpKind::Variable || inst.kind == OpKind::Local) && part.path.empty() &&
        reason == Reason::Argument && names_context(program_.text(NameId(inst.payload))))
      return false;
    out_.uses_[{&body, part.id}].insert({reason, part.path});
    if (inst.kind == OpKind::Call) return inst.operand_count > 0 && visit_call(part, body, reason);
    if (part.path.empty() && (inst.kind == OpKind::ForObject || op_info(inst.kind).group == OpGroup::Structure)) {
      add_parts(part, body, reason);
      return false;
    }
    constexpr OpKind kComputing[] = {OpKind::Binary, OpKind::Unary,        OpKind::Template,  OpKind::TemplateJoin,
                                     OpKind::Cue,    OpKind::ProviderCall, OpKind::MarkRemove};
    return resource_of(body, part.id) == nullptr && !llvm::is_contained(kComputing, inst.kind);
  }

  // A secret structure often bundles a secret with many public values, and its keys are public.
  void add_parts(const ValuePart& whole, const ModuleBody& body, Reason reason) {
    const Inst& inst = body.inst(whole.id);
    if (inst.kind == OpKind::ForObject) return slice(reason).add(whole.under(""));
    for (uint32_t i = 0; i < inst.operand_count; ++i) {
      if (inst.kind == OpKind::ObjectKeyed && i % 2 == 0) continue;
      const std::string_view key = inst.kind == OpKind::Object ? program_.text(body.fields(whole.id)[i]) : "";
      const OpKind part = body.inst(body.operand(whole.id, i)).kind;
      if (part == OpKind::Const || op_info(part).group == OpGroup::Structure ||
          (reason == Reason::Argument && !names_setting(key) && !names_context(key)))
        slice(reason).add(whole.at(body.operand(whole.id, i)));
    }
  }

  bool visit_call(const ValuePart& part, const ModuleBody& body, Reason reason) {
    const std::optional<FunctionId> function = find_function(program_.text(NameId(body.inst(part.id).payload)));
    if (!function) return false;
    const FunctionInfo& info = function_info(*function);
    const InstId first = body.operand(part.id, 0);
    if (info.content == ResultContent::Parsed) slice(Reason::Document).add({part.module, first});
    // The slice would take all of the list, since it does not know the depth.
    if (info.marks == MarkTransfer::Flatten) slice(reason).add(part.at(first));
    if ((body.inst(part.id).flags & kExpandLast) != 0 && !part.path.empty())
      return info.marks == MarkTransfer::Merge && body.inst(part.id).operand_count == 1;
    constexpr MarkTransfer kPassing[] = {MarkTransfer::Convert, MarkTransfer::Merge,  MarkTransfer::Concat,
                                         MarkTransfer::Values,  MarkTransfer::Lookup, MarkTransfer::Element,
                                         MarkTransfer::Try};
    return info.content == ResultContent::Kept || function == FunctionId::One ||
           llvm::is_contained(kPassing, info.marks);
  }

  const Program& program_;
  IndexedSchemas schemas_;
  SecretUses& out_;
  const StaticModules modules_{program_};
  std::map<const ModuleBody*, std::vector<uint32_t>> calls_;  // the static modules of a body
  std::map<Reason, Slice> slices_;
  std::map<NameId, bool> names_;
};

SecretUses::SecretUses(const Program& program, SchemaSource* schemas) { Search(program, schemas, *this).run(); }

Value SecretUses::mark(const ModuleBody& body, InstId id, Value value, bool for_display,
                       llvm::function_ref<Value(const Value&)> mark_part) const {
  if (const auto found = uses_.find({&body, id}); found != uses_.end())
    for (const Use& use : found->second)
      if (for_display || use.reason != Reason::Document) value = with_secret_part(value, use.path, mark_part);
  return value;
}

}  // namespace pravo::passes
