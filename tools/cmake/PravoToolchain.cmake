# Language, warnings, sanitizers, and what makes builds and start-up fast.

# conda-forge's cross compiler for arm64 is one release behind.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "GCC 16 is required, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}; set CXX to name another")
endif()

# Clang would take the C++ library of Debian's own GCC, which lacks much of C++23. tools/lint reads this variable too.
if(NOT CMAKE_CROSSCOMPILING)
  set(gcc g++)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(gcc "${CMAKE_CXX_COMPILER}")
  endif()
  execute_process(COMMAND "${gcc}" -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  set(PRAVO_GCC_FOLDER "${gcc_folder}" CACHE INTERNAL "")
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${PRAVO_GCC_FOLDER}")
  endif()
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
if(NOT EMSCRIPTEN)
  set(CMAKE_POSITION_INDEPENDENT_CODE ON)
endif()
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

# -O2: -O3 makes the binary larger and slower to start, for no gain in the hot loops. Debug is optimised a little,
# because goldens under the sanitizers take minutes at -O0; -O1 takes nearly twice as long to compile as -Og.
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
set(CMAKE_CXX_FLAGS_DEV "-O1 -DNDEBUG")
set(CMAKE_C_FLAGS_DEV "-O1 -DNDEBUG")
set(CMAKE_CXX_FLAGS_DEBUG "-Og -g1 -fno-omit-frame-pointer")

# A value is two words that are written one by one; reading both at once right after that makes the processor wait.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  string(APPEND CMAKE_CXX_FLAGS_RELEASE " -fno-tree-slp-vectorize -fno-plt")
  # A large batch reaches the default limit of 40%, after which even accessors are not inlined.
  string(APPEND CMAKE_CXX_FLAGS_RELEASE " --param=inline-unit-growth=100")
endif()

# Values must be those of x86-64, where `char` is signed and a product is rounded before it is added.
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  add_compile_options(-fsigned-char -ffp-contract=off)
endif()

# GCC collects its garbage from 128 MB on, which takes a tenth of the time of a batch.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:--param=ggc-min-heapsize=786432>")
endif()

# The same flags for libraries and programs, so that both can use the precompiled header.
set(CMAKE_CXX_COMPILE_OPTIONS_PIE "-fPIC")
add_compile_definitions(PRAVO_VERSION="${PROJECT_VERSION}")

add_compile_options(-Wall -Wextra -ffunction-sections -fdata-sections)
# It guesses from signatures, and reports every reference that a temporary handle returns into shared data.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options(-Wno-dangling-reference)
  # At -O1 it reports moves of std::variant and std::optional, in hundreds of lines.
  add_compile_options($<$<CONFIG:Dev>:-Wno-maybe-uninitialized>)
endif()
if(PRAVO_WERROR)
  add_compile_options(-Werror)
  # The optimizer's warnings have false positives in the standard library, which differ with each release.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-error=array-bounds -Wno-error=free-nonheap-object -Wno-error=maybe-uninitialized
      -Wno-error=stringop-overflow -Wno-error=stringop-overread)
  endif()
endif()
# Shared libraries cost at every start, so only those that are really used may stay.
if(NOT EMSCRIPTEN)
  add_link_options(-Wl,--gc-sections -Wl,--as-needed)
endif()

# Debian's shared C++ library is older than the compiler's, and loading it would cost at every start.
if(NOT EMSCRIPTEN AND NOT PRAVO_SANITIZE)
  add_link_options(-static-libstdc++ -static-libgcc)
endif()

if(PRAVO_SANITIZE)
  set(CMAKE_BUILD_RPATH "${PRAVO_GCC_FOLDER}")
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all)
  add_link_options(-fsanitize=address,undefined)
  # The assertions of libstdc++ find what AddressSanitizer cannot: an index past size() but within the capacity.
  add_compile_definitions(_GLIBCXX_ASSERTIONS PRAVO_SANITIZE)
  # GCC reports variables as maybe uninitialised and null as dereferenced on paths that only its own instrumentation adds.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-maybe-uninitialized -Wno-null-dereference)
  endif()
endif()

if(PRAVO_FUZZ)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    message(FATAL_ERROR "PRAVO_FUZZ needs clang: configure with -DCMAKE_CXX_COMPILER=clang++")
  endif()
  add_compile_options(-fsanitize=fuzzer-no-link)
  add_compile_definitions(FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION)
endif()

# Not mold: version 1.10 omits DT_RELACOUNT, which makes every start of pravoc take a sixth more instructions.
find_program(PRAVO_LLD ld.lld)
if(PRAVO_LLD AND NOT CMAKE_CROSSCOMPILING AND NOT CMAKE_CXX_FLAGS MATCHES "-fuse-ld")
  add_link_options(-fuse-ld=lld)
endif()

find_program(PRAVO_CCACHE ccache)
if(PRAVO_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # Without the first two an object is only ever found again from the same build folder.
  set(CMAKE_CXX_COMPILER_LAUNCHER
    env "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}" CCACHE_NOHASHDIR=1 CCACHE_SLOPPINESS=pch_defines,time_macros "${PRAVO_CCACHE}")
  # ccache cannot tell GCC by the name `c++`, and would then reuse no precompiled header after a fresh checkout.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(INSERT CMAKE_CXX_COMPILER_LAUNCHER 1 CCACHE_COMPILERTYPE=gcc)
  endif()
endif()

if(PRAVO_TIDY)
  find_program(PRAVO_CLANG_TIDY NAMES clang-tidy-22 clang-tidy REQUIRED)
  # Set per target in PravoTargets: generated and third-party sources are not linted.
  set(PRAVO_TIDY_COMMAND "${PRAVO_CLANG_TIDY};--quiet;--warnings-as-errors=*")
endif()
