# Included in place of PravoDependencies.cmake when the compiler is Emscripten.

# Sizes have 32 bits here. Cutting a user's number down to them once made `slice` answer wrongly.
add_compile_options(-fwasm-exceptions -Werror=shorten-64-to-32 -ferror-limit=0)
include("${CMAKE_CURRENT_LIST_DIR}/Libraries.cmake")
wasm_library(mimalloc)

# The sources of this folder stand in for these, which need threads, signals or child processes.
set(PRAVO_REPLACED_SOURCES
  ir/base/side_by_side.cpp
  ir/base/stacks.cpp
  runtime/support/left_behind.cpp
  runtime/support/process.cpp
  runtime/support/spawn.cpp
  tools/pravoc/lsp/transport.cpp)
list(TRANSFORM PRAVO_REPLACED_SOURCES PREPEND "${PROJECT_SOURCE_DIR}/")
