#include "tools/driver/migration/migration.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "passes/analysis/slice.h"
#include "passes/lint/stored_secrets.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/migration/argument.h"
#include "tools/driver/migration/readable.h"
#include "tools/driver/migration/releases.h"

namespace pravo::driver {

namespace {

using passes::ReplaceableArgument;
using passes::SecretOrigin;
using passes::SecretOriginKind;
using passes::SecretUse;
using passes::SecretUseKind;
using tfindex::find_item;

// Every finding of a group repeats the obstacles of the group.
constexpr size_t kMaxListedObstacles = 20;
// It also carries all edits of the group.
constexpr size_t kMaxJointFindings = 50;

// tests/e2e/fix/run_migrate_live.py follows each of these.
constexpr std::string_view kRemoveUses =
    "let the consumers that store it read it from a secret store instead, remove those uses, and run the fix again";
constexpr std::string_view kKeepValue =
    "to keep the value, copy it to a secret store, replace the resource with a sensitive variable that has this value, "
    "and run the fix again";

// Sources that reach a common argument, or of which one is passed to the other.
struct SecretGroup {
  std::vector<const SecretOrigin*> origins;
  std::vector<const passes::StoredSecret*> findings;
};

std::vector<SecretGroup> group_secrets(const passes::StoredSecrets& secrets) {
  std::vector<uint32_t> parent(secrets.origins.size());
  std::iota(parent.begin(), parent.end(), 0);
  auto leader = [&](uint32_t row) {
    while (parent[row] != row) row = parent[row] = parent[parent[row]];
    return row;
  };
  auto join = [&](uint32_t a, uint32_t b) {
    const uint32_t first = leader(a);
    parent[leader(b)] = first;
  };
  for (const passes::StoredSecret& finding : secrets.findings)
    for (const uint32_t row : finding.origins) join(finding.origins.front(), row);
  std::map<std::pair<FileId, uint32_t>, uint32_t> declared;
  for (uint32_t row = 0; row < parent.size(); ++row)
    declared[{secrets.origins[row].range.file, secrets.origins[row].range.begin}] = row;
  for (uint32_t row = 0; row < parent.size(); ++row)
    for (const SecretUse& use : secrets.origins[row].uses)
      if (const auto other = declared.find({use.declaration.file, use.declaration.begin}); other != declared.end())
        join(row, other->second);

  std::map<uint32_t, SecretGroup> by_leader;
  for (uint32_t row = 0; row < parent.size(); ++row) by_leader[leader(row)].origins.push_back(&secrets.origins[row]);
  std::vector<SecretGroup> groups;
  for (const passes::StoredSecret& finding : secrets.findings) {
    if (finding.origins.empty())
      groups.push_back({{}, {&finding}});
    else
      by_leader[leader(finding.origins.front())].findings.push_back(&finding);
  }
  for (auto& entry : by_leader)
    if (!entry.second.findings.empty()) groups.push_back(std::move(entry.second));
  return groups;
}

std::string listed_obstacles(const Sentences& obstacles) {
  const size_t shown = std::min(obstacles.size(), kMaxListedObstacles);
  const std::string text =
      fmt::format("{}", fmt::join(obstacles.begin(), obstacles.begin() + static_cast<ptrdiff_t>(shown), "; "));
  return shown == obstacles.size() ? text : fmt::format("{}; and {} more", text, obstacles.size() - shown);
}

// The description has one line for each consequence, as fix_caveats() reads them.
std::vector<FixEdit> described_edits(MigrationDraft& draft, std::string description) {
  for (const std::string& caveat : draft.caveats) description += "\n" + caveat;
  for (FixEdit& edit : draft.edits) edit.description = description;
  return std::move(draft.edits);
}

bool is_generator(const SecretOrigin* origin) { return origin->kind == SecretOriginKind::Generated; }

std::string edit_by_hand(const SecretGroup& group) {
  Sentences steps;
  for (const SecretOrigin* origin : group.origins)
    steps.insert(
        fmt::format(fmt::runtime(origin->kind == SecretOriginKind::Variable ? "declare `{}` ephemeral"
                                 : is_generator(origin) ? "replace `{}` with an ephemeral variable that has its value"
                                                        : "replace `{}` with an `ephemeral` block"),
                    origin->name));
  for (const passes::StoredSecret* finding : group.findings)
    if (const auto& argument = finding->argument)
      steps.insert(fmt::format("use `{}`{}", argument->write_only,
                               argument->version.empty() ? "" : fmt::format(" with `{}`", argument->version)));
  return fmt::format(
      "to migrate by hand, {}, remove the stored arguments, also from `ignore_changes`, take all versions from one "
      "variable, increase it with each change of the secret or of "
      "another input, and check that the plan replaces nothing",
      fmt::join(steps, ", "));
}

// It advises another run of the fix only where that run can succeed.
std::string manual_remedy(const SecretGroup& group, bool needs_only_rotation) {
  const auto stores = [](const SecretUse& use) {
    return use.kind == SecretUseKind::Stored || use.kind == SecretUseKind::Exported;
  };
  for (const SecretOrigin* origin : group.origins)
    if (std::ranges::any_of(origin->uses, stores)) return std::string(kRemoveUses);
  if (group.origins.empty()) return {};
  return needs_only_rotation && group.origins.front()->module.index == 0 ? std::string(kKeepValue)
                                                                         : edit_by_hand(group);
}

// Makes the origins of one group ephemeral, with all that their values pass through.
class GroupMigrator {
 public:
  GroupMigrator(ProgramSyntax& modules, const SecretGroup& group, MigrationDraft& draft)
      : modules_(modules), program_(modules.program()), group_(group), draft_(draft) {}

  void run() {
    for (const passes::StoredSecret* finding : group_.findings) {
      if (!finding->argument) continue;
      arguments_.push_back(&*finding->argument);
      migrated_.emplace(finding->argument->range.file, finding->argument->range.begin);
    }
    std::vector<SourceRange> accepted;
    for (const SecretOrigin* origin : group_.origins) {
      if (draft_.is_abandoned()) return;
      check_uses(*origin);
      check_consumers_agree(*origin);
      migrate_origin(*origin);
      for (const SecretUse& use : origin->uses) accepted.push_back(use.range);
    }
    if (draft_.is_abandoned()) return;
    VersionRequest version;
    version.is_generated = std::ranges::any_of(group_.origins, is_generator);
    version.is_shared = arguments_.size() > 1;
    if (version.is_shared) version.counter = shared_counter();
    for (const ReplaceableArgument* argument : arguments_)
      migrate_argument(modules_, blocks_, *argument, version, draft_);
    if (draft_.is_abandoned()) return;
    if (arguments_.empty()) draft_.caveats.insert("An ephemeral resource is opened again in every plan and apply.");
    for (const std::string& rejected : rejected_ephemeral_uses(modules_, ephemeral_, accepted))
      draft_.obstacles.insert(rejected);
  }

 private:
  void check_uses(const SecretOrigin& origin) {
    const size_t known = draft_.obstacles.size();
    for (const SecretUse& use : origin.uses) {
      if (passes::refuses_ephemeral(use))
        draft_.refuse("`{}` also reaches {}, which does not accept an ephemeral value", origin.name, use.name);
      if (is_generator(&origin) && use.kind == SecretUseKind::Transient)
        draft_.refuse("`{}` also reaches {}, which would get a new value in every run", origin.name, use.name);
      if (use.kind == SecretUseKind::Replaceable && !migrated_.contains({use.range.file, use.range.begin}))
        draft_.refuse("`{}` also reaches {}, which may have to stay readable", origin.name, use.name);
      if (use.kind == SecretUseKind::Variable || use.kind == SecretUseKind::Output) pass_through(use);
    }
    for (const std::string& missing : origin.unsupported)
      draft_.refuse("the ephemeral `{}` has no `{}`", origin.ephemeral_type, missing);
    for (const std::string& argument : origin.missing)
      draft_.refuse("the ephemeral `{}` requires `{}`", origin.ephemeral_type, argument);
    if (!origin.can_be_ephemeral && draft_.obstacles.size() == known)
      draft_.refuse("`{}` cannot be made ephemeral", origin.name);
  }

  // A write-only argument follows its version, not its value. Whoever still follows the value would part from it.
  void check_consumers_agree(const SecretOrigin& origin) {
    if (arguments_.empty() && !is_generator(&origin)) return;
    if (origin.kind == SecretOriginKind::DataSource)
      draft_.refuse("a change of the secret that `{}` reads would no longer be applied", origin.name);
    for (const SecretUse& use : origin.uses) {
      if (use.kind == SecretUseKind::WriteOnly)
        draft_.refuse("`{}` also reaches {}, which has a version of its own", origin.name, use.name);
      if (use.kind == SecretUseKind::Transient && !is_generator(&origin) && !is_condition(use.range))
        draft_.refuse("`{}` also reaches {}, which would get a new value before the write-only arguments do",
                      origin.name, use.name);
    }
  }

  bool is_condition(SourceRange range) {
    const tfindex::Item* item = modules_.block_at(range);
    while (item != nullptr && item->is_block()) item = tfindex::item_at(item->items, range.begin);
    return item != nullptr && edit::has_word("assert postcondition precondition validation", item->parent->name.text);
  }

  void pass_through(const SecretUse& use) {
    if (modules_.block_at(use.range) == nullptr) draft_.refuse_file(use.name);
    declare_ephemeral(use.declaration, use.name);
  }

  // Of a variable or an output.
  void declare_ephemeral(SourceRange header, std::string_view name) {
    const tfindex::Item* block = modules_.block_at(header);
    if (block == nullptr || modules_.at(header).is_named_elsewhere(block->name.text, block->label(0)))
      return draft_.refuse_file(name);
    if (!blocks_.ephemeral.insert(block).second) return;
    ephemeral_.push_back({modules_.declaring_module(header), header});
    if (const tfindex::Item* given = block->argument("ephemeral")) {
      if (given->document->text(given->value) != "true") draft_.refuse("{} is declared not to be ephemeral", name);
      return;
    }
    for (const std::string_view previous : {"sensitive", "value", "type", "description", "default", "nullable"})
      if (const tfindex::Item* after = find_item(block, previous)) return draft_.insert(*after, "ephemeral = true");
    const uint32_t brace = block->span.end - 1;
    if (!block->items.empty() || edit::has_comment(block->document->text(block->span)))
      return draft_.refuse("{} has no type", name);
    const auto open = static_cast<uint32_t>(block->document->text().rfind('{', brace) + 1);
    draft_.replace({header.file, open, brace}, "\n  ephemeral = true\n");
  }

  void migrate_origin(const SecretOrigin& origin) {
    const std::string name = fmt::format("`{}`", origin.name);
    if (origin.kind == SecretOriginKind::Variable) {
      if (origin.module.index == 0)
        draft_.caveats.insert("A saved plan no longer holds the variable, so `apply` needs its value again.");
      blocks_.variables.insert(modules_.block_at(origin.range));
      return declare_ephemeral(origin.range, name);
    }
    const ModuleBody& body = program_.body(origin.module);
    const ResourceInfo& info = body.resources[body.inst(origin.inst).payload];
    const std::string_view type = program_.text(info.type);
    const std::string_view label = program_.text(info.name);
    const edit::ModuleSyntax& syntax = modules_.at(origin.range);
    const tfindex::Item* block = modules_.block_at(origin.range);
    if (block == nullptr || info.in_check || syntax.is_named_elsewhere(type, label)) return draft_.refuse_file(name);
    if (origin.ephemeral_type.empty()) return draft_.refuse("no ephemeral resource is known to replace {}", name);
    check_equivalent(origin, info);
    if (syntax.is_named_elsewhere("mock_provider", type.substr(0, type.find('_'))))
      draft_.refuse("a test mocks the provider of {}, and Terraform's mocks have no ephemeral resources", name);
    for (const std::string_view nested : {"lifecycle", "provisioner", "connection"})
      if (find_item(block, nested)) draft_.refuse("{} has a `{}` block", name, nested);
    if (syntax.find(tfindex::Declared::Ephemeral, fmt::format("{}.{}", origin.ephemeral_type, label)))
      draft_.refuse("`ephemeral.{}.{}` is already declared", origin.ephemeral_type, label);

    blocks_.ephemeral.insert(block);
    ephemeral_.push_back({origin.module, origin.range});
    draft_.replace_word(*block, 0, "ephemeral");
    if (origin.ephemeral_type != type) draft_.replace_word(*block, 1, fmt::format("\"{}\"", origin.ephemeral_type));
    for (const tfindex::Reference& reference : syntax.references(resource_address(program_, info))) {
      const std::string& around = reference.argument->top().name.text;
      if (around == "moved" || around == "import" || around == "removed")
        draft_.refuse("{} is named in a block of type `{}`", name, around);
      if (reference.argument->name.text == "replace_triggered_by")
        draft_.refuse("{} is named in `replace_triggered_by`", name);
      if (reference.root == reference.type) {
        draft_.replace(reference.type, "ephemeral." + origin.ephemeral_type);
        continue;
      }
      draft_.replace(reference.root, "ephemeral");
      if (origin.ephemeral_type != type) draft_.replace(reference.type, origin.ephemeral_type);
    }
  }

  // An installed provider's schema has shown that the ephemeral resource exists and takes the block's arguments.
  void check_equivalent(const SecretOrigin& origin, const ResourceInfo& info) {
    const EphemeralEquivalent* row = find_ephemeral_equivalent(origin.ephemeral_type);
    const bool is_installed = origin.known_for.empty();
    if (row == nullptr) {
      if (!is_installed)
        draft_.refuse("the ephemeral `{}` may need other arguments than `{}`", origin.ephemeral_type, origin.name);
      return;
    }
    // The schema of a built-in provider stands in for any release of its major version.
    if (!is_installed || origin.kind == SecretOriginKind::Generated)
      need_release(draft_, info.provider_address, {fmt::format("the ephemeral `{}`", row->type), row->releases});
    if (row->differs.empty()) return;
    for (const SecretUse& use : origin.uses)
      if (use.attribute.empty() || edit::has_word(row->differs, use.attribute))
        draft_.refuse("`{}` would have another value as an ephemeral resource",
                      use.attribute.empty() ? origin.name : fmt::format("{}.{}", origin.name, use.attribute));
  }

  // Declares the local that makes one run write all arguments, and returns a reference to it.
  std::string shared_counter() {
    const auto has_all_arguments = [&](const SecretOrigin* origin) {
      return std::ranges::all_of(arguments_, [&](const auto* argument) { return argument->module == origin->module; });
    };
    const auto found = std::ranges::find_if(group_.origins, has_all_arguments);
    const tfindex::Item* block = found == group_.origins.end() ? nullptr : modules_.block_at((*found)->range);
    if (block == nullptr) {
      draft_.refuse("`{}` is stored in several places, not all in its own module, which cannot share a version",
                    group_.origins.front()->name);
      return {};
    }
    const SecretOrigin& origin = **found;
    const std::string local = fmt::format("{}_wo_version", origin.name.substr(origin.name.rfind('.') + 1));
    if (modules_.at(origin.range).find(tfindex::Declared::Local, local))
      draft_.refuse("`local.{}` is already declared", local);
    draft_.replace(
        edit::end_of_item(block->document->sources, block->range()),
        fmt::format("\n\nlocals {{\n"
                    "  # Increase this to write a new secret to all resources that use it. Do so whenever one of\n"
                    "  # them is created, replaced or fails to update, or they will hold different secrets.\n"
                    "  {} = 1\n}}",
                    local));
    return "local." + local;
  }

  ProgramSyntax& modules_;
  const Program& program_;
  const SecretGroup& group_;
  SecretBlocks blocks_;
  MigrationDraft& draft_;
  std::vector<const ReplaceableArgument*> arguments_;
  std::set<std::pair<FileId, uint32_t>> migrated_;  // where those start
  std::vector<EphemeralBlock> ephemeral_;
};

class MigrationPlanner {
 public:
  MigrationPlanner(const Compilation& compilation, edit::ParsedFiles& files, const MigrationOptions& options)
      : compilation_(compilation),
        options_(options),
        modules_(*compilation.program, files),
        releases_(compilation, files, on_disk_) {
    for (const FileId file : compilation.configuration->files()) on_disk_.insert(file);
  }

  SecretMigration plan(const SecretGroup& group, llvm::function_ref<bool(SourceRange)> is_reported) {
    SecretMigration out;
    for (const passes::StoredSecret* finding : group.findings) out.findings.push_back(finding->range);
    MigrationDraft draft;
    draft.explains = options_.explains;
    if (has_errors_) draft.refuse("the configuration has errors, which may hide uses of the secret");
    if (!std::ranges::all_of(out.findings, is_reported))
      draft.refuse("another finding about the same secret is suppressed");
    if (group.origins.empty())
      draft.refuse("the secret does not come from a sensitive variable, or from a block that can become ephemeral");
    else if (out.findings.size() > kMaxJointFindings)
      draft.refuse("the secret reaches more than {} arguments", kMaxJointFindings);
    else
      migrate(group, draft);
    const std::string remedy = manual_remedy(group, draft.obstacles.empty());
    // Last, so that a rotation is offered only if nothing else is in its way.
    if (draft.obstacles.empty())
      for (const SecretOrigin* origin : group.origins)
        if (is_generator(origin)) check_rotation(group, *origin, draft);
    if (draft.obstacles.empty())
      out.edits = described_edits(draft, fmt::format("keep `{}` out of the state", group.origins.front()->name));
    else
      out.obstacle = fmt::format("{}{}{}", listed_obstacles(draft.obstacles), remedy.empty() ? "" : "; ", remedy);
    return out;
  }

 private:
  void migrate(const SecretGroup& group, MigrationDraft& draft) {
    GroupMigrator(modules_, group, draft).run();
    if (options_.is_library && group.findings.front()->argument)
      draft.refuse("this module is checked without its callers, which could no longer change the secret");
    if (draft.is_abandoned()) return;
    refuse_generated_files(draft);
    releases_.meet_needs(draft);
  }

  // Nothing tells a password from a key that encrypts data, or shows who holds a copy. Only the user knows.
  void check_rotation(const SecretGroup& group, const SecretOrigin& origin, MigrationDraft& draft) {
    const auto is_store = [&](const passes::StoredSecret* finding) {
      return finding->argument && keeps_readable(modules_, *finding->argument, origin);
    };
    const ModuleBody& body = modules_.program().body(origin.module);
    if (origin.module.index != 0)
      draft.refuse("`{}` would get a new value for every caller of its module", origin.name);
    else if (body.resources[body.inst(origin.inst).payload].expand.valid())
      draft.refuse("every instance of `{}` would get a new value", origin.name);
    else if (std::ranges::none_of(group.findings, is_store))
      draft.refuse(
          "`{}` would get a new value, and no secret store is certain to hold it; to rotate it, first write it to a "
          "resource such as `vault_kv_secret_v2` or `aws_ssm_parameter`",
          origin.name);
    else if (!options_.rotate.contains(origin.name))
      draft.refuse(
          "`{0}` would get a new value; if nothing needs the old one, as encrypted data would, add `-rotate={0}`",
          origin.name);
    else
      draft.caveats.insert(fmt::format("The next apply in each workspace rotates `{}`.", origin.name));
  }

  void refuse_generated_files(MigrationDraft& draft) const {
    for (const FixEdit& edit : draft.edits)
      if (!on_disk_.contains(edit.range.file))
        draft.refuse("Terragrunt generates `{}`, which would have to change",
                     compilation_.sources.name(edit.range.file));
  }

  const Compilation& compilation_;
  const bool has_errors_ = compilation_.diags.has_errors();
  const MigrationOptions& options_;
  ProgramSyntax modules_;
  std::set<FileId> on_disk_;
  ReleasePlanner releases_;
};

}  // namespace

std::vector<SecretMigration> plan_secret_migrations(const Compilation& compilation, edit::ParsedFiles& files,
                                                    const MigrationOptions& options,
                                                    llvm::function_ref<bool(SourceRange)> is_reported) {
  if (!compilation.facts || compilation.facts->stored_secrets == nullptr) return {};
  MigrationPlanner planner(compilation, files, options);
  std::vector<SecretMigration> out;
  for (const SecretGroup& group : group_secrets(*compilation.facts->stored_secrets))
    out.push_back(planner.plan(group, is_reported));
  return out;
}

}  // namespace pravo::driver
