#include "runtime/exec/core/scheduler.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "ir/base/check.h"

namespace pravo::runtime {

namespace {

// Lets the server close the extra connections, and refill a quota for each second.
void let_server_recover() { std::this_thread::sleep_for(std::chrono::seconds(1)); }

}  // namespace

Scheduler::Scheduler(TaskRunner& runner, unsigned parallelism, bool widens_reads)
    : runner_(runner),
      parallelism_(parallelism == 0 ? 1 : parallelism),
      widens_reads_(widens_reads),
      repeats_alone_(widens_reads) {}

Scheduler::~Scheduler() {
  {
    std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  for (Lane* lane : {&operations_, &ends_, &reads_}) {
    lane->work_there.notify_all();
    for (std::thread& thread : lane->threads) thread.join();
  }
}

void Scheduler::make_ready(TaskId id) {
  Task& task = tasks_[id];
  if (task.turn == 0) task.turn = ++sequence_;
  ready_.push({{task.rank, task.turn}, id});
}

void Scheduler::share_turn(TaskId task, TaskId with) {
  tasks_[task].rank = tasks_[with].rank;
  tasks_[task].turn = tasks_[with].turn;
}

TaskId Scheduler::add_task(uint32_t rank, uint32_t holds) {
  auto id = static_cast<TaskId>(tasks_.size());
  tasks_.push_back({rank, holds});
  if (holds == 0) make_ready(id);
  return id;
}

void Scheduler::release(TaskId task) {
  PRAVOC_CHECK(tasks_[task].holds > 0);
  tasks_[task].chain = longer_chain(tasks_[task].chain, current_chain());
  if (--tasks_[task].holds == 0) make_ready(task);
}

EventId Scheduler::new_event() {
  events_.emplace_back();
  return static_cast<EventId>(events_.size() - 1);
}

void Scheduler::signal(EventId event) {
  Event& e = events_[event];
  if (e.signaled) return;
  e.signaled = true;
  e.chain = current_chain();
  e.signaled_in = callbacks_;
  std::vector<TaskId> waiters = std::move(e.waiters);
  e.waiters.clear();
  for (TaskId task : waiters) release(task);
}

void Scheduler::wait(TaskId task, std::span<const EventId> events) {
  // One hold of its own, so that it does not become ready half way through.
  tasks_[task].holds = 1;
  tasks_[task].ran = false;
  // Evaluation can itself complete something that it found pending a moment earlier.
  auto is_news = [this](EventId event) { return !events_[event].signaled || events_[event].signaled_in == callbacks_; };
  if (std::ranges::none_of(events, is_news)) {
    if (stall_) stall_(task);
    return;
  }
  for (EventId event : events) {
    if (events_[event].signaled) continue;
    ++tasks_[task].holds;
    events_[event].waiters.push_back(task);
  }
  release(task);
}

void Scheduler::offload(std::function<void()> work, std::function<void()> finish) {
  hand_over(operations_, {std::move(work), std::move(finish)});
}

void Scheduler::offload_end(std::function<void()> work, std::function<void()> finish) {
  hand_over(ends_, {std::move(work), std::move(finish)});
}

void Scheduler::wait_for_an_end(TaskId task) {
  if (next_end_ == kNoEvent) next_end_ = new_event();
  wait(task, {&next_end_, 1});
}

void Scheduler::offload_read(Read read) {
  waiting_reads_.push_back(std::move(read));
  start_reads();
}

unsigned Scheduler::read_width(const void* provider) const {
  const auto found = windows_.find(provider);
  return !widens_reads_ || found == windows_.end() ? parallelism_ : found->second.width();
}

void Scheduler::start_reads() {
  if (!lone_reads_.empty()) {
    if (reads_.under_way + operations_.under_way == 0) start_lone_read(/*after_pause=*/true);
    return;
  }
  if (!widens_reads_) {
    for (; reads_.under_way == 0 && !waiting_reads_.empty(); waiting_reads_.pop_front())
      start_narrow_read(std::move(waiting_reads_.front()));
    return;
  }
  for (Read& read : std::exchange(waiting_reads_, {})) {
    ReadWindow& window = windows_.try_emplace(read.provider, parallelism_).first->second;
    if (window.admits(read.kind))
      start_read(std::move(read), window);
    else
      waiting_reads_.push_back(std::move(read));
  }
}

void Scheduler::start_read(Read read, ReadWindow& window) {
  using Clock = ReadWindow::Clock;
  struct Attempt {
    Read read;
    ReadWindow::Ticket ticket{};
    Clock::duration latency{};
    bool succeeded = false;
  };
  const auto attempt = std::make_shared<Attempt>(Attempt{std::move(read)});
  attempt->ticket = window.start(attempt->read.kind, Clock::now());
  const auto work = [attempt] {
    const Clock::time_point start = Clock::now();
    attempt->succeeded = attempt->read.work();
    attempt->latency = Clock::now() - start;
  };
  const auto finish = [this, attempt, &window] {
    window.finish(attempt->ticket, attempt->latency, Clock::now());
    // Providers may share a server's limit, so all of them return to the common slots.
    widens_reads_ &= attempt->succeeded;
    const bool repeats = !attempt->succeeded && peak_ > parallelism_ && !is_interrupted_();
    if (repeats) waiting_reads_.push_front(attempt->read);
    if (!widens_reads_ && reads_.under_way == 0 && peak_ > parallelism_) hand_over(reads_, {let_server_recover, [] {}});
    if (widens_reads_) start_reads();
    if (!repeats) finish_narrow_read(std::move(attempt->read), attempt->succeeded);
  };
  hand_over(reads_, {work, finish});
}

void Scheduler::start_narrow_read(Read read) {
  if (!repeats_alone_) return offload(std::move(read.work), std::move(read.finish));
  const auto attempt = std::make_shared<std::pair<Read, bool>>(std::move(read), false);
  offload([attempt] { attempt->second = attempt->first.work(); },
          [this, attempt] { finish_narrow_read(std::move(attempt->first), attempt->second); });
}

// The common slots can exceed a limit too, since a server still counts the connections that are being closed.
void Scheduler::finish_narrow_read(Read read, bool succeeded) {
  if (succeeded || read.is_optional || !repeats_alone_ || peak_ == 1 || is_interrupted_())
    read.finish();
  else
    lone_reads_.push_back(std::move(read));
}

void Scheduler::start_lone_read(bool after_pause) {
  const auto succeeded = std::make_shared<bool>(false);
  const auto work = [this, succeeded, after_pause, read = lone_reads_.front().work] {
    if (after_pause) let_server_recover();
    *succeeded = !is_interrupted_() && read();
  };
  const auto finish = [this, succeeded] {
    // Concurrency is not the cause then, and one at a time the others would only take long to fail again.
    repeats_alone_ = *succeeded;
    std::vector<Read> done;
    for (; !lone_reads_.empty() && (done.empty() || !repeats_alone_); lone_reads_.pop_front())
      done.push_back(std::move(lone_reads_.front()));
    if (!lone_reads_.empty()) start_lone_read(/*after_pause=*/false);
    for (const Read& read : done) read.finish();
  };
  hand_over(reads_, {work, finish});
}

void Scheduler::hand_over(Lane& lane, Work work) {
  ++lane.under_way;
  peak_ = std::max(peak_, reads_.under_way + std::min<size_t>(operations_.under_way, parallelism_));
  {
    std::lock_guard lock(mutex_);
    lane.queue.push_back(std::move(work));
  }
  if ((&lane == &reads_ || lane.threads.size() < parallelism_) && lane.threads.size() < lane.under_way)
    lane.threads.emplace_back([this, &lane] { work_loop(lane); });
  lane.work_there.notify_one();
}

void Scheduler::work_loop(Lane& lane) {
  std::unique_lock lock(mutex_);
  while (true) {
    lane.work_there.wait(lock, [&] { return stopping_ || !lane.queue.empty(); });
    if (stopping_) return;
    Work work = std::move(lane.queue.front());
    lane.queue.pop_front();
    lock.unlock();
    current_chain() = work.chain;
    work.work();
    work.work = nullptr;
    lock.lock();
    finished_.push_back({&lane, std::move(work.finish)});
    work_done_.notify_one();
  }
}

void Scheduler::run() {
  while (true) {
    // What providers have finished comes first: it makes more work ready. Nothing is handed out that could not start at
    // once: whoever is to be stopped, or fails, before its turn comes must not have been announced as begun.
    const bool wait = ready_.empty() || operations_.under_way >= parallelism_ ||
                      waiting_reads_.size() >= parallelism_ || (!widens_reads_ && reads_.under_way > 0) ||
                      !lone_reads_.empty();
    const bool busy = operations_.under_way + ends_.under_way + reads_.under_way > 0;
    std::vector<Finished> finished;
    if (busy) {
      std::unique_lock lock(mutex_);
      if (wait && finished_.empty()) {
        // Wakes up now and then for the sake of who watches.
        work_done_.wait_for(lock, std::chrono::milliseconds(100), [this] { return !finished_.empty(); });
      }
      finished.swap(finished_);
    }
    for (Finished& done : finished) {
      --done.lane->under_way;
      ++callbacks_;
      current_chain() = done.chain;
      done.finish();
      if (!widens_reads_) start_reads();
      if (done.lane == &ends_ && next_end_ != kNoEvent) signal(std::exchange(next_end_, kNoEvent));
    }
    if (!finished.empty()) continue;
    if (idle_ && busy && wait) idle_();
    if (wait) {
      if (!busy) return;
      continue;
    }
    TaskId task = ready_.top().second;
    ready_.pop();
    tasks_[task].ran = true;
    ++callbacks_;
    current_chain() = tasks_[task].chain;
    runner_.run_task(task);
  }
}

std::vector<TaskId> Scheduler::stuck() const {
  std::vector<TaskId> out;
  for (TaskId task = 0; task < tasks_.size(); ++task)
    if (!tasks_[task].ran) out.push_back(task);
  return out;
}

}  // namespace pravo::runtime
