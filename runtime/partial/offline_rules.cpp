#include "runtime/partial/offline_rules.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/program/walk.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/partial/configured_objects.h"
#include "runtime/plan/object_parts.h"
#include "runtime/preflight/policy_documents.h"

namespace pravo::preflight {

namespace {

using RuleKind = PreflightRule::Kind;

bool judges_one_instance(const BoundRule& rule) {
  return rule->built_in && !rule->uses_old &&
         (rule->kind == RuleKind::MustHold || rule->kind == RuleKind::MustBePolicy);
}

bool compares_instances(const BoundRule& rule) {
  return rule->built_in && !rule->when &&
         (rule->kind == RuleKind::MustNotConflict || rule->kind == RuleKind::MustBeWithin);
}

bool reads_only_value(const RuleExpression& expression) {
  if (!expression) return true;
  const ModuleBody& body = expression.program->body(ModuleId(0));
  return std::ranges::none_of(body.variables, [&](const VariableInfo& variable) {
    return expression.program->text(variable.name) != "value" &&
           std::ranges::contains(body.operand_pool, variable.inst.index);
  });
}

// `aws_vpc.main.id`; empty if the origin is not the id of an instance.
std::string attribute_address(const runtime::ValuePlace& origin) {
  const OpKind kind = origin.inst().kind;
  if ((kind != OpKind::Resource && kind != OpKind::Data) || origin.selected.size() != 1 ||
      origin.selected.front() != InstanceKey::named(Str("id")))
    return "";
  const Program& program = origin.interpreter->program();
  const ResourceInfo& info = *resource_of(origin.module->body(), origin.id);
  const InstanceAddress address{
      {origin.module->path, info.mode, std::string(program.text(info.type)), std::string(program.text(info.name))},
      origin.interpreter->key_of(*origin.module, info.expand, origin.row)};
  return address.to_string() + ".id";
}

// A text that stands for an unknown value in comparisons. No message shows it.
Value origin_symbol(const runtime::ValuePlace& origin) {
  std::string text = fmt::format("(unknown {} {} {})", origin.module->index, origin.id.index, origin.row);
  for (const InstanceKey& key : origin.selected) text += key.to_string();
  return Value::string(text);
}

// The configuration, with stand-ins for the unknown ids by which rules relate instances.
Value with_symbolic_ids(const runtime::EvaluatedInstance& instance, const TypeRules& rules) {
  std::vector<std::pair<Str, Value>> arguments;
  for (size_t i = 0; i < instance.config.length(); ++i) {
    auto& [name, value] = arguments.emplace_back(instance.config.key(i), instance.config.element(i));
    if (runtime::has_ignored_changes(*instance.info, name.view())) {
      value = Value::unknown();
      continue;
    }
    for (const BoundRule& rule : rules.rules) {
      if (value.is_known() || !compares_instances(rule)) continue;
      if (rule->parent_argument == name.view())
        value = origin_symbol(find_origin(instance.place->attribute(name.view())));
      else if (rule.target->path.front() == name.view() && rule->parent_type.empty())
        if (const std::string id = attribute_address(find_origin(instance.place->attribute(name.view()))); !id.empty())
          value = Value::string(id).with_marks(value.marks());
    }
  }
  runtime::ValuePlace own = *instance.place;
  own.id = instance.info->inst;
  arguments.emplace_back(Str("id"), origin_symbol(own.attribute("id")));
  return Value::object(std::move(arguments)).with_marks(instance.config.marks());
}

// Equal for instances that certainly have one provider configuration and one location.
std::string place_key(const runtime::EvaluatedInstance& instance, const TypeRules& rules) {
  const Value* given = rules.location == nullptr ? nullptr : instance.config.find(rules.location->argument);
  Value location = given == nullptr ? Value() : *given;
  if (location.is_unknown()) location = origin_symbol(find_origin(instance.place->attribute(rules.location->argument)));
  return fmt::format("{} {}", instance.provider, location.kind() == ValueKind::String ? location.as_string() : "");
}

}  // namespace

OfflineRules::OfflineRules(const PreflightSettings& settings, const Program& program, SchemaSource& schemas)
    : settings_(settings), program_(program), schemas_(schemas), book_(settings) {}

const TypeRules* OfflineRules::rules_of(const ResourceInfo& info) {
  if (info.mode != ResourceMode::Managed || settings_.mode == PreflightMode::Off) return nullptr;
  const TypeRules& rules = book_.of(schemas_.find(info.provider_address), program_.text(info.type));
  const bool applies =
      std::ranges::any_of(rules.rules, judges_one_instance) || std::ranges::any_of(rules.rules, compares_instances);
  return applies ? &rules : nullptr;
}

bool OfflineRules::has_subjects() {
  return rivals_.has_owners() || std::ranges::any_of(program_.bodies, [&](const auto& body) {
           return std::ranges::any_of(body->resources,
                                      [&](const ResourceInfo& info) { return rules_of(info) != nullptr; });
         });
}

void OfflineRules::add(const runtime::EvaluatedInstance& instance) {
  rivals_.add(instance);
  const TypeRules* rules = instance.info == nullptr ? nullptr : rules_of(*instance.info);
  if (rules == nullptr || instance.config.kind() != ValueKind::Object) return;
  for (const BoundRule& rule : rules->rules)
    if (judges_one_instance(rule) && !runtime::has_ignored_changes(*instance.info, rule.target->path.front()))
      check_alone(instance, *rules, rule);
  // Comparisons take quadratic time.
  constexpr size_t kMaxComparisons = 5000;
  if (instance.provider == passes::kNoConfig || std::ranges::none_of(rules->rules, compares_instances)) return;
  if (comparisons_.size() < kMaxComparisons)
    keep_for_comparison(instance, *rules);
  else
    is_complete_ = false;
}

void OfflineRules::check_alone(const runtime::EvaluatedInstance& instance, const TypeRules& rules,
                               const BoundRule& rule) {
  if (instance.config.find(rule.target->path.front()) == nullptr) return;
  Subject subject = configured_subject(rules, *rule.rule, instance.config);
  add_policy_documents(subject, *instance.place);
  for (const TargetValue& target : target_values(subject.planned, *rule.target)) {
    const auto gives = [&](const RuleExpression& expression, bool wanted) {
      const Value result = Scope(subject, target.value).boolean(expression);
      return result.kind() == ValueKind::Bool && result.as_bool() == wanted;
    };
    if (rule->kind == RuleKind::MustHold && has_passed(*rule.rule, target.value)) continue;
    if (rule->when && !gives(rule->when, true)) continue;
    const Finding finding{rule, subject, instance.address, target.value, argument_range(instance, *rule.target)};
    if (rule->kind == RuleKind::MustHold) {
      if (gives(rule->condition, false))
        findings_.push_back(finding.condition_failed());
      else
        note_passed(*rule.rule, target.value);
    } else if (std::optional<Diagnostic> malformed = finding.malformed_policy()) {
      // Several resources may share one document.
      const runtime::ValuePlace origin = find_origin(instance.place->attribute(rule.target->path.front()));
      if (const SourceRange written = origin.module->body().range(origin.id);
          written.valid() && origin.inst().kind != OpKind::Const && rule.target->path.size() == 1)
        malformed->range = written;
      findings_.push_back(std::move(*malformed));
    }
  }
}

bool OfflineRules::has_passed(const PreflightRule& rule, const Value& value) const {
  const auto texts = passed_.find(&rule);
  return texts != passed_.end() && value.kind() == ValueKind::String && texts->second.contains(value.as_string());
}

void OfflineRules::note_passed(const PreflightRule& rule, const Value& value) {
  if (value.kind() == ValueKind::String && !any(value.marks()) && reads_only_value(rule.condition))
    passed_[&rule].insert(value.as_string());
}

void OfflineRules::keep_for_comparison(const runtime::EvaluatedInstance& instance, const TypeRules& rules) {
  runtime::InstanceChange& create = creates_.emplace_back();
  create.address = instance.address;
  create.action = runtime::Action::Create;
  create.provider = place_key(instance, rules);
  create.after = with_symbolic_ids(instance, rules);
  for (const BoundRule& rule : rules.rules) {
    if (!compares_instances(rule) || instance.config.find(rule.target->path.front()) == nullptr) continue;
    const Subject subject = configured_subject(rules, *rule.rule, create.after);
    create.after = subject.planned;
    for (const TargetValue& target : target_values(subject.planned, *rule.target))
      if (target.value.is_known())
        comparisons_.push_back(
            {&rule, creates_.size() - 1, subject, target.value, argument_range(instance, *rule.target)});
  }
}

std::vector<Diagnostic> OfflineRules::take_findings() {
  ObjectIndex index(creates_);
  for (const Comparison& one : std::exchange(comparisons_, {})) compare(one, index);
  creates_.clear();
  findings_.append_range(rivals_.take_findings());
  return std::exchange(findings_, {});
}

void OfflineRules::compare(const Comparison& one, ObjectIndex& index) {
  const PreflightRule& rule = *one.rule->rule;
  const runtime::InstanceChange& create = creates_[one.change];
  const Finding finding{*one.rule, one.subject, create.address, one.value, one.range};
  if (rule.kind == RuleKind::MustNotConflict) {
    // Of two objects, the second is reported.
    for (const auto& other :
         index.conflicts(rule, *one.subject.rules, create, one.value).value_or(ObjectIndex::Holders()))
      if (other.change->address < create.address)
        return findings_.push_back(finding.conflict(other.change->address.to_string()));
    return;
  }
  const std::optional<AddressRange> range = AddressRange::parse(key_of(rule, create.after, one.value).value_or(""));
  const std::string parent = index.parent_of(rule, create, create.after);
  if (range && !parent.empty() && !index.members(rule, parent).empty() && !index.may_contain(rule, parent, *range) &&
      has_only_own_ranges(rule))
    findings_.push_back(finding.outside_network());
}

// A block that adds ranges may have unknown instances, or name its parent by another expression.
bool OfflineRules::has_only_own_ranges(const PreflightRule& rule) const {
  const auto adds_ranges = [&](const ResourceInfo& info) {
    const std::string_view type = program_.text(info.type);
    return type != rule.parent_type && std::ranges::count(rule.related, type, &RuleTarget::type) > 0;
  };
  return std::ranges::none_of(program_.bodies,
                              [&](const auto& body) { return std::ranges::any_of(body->resources, adds_ranges); });
}

SourceRange OfflineRules::argument_range(const runtime::EvaluatedInstance& instance, const RuleTarget& target) const {
  return runtime::range_of(program_, *instance.body, instance.place->id,
                           Path{PathStep::attribute(Str(target.path.front()))}, instance.info->range);
}

}  // namespace pravo::preflight
