// `bin/pravoc` of the tarball. It executes the program with the host's glibc if that is recent enough, and otherwise
// with the bundled one. It links no library, so that it starts on any Linux (docs/decisions/tarball.md).
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <initializer_list>

// The kernel leaves argc, the arguments and the environment on the stack. An error is returned as a negative errno.
extern "C" long system_call(long number, ...);

#if defined(__x86_64__)
constexpr const char* kHostLoader = "/lib64/ld-linux-x86-64.so.2";
asm(R"(
  .text
  .globl _start
_start:
  mov %rsp, %rdi; call launch
system_call:
  mov %rdi, %rax; mov %rsi, %rdi; mov %rdx, %rsi; mov %rcx, %rdx; mov %r8, %r10; mov %r9, %r8; mov 8(%rsp), %r9
  syscall; ret
)");
#elif defined(__aarch64__)
constexpr const char* kHostLoader = "/lib/ld-linux-aarch64.so.1";
asm(R"(
  .text
  .balign 4
  .globl _start
_start:
  mov x0, sp; bl launch
system_call:
  mov x8, x0; mov x0, x1; mov x1, x2; mov x2, x3; mov x3, x4; mov x4, x5; mov x5, x6
  svc 0; ret
)");
#endif

namespace {

constexpr long kWorkingDirectory = AT_FDCWD;
using PathBuffer = std::array<char, PATH_MAX + 64>;

[[noreturn]] void fail(std::initializer_list<const char*> parts) {
  for (const char* part : parts) {
    long size = 0;
    while (part[size] != '\0') ++size;
    system_call(SYS_write, long{STDERR_FILENO}, part, size);
  }
  system_call(SYS_exit, 1L);
  __builtin_unreachable();
}

// `suffix` below the directory that holds `bin`.
const char* bundled_file(PathBuffer& path, const char* suffix) {
  long end = system_call(SYS_readlinkat, kWorkingDirectory, "/proc/self/exe", path.data(), long{PATH_MAX});
  if (end <= 0) fail({"pravoc: cannot read /proc/self/exe; mount /proc\n"});
  for (int slashes = 0; slashes < 2 && end > 0;)
    if (path[--end] == '/') ++slashes;
  while (*suffix != '\0') path[end++] = *suffix++;
  path[end] = '\0';
  return path.data();
}

// The N of glibc 2.N, from the text that the loader prints for `--version`. 0 before 2.33, and for other C libraries.
int host_glibc() {
  const long file = system_call(SYS_openat, kWorkingDirectory, kHostLoader, long{O_RDONLY | O_CLOEXEC});
  const long size = system_call(SYS_lseek, file, 0L, long{SEEK_END});
  const long address = system_call(SYS_mmap, 0L, size, long{PROT_READ}, long{MAP_PRIVATE}, file, 0L);
  if (address < 0) return 0;
  const char* text = reinterpret_cast<const char*>(address);
  // Backwards, since the text follows the code.
  for (long start = size; start-- > 0;) {
    const char* wanted = "release version 2.";
    long at = start;
    for (; *wanted != '\0' && at < size && text[at] == *wanted; ++at) ++wanted;
    if (*wanted != '\0') continue;
    int minor = 0;
    for (; at < size && text[at] >= '0' && text[at] <= '9'; ++at) minor = minor * 10 + (text[at] - '0');
    return minor;
  }
  return 0;
}

}  // namespace

extern "C" [[noreturn]] void launch(const long* stack) {
  const long count = stack[0];
  const auto* arguments = reinterpret_cast<const char* const*>(stack + 1);
  const char* const* environment = arguments + count + 1;
  static std::array<PathBuffer, 2> paths;
  const char* program = bundled_file(paths[0], "/lib/pravoc/pravoc");
  // The host's modules for name resolution may need the host's glibc.
  if (host_glibc() >= __GLIBC_MINOR__) system_call(SYS_execve, program, arguments, environment);

  const char* loader = bundled_file(paths[1], "/lib/pravoc/glibc/ld.so");
  const std::array options{loader, "--library-path", "$ORIGIN/glibc", "--argv0", arguments[0], program};
  auto** command = static_cast<const char**>(__builtin_alloca((options.size() + count) * sizeof(char*)));
  const char** next = command;
  for (const char* word : options) *next++ = word;
  for (long i = 1; i <= count; ++i) *next++ = arguments[i];  // with the final null
  system_call(SYS_execve, loader, command, environment);
  fail({"pravoc: cannot execute ", program,
        "; unpack the whole tarball, and link to bin/pravoc instead of copying it\n"});
}
