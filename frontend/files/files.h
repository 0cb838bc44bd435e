// Reading files.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/base/environment.h"
#include "ir/base/path.h"

namespace pravo::load {

// The text of a file, or why it cannot be read ("no such file or directory", "is a directory"). One that has more than
// 1 GiB is refused, as is a pipe or a device with more than 64 MiB.
struct FileText {
  std::string text;
  std::string error;
};
FileText read_file(const std::string& path);
// The same of one that is known to be regular. Thousands of small files cost mostly calls of the system: this needs
// three for each of them, one less.
FileText read_regular_file(const std::string& path);

// What the operating system says of errno, in lower case.
std::string system_error(int error);

// Calls f(0) ... f(count - 1), each once, on up to `threads` threads (0: as many as the machine has).
void parallel_for(size_t count, unsigned threads, llvm::function_ref<void(size_t)> f);

using pravo::join_path;

// `path`, which starts at the real directory `base`, with each symbolic link replaced by its target. As in Terraform's
// `path.module`, the result stays relative unless a link is absolute.
std::string follow_links(const std::string& base, std::string_view path);

}  // namespace pravo::load
