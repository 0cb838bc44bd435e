#include "tools/driver/preview/root_queue.h"

#include <algorithm>

namespace pravo::driver {

std::optional<size_t> RootQueue::take() {
  std::unique_lock lock(mutex_);
  const auto is_done = [&](size_t root) { return !roots_[root].is_selected || progress_[root].is_done; };
  const auto start = [&](size_t root) {
    progress_[root].is_taken = true;
    return root;
  };
  while (true) {
    bool is_any_left = false;
    bool is_any_running = false;
    std::optional<size_t> ready;
    for (size_t i = 0; i < roots_.size(); ++i) {
      if (is_done(i)) continue;
      is_any_left = true;
      is_any_running |= progress_[i].is_taken;
      if (progress_[i].is_taken || !std::ranges::all_of(roots_[i].after, is_done)) continue;
      if (std::ranges::all_of(roots_[i].expected, is_done)) return start(i);
      if (!ready) ready = i;
    }
    // A read has contradicted the expected order.
    if (ready && !is_any_running) return start(*ready);
    if (!is_any_left) return std::nullopt;
    changed_.wait(lock);
  }
}

bool RootQueue::waits_for(size_t root, size_t other) const {
  std::set<size_t> seen;
  for (std::vector<size_t> todo{root}; !todo.empty();) {
    const size_t at = todo.back();
    todo.pop_back();
    if (seen.insert(at).second) todo.insert(todo.end(), roots_[at].after.begin(), roots_[at].after.end());
  }
  return seen.contains(other);
}

RootQueue::Link RootQueue::resolve(size_t reader, const runtime::StateIdentity& state) {
  const std::lock_guard lock(mutex_);
  const auto writes_it = [&](const Root& root) { return root.state == state.name; };
  if (std::ranges::count_if(roots_, writes_it) != 1) return {Link::Kind::NoWriter};
  const auto writer = static_cast<size_t>(std::ranges::find_if(roots_, writes_it) - roots_.begin());
  Link link = link_to(reader, writer);
  // Another server or account may have another state under the same name.
  if (link.result != nullptr && state.is_remote && !state.lineage.empty() && state.lineage != link.result->lineage)
    return {Link::Kind::NoWriter};
  return link;
}

RootQueue::Link RootQueue::resolve_unit(size_t reader, const std::string& directory) {
  const std::lock_guard lock(mutex_);
  const auto writer = std::ranges::find(roots_, directory, &Root::unit);
  return writer == roots_.end() ? Link{Link::Kind::NoWriter}
                                : link_to(reader, static_cast<size_t>(writer - roots_.begin()));
}

RootQueue::Link RootQueue::resolve_label(size_t reader, const std::string& label) {
  const std::lock_guard lock(mutex_);
  const auto writer = std::ranges::find(roots_, label, &Root::label);
  return writer == roots_.end() ? Link{Link::Kind::NoWriter}
                                : link_to(reader, static_cast<size_t>(writer - roots_.begin()));
}

void RootQueue::set_state(size_t root, std::string state) {
  const std::lock_guard lock(mutex_);
  roots_[root].state = std::move(state);
}

RootQueue::Link RootQueue::link_to(size_t reader, size_t writer) {
  const std::string& name = roots_[writer].label;
  if (writer == reader || !roots_[writer].is_selected) return {Link::Kind::Stored, name};
  if (!progress_[writer].is_done) {
    if (waits_for(writer, reader)) return {Link::Kind::Cycle, name};
    roots_[reader].after.insert(writer);
    return {Link::Kind::Pending, name};
  }
  const std::optional<Result>& result = progress_[writer].result;
  return result ? Link{Link::Kind::Planned, name, &*result} : Link{Link::Kind::Failed, name};
}

bool RootQueue::add_order(size_t root, size_t earlier) {
  const std::lock_guard lock(mutex_);
  if (waits_for(earlier, root)) return false;
  roots_[root].after.insert(earlier);
  return true;
}

void RootQueue::put_back(size_t root) {
  const std::lock_guard lock(mutex_);
  progress_[root].is_taken = false;
  changed_.notify_all();
}

void RootQueue::finish(size_t root, std::optional<Result> result) {
  const std::lock_guard lock(mutex_);
  progress_[root].is_done = true;
  progress_[root].result = std::move(result);
  changed_.notify_all();
}

size_t RootQueue::count_done() {
  const std::lock_guard lock(mutex_);
  return static_cast<size_t>(std::ranges::count_if(progress_, &Progress::is_done));
}

}  // namespace pravo::driver
