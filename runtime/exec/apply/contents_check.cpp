#include "runtime/exec/apply/contents_check.h"

#include <algorithm>
#include <deque>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/preflight.h"
#include "runtime/exec/core/dependency_scope.h"
#include "runtime/exec/preflight/checker.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

namespace {

struct Container {
  preflight::Inspection inspection;
  const preflight::BoundRule* rule;
  std::vector<std::string> dependents;
};

// By a reference, or by a name that is written twice.
bool is_dependent(const Plan& plan, const InstanceChange& user, const InstanceChange& container,
                  const std::string& argument) {
  const Value* own = container.before.find(argument);
  if (const Value* named = user.before.is_compound() ? user.before.find(argument) : nullptr;
      argument != "name" && named != nullptr && own != nullptr && named->equals_raw(*own) &&
      user.provider == container.provider)
    return true;
  const InstanceObject* record = prior_object(plan, user);
  const ResourceAddress& resource = container.address.resource;
  return record != nullptr && record->dependencies && std::ranges::any_of(*record->dependencies, [&](const Str& name) {
           const std::string scoped = scoped_dependency(*user.address.resource.module, name.view());
           return scoped == resource.to_string() || scoped == in_any_instance(resource.static_text());
         });
}

// None if a change may empty the container, as a chart or a script of another provider may.
std::vector<std::string> stripped_dependents(const Plan& plan, const InstanceChange& container,
                                             const preflight::BoundRule& rule,
                                             preflight::ObjectIdentifier& identifier) {
  if (!rule->emptied_by) return {};
  const std::string source = identifier.before(container).source;
  std::vector<std::string> out;
  for (const InstanceChange& other : plan.changes) {
    if (&other == &container || other.action == Action::NoOp || other.action == Action::Forget) continue;
    const std::string& type = other.address.resource.type;
    if (std::ranges::any_of(*rule->emptied_by, [&](const std::string& prefix) { return type.starts_with(prefix); }))
      return {};
    if (!is_destroy(other.action) || !is_dependent(plan, other, container, rule.target->path.front())) continue;
    const preflight::ObjectKeys keys = identifier.before(other);
    if (!keys.is_remote || keys.source.ends_with("/hashicorp/local")) continue;
    if (keys.source != source) return {};
    out.push_back(other.address.to_string());
  }
  return out;
}

// Configures providers as a destroy does, so that it waits for no change.
class ContentsWalk : public Walk {
 public:
  ContentsWalk(const RunContext& context, provider::Registry& providers, Diagnostics& diags, const Plan& plan)
      : Walk(context, providers, diags, plan, WalkKind::Apply),
        checker_({context, plan, providers, scheduler_, dependencies_, metas_, diags, reporter_}, true, true) {}

  void read(std::deque<Container>& containers) {
    if (checker_.runs_provisioners()) containers.clear();
    for (Container& one : containers) {
      providers_.hold({one.inspection.config, true});
      tasks_.spawn(
          [this, &one](TaskId task) -> Step<> {
            one.inspection.provider = PRAVO_AWAIT(provider_for(task, {one.inspection.config, true}));
            return {};
          },
          0);
    }
    scheduler_.run();
    for (Container& one : containers) checker_.check(one.inspection, *one.rule);
    checker_.requests().start();
    scheduler_.run();
    for (const Container& one : containers) providers_.release({one.inspection.config, true});
    scheduler_.run();
    end();
  }

 private:
  preflight::Checker checker_;
};

std::deque<Container> find_containers(const RunContext& context, provider::Registry& providers, const Plan& plan,
                                      preflight::RuleBook& book) {
  std::set<std::pair<std::string, std::string>> checked;
  for (const PreflightResult& result : plan.preflight.checks) checked.emplace(result.address, result.rule);
  preflight::ObjectIdentifier identifier(context.preflight, providers);
  ProviderConfigs& configs = context.order->configs;
  std::deque<Container> out;
  for (const InstanceChange& change : plan.changes) {
    const ConfigIndex block =
        is_destroy(change.action) && change.before.is_compound() ? configs.find(change.provider) : kNoConfig;
    if (block == kNoConfig) continue;
    const preflight::TypeRules& rules = book.of(providers.schema(configs[block].address), change.address.resource.type);
    for (const preflight::BoundRule& rule : rules.destroy_rules) {
      if (!checked.contains({change.address.to_string(), rule->name})) continue;
      if (std::vector<std::string> dependents = stripped_dependents(plan, change, rule, identifier);
          !dependents.empty())
        out.push_back({{&change, kNoNode, preflight::destroyed_subject(rules, change), nullptr,
                        configs.instance(block, change.provider_key)},
                       &rule,
                       std::move(dependents)});
    }
  }
  return out;
}

}  // namespace

bool check_contents(const RunContext& context, provider::Registry& providers, const Plan& plan, Diagnostics& diags) {
  // The clean-up of a test destroys all that it can.
  if (context.preflight == nullptr || context.preflight->mode != PreflightMode::Error || context.test != nullptr ||
      plan.preflight.checks.empty())
    return true;
  preflight::RuleBook book(*context.preflight);
  std::deque<Container> containers = find_containers(context, providers, plan, book);
  if (containers.empty()) return true;
  RunContext quiet = context;
  quiet.observer = nullptr;
  Diagnostics repeated_by_apply;
  ContentsWalk(quiet, providers, repeated_by_apply, plan).read(containers);
  std::set<std::string> refused;
  for (const auto& [inspection, rule, dependents] : containers)
    if (const std::string address = inspection.change->address.to_string();
        std::ranges::count(inspection.findings, diag::StillInUse.kind, &Diagnostic::kind) > 0 &&
        refused.insert(address).second)
      diags
          .emit({}, diag::DestroyWouldFail, address, (*rule)->noun.empty() ? "contents" : (*rule)->noun,
                choices({}, dependents))
          .address(address)
          .note({}, "nothing was changed");
  return refused.empty();
}

}  // namespace pravo::runtime
