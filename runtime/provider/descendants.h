// What a plugin has started and cannot end any more, since it broke down or was killed. These processes belong to
// nobody by then, but still have its environment. A process group would find them as well; but then no program of a
// provider could ask the user for a password on the terminal.
#pragma once

#include <string>

namespace pravo::provider {

class Descendants {
 public:
  // Should this program be killed while the object lives, they are killed, too, where the system has sh and grep.
  Descendants();
  ~Descendants();
  Descendants(const Descendants&) = delete;
  Descendants& operator=(const Descendants&) = delete;

  // `NAME=VALUE`, for the environment of this plugin and no other.
  const std::string& mark() const { return mark_; }
  void kill() const;

 private:
  const std::string mark_;
  int watcher_ = 0;    // its process; 0: there is none
  int lifeline_ = -1;  // a pipe whose end it waits for
};

}  // namespace pravo::provider
