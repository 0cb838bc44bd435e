// Renewing and closing ephemeral resources, lost leases, and the end of the walk.
#include <algorithm>

#include <fmt/format.h>

#include "runtime/exec/ephemeral/ephemerals.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::runtime {

// --- closing

void Ephemerals::close(uint32_t index) {
  take_news();  // what happened before is told before
  lifetimes_.closing(index);
  call_close(instances_[index].opening, [this, index] { lifetimes_.closed(index); });
}

void Ephemerals::call_close(const std::shared_ptr<Opening>& opening, std::function<void()> then) {
  const Leases::Id lease = *opening->lease;
  const InstanceAddress where = address(instances_[opening->instance]);
  auto since = std::chrono::steady_clock::now();
  with_.reporter.started(where, {}, Observer::Operation::Close, {});
  auto messages = std::make_shared<provider::Messages>();
  auto work = traced(where, "close", [this, lease, messages] { *messages = leases_.close(lease); });
  auto finish = [this, opening, where, messages, since, then = std::move(then)] {
    take_news();  // of a renewal that was under way
    for (provider::Message& message : *messages)
      if (message.severity == Severity::Error && message.detail.empty())
        message.detail = "the issued credentials may still be valid; revoke them manually";
    // One that was replaced for its age has probably expired.
    const bool errors = report(*opening, std::move(*messages), "closed", /*as_warnings=*/opening->is_replaced);
    opening->secret = Value();
    leases_.forget_private_data(*opening->lease);
    if (opening->noted != nullptr && !errors) opening->noted->closed = true;
    with_.reporter.ended(where, {}, Observer::Operation::Close, {}, since, !errors);
    opening->drop_sources();
    end_replaced();
    then();
  };
  if (opening->closes_at_once) {
    work();
    finish();
  } else {
    with_.scheduler.offload_end(std::move(work), std::move(finish));
  }
}

// Locals and outputs that are only looked at for their faults find it unknown from now on, like one that was not
// opened.
void Ephemerals::forget_closed() {
  const std::vector<NodeIndex> dead = lifetimes_.take_dead();
  if (dead.empty()) return;
  for (NodeIndex n : dead) {
    if (lifetimes_.is_active({n, false})) continue;
    for (uint32_t index : lifetimes_.instances_of({n, false}))
      if (Instance& e = instances_[index]; e.opening)
        row(e).value = Value::unknown(schema(info(e))->block.type).with_marks(MarkSet::Ephemeral);
    forget_values_of(with_.interpreter, n);
  }
  with_.reporter.secrets().release_ephemeral();
}

void Ephemerals::forget_values_of(Interpreter& interpreter, NodeIndex ephemeral) {
  interpreter.forget_ephemeral([&](const ModuleInstance& module, InstId inst) {
    return std::ranges::binary_search(order_.uses.of_value(module.static_module, inst), ephemeral);
  });
}

// --- renewals

// What a provider says when it renews or closes. True: errors among it.
bool Ephemerals::report(const Opening& opening, provider::Messages messages, std::string_view what, bool as_warnings) {
  if (messages.empty()) return false;
  const Instance& e = instances_[opening.instance];
  const std::string where = address(e).to_string();
  SecretFilter notes(kUncertain);
  notes.add(texts_of_notes(leases_.private_data(*opening.lease)));
  for (provider::Message& message : messages) {
    if (!message.own_summary) notes.hide(message.summary, "(hidden)");
    notes.hide(message.detail, "(hidden)");
  }
  const ResourceInfo& r = info(e);
  return with_.reporter.report(messages, e.module->body(), InstId(), r.range, where, {&opening.secret, 1}, as_warnings,
                               fmt::format("`{}` could not be {}", where, what));
}

void Ephemerals::tell_progress() {
  std::vector<Progress::Line> lines;
  {
    const std::lock_guard lock(progress_->mutex);
    lines.swap(progress_->lines);
  }
  if (with_.context.observer == nullptr) return;
  for (Progress::Line& line : lines) {
    with_.reporter.redact(line.text, line.config);
    with_.context.observer->ephemeral_progress(address(instances_[line.instance]), line.text);
  }
}

void Ephemerals::take_news() {
  if (any()) tell_progress();
  if (!leases_.has_news()) return;
  for (Leases::News& news : leases_.take_news()) {
    const std::shared_ptr<Opening> opening = of_lease_[news.lease].lock();
    Instance& e = instances_[opening->instance];
    const InstanceAddress where = address(e);
    if (news.kind == Leases::News::Kind::Renewing) {
      with_.reporter.started(where, {}, Observer::Operation::Renew, {});
      continue;
    }
    if (news.kind == Leases::News::Kind::Retrying) {
      if (with_.context.observer != nullptr)
        with_.context.observer->ephemeral_progress(where, "Renewal failed, retrying...");
      continue;
    }
    const bool is_lost = news.kind == Leases::News::Kind::Failed && !opening->is_replaced;
    const bool good = news.kind == Leases::News::Kind::Renewed;
    with_.reporter.secrets().add_notes(leases_.private_data(news.lease));
    report(*opening, std::move(news.messages), "renewed", /*as_warnings=*/!is_lost);
    with_.reporter.ended(where, {}, Observer::Operation::Renew, {}, std::chrono::steady_clock::now() - news.elapsed,
                         good);
    if (is_lost) lose(e);
  }
}

// Nothing starts any more that depends on one whose lease is lost.
void Ephemerals::lose(Instance& e) {
  row(e).state = Row::State::Failed;
  if (!e.use.recorded) with_.completion.fail(e.use.node);
  for (ProviderUse provider : lifetimes_.dependent_providers(e.use)) with_.providers.refuse(provider);
}

// --- the end of the walk

bool Ephemerals::may_leave(TaskId task) const {
  if (!any()) return false;
  if (auto own = of_task_.find(task); own != of_task_.end())
    return instances_[own->second].parked || !instances_[own->second].wanted;
  const TaskKind kind = with_.tasks[task].kind;
  return kind == TaskKind::Local || kind == TaskKind::Variable || kind == TaskKind::Output;
}

void Ephemerals::settle() {
  if (!any()) return;
  open_for_last();
  leave_unneeded();
}

// Conditions are to be looked at, whoever uses the value; and what checks ask for is open for them alone now. One may
// ask for the next only when it has the first.
void Ephemerals::open_for_last() {
  std::vector<Use> looked_at;
  do {
    looked_at.clear();
    for (uint32_t i = 0; i < instances_.size(); ++i) {
      Instance& e = instances_[i];
      if (e.wanted || e.use.recorded || row(e).state != Row::State::Waiting) continue;
      if (info(e).conditions.empty() && !e.asked_last) continue;
      lifetimes_.hold(e.use);
      looked_at.push_back(e.use);
      want(i);
    }
    with_.scheduler.run();
    for (const Use& use : looked_at) lifetimes_.release(use);
    lifetimes_.close_released();
  } while (!looked_at.empty());
  lifetimes_.release_late_inputs();
}

void Ephemerals::leave_unneeded() {
  // What is still held may be opened later.
  for (Instance& e : instances_)
    if (!e.wanted && !e.left && !lifetimes_.is_held(e.use) && row(e).state == Row::State::Waiting) {
      e.left = true;
      unpark(e);
    }
  with_.scheduler.run();
  lifetimes_.release_late_providers();
  with_.scheduler.run();
}

void Ephemerals::end() {
  if (!any() && !limits_age()) return;
  // Nothing is to be done any more, so nobody needs a provider but what is open.
  if (any()) with_.providers.release_all_except(lifetimes_.end_users());
  with_.scheduler.run();
  openings_.end_all_uses();
  end_replaced();
  with_.scheduler.run();
  if (!any()) return;
  // What is left was held by tasks that waited for each other, or never got their turn.
  for (size_t lease = of_lease_.size(); lease-- > 0;) {
    const std::shared_ptr<Opening> opening = of_lease_[lease].lock();
    if (opening == nullptr || opening->is_replaced || lifetimes_[opening->instance].phase != Phase::Open) continue;
    close(opening->instance);
    with_.scheduler.run();
  }
  lifetimes_.drop_holds();
  leave_unneeded();
  take_news();
}

}  // namespace pravo::runtime
