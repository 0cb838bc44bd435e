#include "runtime/exec/preflight/checker.h"

#include <algorithm>
#include <array>

#include <llvm/ADT/StringExtras.h>
#include "ir/diagnostics/preflight.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/support/visible.h"

namespace pravo::preflight {

namespace {

using Status = runtime::PreflightStatus;

constexpr const char* kUnknownProvider = "the provider configuration is known only after apply";

// Of the verdicts of one rule on several values, the one with the highest rank is recorded.
ptrdiff_t status_rank(Status status) {
  constexpr std::array kOrder = {Status::Passed, Status::NotChecked, Status::Warned, Status::Waiting, Status::Failed};
  return std::ranges::find(kOrder, status) - kOrder.begin();
}

bool has_value_at(const Value& object, const RuleTarget& target, const Value& value) {
  return std::ranges::any_of(target_values(object, target), [&](const TargetValue& old) {
    return old.value.without_deep_marks().equals_raw(value.without_deep_marks());
  });
}

}  // namespace

Checker::Checker(const WalkParts& walk, bool applying, bool refreshed)
    : walk_(walk),
      applying_(applying),
      refreshed_(refreshed),
      book_(*walk.context.preflight),
      effects_(walk.plan, *walk.context.order, walk.dependencies,
               [this](const runtime::InstanceChange& change) -> const TypeRules& { return rules_of(change); }),
      related_(walk.plan, *walk.context.order),
      requests_(walk.context, walk.scheduler) {}

const TypeRules& Checker::rules_of(const ResourceInfo& info) {
  return book_.of(walk_.registry.schema(info.provider_address), walk_.context.program.text(info.type));
}

const TypeRules& Checker::rules_of(const runtime::InstanceChange& change) {
  static const TypeRules kNone;
  const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(change.provider);
  const ProviderSchema* schema = config ? walk_.registry.schema(config->provider) : nullptr;
  return schema == nullptr ? kNone : book_.of(schema, change.address.resource.type);
}

void Checker::check(Inspection& inspection, const BoundRule& rule) {
  const Subject& subject = inspection.subject;
  if (rule->kind == Kind::MustNotExist) return check_claim(inspection, rule);
  if (rule->uses_old && subject.prior.is_null()) return;
  const bool updates = inspection.change->action == Action::Update;
  for (TargetValue& target : target_values(subject.planned, *rule.target)) {
    // An update does not send what stays as it is.
    if (updates && rule->kind != Kind::MustHold && has_value_at(subject.prior, *rule.target, target.value)) continue;
    if (rule->literal && (!target.value.is_known() || effects_.is_managed_id(target.value))) continue;
    check_value({inspection, rule, std::move(target)});
  }
}

void Checker::list_members(Inspection& inspection, const BoundRule& rule, MemberListing& listing) {
  if (!listing.wants(*inspection.change, *rule.rule)) return;
  for (TargetValue& target : target_values(inspection.subject.planned, *rule.target))
    read_contents({inspection, rule, std::move(target)},
                  [&](const std::vector<std::string>& names) { listing.add(*inspection.change, *rule.rule, names); });
}

void Checker::check_value(const Case& c) {
  Scope scope(c.inspection.subject, c.target.value);
  const bool takes_unknown = c.rule->kind == Kind::MustBePolicy;
  if ((!takes_unknown && !is_usable(c, scope, c.target.value)) || !holds(c, scope, c.rule->when).value_or(false))
    return;
  switch (c.rule->kind) {
    case Kind::MustExist:
      return check_reference(c);
    case Kind::MustHold:
      return judge_condition(c, scope, false);
    case Kind::MustNotConflict:
      return check_conflicts(c);
    case Kind::MustBeWithin:
      return check_within(c);
    case Kind::MustBePolicy:
      return check_policy(c);
    case Kind::MustAllowDestroy:
      return check_protection(c, scope);
    case Kind::MustBeUnused:
      return check_unused(c);
    case Kind::MustBeEmpty:
      return check_empty(c);
    case Kind::Owns:
      return check_members(c);
    case Kind::MustNotExist:
    case Kind::MustBeManaged:
    case Kind::Manages:
      break;
  }
}

// A policy that is partly unknown has not passed. The apply need not check it, since AWS does that at once.
void Checker::check_policy(const Case& c) const {
  if (std::optional<Diagnostic> malformed = finding(c).malformed_policy()) return report(c, std::move(*malformed));
  if (c.target.value.is_known()) record(c, Status::Passed);
}

// An update still holds its old value when it asks for the new one.
bool Checker::is_freed_first(const Case& c, const runtime::InstanceChange& releaser) {
  if (&releaser == c.inspection.change) return releaser.action == Action::DeleteThenCreate;
  return effects_.frees_first(releaser, *c.inspection.change, c.inspection.node);
}

bool Checker::is_usable(const Case& c, const Scope& scope, const Value& result) {
  if (scope.failed())
    report_invalid(c, scope.failed_at(), scope.failure());
  else if (!result.is_wholly_known())
    wait_for_apply(c, kUnknownValue);
  return !scope.failed() && result.is_wholly_known();
}

std::optional<bool> Checker::holds(const Case& c, Scope& scope, const RuleExpression& expression) {
  if (!expression) return true;
  const Value result = scope.boolean(expression);
  return is_usable(c, scope, result) ? std::optional(result.as_bool()) : std::nullopt;
}

void Checker::judge_condition(const Case& c, Scope& scope, bool may_change) {
  const std::optional<bool> result = holds(c, scope, c.rule->condition);
  if (!result) return;
  if (*result) return record(c, Status::Passed);
  report(c, finding(c).condition_failed(), may_change);
}

// --- requests

void Checker::read(const Case& c, const OnRead& done) {
  Scope scope(c.inspection.subject, c.target.value);
  if (c.rule->data.empty()) return read_import(c, scope, done);
  const Value arguments = scope.arguments(c.rule);
  if (!is_usable(c, scope, arguments)) return;
  ask_for_object(c, look_up_request(c.rule, arguments), [this, c, done](Scope* found) {
    if (found == nullptr) return done(nullptr);
    read_import(c, *found, done);
  });
}

void Checker::read_import(const Case& c, Scope& scope, const OnRead& done) {
  if (c.rule.imported == nullptr) return done(&scope);
  const TypeRules& rules = *c.inspection.subject.rules;
  Value id = scope.string(c.rule->import_id);
  if (rules.location != nullptr && is_configurable(c.rule.imported->block, rules.location->argument))
    id = scope.located(id);
  if (!is_usable(c, scope, id) || id.is_null()) return;
  const auto with_id = [&](std::span<const PathStep> path, const Value& part) {
    return path.size() == 1 && path[0].name.view() == "id" ? id : part;
  };
  ask_for_object(c,
                 {.type = c.rule->import_type.empty() ? c.rule.target->type : c.rule->import_type,
                  .schema = c.rule.imported,
                  .id = id.without_deep_marks(),
                  .late_errors = rules.late_errors,
                  .object = c.rule->reads_planned
                                ? c.inspection.change->after.unknown_as_null().transform(with_id).without_deep_marks()
                                : Value()},
                 done);
}

void Checker::read_contents(const Case& c, const std::function<void(const std::vector<std::string>&)>& done) {
  read(c, [this, c, done](Scope* found) {
    if (found == nullptr) return done({});
    const std::vector<std::string> contents = found->strings(c.rule->contents);
    if (found->failed()) return report_invalid(c, found->failed_at(), found->failure());
    done(contents);
  });
}

void Checker::ask_for_object(const Case& c, Request request, const OnRead& done) {
  ask(c, std::move(request), [this, c, done](const Answer& answer) {
    if (answer.is_absent(c.rule->missing)) return done(nullptr);
    if (answer.kind != Answer::Kind::Found) return record_unanswered(c, answer);
    Scope scope(c.inspection.subject, c.target.value);
    // The error of an expression quotes only unmarked values.
    scope.set_found(answer.found.with_marks(MarkSet::Sensitive));
    done(&scope);
  });
}

void Checker::ask(const Case& c, Request request, RequestQueue::Done done) {
  Inspection& inspection = c.inspection;
  if (inspection.provider == nullptr) return wait_for_apply(c, kUnknownProvider);
  const passes::Order& order = *walk_.context.order;
  request.provider_meta =
      walk_.metas.find(inspection.change->address.resource, order.configs[inspection.config].address);
  ++inspection.open_requests;
  requests_.add(*inspection.provider, inspection.config, std::move(request),
                [&inspection, done = std::move(done)](const Answer& answer) {
                  done(answer);
                  if (--inspection.open_requests == 0 && inspection.on_answered) inspection.on_answered();
                });
}

// --- verdicts

SourceRange Checker::place_of(passes::NodeIndex node, const Path& path) const {
  if (node == passes::kNoNode) return {};
  const passes::Order& order = *walk_.context.order;
  const ModuleBody& body = order.modules.body(order.graph[node].module);
  const ResourceInfo& info = order.graph.info(node);
  return runtime::range_of(walk_.context.program, body, body.operand(info.inst, 0), path, info.range);
}

Finding Checker::finding(const Case& c) const {
  return {c.rule, c.inspection.subject, c.inspection.change->address, c.target.value,
          place_of(c.inspection.node, c.target.path)};
}

void Checker::record(const Case& c, Status status, std::string message) {
  std::vector<runtime::PreflightResult>& results = c.inspection.results;
  const auto found = std::ranges::find(results, c.rule->name, &runtime::PreflightResult::rule);
  runtime::PreflightResult result{c.inspection.change->address.to_string(), c.rule->name, status, std::move(message),
                                  c.rule->is_guess};
  if (found == results.end())
    results.push_back(std::move(result));
  else if (status_rank(status) > status_rank(found->status))
    *found = std::move(result);
}

void Checker::record_unanswered(const Case& c, const Answer& answer) {
  record(c, Status::NotChecked, std::string(answer.reason()));
  // Any other error may come from what the provider has read, and quote a stranger's secret.
  if (answer.kind != Answer::Kind::Error) note_error(c, answer);
}

void Checker::note_error(const Case& c, const Answer& answer) {
  if (answer.error.empty() || provider_errors_.contains(answer.reason())) return;
  std::string text = answer.error;
  walk_.reporter.redact(text, c.inspection.subject.planned);
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(text, words);
  provider_errors_.emplace(answer.reason(), printable(llvm::join(words, " ")));
}

void Checker::wait_for_apply(const Case& c, std::string why) const {
  // Comparisons with the plan's other objects are stale once the apply has begun, and a destroy is not checked then.
  if (c.rule->kind != Kind::MustNotExist && (c.rule->checks_destroy() || c.rule->contents || !c.rule->related.empty()))
    return;
  record(c, applying_ ? Status::NotChecked : Status::Waiting, std::move(why));
}

void Checker::report(const Case& c, Diagnostic d, bool may_change) const {
  if (d.kind != diag::DuplicateIdentity.kind && d.kind != diag::InvalidPreflightRule.kind && awaits_earlier_root(c))
    return record(c, Status::Waiting, "an earlier root changes it");
  // A rule says what a create does with a name that is taken; a rename may do something else.
  if (c.rule->kind == Kind::MustNotExist && (c.inspection.change->action == Action::Update || c.inspection.overwrites))
    d.severity = Severity::Warning;
  const bool is_guarded = applying_ && takes_over(d) &&
                          walk_.plan.review.guarded_creates.contains(c.inspection.change->address.to_string());
  const bool is_test = walk_.context.test != nullptr;
  if (is_guarded) d.severity = Severity::Error;
  if (is_guarded && !is_test) d.notes.push_back({{}, overwrite_note(c.inspection.change->address.to_string())});
  const bool is_fatal = d.severity == Severity::Error && (is_guarded || !c.rule->only_warns) &&
                        ((is_guarded && is_test) || walk_.context.preflight->mode == PreflightMode::Error);
  const bool later = is_fatal && may_change && !applying_;
  if (!is_fatal || later) d.severity = Severity::Warning;
  if (later) d.notes.push_back({{}, "a dependency of this resource changes first, so the apply checks this again"});
  record(c, later ? Status::Waiting : is_fatal ? Status::Failed : Status::Warned, d.message);
  // judge_preflight_warnings() finds the diagnostics of a result by this.
  d.subject = c.rule->name;
  c.inspection.findings.push_back(std::move(d));
}

void Checker::warn(const Case& c, Diagnostic d) const {
  d.severity = Severity::Warning;
  report(c, std::move(d));
}

void Checker::report_invalid(const Case& c, SourceRange range, const std::string& why) {
  if (c.rule->built_in) return;
  Diagnostic d = invalid_rule(*c.rule.rule, range, why);
  d.address = c.inspection.change->address.to_string();
  d.notes.push_back({place_of(c.inspection.node, c.target.path), "while checking this resource"});
  report(c, std::move(d));
  if (!invalid_.insert(c.rule.rule).second) c.inspection.findings.pop_back();
}

}  // namespace pravo::preflight
