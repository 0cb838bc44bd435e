#include "passes/lint/secret_sinks.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/DenseMap.h>

#include "ir/base/secret_names.h"
#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/analysis/slice.h"
#include "passes/analysis/write_only.h"
#include "passes/lint/likely_secrets.h"
#include "passes/lint/secret_origins.h"

namespace pravo::passes {

namespace {

using CredentialNames = llvm::DenseMap<uint32_t, bool>;  // by NameId

class SinkFinder {
 public:
  SinkFinder(const Program& program, const ModuleIndex& modules, ModuleId module, IndexedSchemas& schemas,
             const std::function<bool(InstId)>& wanted)
      : program_(program),
        modules_(modules),
        module_(module),
        body_(program.body(module)),
        schemas_(schemas),
        wanted_(wanted) {}

  std::vector<SecretSink> run() {
    for (uint32_t i = 0; i < body_.insts.size(); ++i) {
      const InstId id(i);
      if (body_.inst(id).operand_count > 0 && wanted_(body_.operand(id, 0))) instruction(id);
    }
    return std::move(sinks_);
  }

  std::vector<SecretSink> credential_arguments(CredentialNames& names) {
    credentials_ = &names;
    for (const ResourceInfo& info : body_.resources)
      if (info.mode == ResourceMode::Managed)
        block(info, body_.operand(info.inst, 0), find_schema(program_, info, &schemas_), "");
    for (const ModuleCallInfo& call : body_.calls)
      for (const auto& [name, argument] : call.args)
        if (!call.target.valid() && names_credential(program_.text(name)) && !is_write_only_name(program_.text(name)) &&
            may_be_secret(program_, body_, body_.operand(argument, 0)))
          module_argument(argument);
    return std::move(sinks_);
  }

 private:
  SecretSink& add(SecretUseKind kind, InstId user, uint32_t operand, std::string name) {
    SecretSink& sink = sinks_.emplace_back();
    sink.use = {kind, module_, body_.use_range(user, operand), {}, std::move(name), ""};
    sink.value = body_.operand(user, operand);
    return sink;
  }

  void instruction(InstId id) {
    const Inst& inst = body_.inst(id);
    const bool list = is_list_block(body_, id);
    if (inst.kind == OpKind::Resource || inst.kind == OpKind::Action || (inst.kind == OpKind::Data && !list)) {
      const ResourceInfo& info = body_.resources[inst.payload];
      block(info, body_.operand(id, 0), find_schema(program_, info, &schemas_), "");
    } else if (inst.kind == OpKind::Ephemeral || list) {
      add(SecretUseKind::Transient, id, 0,
          fmt::format("`{}`", resource_address(program_, body_.resources[inst.payload])));
    } else if (inst.kind == OpKind::Provider) {
      provider(id);
    } else if (inst.kind == OpKind::Output) {
      output(id);
    } else if (inst.kind == OpKind::ModuleArg) {
      module_argument(id);
    } else if (inst.kind == OpKind::Use) {
      use(id);
    } else if (inst.kind == OpKind::Condition) {
      add(SecretUseKind::Transient, id, 0, "a condition");
    } else if (inst.kind == OpKind::ExpandCount) {
      add(SecretUseKind::Other, id, 0, is_enabled_switch(body_, id) ? "`enabled`" : "`count`");
    } else if (inst.kind == OpKind::ExpandForEach) {
      add(SecretUseKind::Other, id, 0, "`for_each`").demand = Demand::own();
    } else if (inst.kind == OpKind::MarkRemove ||
               (inst.kind == OpKind::Call &&
                find_function(program_.text(NameId(inst.payload))) == FunctionId::Nonsensitive)) {
      // The marks end here, so where the value goes next is not known.
      add(SecretUseKind::Other, id, 0, "`nonsensitive`");
    }
  }

  void provider(InstId id) {
    const InstId config = body_.operand(id, 0);
    const std::string name = fmt::format("provider `{}`", program_.text(NameId(body_.inst(id).payload)));
    auto argument = [&](InstId object, uint32_t field, const SchemaBlock*, const std::string&) {
      SecretSink& sink = add(SecretUseKind::Transient, object, field, name);
      sink.needs_stable_value = true;
      if (object != id) sink.argument_name = program_.text(body_.fields(object)[field]);
    };
    if (!for_each_argument(program_, body_, config, nullptr, wanted_, argument)) argument(id, 0, nullptr, "");
  }

  void output(InstId id) {
    const NameId name(body_.inst(id).payload);
    const SecretUseKind kind = module_.index == 0 ? SecretUseKind::Exported : passing(SecretUseKind::Output, body_, id);
    SecretSink& sink = add(kind, id, 0, fmt::format("output `{}`", program_.text(name)));
    sink.is_sensitive_output = contains(body_.inst(id).marks, MarkSet::Sensitive);
    sink.use.declaration = body_.outputs[modules_[module_].output(name)].range;
  }

  void module_argument(InstId id) {
    const ModuleCallInfo& call = body_.calls[body_.inst(body_.operand(id, 1)).payload];
    const NameId name(body_.inst(id).payload);
    SecretSink& sink = add(SecretUseKind::Other, id, 0,
                           fmt::format("variable `{}` of {}", program_.text(name), call_text(program_, call)));
    sink.argument_name = program_.text(name);
    sink.uninstalled = !call.target.valid();
    SecretUse& use = sink.use;
    const uint32_t row = call.target.valid() ? modules_[call.target].variable(name) : kNoRow;
    if (row == kNoRow) return;
    const ModuleBody& target = program_.body(call.target);
    use.kind = passing(SecretUseKind::Variable, target, target.variables[row].inst);
    use.declaration = target.variables[row].range;
  }

  // A variable or output passes an ephemeral value if it is declared ephemeral, or the user can declare it so.
  static SecretUseKind passing(SecretUseKind kind, const ModuleBody& body, InstId declaration) {
    return is_own_code(body) || contains(body.inst(declaration).marks, MarkSet::Ephemeral) ? kind
                                                                                           : SecretUseKind::Other;
  }

  void use(InstId id) {
    const InstId target(body_.inst(id).payload);
    switch (static_cast<UseKind>(body_.inst(id).flags)) {
      case UseKind::Provisioner:
        add(SecretUseKind::Transient, id, 0, "a provisioner").needs_stable_value = true;
        return;
      case UseKind::Connection:
        add(SecretUseKind::Transient, id, 0, "a connection").needs_stable_value = true;
        return;
      case UseKind::DependsOn:
        return;
      case UseKind::ReplaceTrigger:
        add(SecretUseKind::Other, id, 0, "`replace_triggered_by`");
        return;
      case UseKind::ActionTrigger:
        add(SecretUseKind::Other, id, 0, "an `action_trigger`");
        return;
      case UseKind::PreventDestroy:
        add(SecretUseKind::Other, id, 0, "`prevent_destroy`");
        return;
      case UseKind::ListArgument:
        add(SecretUseKind::Other, id, 0, "a `list` block");
        return;
      case UseKind::ProviderKey:
        add(SecretUseKind::Other, id, 0, "the key of a provider instance");
        return;
      case UseKind::ImportId:
      case UseKind::ImportForEach:
        add(SecretUseKind::Other, id, 0, "an import");
        return;
      case UseKind::BlockExpand: {
        const OpKind user = target.valid() ? body_.inst(target).kind : OpKind::Resource;
        if (user == OpKind::Resource || user == OpKind::Data || user == OpKind::Action)
          add(SecretUseKind::Other, id, 0, "the `for_each` of a dynamic block").demand = Demand::own();
        return;
      }
    }
    PRAVOC_UNREACHABLE();
  }

  void block(const ResourceInfo& info, InstId config, const SchemaBlock* schema, const std::string& path) {
    auto visit = [&](InstId object, uint32_t field, const SchemaBlock* inner, const std::string& inner_path) {
      if (!nested_objects(info, object, field, inner, inner_path)) argument(info, object, field, inner, inner_path);
    };
    if (!for_each_argument(program_, body_, config, schema, wanted_, visit, path) && credentials_ == nullptr)
      add(SecretUseKind::Stored, info.inst, 0, fmt::format("`{}`", resource_address(program_, info))).resource = &info;
  }

  // Nested attributes, and the blocks of a specification without schemas, are written as objects or lists of them.
  bool nested_objects(const ResourceInfo& info, InstId object, uint32_t field, const SchemaBlock* schema,
                      const std::string& path) {
    if (schema == nullptr) return false;
    const std::string_view name = program_.text(body_.fields(object)[field]);
    const SchemaBlock* inner = nullptr;
    if (const SchemaNestedBlock* nested = schema->block(name); nested != nullptr && nested->nesting != NestingMode::Map)
      inner = &nested->block;
    if (const SchemaAttribute* attribute = schema->attribute(name);
        attribute != nullptr && attribute->nested != nullptr && attribute->nested->nesting != NestingMode::Map)
      inner = &attribute->nested->block;
    if (inner == nullptr || !inner->any_write_only) return false;
    const InstId value = body_.operand(object, field);
    std::vector<InstId> objects;
    if (body_.inst(value).kind != OpKind::Tuple)
      objects.push_back(value);
    else
      for (uint32_t element : body_.operand_indexes(value)) objects.emplace_back(element);
    if (std::any_of(objects.begin(), objects.end(), [&](InstId id) { return body_.inst(id).kind != OpKind::Object; }))
      return false;
    for (InstId id : objects) block(info, id, inner, fmt::format("{}{}.", path, name));
    return true;
  }

  // The index leaves out what is not sensitive, so only a schema that has the argument can say that it is not.
  bool takes_credential(const ResourceInfo& info, InstId object, uint32_t field, const SchemaBlock* schema,
                        std::string_view path) const {
    const NameId id = body_.fields(object)[field];
    const std::string_view name = program_.text(id);
    const auto [named, is_new] = credentials_->try_emplace(id.index, false);
    if (is_new) named->second = names_credential(name);
    const std::string_view type = program_.text(info.type);
    const SchemaAttribute* known = schema == nullptr ? nullptr : schema->attribute(name);
    const bool is_sensitive = known != nullptr && known->sensitive;
    bool takes = named->second ? is_sensitive || meaning_of_name(name) == NameMeaning::Password ||
                                     find_schema(program_, info, &schemas_) == nullptr
                               : is_sensitive && (name == "secret" || name.ends_with("_key")) && !names_setting(name);
    if (!takes &&
        (path.empty() ? is_secret_content(type, name) : name == "value" && (is_sensitive || path == "set_sensitive.")))
      takes = !names_setting(program_.text(info.name)) &&
              (type != "aws_ssm_parameter" || literal_prefix(program_, body_, info, "type") == "SecureString");
    return takes && !is_write_only(schema, name) && may_be_secret(program_, body_, body_.operand(object, field));
  }

  void argument(const ResourceInfo& info, InstId object, uint32_t field, const SchemaBlock* schema,
                const std::string& path) {
    if (credentials_ != nullptr && !takes_credential(info, object, field, schema, path)) return;
    const std::string_view name = program_.text(body_.fields(object)[field]);
    const bool managed = info.mode == ResourceMode::Managed;
    const bool passes = managed && is_write_only(schema, name) && !is_store_input(info, path, name);
    SecretSink& sink = add(passes ? SecretUseKind::WriteOnly : SecretUseKind::Stored, object, field,
                           fmt::format("`{}.{}{}`", resource_address(program_, info), path, name));
    sink.resource = &info;
    sink.argument_name = name;
    const SchemaAttribute* stored = schema == nullptr ? nullptr : schema->attribute(name);
    if (stored == nullptr || !managed || stored->write_only) return;
    const SchemaAttribute* write_only = write_only_counterpart(*schema, name);
    if (write_only == nullptr) return;

    sink.use.kind = SecretUseKind::Replaceable;
    ReplaceableArgument& argument = sink.argument.emplace();
    argument.module = module_;
    argument.resource = body_.inst(info.inst).payload;
    argument.path = path;
    argument.name = name;
    argument.write_only = write_only->name;
    if (const SchemaAttribute* version = version_argument(*schema, write_only->name)) {
      argument.version = version->name;
      argument.string_version = version->type.kind() == TypeKind::String;
    }
    argument.same_type = stored->type == write_only->type;
    const std::span<const NameId> written = body_.fields(object);
    argument.already_written =
        std::any_of(written.begin(), written.end(), [&](NameId id) { return program_.text(id) == write_only->name; });
    argument.range = sink.use.range;
    argument.known_for = schemas_.release(info.provider_address);
  }

  const Program& program_;
  const ModuleIndex& modules_;
  ModuleId module_;
  const ModuleBody& body_;
  IndexedSchemas& schemas_;
  const std::function<bool(InstId)>& wanted_;
  CredentialNames* credentials_ = nullptr;  // if set, only their arguments are sinks
  std::vector<SecretSink> sinks_;
};

}  // namespace

std::vector<SecretSink> find_secret_sinks(const Program& program, const ModuleIndex& modules, ModuleId module,
                                          IndexedSchemas& schemas, const std::function<bool(InstId)>& wanted) {
  return SinkFinder(program, modules, module, schemas, wanted).run();
}

std::vector<SecretSink> find_credential_arguments(const Program& program, IndexedSchemas& schemas) {
  std::vector<SecretSink> found;
  CredentialNames names;
  const ModuleIndex unused;
  for (uint32_t m = 0; m < program.bodies.size(); ++m) {
    const ModuleBody& body = program.body(ModuleId(m));
    const std::function<bool(InstId)> is_computed = [&](InstId id) { return body.inst(id).kind != OpKind::Const; };
    if (!is_own_code(body)) continue;
    for (SecretSink& sink : SinkFinder(program, unused, ModuleId(m), schemas, is_computed).credential_arguments(names))
      found.push_back(std::move(sink));
  }
  return found;
}

}  // namespace pravo::passes
