// Runs a program that plans. Its plan and its output hold secrets, so both stay in memory.
#pragma once

#include <atomic>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/support/file_io.h"

namespace pravo::compare {

// A file without a directory entry. The kernel frees it however this process ends.
class MemoryFile {
 public:
  explicit MemoryFile(std::string_view contents = {});

  bool valid() const { return file_.valid(); }
  int descriptor() const { return file_.get(); }
  // Only processes that may trace this one can open it.
  std::string path() const;
  std::string text() const;

 private:
  runtime::FileHandle file_;
};

struct ChildResult {
  int exit_code = -1;
  std::string output;
  std::string errors;
  std::string failure;  // why there is no exit code
  bool not_found = false;
  double seconds = 0;
};

// Each increase of `interrupts` is passed on as SIGINT. The program is never killed, because it may hold a state lock.
// `variables` are "NAME=VALUE", and take precedence over `environment`.
ChildResult run_child(const std::vector<std::string>& command, const std::string& directory,
                      const Environment& environment, const std::vector<std::string>& variables,
                      const std::atomic<int>& interrupts);

}  // namespace pravo::compare
