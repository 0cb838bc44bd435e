// The age of the ephemeral resources behind a provider: reporting it, and `-ephemeral-max-age`
// (docs/decisions/reopening.md).
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/base/duration.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/ephemeral/ephemerals.h"

namespace pravo::runtime {

namespace {

// With a maximum age below the start time of a provider, no value would ever be young enough.
constexpr uint8_t kMaxUnusedReopenings = 2;
constexpr size_t kMaxAgeNotes = 8;

}  // namespace

// --- who uses which opening

OpeningList Ephemerals::sources_of(Interpreter& interpreter, ValueRef value, bool recorded) {
  OpeningList out;
  if (value.module == nullptr || !are_in(*value.module, value.inst)) return out;
  ValueTracer(interpreter).trace(value, {}, [&](const ValueTracer::Step& step) {
    const Inst& inst = step.value.instruction();
    if (inst.kind != OpKind::Ephemeral) return;
    const std::optional<Id> id = lifetimes_.find(*step.value.module, inst.payload, step.value.row, recorded);
    if (id && lifetimes_[*id].phase == Phase::Open) out.push_back(instances_[*id].opening);
  });
  return out;
}

Step<> Ephemerals::start_provider(TaskId task, ProviderUse use, OpeningList sources) {
  PRAVO_AWAIT(await_fresh(task, sources));
  if (!sources.empty() || (limits_age() && order_.configs[use.config].address != kBuiltinProvider))
    openings_.provider_started(use, std::move(sources));
  return {};
}

void Ephemerals::provider_ended(ProviderUse use) {
  // It may have been started again while its process was ending.
  if (!with_.providers.is_held(use)) openings_.provider_ended(use);
  end_replaced();
  lifetimes_.provider_ended(use);
}

void Ephemerals::begin_provider_use(TaskId task, ProviderUse use) {
  const std::shared_ptr<ProviderStart> start = openings_.current(use);
  if (start == nullptr) return;
  openings_.begin_use(task, start);
  note_used(start->sources);
}

void Ephemerals::end_provider_uses(TaskId task) {
  openings_.end_uses(task);
  end_replaced();
}

void Ephemerals::note_used(const OpeningList& sources) {
  for (const std::shared_ptr<Opening>& source : sources) instances_[source->instance].unused_reopenings = 0;
}

std::vector<DiagnosticNote> Ephemerals::age_notes(ProviderUse use, std::optional<TaskId> task) {
  std::vector<DiagnosticNote> notes;
  const std::shared_ptr<ProviderStart> start = openings_.used_by(task, use);
  if (start == nullptr) return notes;
  const bool has_limit = with_.context.ephemeral_max_age.has_value();
  bool would_reopen = false;
  std::set<Id> seen;
  OpeningList todo = start->sources;
  for (size_t i = 0; i < todo.size() && notes.size() < kMaxAgeNotes; ++i) {
    const Opening& opening = *todo[i];
    if (!seen.insert(opening.instance).second) continue;
    todo.insert(todo.end(), opening.sources.begin(), opening.sources.end());
    const Instance& e = instances_[opening.instance];
    std::string text = fmt::format("the provider depends on `{}`, which was opened {} ago", address(e).to_string(),
                                   format_seconds(std::chrono::steady_clock::now() - opening.since));
    const NodeIndex user = pinning_user(e.use.node);
    would_reopen |= user == kNoNode;
    if (applying_ && has_limit && user != kNoNode && user != e.use.node)
      text += fmt::format(
          "; it is not opened again, because `{}` uses its block too, or has it in `depends_on`: give the provider a "
          "block of its own",
          order_.graph.address(user));
    notes.push_back({{}, std::move(text)});
  }
  if (applying_ && !has_limit && would_reopen)
    notes.push_back(
        {{}, "if a credential has expired, apply with `-ephemeral-max-age=DURATION`, well below its lifetime"});
  return notes;
}

// --- opening again

// Two recipients of one password must get the same value, and so must two clients of one tunnel, which never expires.
NodeIndex Ephemerals::pinning_user(NodeIndex ephemeral) {
  if (pinning_users_.empty()) {
    const DependencyGraph& graph = order_.graph;
    pinning_users_.assign(graph.size(), kNoNode);
    std::vector<NodeIndex> todo;
    for (NodeIndex n = 0; n < graph.size(); ++n)
      if (graph[n].is_resource() && (!graph.is_ephemeral(n) || graph.info(n).provider_address == kBuiltinProvider))
        todo.push_back(pinning_users_[n] = n);
    for (size_t i = 0; i < todo.size(); ++i)
      for (const NodeIndex used : order_.uses.of_resource(todo[i])) {
        if (pinning_users_[used] != kNoNode) continue;
        pinning_users_[used] = todo[i];
        todo.push_back(used);
      }
  }
  return pinning_users_[ephemeral];
}

bool Ephemerals::is_too_old(std::chrono::steady_clock::time_point since) const {
  return limits_age() && std::chrono::steady_clock::now() - since > *with_.context.ephemeral_max_age;
}

// A credential may end with the one that it was obtained with, as a Vault lease does with its provider's token.
bool Ephemerals::is_stale(const Opening& opening) {
  const ProviderStart* issuer = opening.issuer.get();
  return pinning_user(instances_[opening.instance].use.node) == kNoNode &&
         (opening.is_replaced || is_too_old(issuer != nullptr ? issuer->since : opening.since) ||
          std::ranges::any_of(opening.sources, [this](const auto& source) { return is_stale(*source); }));
}

Step<> Ephemerals::await_fresh(TaskId task, const OpeningList& sources) {
  if (!limits_age() || with_.context.stopping()) return {};
  std::vector<EventId> events;
  for (const std::shared_ptr<Opening>& source : sources) {
    Instance& e = instances_[source->instance];
    if (row(e).state == Row::State::Failed) return Halt::Failed;
    if (e.reopened == kNoEvent && lifetimes_[e.id].phase == Phase::Open && e.unused_reopenings < kMaxUnusedReopenings &&
        is_stale(*e.opening)) {
      ++e.unused_reopenings;
      e.reopened = with_.scheduler.new_event();
      // Released when the old opening is closed, which needs the same provider and inputs.
      lifetimes_.hold(e.use);
      with_.scheduler.share_turn(e.task, task);
      with_.scheduler.run_again(e.task);
    }
    if (e.reopened != kNoEvent) events.push_back(e.reopened);
  }
  if (!events.empty()) with_.scheduler.wait(task, events);
  return wait_unless(events.empty());
}

Step<> Ephemerals::replace_stale_provider(TaskId task, ProviderUse use) {
  const ProviderStart* start = openings_.current(use).get();
  if (start == nullptr) return {};
  PRAVO_AWAIT(await_fresh(task, start->sources));
  // Its own login expires too. Each instance serves one request, or a short age would let none.
  const bool has_expired = start->was_used && is_too_old(start->since) && !with_.context.stopping();
  if (!has_expired && std::ranges::none_of(start->sources, &Opening::is_replaced)) return {};
  // Until the old instance has ended, it may need a tunnel too.
  lifetimes_.provider_held(start->block);
  openings_.replace(use, with_.providers.detach(use));
  end_replaced();
  return {};
}

Step<> Ephemerals::reopen(Instance& e) {
  if (with_.context.stopping()) return Halt::Failed;
  return call_open(e, PRAVO_AWAIT(with_.steps.evaluate_config(e.task, *schema(info(e)))));
}

// `opening` is null if the provider has opened nothing, and `value` if it must not be used.
void Ephemerals::finish_reopening(Instance& e, std::shared_ptr<Opening> opening, const Value& value) {
  if (opening != nullptr)
    openings_.replace(std::exchange(e.opening, std::move(opening)));
  else
    lifetimes_.release(e.use);
  bool good = !value.is_null() && row(e).state != Row::State::Failed;
  if (good) {
    row(e).value = value;
    forget_values_of(with_.steps.interpreter_of(e.task), e.use.node);
    good = e.use.recorded || with_.steps.holds_postconditions(e.task, value);
    row(e).state = Row::State::Done;
  }
  if (!good) lose(e);
  with_.scheduler.signal(std::exchange(e.reopened, kNoEvent));
  end_replaced();
  lifetimes_.close_released();
}

void Ephemerals::end_replaced() {
  while (const std::shared_ptr<ProviderStart> start = openings_.take_unused_provider())
    with_.providers.end_detached(std::move(start->replaced), [this, start] {
      start->sources.clear();
      end_replaced();
      lifetimes_.provider_ended(start->block);
    });
  while (const std::shared_ptr<Opening> opening = openings_.take_unused_opening())
    call_close(opening, [this, use = instances_[opening->instance].use] {
      lifetimes_.release(use);
      lifetimes_.close_released();
    });
}

}  // namespace pravo::runtime
