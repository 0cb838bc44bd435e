#include "frontend/settings/rule_reader.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/check.h"
#include "ir/program/program.h"

namespace pravo::settings {

namespace {

using load::ArgumentRow;
using load::BlockRow;
using load::BodySchema;
using Kind = PreflightRule::Kind;
using Variables = std::vector<std::string>;

constexpr ArgumentRow required(std::string_view name) { return {name, load::Presence::Required}; }

// The arguments of all rules, followed by those of one kind.
template <class... Rows>
constexpr auto rule_arguments(Rows... own) {
  const auto rows = std::to_array<ArgumentRow>(
      {required("targets"), {"noun"}, {"when"}, {"message"}, {"severity"}, {"verified"}, ArgumentRow{own}...});
  static_assert(std::tuple_size_v<decltype(rows)> <= load::kMaxArguments);
  return rows;
}

constexpr auto kNameRule =
    rule_arguments("data", "arguments", "missing", "import_id", "global", "taken", "exists", "key");
constexpr auto kReferenceRule =
    rule_arguments("data", "arguments", "missing", "condition", "preexisting", "literal", "exists");
constexpr auto kConditionRule = rule_arguments(required("condition"));
constexpr auto kConflictRule = rule_arguments("data", "arguments", "missing", "contents", "key");
constexpr auto kContentsRule = rule_arguments("data", "arguments", "missing", required("contents"), "emptied_by");
constexpr ArgumentRow kManagesRule[] = {required("targets"), required("contents")};
constexpr ArgumentRow kMemberRule[] = {required("targets"), required("contents"), {"data"}, {"arguments"},
                                       {"missing"},         {"attribute"},        {"scope"}};
constexpr ArgumentRow kOwnerRule[] = {
    required("targets"),  required("contents"), required("scope"), {"import_id"}, {"when"},
    {"keeps_on_destroy"}, {"read_id"}};
constexpr auto kPolicyRule = rule_arguments(required("use"));
constexpr auto kUnusedRule = rule_arguments(required("used_by"), "key", "cascades");

constexpr BlockRow kNameBlocks[] = {{"nesting"}};
constexpr BlockRow kReferenceBlocks[] = {{"managed"}, {"import"}};
constexpr BlockRow kConflictBlocks[] = {{"parent"}, {"import"}};
constexpr BlockRow kWithinBlocks[] = {{"parent"}, {"managed"}};
constexpr BlockRow kEmptyBlocks[] = {{"managed"}};
constexpr BlockRow kMemberBlocks[] = {{"import"}};

struct RuleKindRow {
  std::string_view block;
  Kind kind;
  BodySchema body;
};

constexpr RuleKindRow kRuleKinds[] = {
    {"must_not_exist", Kind::MustNotExist, {"a `must_not_exist` block", kNameRule, kNameBlocks}},
    {"must_exist", Kind::MustExist, {"a `must_exist` block", kReferenceRule, kReferenceBlocks}},
    {"must_hold", Kind::MustHold, {"a `must_hold` block", kConditionRule}},
    {"must_not_conflict", Kind::MustNotConflict, {"a `must_not_conflict` block", kConflictRule, kConflictBlocks}},
    {"must_be_within", Kind::MustBeWithin, {"a `must_be_within` block", kContentsRule, kWithinBlocks}},
    {"must_be_policy", Kind::MustBePolicy, {"a `must_be_policy` block", kPolicyRule}},
    {"must_allow_destroy", Kind::MustAllowDestroy, {"a `must_allow_destroy` block", kConditionRule}},
    {"must_be_unused", Kind::MustBeUnused, {"a `must_be_unused` block", kUnusedRule}},
    {"must_be_empty", Kind::MustBeEmpty, {"a `must_be_empty` block", kContentsRule, kEmptyBlocks}},
    {"must_be_managed", Kind::MustBeManaged, {"a `must_be_managed` block", kMemberRule, kMemberBlocks}},
    {"manages", Kind::Manages, {"a `manages` block", kManagesRule}},
    {"owns", Kind::Owns, {"an `owns` block", kOwnerRule}}};

constexpr ArgumentRow kNestingArguments[] = {required("contents"), {"key"}, {"arguments"}, {"shared_with"}};
constexpr ArgumentRow kManagedArguments[] = {required("by"), {"key"}, {"prefix"}};
constexpr ArgumentRow kRuleImportArguments[] = {required("type"), required("id")};
constexpr ArgumentRow kParentArguments[] = {required("argument"), required("type")};
constexpr BodySchema kNestingBody{"a `nesting` block", kNestingArguments};
constexpr BodySchema kManagedBody{"a `managed` block", kManagedArguments};
constexpr BodySchema kRuleImportBody{"an `import` block", kRuleImportArguments};
constexpr BodySchema kParentBody{"a `parent` block", kParentArguments};

std::vector<RuleTarget> read_targets(BlockReader& block, std::string_view name) {
  const size_t errors = block.error_count();
  std::vector<RuleTarget> targets;
  for (const auto& [text, range] : block.texts(name)) {
    llvm::SmallVector<llvm::StringRef, 3> parts;
    llvm::StringRef(text).split(parts, '.');
    auto is_name = [](llvm::StringRef part) {
      return !part.empty() && part.find_first_of("[]* ") == std::string::npos;
    };
    if (parts.size() >= 2 && std::ranges::all_of(parts, is_name))
      targets.push_back({parts[0].str(), {parts.begin() + 1, parts.end()}, range});
    else
      block.refuse(range, "a target has the form TYPE.ARGUMENT or TYPE.BLOCK.ARGUMENT");
  }
  if (targets.empty() && block.has(name) && block.error_count() == errors)
    block.refuse(block.range(name), fmt::format("`{}` is empty", name));
  return targets;
}

void read_severity(BlockReader& block, PreflightRule& rule) {
  const std::string severity = block.text("severity").value_or("error");
  if (severity != "error" && severity != "warning")
    block.refuse(block.range("severity"), R"(`severity` must be "error" or "warning")");
  rule.only_warns = !block.flag("verified", true) || severity == "warning";
}

void read_look_up(BlockReader& block, const Variables& variables, PreflightRule& rule) {
  rule.data = block.text("data").value_or("");
  rule.data_range = block.range("data");
  rule.arguments = block.expression("arguments", variables);
  rule.missing = block.pattern("missing");
  if (block.has("data") && rule.data.empty()) block.refuse(rule.data_range, "`data` must name a data source");
  if (block.has("data") != block.has("arguments")) block.refuse(rule.range, "`data` and `arguments` go together");
  if (rule.kind != Kind::MustNotExist) rule.uses_old |= block.mentions("arguments", "old");
}

Variables with_found(Variables variables) {
  variables.emplace_back("found");
  return variables;
}

RuleExpression read_key(BlockReader& block) { return block.expression("key", {"value", "self"}); }

void read_nested_blocks(BlockReader& block, const Variables& variables, PreflightRule& rule) {
  if (std::optional<BlockReader> managed = block.block("managed", kManagedBody)) {
    rule.related = read_targets(*managed, "by");
    rule.key = read_key(*managed);
    rule.nests = managed->flag("prefix", false);
  }
  if (std::optional<BlockReader> imported = block.block("import", kRuleImportBody)) {
    rule.import_type = imported->text("type").value_or("");
    rule.import_id = imported->expression("id", block.has("data") ? with_found(variables) : variables);
    rule.uses_old |= imported->mentions("id", "old");
  }
  if (std::optional<BlockReader> parent = block.block("parent", kParentBody)) {
    rule.parent_argument = parent->text("argument").value_or("");
    rule.parent_type = parent->text("type").value_or("");
  }
  if (std::optional<BlockReader> nesting = block.block("nesting", kNestingBody)) {
    rule.nests = true;
    rule.related = read_targets(*nesting, "shared_with");
    rule.related.insert(rule.related.end(), rule.targets.begin(), rule.targets.end());
    rule.key = read_key(*nesting);
    rule.listing = nesting->expression("arguments", variables);
    rule.contents = nesting->expression("contents", with_found(variables));
    if (!block.has("data")) block.refuse(rule.range, "`nesting` requires `data`");
  }
}

// Each NAME of a `provider.NAME`.
std::vector<std::string> settings_read_by(const Program& program) {
  std::set<std::string> out;
  const ModuleBody& body = program.body(ModuleId(0));
  for (uint32_t i = 0; i < body.insts.size(); ++i) {
    if (body.inst(InstId(i)).kind != OpKind::Attr) continue;
    const Inst& object = body.inst(body.operand(InstId(i), 0));
    if (object.kind == OpKind::Variable && program.text(NameId(object.payload)) == "provider")
      out.emplace(program.text(NameId(body.inst(InstId(i)).payload)));
  }
  return {out.begin(), out.end()};
}

void read_must_not_exist(BlockReader& block, const Variables& variables, PreflightRule& rule) {
  read_look_up(block, variables, rule);
  Variables of_id = variables;
  of_id.emplace_back(block.has("data") ? "found" : "provider");
  rule.import_id = block.expression("import_id", of_id);
  if (rule.import_id) rule.settings = settings_read_by(*rule.import_id.program);
  rule.condition = block.expression("exists", with_found(variables));
  rule.global = block.flag("global", false);
  rule.taken = block.pattern("taken");
  if (block.has("key") && rule.nests) block.refuse(rule.range, "with `nesting`, `key` belongs in that block");
  if (!rule.nests) rule.key = read_key(block);
  for (const RuleTarget& target : rule.targets)
    if (std::ranges::count(rule.targets, target.type, &RuleTarget::type) > 1)
      return block.refuse(target.range, "a type can have only one target; combine its arguments in `import_id`");
}

void read_must_exist(BlockReader& block, const Variables& variables, PreflightRule& rule) {
  read_look_up(block, variables, rule);
  if (!block.has("data") && rule.import_type.empty()) block.refuse(rule.range, "`data` or `import` is required");
  rule.condition = block.expression("condition", with_found(variables));
  rule.exists = block.expression("exists", with_found(variables));
  rule.uses_old |= block.mentions("condition", "old") || block.mentions("exists", "old");
  rule.preexisting = block.flag("preexisting", false);
  rule.literal = block.flag("literal", false);
}

void read_contents(BlockReader& block, const Variables& variables, PreflightRule& rule) {
  read_look_up(block, variables, rule);
  const bool reads = block.has("data") || rule.import_id;
  rule.contents = block.expression("contents", reads ? with_found(variables) : variables);
  rule.uses_old |= block.mentions("contents", "old");
  if (block.has("emptied_by")) {
    std::vector<std::string>& prefixes = rule.emptied_by.emplace();
    for (auto& [prefix, range] : block.texts("emptied_by")) prefixes.push_back(std::move(prefix));
  }
  if (reads && !rule.contents) block.refuse(rule.range, "`contents` must say what the read has found");
}

void read_policy_use(BlockReader& block, PreflightRule& rule) {
  const std::string use = block.text("use").value_or("resource");
  if (use == "identity")
    rule.policy_use = PolicyUse::Identity;
  else if (use == "trust")
    rule.policy_use = PolicyUse::Trust;
  else if (use != "resource")
    block.refuse(block.range("use"), R"(`use` must be "identity", "trust" or "resource")");
}

void read_arguments_of_kind(BlockReader& block, const Variables& variables, PreflightRule& rule) {
  switch (rule.kind) {
    case Kind::MustNotExist:
      return read_must_not_exist(block, variables, rule);
    case Kind::MustExist:
      return read_must_exist(block, variables, rule);
    case Kind::MustHold:
    case Kind::MustAllowDestroy:
      rule.condition = block.expression("condition", variables);
      rule.uses_old |= block.mentions("condition", "old");
      return;
    case Kind::MustNotConflict:
      rule.related = rule.targets;
      rule.key = read_key(block);
      return read_contents(block, variables, rule);
    case Kind::MustBeWithin:
      if (rule.parent_type.empty()) block.refuse(rule.range, "a `parent` block is required");
      return read_contents(block, variables, rule);
    case Kind::MustBePolicy:
      return read_policy_use(block, rule);
    case Kind::MustBeEmpty:
      return read_contents(block, variables, rule);
    case Kind::MustBeUnused:
      rule.related = read_targets(block, "used_by");
      rule.condition = block.expression("cascades", variables);
      rule.key = read_key(block);
      return;
    case Kind::MustBeManaged:
      read_contents(block, variables, rule);
      rule.attribute = block.text("attribute").value_or("");
      rule.scope = block.expression("scope", variables);
      if (rule.lists_members() == rule.attribute.empty())
        block.refuse(rule.range, "`attribute` goes together with `data` or `import`");
      return;
    case Kind::Owns:
      rule.scope = block.expression("scope", variables);
      rule.reads_planned = block.has("read_id");
      rule.import_id = block.expression(rule.reads_planned ? "read_id" : "import_id", variables);
      if (rule.reads_planned && block.has("import_id"))
        block.refuse(rule.range, "set `import_id` or `read_id`, not both");
      rule.keeps_on_destroy = block.flag("keeps_on_destroy", false);
      [[fallthrough]];
    case Kind::Manages:
      rule.contents = block.expression("contents", variables);
      return;
  }
}

Variables variables_of(const PreflightRule& rule) {
  if (rule.checks_destroy()) return {"value", "old"};
  if (rule.is_about_members()) return {"value", "self"};
  if (rule.kind == Kind::MustNotExist) return {"value", "new"};
  return {"value", "new", "old", "action"};
}

}  // namespace

std::optional<PreflightRule> read_rule(load::FileContext& context, const load::RawBlock& raw,
                                       llvm::function_ref<bool(std::string_view)> wanted) {
  const RuleKindRow* row = std::ranges::find(kRuleKinds, raw.row->name, &RuleKindRow::block);
  PRAVOC_CHECK(row != std::end(kRuleKinds));
  load::check_identifier(context, raw.labels[0], "a rule");
  PreflightRule rule;
  rule.kind = row->kind;
  rule.name = context.names.text(raw.labels[0].id);
  rule.range = raw.header;
  BlockReader block(context, raw, row->body, fmt::format("pre-flight rule `{}`", rule.name));
  rule.targets = read_targets(block, "targets");
  if (std::ranges::none_of(rule.targets, wanted, &RuleTarget::type)) return std::nullopt;
  const Variables variables = variables_of(rule);
  rule.uses_old = block.mentions("when", "old") || block.mentions("message", "old");
  rule.noun = block.text("noun").value_or("");
  rule.when = block.expression("when", variables);
  rule.message = block.expression("message", variables);
  read_severity(block, rule);
  read_nested_blocks(block, variables, rule);
  read_arguments_of_kind(block, variables, rule);
  return rule;
}

}  // namespace pravo::settings
