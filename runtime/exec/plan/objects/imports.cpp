#include "runtime/exec/plan/objects/imports.h"

#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/import_use.h"
#include "runtime/plan/import_address.h"
#include "runtime/show/generated_config.h"
#include "runtime/state/object_id.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

namespace {

std::string address_prefix_of(const ModuleInstance& module) {
  return module.path->is_root() ? "" : fmt::format("{}.", module.path->text());
}

// What is wrong with the identity of an import, whatever its schema; empty: nothing.
std::string_view identity_fault(const Value& value) {
  if (any(value.deep_marks())) return "is sensitive or ephemeral, and would be shown in the plan";
  if (!value.is_wholly_known()) return "is known only after apply";
  if (value.is_null()) return "is null";
  return value.is_keyed() ? "" : "is not an object";
}

}  // namespace

// settle(), also when all tasks are done.
Step<Value> Imports::value_of(TaskId task, const Evaluated& result) {
  if (task != kNoTask) return with_.walk.settle(task, result);
  if (result.ready()) return result.value;
  if (result.failed()) with_.interpreter.report(result.fault, with_.diags);
  return Halt::Failed;
}

void Imports::find_imports() {
  if (!with_.rules.follows_import_blocks || with_.context.refactorings == nullptr) return;
  for (uint32_t& next = modules_searched_for_imports_; next < with_.interpreter.module_count(); ++next) {
    ModuleInstance& module = with_.interpreter.module(next);
    const std::vector<ImportInfo>& blocks = module.body().imports;
    if (blocks.empty() || with_.walk.is_overridden(module)) continue;
    const ModuleId source = with_.modules[module.static_module].body;
    for (size_t i = 0; i < blocks.size(); ++i) {
      const ImportTarget& target = with_.context.refactorings->modules[source.index].imports[i];
      const std::string resource =
          with_.has_paths ? target.to : passes::without_keys(address_prefix_of(module) + target.to);
      imports_of_[resource].blocks.push_back(static_cast<uint32_t>(imports_.size()));
      imports_.push_back({&module, &target, blocks[i].id, blocks[i].range, {}, false});
    }
  }
}

// Which instances a block imports into: one, or with `for_each` one for each element.
Step<> Imports::find_import_targets(TaskId task, Import& import) {
  if (import.known) return {};
  ModuleInstance& module = *import.module;
  const ImportTarget& info = *import.target;
  auto refuse = [&](std::string_view why) {
    import.known = true;
    with_.diags.emit(info.range, diag::EvaluationFailed, why);
    return Halt::Failed;
  };
  Evaluated expanded;
  const Domain* domain = with_.interpreter.expand(module, info.expand, expanded);
  if (info.expand.valid()) PRAVO_AWAIT(value_of(task, expanded));
  const uint32_t rows = domain == nullptr ? 1 : domain->rows;
  std::unordered_map<std::string, uint32_t> targets;
  for (uint32_t row = 0; row < rows; ++row) {
    std::vector<InstanceKey> keys;
    for (const InstId id : info.keys) {
      const Value value = PRAVO_AWAIT(value_of(task, with_.interpreter.evaluate(module, id, row)));
      if (any(value.marks()))
        return refuse("an instance key must not be sensitive or ephemeral, because it is displayed and stored");
      if (value.is_unknown()) {
        import.known = true;
        obstacles_.add_import(module, info, {&module, id, row},
                              make_diagnostic(info.range, "", diag::EvaluationFailed,
                                              "the instance key of the import target is known only after apply"));
        return Halt::Failed;
      }
      const std::optional<InstanceKey> key = import_key(value);
      if (!key) return refuse("an instance key must be a string or a whole number");
      keys.push_back(*key);
    }
    const std::string address = address_prefix_of(module) + import_address(info.to, keys);
    std::optional<InstanceAddress> target = with_.context.program.addresses->parse_instance(address);
    if (!target) return refuse("the import target is not a resource instance address");
    std::string text = target->to_string();
    if (!targets.emplace(text, row).second) {
      import.known = true;
      with_.diags.emit(import.range, diag::ImportTwice, text).address(text);
      return Halt::Failed;
    }
  }
  import.targets = std::move(targets);
  import.known = true;
  return {};
}

Step<ImportKey> Imports::key_of(TaskId task, const InstanceAddress& where, const std::string& provider) {
  ImportKey key;
  if (command_ != nullptr && command_->address == where) {
    key.id = command_->id;
    imported_ = true;
    return key;
  }
  find_imports();
  if (imports_.empty()) return key;
  auto found = imports_of_.find(where.resource.static_text());
  if (found == imports_of_.end()) return key;
  ImportsOfResource& imports = found->second;
  for (; imports.indexed < imports.blocks.size(); ++imports.indexed) {
    const uint32_t index = imports.blocks[imports.indexed];
    PRAVO_AWAIT(find_import_targets(task, imports_[index]));
    for (const auto& [target, row] : imports_[index].targets) imports.by_target[target].push_back(index);
  }
  const std::string text = where.to_string();
  const auto blocks = imports.by_target.find(text);
  if (blocks == imports.by_target.end()) return key;
  const Import* by = nullptr;
  for (const uint32_t index : blocks->second) {
    const Import& import = imports_[index];
    ImportKey given = PRAVO_AWAIT(read_import_key(task, import, import.targets.at(text), text));
    if (!fit_identity(import, where, provider, given)) return Halt::Failed;
    if (by != nullptr && given.text() != key.text()) {
      with_.diags.emit(import.range, diag::ImportTwice, text).note(by->range, "the other import is here").address(text);
      return Halt::Failed;
    }
    by = &import;
    key = std::move(given);
  }
  return key;
}

Step<ImportKey> Imports::read_import_key(TaskId task, const Import& import, uint32_t row, const std::string& address) {
  ModuleInstance& module = *import.module;
  const InstId inst = module.body().operand(import.use, 0);
  const Value value = PRAVO_AWAIT(value_of(task, with_.interpreter.evaluate(module, inst, row)));
  const SourceRange range = module.body().use_range(import.use, 0);
  const auto refuse = [&](const Diagnostic& error, bool is_unknown) {
    if (is_unknown && !any(value.deep_marks()))
      obstacles_.add_import(module, *import.target, {&module, inst, row}, error);
    else
      with_.diags.add(error);
    return Halt::Failed;
  };
  if (imports_by_identity(with_.context.program, module.body().inst(import.use))) {
    const std::string_view fault = identity_fault(value);
    if (fault.empty()) return ImportKey{{}, value};

    return refuse(make_diagnostic(range, address, diag::ImportIdentityInvalid, address, fault),
                  !value.is_wholly_known());
  }
  Result<Value> text = convert(value.without_deep_marks(), Type::string());
  std::string_view fault = any(value.deep_marks())     ? "is sensitive or ephemeral, and would be shown in the plan"
                           : value.is_unknown()        ? "is known only after apply"
                           : value.is_null()           ? "is null"
                           : !text.ok()                ? "is not a string"
                           : text->as_string().empty() ? "is empty"
                                                       : "";
  if (fault.empty()) return ImportKey{std::string(text->as_string())};
  Diagnostic error = make_diagnostic(range, address, diag::ImportIdInvalid, address, fault);
  if (value.is_unknown()) error.help = "apply the resources that the id depends on first, then add the import";
  return refuse(error, value.is_unknown());
}

// Makes the identity of a key, if it has one, an object of the identity schema. False, after an error.
bool Imports::fit_identity(const Import& import, const InstanceAddress& target, const std::string& provider,
                           ImportKey& key) {
  if (key.identity.is_null()) return true;
  const std::string address = target.to_string();
  const SourceRange range = import.module->body().use_range(import.use, 0);
  const ProviderSchema* known = with_.registry.schema(provider);
  const Schema* schema = known == nullptr ? nullptr : known->identities.find(target.resource.type);
  if (schema == nullptr) {
    with_.diags
        .emit(range, diag::ImportIdentityInvalid, address,
              fmt::format("cannot be used, because the provider declares none for `{}`", target.resource.type))
        .help("import it by its id")
        .address(address);
    return false;
  }
  Result<Value> identity = import_identity(*schema, key.identity);
  if (identity.ok())
    key.identity = std::move(*identity);
  else
    with_.diags.emit(range, diag::ImportIdentityInvalid, address, identity.error().text()).address(address);
  return identity.ok();
}

void Imports::finish() {
  if (command_ != nullptr && !imported_) report_undeclared({}, command_->address);
  find_imports();
  if (imports_.empty()) return;
  std::unordered_set<std::string> there;
  for (const InstanceChange& change : with_.plan.changes) there.insert(change.address.to_string());
  for (Import& import : imports_) {
    // What the other blocks of a partial plan refer to has not been evaluated.
    const std::string resource = passes::without_keys(address_prefix_of(*import.module) + import.target->to);
    const NodeIndex declared = with_.graph.find(resource);
    if (with_.selection.active() &&
        (with_.has_paths ||
         (declared != kNoNode ? !with_.selection.includes(declared)
                              : with_.selection.named().touching(resource).empty() == with_.selection.has_targets())))
      continue;
    if (!find_import_targets(kNoTask, import).ready()) continue;
    for (const auto& [text, row] : import.targets) {
      if (there.contains(text)) {
        report_if_ignored(import, row, text);
        continue;
      }
      InstanceAddress target = *with_.context.program.addresses->parse_instance(text);
      if (with_.selection.active() && find_in_walk(with_.interpreter, with_.graph, target).instance.module != nullptr)
        continue;
      // An instance that was imported earlier may be removed while the block is still there. A key of another kind
      // means a change of `count` or `for_each` that would destroy the object.
      if (with_.plan.prior.find(target) != nullptr && declared != kNoNode &&
          (with_.has_paths || target.key.kind == key_kind(with_.modules.body(with_.graph[declared].module),
                                                          with_.graph.info(declared).expand)))
        continue;
      if (!with_.options.generate_config || !can_generate(target))
        report_undeclared(import.target->range, target);
      else if (Step<ImportKey> key = read_import_key(kNoTask, import, row, text); key.ready())
        with_.tasks.spawn(
            std::bind_front(&Imports::run_generation, this, Generation{&import, target, key.take(), row}));
    }
  }
}

// An import id is often not the object's id, but a name or a list of its arguments.
void Imports::report_if_ignored(const Import& import, uint32_t row, const std::string& address) {
  const auto target = with_.plan.addresses().parse_instance(address);
  const StateInstance* held = target ? with_.plan.prior.find(*target) : nullptr;
  const NodeIndex block =
      held != nullptr && held->current ? with_.graph.find_or_match(target->resource.static_text(), "") : kNoNode;
  const provider::Provider* provider =
      block == kNoNode ? nullptr : with_.registry.unconfigured(with_.graph.info(block).provider_address);
  if (provider == nullptr || !provider->has_objects()) return;
  const Evaluated id = with_.interpreter.evaluate(*import.module, import.module->body().operand(import.use, 0), row);
  if (!id.ready() || id.value.kind() != ValueKind::String || any(id.value.marks())) return;
  const llvm::StringRef wanted(id.value.as_string());
  const llvm::StringRef record(held->current->attributes_json);
  llvm::SmallVector<llvm::StringRef> parts;
  llvm::SplitString(wanted, parts, "/:,|@_.=\" ");
  if (!wanted.contains_insensitive(id_in_file(*held->current)) &&
      !std::ranges::all_of(parts, [&](llvm::StringRef part) { return record.contains_insensitive(part); }))
    with_.diags.emit(import.range, diag::ImportIgnored, address).address(address);
}

// One resource of the root module: of several nobody knows how they are to be repeated.
bool Imports::can_generate(const InstanceAddress& target) const {
  return target.resource.module->is_root() && target.key.is_none() &&
         with_.graph.find(target.resource.static_text()) == kNoNode;
}

void Imports::report_undeclared(SourceRange range, const InstanceAddress& target) {
  const std::string text = target.to_string();
  auto report = with_.diags.emit(range, diag::ImportUndeclared, text).address(text);
  if (with_.graph.find(target.resource.static_text()) != kNoNode)
    report.help("the resource is declared, but has no instance with this key");
  else if (command_ != nullptr || !can_generate(target))
    report.help("declare the resource to import into");
}

Step<> Imports::run_generation(const Generation& generation, TaskId task) {
  const ImportTarget& info = *generation.import->target;
  const InstanceAddress& target = generation.target;
  std::string name = fmt::format("provider[\"{}\"]", info.provider_address);
  if (size_t dot = info.provider.find('.'); dot != std::string::npos) name += info.provider.substr(dot);
  const ConfigIndex config = with_.configs.find(name);
  if (config == kNoConfig) {
    with_.diags.emit(info.range, diag::ProviderNotConfigured, info.provider);
    return Halt::Failed;
  }
  const std::string& address = with_.configs[config].address;
  const ProviderSchema* known = with_.registry.schema(address);
  if (known == nullptr) {
    with_.diags.emit(info.range, diag::ProviderMissing, address);
    return Halt::Failed;
  }
  const Schema* type = known->resources.find(target.resource.type);
  if (type == nullptr) {
    with_.diags.emit(info.range, diag::UnknownResourceType, address, mode_words(ResourceMode::Managed),
                     target.resource.type);
    return Halt::Failed;
  }
  ImportKey key = generation.key;
  if (!fit_identity(*generation.import, target, address, key)) return Halt::Failed;
  ProviderUse use{config, false};
  if (info.provider_key.valid())
    use.config =
        PRAVO_AWAIT(with_.walk.select_provider(task, with_.interpreter.root(), info.provider_key, generation.row, use));
  provider::Provider* provider = PRAVO_AWAIT(with_.walk.provider_for(task, use));
  auto output = std::make_shared<ImportOutput>();
  with_.walk.call(*provider,
                  traced(target, "import",
                         [provider, output, key, type_name = target.resource.type, schema = type,
                          meta = with_.metas.find(target.resource, address)] {
                           *output = import_object(*provider, type_name, *schema, key, meta);
                         }),
                  [this, output, id = key.id, target, schema = type, &info,
                   written = info.provider + with_.configs[use.config].key.to_string()] {
                    const std::string text = target.to_string();
                    const bool errors = with_.reporter.report(output->messages, with_.context.program.body(ModuleId(0)),
                                                              InstId(), info.range, text, {});
                    if (errors || output->failed) return;
                    with_.builder.add_generated(
                        {text, generate_config(target.resource, schema->block, *output->object.value, id, written)});
                  });
  return {};
}

}  // namespace pravo::runtime
