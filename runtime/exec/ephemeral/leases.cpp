#include "runtime/exec/ephemeral/leases.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "ir/base/check.h"

namespace pravo::runtime {

namespace {
// A provider that wants to be asked at a time which has passed, again and again, gets this much rest.
constexpr std::chrono::milliseconds kShortest{50};
// The protocol does not tell when a lease ends. Providers usually ask for a renewal at half of its life, so the pauses
// double from a fortieth of that time, and add up to three quarters of it.
constexpr int kRenewalRetries = 5;
constexpr int kFirstPauseDivisor = 40;
constexpr std::chrono::seconds kMaxFirstPause{2};
}  // namespace

Leases::~Leases() {
  {
    std::lock_guard lock(mutex_);
    ending_ = true;
  }
  changed_.notify_all();
  if (watcher_.joinable()) watcher_.join();
  for (std::unique_ptr<Lease>& lease : leases_)
    if (lease->renewal.joinable()) lease->renewal.join();
}

Leases::Id Leases::add(std::shared_ptr<LeaseProvider> provider, std::string type, std::string private_data,
                       std::optional<Time> renew_at) {
  auto lease = std::make_unique<Lease>();
  lease->provider = std::move(provider);
  lease->type = std::move(type);
  lease->private_data = std::move(private_data);
  lease->renew_at = renew_at;
  std::lock_guard lock(mutex_);
  leases_.push_back(std::move(lease));
  if (renew_at && !watcher_.joinable()) watcher_ = std::thread([this] { watch(); });
  changed_.notify_all();
  return static_cast<Id>(leases_.size() - 1);
}

// A thread of its own: those of the run may all be busy with calls that take longer than a lease lasts.
void Leases::watch() {
  std::unique_lock lock(mutex_);
  while (!ending_) {
    std::optional<Time> next;
    const Time now = std::chrono::system_clock::now();
    for (Id id = 0; id < leases_.size(); ++id) {
      Lease& lease = *leases_[id];
      if (!lease.renew_at || lease.renewing) continue;
      if (*lease.renew_at > now) {
        next = next ? std::min(*next, *lease.renew_at) : *lease.renew_at;
        continue;
      }
      lease.renewing = true;
      if (lease.renewal.joinable()) lease.renewal.join();  // it has said that it is done
      lease.renewal = std::thread([this, &lease, id] { renew(lease, id); });
    }
    if (next)
      changed_.wait_until(lock, *next);
    else
      changed_.wait(lock);
  }
}

void Leases::renew(Lease& lease, Id id) {
  const auto since = std::chrono::steady_clock::now();
  std::unique_lock lock(mutex_);
  const auto tell = [&](News::Kind kind, provider::Messages messages = {}) {
    news_.push_back({id, kind, std::move(messages), std::chrono::steady_clock::now() - since});
    has_news_ = true;
  };
  tell(News::Kind::Renewing);
  auto pause = std::min<Time::duration>((std::chrono::system_clock::now() - lease.granted_at) / kFirstPauseDivisor,
                                        kMaxFirstPause);
  lease.renew_at.reset();
  for (int retries = 0; lease.renewing; ++retries, pause *= 2) {
    provider::RenewResponse response;
    // Only this thread changes the lease while `renewing` is set.
    lock.unlock();
    provider::Messages messages = lease.provider->call([&](provider::Provider& provider) {
      response = provider.renew_ephemeral(lease.type, lease.private_data);
      return std::exchange(response.messages, {});
    });
    lock.lock();
    if (!response.private_data.empty()) lease.private_data = std::move(response.private_data);
    News::Kind result = News::Kind::Failed;
    if (!provider::has_errors(messages)) {
      result = News::Kind::Renewed;
      lease.granted_at = std::chrono::system_clock::now();
      if (response.renew_at && !lease.closing)
        lease.renew_at = std::max(*response.renew_at, lease.granted_at + kShortest);
    } else if (retries < kRenewalRetries) {
      if (retries == 0) tell(News::Kind::Retrying);
      if (!changed_.wait_for(lock, pause, [&] { return lease.closing || ending_; })) continue;
      result = News::Kind::Abandoned;
    }
    tell(result, std::move(messages));
    lease.renewing = false;
  }
  changed_.notify_all();
}

provider::Messages Leases::close(Id id) {
  std::unique_lock lock(mutex_);
  Lease& lease = *leases_[id];
  lease.renew_at.reset();
  lease.closing = true;
  changed_.notify_all();
  changed_.wait(lock, [&] { return !lease.renewing; });
  PRAVOC_CHECK(lease.provider != nullptr);
  std::shared_ptr<LeaseProvider> provider = std::move(lease.provider);
  const std::string private_data = lease.private_data;
  lock.unlock();
  return provider->call([&](provider::Provider& called) { return called.close_ephemeral(lease.type, private_data); });
}

std::string Leases::private_data(Id id) {
  std::lock_guard lock(mutex_);
  return leases_[id]->private_data;
}

void Leases::forget_private_data(Id id) {
  std::lock_guard lock(mutex_);
  std::string& notes = leases_[id]->private_data;
  explicit_bzero(notes.data(), notes.size());
  notes.clear();
}

std::vector<Leases::News> Leases::take_news() {
  std::lock_guard lock(mutex_);
  has_news_ = false;
  return std::exchange(news_, {});
}

}  // namespace pravo::runtime
