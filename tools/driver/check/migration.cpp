#include "tools/driver/check/migration.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/edit/layout.h"
#include "passes/analysis/slice.h"
#include "passes/lint/stored_secrets.h"
#include "tools/driver/check/migration_flow.h"
#include "tools/driver/check/migration_table.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

namespace {

using passes::ReplaceableArgument;
using passes::SecretOrigin;
using passes::SecretOriginKind;
using passes::SecretUse;
using passes::SecretUseKind;
using tfindex::find_item;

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
  for (const passes::StoredSecret& finding : secrets.findings)
    by_leader[leader(finding.origins.front())].findings.push_back(&finding);
  std::vector<SecretGroup> groups;
  for (auto& entry : by_leader)
    if (!entry.second.findings.empty()) groups.push_back(std::move(entry.second));
  return groups;
}

// Each step returns false once it has recorded an obstacle.
class SecretMigrator {
 public:
  SecretMigrator(const Compilation& compilation, edit::ParsedFiles& files)
      : compilation_(compilation), program_(*compilation.program), files_(files), modules_(program_, files) {}

  SecretMigration migrate(const SecretGroup& group) {
    out_ = {};
    arguments_.clear();
    ephemeral_.clear();
    for (const passes::StoredSecret* finding : group.findings) {
      out_.findings.push_back(finding->range);
      if (finding->argument) arguments_.push_back(&*finding->argument);
    }
    generated_ = nullptr;
    for (const SecretOrigin* origin : group.origins)
      if (origin->kind == SecretOriginKind::Generated) generated_ = origin;
    std::string version = "1";
    auto origin = [&](const SecretOrigin* source) { return check_uses(*source) && migrate_origin(*source); };
    auto argument = [&](const ReplaceableArgument* stored) { return migrate_argument(*stored, version); };
    if (compilation_.diags.has_errors())
      refuse("the configuration has errors, which may hide uses of the secret");
    else if (!std::all_of(group.origins.begin(), group.origins.end(), origin) || !share_version(version) ||
             !std::all_of(arguments_.begin(), arguments_.end(), argument) || !check_terraform_accepts(group))
      out_.edits.clear();
    const std::string description = describe(group);
    for (FixEdit& edit : out_.edits) edit.description = description;
    return std::move(out_);
  }

 private:
  // With one line for each consequence, as fix_caveats() reads them.
  std::string describe(const SecretGroup& group) const {
    std::string out = fmt::format("keep `{}` out of the state", group.origins.front()->name);
    auto is_input = [](const SecretOrigin* origin) {
      return origin->kind == SecretOriginKind::Variable && origin->module.index == 0;
    };
    if (generated_ != nullptr)
      out += "\nThe next apply rotates a generated password, and the state keeps no copy of the new one.";
    if (std::ranges::any_of(group.origins, is_input))
      out += "\nA saved plan no longer holds the variable, so `apply` needs its value again.";
    out += arguments_.empty() ? "\nAn ephemeral resource is opened again in every plan and apply."
                              : "\nFrom now on the secret is written only when its `_wo_version` changes.";
    return out;
  }

  bool check_terraform_accepts(const SecretGroup& group) {
    std::vector<SourceRange> accepted;
    for (const SecretOrigin* origin : group.origins)
      for (const SecretUse& use : origin->uses) accepted.push_back(use.range);
    out_.obstacle = rejected_ephemeral_use(modules_, ephemeral_, accepted);
    return out_.obstacle.empty();
  }

  template <class... Args>
  bool refuse(fmt::format_string<Args...> format, Args&&... args) {
    out_.obstacle = fmt::format(format, std::forward<Args>(args)...);
    return false;
  }
  bool refuse_file(std::string_view name) {
    return refuse("{} is in an installed module, or is named in a JSON, override, `.tofu` or test file", name);
  }

  void replace(SourceRange range, std::string text) { out_.edits.push_back({range, std::move(text), ""}); }
  // Of the name of an item (0), or of a label with its quotes.
  void replace_word(const tfindex::Item& item, uint32_t position, std::string text) {
    const hcl::SyntaxTree& tree = item.document->tree;
    replace(tree.range(tree.child(item.node, position)), std::move(text));
  }
  void insert(const tfindex::Item& after, std::string_view code) {
    for (FixEdit& edit :
         edit::insert_argument(files_.sources(), after.document->tree, after.parent->node, after.node, code))
      out_.edits.push_back(std::move(edit));
  }

  // The index describes one release, and an older one may lack what the migration writes.
  bool check_release(const std::string& known_for, const std::string& address) {
    const std::optional<Version> release = parse_version(known_for.substr(known_for.rfind(' ') + 1));
    return !release || may_use_release(compilation_, address, *release) ||
           refuse("the remedy is known for {}, but another version is selected; run `pravoc init` first", known_for);
  }

  bool check_uses(const SecretOrigin& origin) {
    size_t written = 0;
    for (const SecretUse& use : origin.uses) {
      if (passes::refuses_ephemeral(use))
        return refuse("`{}` also reaches {}, which does not accept an ephemeral value", origin.name, use.name);
      const bool generated = origin.kind == SecretOriginKind::Generated;
      if (generated && use.kind == SecretUseKind::Transient)
        return refuse("`{}` also reaches {}, which would get a new value in every run", origin.name, use.name);
      if (generated && use.kind == SecretUseKind::WriteOnly && (++written > 1 || !arguments_.empty()))
        return refuse("{} would keep the old value of `{}` while others get a new one", use.name, origin.name);
      if (use.kind == SecretUseKind::Replaceable &&
          std::none_of(arguments_.begin(), arguments_.end(),
                       [&](const auto* known) { return known->range == use.range; }))
        return refuse("`{}` also reaches {}, which may have to stay readable", origin.name, use.name);
      if ((use.kind == SecretUseKind::Variable || use.kind == SecretUseKind::Output) && !pass_through(use))
        return false;
    }
    if (!origin.unsupported.empty())
      return refuse("the ephemeral `{}` has no `{}`", origin.ephemeral_type, origin.unsupported.front());
    return origin.can_be_ephemeral || refuse("`{}` cannot be made ephemeral", origin.name);
  }

  bool pass_through(const SecretUse& use) {
    const tfindex::Item* block = files_.block_at(use.range);
    const tfindex::Item* value = block == nullptr ? nullptr : tfindex::item_at(block->items, use.range.begin);
    if (value == nullptr || value->is_block()) return refuse_file(use.name);
    if (!arguments_.empty() && may_be_null(modules_.at(use.range), *value))
      return refuse("{} may be null, which a write-only argument with a version cannot be", use.name);
    return declare_ephemeral(use.declaration, use.name);
  }

  // Of a variable or an output.
  bool declare_ephemeral(SourceRange header, std::string_view name) {
    if (std::ranges::count(ephemeral_, header, &EphemeralBlock::header) > 0) return true;
    ModuleId module(0);
    while (module.index + 1 < program_.bodies.size() && !declares(program_.body(module), header)) ++module.index;
    ephemeral_.push_back({module, header});
    const tfindex::Item* block = files_.block_at(header);
    if (!block || modules_.at(header).is_named_elsewhere(block->name.text, block->label(0))) return refuse_file(name);
    if (const tfindex::Item* given = block->argument("ephemeral"))
      return given->document->text(given->value) == "true" || refuse("{} is declared not to be ephemeral", name);
    if (modules_.callers(module).size() > 1) return refuse("{} belongs to a module that has several calls", name);
    for (const std::string_view previous : {"sensitive", "value", "type", "description", "default", "nullable"}) {
      if (const tfindex::Item* after = find_item(block, previous)) {
        insert(*after, "ephemeral = true");
        return true;
      }
    }
    return refuse("{} has no type", name);
  }

  static bool declares(const ModuleBody& body, SourceRange header) {
    auto is_it = [&](const auto& info) { return info.range == header; };
    return std::any_of(body.variables.begin(), body.variables.end(), is_it) ||
           std::any_of(body.outputs.begin(), body.outputs.end(), is_it);
  }

  bool migrate_origin(const SecretOrigin& origin) {
    const std::string name = fmt::format("`{}`", origin.name);
    if (origin.kind == SecretOriginKind::Variable) return declare_ephemeral(origin.range, name);
    const ModuleBody& body = program_.body(origin.module);
    const ResourceInfo& info = body.resources[body.inst(origin.inst).payload];
    const std::string_view type = program_.text(info.type);
    const std::string_view label = program_.text(info.name);
    const edit::ModuleSyntax& syntax = modules_.at(origin.range);
    const tfindex::Item* block = files_.block_at(origin.range);
    if (!block || syntax.is_named_elsewhere(type, label)) return refuse_file(name);
    if (!check_release(origin.known_for, info.provider_address)) return false;
    if (origin.kind == SecretOriginKind::DataSource && !origin.known_for.empty() && !takes_same_arguments(type))
      return refuse("the ephemeral `{}` may need other arguments than the data source", type);
    for (const std::string_view nested : {"lifecycle", "provisioner", "connection"})
      if (find_item(block, nested)) return refuse("{} has a `{}` block", name, nested);
    if (syntax.find(tfindex::Declared::Ephemeral, fmt::format("{}.{}", origin.ephemeral_type, label)))
      return refuse("`ephemeral.{}.{}` is already declared", origin.ephemeral_type, label);

    ephemeral_.push_back({origin.module, origin.range});
    replace_word(*block, 0, "ephemeral");
    if (origin.ephemeral_type != type) replace_word(*block, 1, fmt::format("\"{}\"", origin.ephemeral_type));
    for (const tfindex::Reference& reference : syntax.references(resource_address(program_, info))) {
      const std::string& around = reference.argument->top().name.text;
      if (around == "moved" || around == "import" || around == "removed")
        return refuse("{} is named in a block of type `{}`", name, around);
      if (reference.argument->name.text == "replace_triggered_by")
        return refuse("{} is named in `replace_triggered_by`", name);
      if (reference.root == reference.type) {
        replace(reference.type, "ephemeral." + origin.ephemeral_type);
        continue;
      }
      replace(reference.root, "ephemeral");
      if (origin.ephemeral_type != type) replace(reference.type, origin.ephemeral_type);
    }
    return true;
  }

  // A generated value differs in every run, so all who need it must be written in the same one.
  bool share_version(std::string& version) {
    if (generated_ == nullptr || arguments_.size() < 2) return true;
    const SecretOrigin& origin = *generated_;
    for (const ReplaceableArgument* argument : arguments_)
      if (argument->module != origin.module)
        return refuse("`{}` is stored in several places, not all in its own module, which cannot share a version",
                      origin.name);
    const tfindex::Item* block = files_.block_at(origin.range);
    const std::string local = fmt::format("{}_wo_version", block->label(1));
    version = "local." + local;
    if (modules_.at(origin.range).find(tfindex::Declared::Local, local))
      return refuse("`{}` is already declared", version);
    replace(edit::end_of_item(files_.sources(), block->range()),
            fmt::format("\n\nlocals {{\n"
                        "  # Increase this to write a new secret to all resources that use it. Do so whenever one of\n"
                        "  # them is created, replaced or fails to update, or they will hold different secrets.\n"
                        "  {} = 1\n}}",
                        local));
    return true;
  }

  bool migrate_argument(const ReplaceableArgument& argument, const std::string& version) {
    const ModuleBody& body = program_.body(argument.module);
    const ResourceInfo& info = body.resources[argument.resource];
    const std::string address = resource_address(program_, info);
    const std::string name = fmt::format("`{}.{}{}`", address, argument.path, argument.name);
    const edit::ModuleSyntax& syntax = modules_.at(argument.range);
    const tfindex::Item* block = files_.block_at(argument.range);
    if (!passes::is_own_code(body) || !block ||
        syntax.is_named_elsewhere(program_.text(info.type), program_.text(info.name)))
      return refuse_file(name);
    const InPlaceArgument* row = find_in_place_argument(program_.text(info.type), argument.path + argument.name);
    const tfindex::Item* stored = find_item(block, argument.name);
    if (row == nullptr || !stored || stored->is_block() || !argument.same_type || argument.version.empty())
      return refuse("switching {} to `{}` may replace the resource", name, argument.write_only);
    if (!row->same_value_since.empty() && generated_ != nullptr)
      return refuse("a new value of {} replaces the resource", name);
    if (!row->same_value_since.empty() &&
        !may_use_release(compilation_, info.provider_address, *parse_version(row->same_value_since)))
      return refuse("switching {} to `{}` may replace the resource before version {} of its provider", name,
                    argument.write_only, row->same_value_since);
    if (!check_release(argument.known_for, info.provider_address)) return false;
    if (argument.already_written || find_item(block, argument.version))
      return refuse("`{}` already sets `{}` or its version", address, argument.write_only);
    if (argument.read_back) return refuse("an expression reads {}, and would get null", name);
    const tfindex::Item* ignored = find_item(find_item(block, "lifecycle"), "ignore_changes");
    if (info.ignore_all_changes || (ignored && edit::has_word(files_.sources().text(ignored->range()), argument.name)))
      return refuse("changes of {} are ignored, so its real value may be another one and would be overwritten", name);
    if (may_be_null(syntax, *stored))
      return refuse("{} may be null, which a write-only argument with a version cannot be", name);
    if (const std::string input = other_input(modules_, ephemeral_, argument.module, *stored); !input.empty())
      return refuse("{} also depends on {}, whose changes would no longer be applied", name, input);
    if (!check_dependents(syntax, address, *row) || !check_callers(argument.module, address)) return false;
    replace_word(*stored, 0, argument.write_only);
    insert(*stored, fmt::format("{} = {}", argument.version, version));
    return true;
  }

  // A data source that depends on a changing resource is read during apply, and its unknown result may replace its
  // users. A policy document is exempt, since policies are updated in place.
  static bool delays_reading(const tfindex::Item& argument) {
    const tfindex::Item& block = argument.top();
    return (block.is_block("data") && block.label(0) != "aws_iam_policy_document") ||
           (block.is_block("module") && argument.name.text == "depends_on");
  }

  bool refuse_delay(std::string_view address) {
    return refuse("a data source or a module depends on `{}`, so updating it may replace other resources", address);
  }

  bool check_dependents(const edit::ModuleSyntax& syntax, const std::string& address, const InPlaceArgument& row) {
    for (const tfindex::Reference& reference : syntax.references(address)) {
      const bool recomputed = !reference.member.empty() && edit::has_word(row.recomputed, reference.member);
      if (recomputed)
        return refuse("an expression reads `{}.{}`, which changes and may replace other resources", address,
                      reference.member);
      if (reference.argument->name.text == "replace_triggered_by")
        return refuse("`{}` is named in `replace_triggered_by`, so updating it may replace another resource", address);
      if (delays_reading(*reference.argument)) return refuse_delay(address);
    }
    return true;
  }

  bool check_callers(ModuleId module, const std::string& address) {
    for (const ModuleCaller& caller : modules_.callers(module)) {
      const ModuleCallInfo& call = *caller.call;
      const edit::ModuleSyntax& syntax = modules_.at(call.range);
      for (const tfindex::Reference& reference : syntax.references(fmt::format("module.{}", program_.text(call.name))))
        if (reference.argument->name.text == "depends_on" && delays_reading(*reference.argument))
          return refuse_delay(address);
      if (!check_callers(caller.module, address)) return false;
    }
    return true;
  }

  const Compilation& compilation_;
  const Program& program_;
  edit::ParsedFiles& files_;
  ProgramSyntax modules_;
  // Of the group in hand.
  SecretMigration out_;
  const SecretOrigin* generated_ = nullptr;
  std::vector<const ReplaceableArgument*> arguments_;
  std::vector<EphemeralBlock> ephemeral_;
};

}  // namespace

std::vector<SecretMigration> plan_secret_migrations(const Compilation& compilation, edit::ParsedFiles& files) {
  const passes::StoredSecrets secrets = passes::find_stored_secrets(*compilation.program, compilation.schemas);
  SecretMigrator migrator(compilation, files);
  std::vector<SecretMigration> migrations;
  for (const SecretGroup& group : group_secrets(secrets)) migrations.push_back(migrator.migrate(group));
  return migrations;
}

}  // namespace pravo::driver
