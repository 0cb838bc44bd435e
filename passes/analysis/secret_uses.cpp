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
  const bool has_keys = value.kind() == ValueKind::Map || value.kind() == ValueKind::Object;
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
    for (const auto& body : program_.bodies) add_sinks(*body);
    while (!todo_.empty()) {
      const auto [body, id, use] = todo_.back();
      todo_.pop_back();
      add_sources(*body, id, use);
    }
  }

 private:
  static Use within(Use use, std::string_view key) {
    use.path.push_back(key);
    return use;
  }

  static Use of_element(Use use) {
    if (!use.path.empty()) use.path.pop_back();
    return use;
  }

  void add(const ModuleBody& body, InstId id, Use use) {
    constexpr size_t kMostUses = 64;
    const Inst& inst = body.inst(id);
    if ((inst.kind == OpKind::Variable || inst.kind == OpKind::Local) && use.path.empty() &&
        use.reason == Reason::Argument && names_context(program_.text(NameId(inst.payload))))
      return;
    std::set<Use>& known = out_.uses_[{&body, id}];
    if (known.size() >= kMostUses) use.path.clear();
    if (known.insert(use).second) todo_.emplace_back(&body, id, std::move(use));
  }

  void add_sinks(const ModuleBody& body) {
    for (const ModuleCallInfo& call : body.calls)
      if (call.target.valid()) callers_.emplace(&program_.body(call.target), std::pair(&body, &call));
    body.insts.each([&](InstId id, const Inst& inst) {
      if ((any(inst.marks) && inst.kind != OpKind::MarkRemove) ||
          (inst.kind == OpKind::ModuleArg && is_named_secret(body, NameId(inst.payload), body.operand(id, 0))))
        add(body, id, {Reason::Declared});
      for (uint32_t i = 0; inst.kind == OpKind::Object && i < inst.operand_count; ++i)
        if (is_named_secret(body, body.fields(id)[i], body.operand(id, i)))
          add(body, body.operand(id, i), {Reason::Argument});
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
            add(body, body.operand(object, field), {Reason::Argument});
        });
  }

  void add_sources(const ModuleBody& body, InstId id, const Use& use) {
    const Inst& inst = body.inst(id);
    const OpKind kind = inst.kind;
    const InstId first = inst.operand_count > 0 ? body.operand(id, 0) : InstId();
    if (kind == OpKind::Variable) add_given(body, NameId(inst.payload), use);
    if (!first.valid()) return;
    if (kind == OpKind::ModuleOut) return add_returned(*call_of(body, first), NameId(inst.payload), use);
    if (kind == OpKind::Attr) return add(body, first, within(use, program_.text(NameId(inst.payload))));
    if (kind == OpKind::Index) return add_indexed(body, id, use);
    if (kind == OpKind::Each) return add(body, body.operand(first, 0), within(use, ""));
    if (kind == OpKind::Collect) return add(body, first, of_element(use));
    if (kind == OpKind::Call) return add_arguments_of_call(body, id, use);
    if (op_info(kind).group == OpGroup::Structure) return add_parts(body, id, use);
    if (op_info(kind).marks == MarkRule::Forward || op_info(kind).marks == MarkRule::Declared ||
        kind == OpKind::Convert || kind == OpKind::MarkAdd || kind == OpKind::At)
      return add(body, first, use);
    const RegionRange regions = regions_of(body, id);
    for (uint32_t i = 0; i < regions.count; ++i)
      add(body, body.operand(body.region(regions[i]).yield, kind == OpKind::ForObject ? 1 : 0),
          kind == OpKind::Cond ? use : of_element(use));
  }

  void add_indexed(const ModuleBody& body, InstId id, const Use& use) {
    const InstId key = body.operand(id, 1);
    const bool is_name = body.inst(key).kind == OpKind::Const && body.constant(key).kind() == ValueKind::String;
    add(body, body.operand(id, 0), within(use, is_name ? body.constant(key).as_string() : ""));
  }

  void add_parts(const ModuleBody& body, InstId id, const Use& use) {
    const Inst& inst = body.inst(id);
    for (uint32_t i = 0; i < inst.operand_count; ++i) {
      if (inst.kind == OpKind::ObjectKeyed && i % 2 == 0) continue;
      const std::string_view key = inst.kind == OpKind::Object ? program_.text(body.fields(id)[i]) : "";
      const OpKind part = body.inst(body.operand(id, i)).kind;
      // A marked output or variable often bundles a secret with many public values.
      const bool is_secret = !use.path.empty()
                                 ? key.empty() || use.path.back().empty() || use.path.back() == key
                                 : part == OpKind::Const || op_info(part).group == OpGroup::Structure ||
                                       (use.reason == Reason::Argument && !names_setting(key) && !names_context(key));
      if (is_secret) add(body, body.operand(id, i), of_element(use));
    }
  }

  void add_arguments_of_call(const ModuleBody& body, InstId id, const Use& use) {
    // The function table knows those that pass on the parts of a collection. These mark their whole result.
    constexpr std::string_view kKeeping[] = {"base64decode", "base64encode", "chomp", "coalesce",  "compact",
                                             "distinct",     "jsonencode",   "sort",  "trimspace", "yamlencode"};
    const std::string_view function = program_.text(NameId(body.inst(id).payload));
    const bool selects = (function == "lookup" || function == "element") && body.inst(id).operand_count > 1;
    if (function == "jsondecode" || function == "yamldecode") return add(body, body.operand(id, 0), {Reason::Document});
    if (selects) add_indexed(body, id, use);
    if (function == "one" && body.inst(id).operand_count > 0) return add(body, body.operand(id, 0), within(use, ""));
    constexpr MarkTransfer kPassing[] = {MarkTransfer::Convert, MarkTransfer::Merge,   MarkTransfer::Concat,
                                         MarkTransfer::Values,  MarkTransfer::Flatten, MarkTransfer::Try};
    const std::optional<FunctionId> known = find_function(function);
    if (selects || llvm::is_contained(kKeeping, function) ||
        (known && llvm::is_contained(kPassing, function_info(*known).marks)))
      for (const uint32_t operand : body.operand_indexes(id).subspan(selects ? 2 : 0)) add(body, InstId(operand), use);
  }

  void add_given(const ModuleBody& callee, NameId variable, const Use& use) {
    for (auto [at, last] = callers_.equal_range(&callee); at != last; ++at)
      for (const auto& [name, argument] : at->second.second->args)
        if (name == variable) add(*at->second.first, argument, use);
  }

  void add_returned(const ModuleCallInfo& call, NameId name, const Use& use) {
    if (!call.target.valid()) return;
    for (const OutputInfo& output : program_.body(call.target).outputs)
      if (output.name == name) add(program_.body(call.target), output.inst, use);
  }

  const Program& program_;
  IndexedSchemas schemas_;
  SecretUses& out_;
  std::multimap<const ModuleBody*, std::pair<const ModuleBody*, const ModuleCallInfo*>> callers_;
  std::map<NameId, bool> names_;
  std::vector<std::tuple<const ModuleBody*, InstId, Use>> todo_;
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
