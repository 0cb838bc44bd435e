// Gives the loader's calls on this thread an object to use, until the scope ends.
#pragma once

#include <utility>

namespace pravo::load {

template <class T>
class ThreadScope {
 public:
  explicit ThreadScope(T* object) : previous_(std::exchange(slot(), object)) {}
  ThreadScope(const ThreadScope&) = delete;
  ThreadScope& operator=(const ThreadScope&) = delete;
  ~ThreadScope() { slot() = previous_; }

  // Null outside any scope.
  static T* current() { return slot(); }

 private:
  static T*& slot() {
    thread_local T* object = nullptr;
    return object;
  }

  T* previous_;
};

}  // namespace pravo::load
