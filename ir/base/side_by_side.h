// Threads for work of a few milliseconds.
#pragma once

#include <functional>
#include <thread>

namespace pravo {

// A thread that starts on another processor than its maker, where the process may use one, and is free to move from
// then on. Left alone, the system may queue it behind its maker for longer than both have to work.
std::thread start_beside(std::function<void()> work);

// Does both: at the same time where that is `worth` a thread, else one after the other.
template <class Here, class Beside>
void side_by_side(bool worth, Here here, Beside beside) {
  std::thread thread = worth ? start_beside(beside) : std::thread();
  here();
  if (worth)
    thread.join();
  else
    beside();
}

}  // namespace pravo
