// Runs Git so that it starts no program that a repository's settings name, and neither writes nor fetches.
#pragma once

#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/support/process.h"

namespace pravo::driver {

class Git {
 public:
  explicit Git(std::string directory, Environment environment = {}) {
    options_.directory = std::move(directory);
    options_.environment = std::move(environment);
    // An empty list of protocols keeps older versions from fetching the missing objects of a partial clone.
    options_.variables = {"GIT_OPTIONAL_LOCKS=0", "GIT_NO_LAZY_FETCH=1", "GIT_ALLOW_PROTOCOL=", "LC_ALL=C"};
    setting_count_ = std::strtoul(options_.environment.get("GIT_CONFIG_COUNT", "0").c_str(), nullptr, 10);
    set("core.fsmonitor", "");
    set("core.hooksPath", "/dev/null");
  }

  const std::string& directory() const { return options_.directory; }

  install::ProcessResult run(std::vector<std::string> words, std::string_view input = {}) const {
    words.insert(words.begin(), {"git", "--no-pager"});
    install::ProcessOptions options = options_;
    options.variables.push_back(fmt::format("GIT_CONFIG_COUNT={}", setting_count_));
    options.input = input;
    return install::run_process(words, options);
  }

  // `git status` would run them on each file that it reads. Such a file may now look changed when it was only touched.
  void disable_filters() {
    const std::string names = run({"config", "-z", "--name-only", "--get-regexp", "^filter\\."}).output;
    for (const llvm::StringRef name : llvm::split(names, '\0'))
      if (!name.empty()) set(name, "");
  }

 private:
  // Not with `-c`, which cannot name a filter that has `=` in its name.
  void set(std::string_view name, std::string_view value) {
    options_.variables.push_back(fmt::format("GIT_CONFIG_KEY_{}={}", setting_count_, name));
    options_.variables.push_back(fmt::format("GIT_CONFIG_VALUE_{}={}", setting_count_++, value));
  }

  install::ProcessOptions options_;
  unsigned long setting_count_ = 0;
};

}  // namespace pravo::driver
