// Answers about the repository, which a command computes once (docs/decisions/repository-model.md).
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "frontend/files/file_system.h"

namespace pravo::driver {

// The command line sets it. The language server outlives edits of the repository, so it remembers no answer.
inline std::atomic<bool> is_repository_fixed = false;

// Thread safe. Two threads may compute the same answer, since no lock is held meanwhile.
template <class Answer>
class Remembered {
 public:
  template <class Compute>
  std::shared_ptr<const Answer> get(const std::string& key, const Compute& compute) {
    // An overlay shows other files, such as those of an earlier commit.
    if (!is_repository_fixed || load::ScopedFileSystem::current() != nullptr)
      return std::make_shared<const Answer>(compute());
    {
      const std::lock_guard lock(mutex_);
      if (const auto known = answers_.find(key); known != answers_.end()) return known->second;
    }
    auto answer = std::make_shared<const Answer>(compute());
    const std::lock_guard lock(mutex_);
    return answers_.try_emplace(key, std::move(answer)).first->second;
  }

 private:
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<const Answer>> answers_;
};

}  // namespace pravo::driver
