#include "runtime/ssh/library.h"

#include <dlfcn.h>

namespace pravo::ssh {

const SshLibrary* SshLibrary::get() {
  static const SshLibrary library = [] {
    SshLibrary out;
    void* handle = ::dlopen("libssh.so.4", RTLD_NOW | RTLD_LOCAL);
    if (handle == nullptr) return out;
    bool all = true;
#define PRAVO_SSH_LOAD(name)                                               \
  out.name = reinterpret_cast<decltype(out.name)>(::dlsym(handle, #name)); \
  all = all && out.name != nullptr;
    PRAVO_SSH_FUNCTIONS(PRAVO_SSH_LOAD)
#undef PRAVO_SSH_LOAD
    if (!all) out.ssh_new = nullptr;
    return out;
  }();
  return library.ssh_new == nullptr ? nullptr : &library;
}

}  // namespace pravo::ssh
