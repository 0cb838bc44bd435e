// Gets the package of a module: by git, as an archive from a web server, from a bucket, from a directory.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <vector>

#include "ir/base/module_source.h"
#include "runtime/net/http.h"

namespace pravo::install {

// Whether git and ssh can ask for credentials.
enum class Prompts : uint8_t {
  Never,  // there is no terminal
  Later,  // other downloads are using it
  Now,
};

struct ModuleFetch {
  std::string directory;        // of the module within the package, where the server said so; may be empty
  std::string fault;            // empty: the package is there
  bool needs_terminal = false;  // it is not there yet: fetch it again with `Prompts::Now`
  std::vector<std::string> replaced_links{};  // see unpack()
};

// Whether there is a way to fetch from such an address: not with Mercurial.
bool can_fetch(const ModuleSource& module);

// Fetches into `place`, which does not exist and whose parent does. What is left there after a fault has to be removed.
ModuleFetch fetch_module(const ModuleSource& module, const std::string& place, Prompts prompts, Http& http,
                         const std::atomic<int>* stop,
                         const std::function<void(uint64_t received, uint64_t total)>& progress);

}  // namespace pravo::install
