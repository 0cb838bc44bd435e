#include "runtime/exec/ephemeral/openings.h"

#include <algorithm>
#include <utility>

namespace pravo::runtime {

namespace {

template <class T>
std::shared_ptr<T> take_unshared(std::vector<std::shared_ptr<T>>& list) {
  const auto found = std::ranges::find_if(list, [](const std::shared_ptr<T>& one) { return one.use_count() == 1; });
  if (found == list.end()) return nullptr;
  std::shared_ptr<T> out = std::move(*found);
  list.erase(found);
  return out;
}

}  // namespace

void Openings::provider_started(ProviderUse use, OpeningList sources) {
  current_[use.index()] =
      std::make_shared<ProviderStart>(ProviderStart{{configs_.block_of(use.config), use.recorded}, std::move(sources)});
}

void Openings::provider_ended(ProviderUse block) {
  const auto is_its = [&](const auto& entry) { return entry.second->block.index() == block.index(); };
  std::erase_if(current_, is_its);
  std::erase_if(uses_, is_its);
}

std::shared_ptr<ProviderStart> Openings::current(ProviderUse use) const {
  const auto found = current_.find(use.index());
  return found == current_.end() ? nullptr : found->second;
}

void Openings::begin_use(TaskId task, const std::shared_ptr<ProviderStart>& start) {
  start->was_used = true;
  uses_.emplace(task, start);
}

std::shared_ptr<ProviderStart> Openings::used_by(std::optional<TaskId> task, ProviderUse use) const {
  std::shared_ptr<ProviderStart> out = current(use);
  if (!task) return out;
  for (auto [at, end] = uses_.equal_range(*task); at != end; ++at)
    if (at->second->block.config == configs_.block_of(use.config)) out = at->second;
  return out;
}

void Openings::end_all_uses() {
  current_.clear();
  uses_.clear();
}

void Openings::replace(std::shared_ptr<Opening> opening) {
  opening->is_replaced = true;
  replaced_openings_.push_back(std::move(opening));
}

void Openings::replace(ProviderUse use, std::shared_ptr<provider::Provider> instance) {
  replaced_providers_.emplace_back(current_.extract(use.index()).mapped())->replaced = std::move(instance);
}

std::shared_ptr<Opening> Openings::take_unused_opening() { return take_unshared(replaced_openings_); }

std::shared_ptr<ProviderStart> Openings::take_unused_provider() { return take_unshared(replaced_providers_); }

}  // namespace pravo::runtime
