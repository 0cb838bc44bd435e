// A shared library that is loaded when its first function is needed. libcurl and libarchive bring dozens of libraries
// along, which would make each start of the program slower by as much as a whole `check` takes.
#pragma once

#include <dlfcn.h>

#include <string>

namespace pravo::install {

class LateLibrary {
 public:
  explicit LateLibrary(const char* name) : handle_(::dlopen(name, RTLD_NOW | RTLD_LOCAL)) {
    if (handle_ == nullptr) fault_ = ::dlerror();
  }

  // Sets a pointer to a function of that name; its type comes from the library's header.
  template <class Function>
  void find(Function*& function, const char* name) {
    if (handle_ == nullptr) return;
    function = reinterpret_cast<Function*>(::dlsym(handle_, name));
    if (function == nullptr && fault_.empty()) fault_ = ::dlerror();
  }

  // Why it cannot be used, or empty.
  const std::string& fault() const { return fault_; }

 private:
  void* handle_;  // stays loaded
  std::string fault_;
};

}  // namespace pravo::install
