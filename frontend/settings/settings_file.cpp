#include "frontend/settings/settings_file.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/hcl/parse.h"
#include "frontend/settings/block_reader.h"
#include "frontend/settings/plan_settings.h"
#include "ir/diagnostics/load.h"

namespace pravo::settings {

namespace {

using load::ArgumentRow;
using load::BodySchema;
using Kind = PreflightRule::Kind;
constexpr auto kRequired = load::Presence::Required;

constexpr std::string_view kNameLabel[] = {"name"};
constexpr load::BlockRow kSettingsBlocks[] = {{"preflight"},
                                              {"check"},
                                              {"plan"},
                                              {"backend", kNameLabel},
                                              {"location", kNameLabel},
                                              {"read_errors", kNameLabel},
                                              {"must_not_exist", kNameLabel},
                                              {"must_exist", kNameLabel},
                                              {"must_hold", kNameLabel}};
// Each has a reader of its own.
constexpr ArgumentRow kSettingsArguments[] = {{"accept_version"}, {"dialect"}, {"workspace_tag"}};
constexpr ArgumentRow kPreflightArguments[] = {{"mode"}, {"timeout"}, {"request_timeout"}, {"skip"}};
constexpr ArgumentRow kLocationArguments[] = {{"argument", kRequired}, {"import_id"}};
constexpr ArgumentRow kReadErrorsArguments[] = {{"present", kRequired}};
constexpr ArgumentRow kMustNotExistArguments[] = {
    {"targets", kRequired}, {"noun"},    {"when"},      {"message"}, {"severity"}, {"verified"}, {"data"},
    {"arguments"},          {"missing"}, {"import_id"}, {"global"},  {"taken"},    {"exists"}};
static_assert(std::size(kMustNotExistArguments) <= load::kMaxArguments);
constexpr ArgumentRow kMustExistArguments[] = {{"targets", kRequired},
                                               {"noun"},
                                               {"when"},
                                               {"message"},
                                               {"severity"},
                                               {"verified"},
                                               {"data", kRequired},
                                               {"arguments", kRequired},
                                               {"missing"},
                                               {"condition"},
                                               {"preexisting"},
                                               {"literal"}};
constexpr ArgumentRow kMustHoldArguments[] = {
    {"targets", kRequired}, {"noun"}, {"when"}, {"message"}, {"severity"}, {"verified"}, {"condition", kRequired}};

constexpr BodySchema kSettingsBody{"the settings file", kSettingsArguments, kSettingsBlocks};
constexpr BodySchema kPreflightBody{"a `preflight` block", kPreflightArguments};
constexpr BodySchema kLocationBody{"a `location` block", kLocationArguments};
constexpr BodySchema kReadErrorsBody{"a `read_errors` block", kReadErrorsArguments};
constexpr BodySchema kMustNotExistBody{"a `must_not_exist` block", kMustNotExistArguments};
constexpr BodySchema kMustExistBody{"a `must_exist` block", kMustExistArguments};
constexpr BodySchema kMustHoldBody{"a `must_hold` block", kMustHoldArguments};

void read_preflight(BlockReader& block, SettingsFile& out) {
  if (const std::optional<std::string> mode = block.text("mode")) {
    out.mode = find_preflight_mode(*mode);
    if (!out.mode) block.refuse(block.range("mode"), R"(`mode` must be "off", "warn" or "error")");
  }
  out.timeout = block.duration("timeout");
  out.request_timeout = block.duration("request_timeout");
  out.skip = block.texts("skip");
}

std::vector<RuleTarget> read_targets(BlockReader& block, const Diagnostics& diags) {
  const size_t errors = diags.error_count();
  std::vector<RuleTarget> targets;
  for (const auto& [text, range] : block.texts("targets")) {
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
  if (targets.empty() && block.has("targets") && diags.error_count() == errors)
    block.refuse(block.range("targets"), "`targets` is empty");
  return targets;
}

void read_severity(BlockReader& block, PreflightRule& rule) {
  const std::string severity = block.text("severity").value_or("error");
  if (severity != "error" && severity != "warning")
    block.refuse(block.range("severity"), R"(`severity` must be "error" or "warning")");
  rule.only_warns = !block.flag("verified", true) || severity == "warning";
}

void read_look_up(BlockReader& block, const std::vector<std::string>& variables, PreflightRule& rule) {
  rule.data = block.text("data").value_or("");
  rule.data_range = block.range("data");
  rule.arguments = block.expression("arguments", variables);
  rule.missing = block.pattern("missing");
  if (block.has("data") && rule.data.empty()) block.refuse(rule.data_range, "`data` must name a data source");
}

std::vector<std::string> with_found(std::vector<std::string> variables) {
  variables.emplace_back("found");
  return variables;
}

void read_must_not_exist(BlockReader& block, const std::vector<std::string>& variables, PreflightRule& rule) {
  read_look_up(block, variables, rule);
  if (block.has("data") != block.has("arguments")) block.refuse(rule.range, "`data` and `arguments` go together");
  rule.import_id = block.expression("import_id", block.has("data") ? with_found(variables) : variables);
  rule.condition = block.expression("exists", with_found(variables));
  rule.global = block.flag("global", false);
  rule.taken = block.pattern("taken");
  for (const RuleTarget& target : rule.targets)
    if (std::ranges::count(rule.targets, target.type, &RuleTarget::type) > 1)
      return block.refuse(target.range, "a type can have only one target; combine its arguments in `import_id`");
}

void read_rule(BlockReader& block, PreflightRule& rule) {
  std::vector<std::string> variables = {"value", "new"};
  if (rule.kind != Kind::MustNotExist) {
    variables.insert(variables.end(), {"old", "action"});
    for (const std::string_view name : {"when", "message", "condition"}) rule.uses_old |= block.mentions(name, "old");
  }
  rule.noun = block.text("noun").value_or("");
  rule.when = block.expression("when", variables);
  rule.message = block.expression("message", variables);
  read_severity(block, rule);
  switch (rule.kind) {
    case Kind::MustNotExist:
      return read_must_not_exist(block, variables, rule);
    case Kind::MustExist:
      read_look_up(block, variables, rule);
      rule.uses_old |= block.mentions("arguments", "old");
      rule.condition = block.expression("condition", with_found(variables));
      rule.preexisting = block.flag("preexisting", false);
      rule.literal = block.flag("literal", false);
      return;
    case Kind::MustHold:
      rule.condition = block.expression("condition", variables);
      return;
  }
}

}  // namespace

const load::BodySchema& settings_file_schema() { return kSettingsBody; }

SettingsFile read_settings_file(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags,
                                llvm::function_ref<bool(std::string_view)> wanted) {
  SettingsFile out;
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return out;
  load::FileContext context{sources, names, diags, tree};
  std::map<std::string, SourceRange> declared;
  for (const load::RawBlock& raw : load::read_body(context, load::file_body(context), kSettingsBody).blocks) {
    const std::string_view type = raw.row->name;
    if (type == "backend" || type == "check") continue;  // see backend_settings.h and check_settings.h
    const std::string name(raw.labels.empty() ? type : names.text(raw.labels[0].id));
    const std::string_view what = raw.labels.empty() ? "block" : type.starts_with("must_") ? "rule" : type;
    const std::string subject = fmt::format("pre-flight {} `{}`", what, name);
    if (const auto [first, fresh] = declared.emplace(subject, raw.header); !fresh) {
      diags.emit(raw.header, diag::DuplicateDeclaration, what, name).note(first->second, "first declared here");
    } else if (type == "preflight") {
      BlockReader block(context, raw, kPreflightBody, "pre-flight settings");
      read_preflight(block, out);
    } else if (type == "plan") {
      read_plan_block(context, raw);
    } else if (type == "location") {
      BlockReader block(context, raw, kLocationBody, subject);
      out.locations[name] = {block.text("argument").value_or(""), block.expression("import_id", {"id", "location"})};
    } else if (type == "read_errors") {
      out.late_errors[name] = BlockReader(context, raw, kReadErrorsBody, subject).pattern("present");
    } else {
      load::check_identifier(context, raw.labels[0], "a rule");
      PreflightRule rule;
      rule.kind = type == "must_not_exist" ? Kind::MustNotExist
                  : type == "must_exist"   ? Kind::MustExist
                                           : Kind::MustHold;
      rule.name = name;
      rule.range = raw.header;
      out.rule_names.push_back(name);
      BlockReader block(context, raw,
                        rule.kind == Kind::MustNotExist ? kMustNotExistBody
                        : rule.kind == Kind::MustExist  ? kMustExistBody
                                                        : kMustHoldBody,
                        subject);
      rule.targets = read_targets(block, diags);
      if (std::ranges::none_of(rule.targets, wanted, &RuleTarget::type)) continue;
      read_rule(block, rule);
      out.rules.push_back(std::move(rule));
    }
  }
  return out;
}

}  // namespace pravo::settings
