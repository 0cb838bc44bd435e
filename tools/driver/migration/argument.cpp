#include "tools/driver/migration/argument.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/program/address_syntax.h"
#include "passes/analysis/slice.h"
#include "tools/driver/migration/releases.h"

namespace pravo::driver {

namespace {

using tfindex::find_item;
using tfindex::Item;
using tfindex::Reference;

// The first argument with one of these names that is not `false`, also in nested blocks; or null.
const Item* find_set_argument(const Item& block, std::string_view names) {
  for (const Item& item : block.items) {
    if (!item.is_block() && edit::has_word(names, item.name.text) && item.document->text(item.value) != "false")
      return &item;
    if (const Item* nested = find_set_argument(item, names)) return nested;
  }
  return nullptr;
}

// The reference names a resource, or counts its instances, and reads none of its attributes.
bool reads_no_attribute(const Reference& reference) {
  const Item& argument = *reference.argument;
  const std::string_view before = argument.document->text().substr(0, reference.root.begin);
  return edit::has_word("depends_on replace_triggered_by", argument.name.text) ||
         edit::has_word("import moved removed", argument.top().name.text) || before.ends_with("length(") ||
         before.ends_with("keys(");
}

class ArgumentMigrator {
 public:
  ArgumentMigrator(ProgramSyntax& modules, const passes::ReplaceableArgument& argument, MigrationDraft& draft)
      : modules_(modules),
        program_(modules.program()),
        argument_(argument),
        info_(program_.body(argument.module).resources[argument.resource]),
        address_(resource_address(program_, info_)),
        name_(stored_argument_name(program_, argument)),
        syntax_(modules.at(info_.range)),
        draft_(draft) {}

  void run(const SecretBlocks& blocks, VersionRequest request) {
    const Item* block = modules_.block_at(info_.range);
    if (!is_own_code(program_.body(argument_.module)) || block == nullptr ||
        syntax_.is_named_elsewhere(program_.text(info_.type), program_.text(info_.name))) {
      draft_.refuse_file(name_);
      return;
    }
    const InPlaceArgument* row = find_in_place_argument(program_.text(info_.type), argument_.path + argument_.name);
    const Item* stored = block->argument(argument_.name);
    if (row == nullptr || stored == nullptr || !argument_.same_type || argument_.version.empty()) {
      draft_.refuse("there is no automatic fix, since switching {} to `{}` may replace the resource", name_,
                    argument_.write_only);
      return;
    }
    if (row->needs_same_value && request.is_generated) draft_.refuse("a new value of {} replaces the resource", name_);
    need_release(draft_, info_.provider_address,
                 {fmt::format("switching to `{}`", argument_.write_only), row->releases});
    check_block(*block, *row);
    check_dependents(*block, *row);
    check_callers();
    if (draft_.is_abandoned()) return;

    request.module = argument_.module;
    request.argument = stored;
    request.name = name_;
    request.is_map = row->is_map;
    request.is_shared |= info_.expand.valid() || modules_.is_repeated(argument_.module);
    const VersionPlan version = plan_version(modules_, blocks, request, draft_);
    draft_.replace_word(*stored, 0, argument_.write_only);
    draft_.insert(
        *stored, fmt::format("{}{} = {}",
                             version.has_digest ? "# Increase the 1 to write a change that is not in this list.\n" : "",
                             argument_.version, version.expression));
    draft_.caveats.insert("The next apply writes the secret again, over any value that was set by other means.");
    draft_.caveats.insert("From then on it is written only when its `_wo_version` changes.");
    if (!row->caveat.empty()) draft_.caveats.insert(std::string(row->caveat));
  }

 private:
  void check_block(const Item& block, const InPlaceArgument& row) {
    if (argument_.already_written || find_item(&block, argument_.version) != nullptr)
      draft_.refuse("`{}` already sets `{}` or its version", address_, argument_.write_only);
    if (const Item* other = find_set_argument(block, row.excluded_by))
      draft_.refuse("`{}` sets `{}`, with which `{}` may not be written", address_, other->name.text,
                    argument_.write_only);
    const Item* ignored = find_item(find_item(&block, "lifecycle"), "ignore_changes");
    if (info_.ignore_all_changes ||
        (ignored != nullptr && edit::has_word(ignored->document->text(ignored->span), argument_.name)))
      draft_.refuse("changes of {} are ignored, so its real value may be another one and would be overwritten", name_);
  }

  // A data source that depends on a changing resource is read during apply, and its unknown result may replace its
  // users. A policy document is exempt, since policies are updated in place.
  void check_delay(ModuleId module, const Item& argument) {
    const Item& block = argument.top();
    const bool delays =
        block.is_block("module")
            ? argument.name.text == "depends_on" && modules_.may_read_data(modules_.target_of(module, block.label(0)))
            : block.is_block("data") && block.label(0) != "aws_iam_policy_document";
    if (delays)
      draft_.refuse("a data source or a module depends on `{}`, so updating it may replace other resources", address_);
  }

  void check_dependents(const Item& block, const InPlaceArgument& row) {
    bool read_back = argument_.read_back;
    tfindex::each_reference(block, [&](const Reference& own) { read_back |= own.name == "self." + argument_.name; });
    for (const Reference& reference : syntax_.references(address_)) {
      const Item& user = *reference.argument;
      read_back |= reference.member.empty() ? !reads_no_attribute(reference) : reference.member == argument_.name;
      // Kubernetes has its version within `metadata`.
      const bool reads_version = edit::has_word(user.document->text(user.span), "resource_version");
      const std::string member =
          reference.member == "metadata" && reads_version ? "resource_version" : reference.member;
      if (!member.empty() && edit::has_word(row.recomputed, member))
        draft_.refuse("an expression reads `{}.{}`, which changes and may replace other resources", address_, member);
      if (user.name.text == "replace_triggered_by")
        draft_.refuse("`{}` is named in `replace_triggered_by`, so updating it may replace another resource", address_);
      check_delay(argument_.module, user);
    }
    if (read_back) draft_.refuse("an expression reads {} or its whole resource, and would get null", name_);
  }

  void check_callers() {
    std::set<ModuleId> seen;
    for (std::vector<ModuleId> waiting = {argument_.module}; !waiting.empty();) {
      const ModuleId module = waiting.back();
      waiting.pop_back();
      for (const ModuleCaller& caller : modules_.callers(module)) {
        const std::string address = fmt::format("module.{}", program_.text(caller.call->name));
        for (const Reference& reference : modules_.at(caller.call->range).references(address))
          if (reference.argument->name.text == "depends_on") check_delay(caller.module, *reference.argument);
        if (seen.insert(caller.module).second) waiting.push_back(caller.module);
      }
    }
  }

  ProgramSyntax& modules_;
  const Program& program_;
  const passes::ReplaceableArgument& argument_;
  const ResourceInfo& info_;
  const std::string address_;
  const std::string name_;
  const edit::ModuleSyntax& syntax_;
  MigrationDraft& draft_;
};

}  // namespace

std::string stored_argument_name(const Program& program, const passes::ReplaceableArgument& argument) {
  const ResourceInfo& info = program.body(argument.module).resources[argument.resource];
  return fmt::format("`{}.{}{}`", resource_address(program, info), argument.path, argument.name);
}

void migrate_argument(ProgramSyntax& modules, const SecretBlocks& blocks, const passes::ReplaceableArgument& argument,
                      VersionRequest version, MigrationDraft& draft) {
  ArgumentMigrator(modules, argument, draft).run(blocks, std::move(version));
}

}  // namespace pravo::driver
