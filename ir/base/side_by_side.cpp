#include "ir/base/side_by_side.h"

#include <pthread.h>
#include <sched.h>

#include <utility>

namespace pravo {

std::thread start_beside(std::function<void()> work) {
  std::thread thread(std::move(work));
  cpu_set_t allowed;
  if (::sched_getaffinity(0, sizeof allowed, &allowed) != 0 || CPU_COUNT(&allowed) < 2) return thread;
  cpu_set_t others = allowed;
  CPU_CLR(::sched_getcpu(), &others);
  ::pthread_setaffinity_np(thread.native_handle(), sizeof others, &others);
  ::pthread_setaffinity_np(thread.native_handle(), sizeof allowed, &allowed);
  return thread;
}

}  // namespace pravo
