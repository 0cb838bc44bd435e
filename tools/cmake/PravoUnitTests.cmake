# How unit tests are compiled. They take seconds to run and minutes to compile, so these settings favour the compiler.

# Each of these defines a name that another test of its batch defines too.
set(PRAVO_UNBATCHED_TESTS
  frontend/hcl/json_test.cpp
  frontend/hcl/mutation_test.cpp
  ir/value/convert_test.cpp
  ir/value/json_codec_test.cpp
  ir/value/number_test.cpp
  runtime/backend/local/local_backend_test.cpp
  runtime/exec/plan/staging/stages_test.cpp
  runtime/state/apply_moves_test.cpp)
list(TRANSFORM PRAVO_UNBATCHED_TESTS PREPEND "${PROJECT_SOURCE_DIR}/")

add_library(pravo_test_settings INTERFACE)
target_compile_options(pravo_test_settings INTERFACE $<$<CONFIG:Release,Dev>:-O0>)
# One function call for each assertion. An exception in an assertion then fails and ends its test case.
target_compile_definitions(pravo_test_settings INTERFACE DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
target_link_libraries(pravo_test_settings INTERFACE pravo::doctest pravo::llvm pravo::fmt)

add_library(pravo_doctest_main OBJECT "${PROJECT_SOURCE_DIR}/tests/support/doctest_main.cpp")
target_link_libraries(pravo_doctest_main PUBLIC pravo_test_settings)

# GCC rejects a header that was precompiled with optimization.
if(TARGET pravo_pch)
  add_library(pravo_test_pch OBJECT "${PRAVO_GENERATED_DIR}/empty.cpp")
  pravo_own_target(pravo_test_pch NO_PCH)
  target_link_libraries(pravo_test_pch PRIVATE pravo_test_settings)
  target_precompile_headers(pravo_test_pch PRIVATE "${PROJECT_SOURCE_DIR}/tools/cmake/precompiled.h" <doctest/doctest.h>)
endif()

# pravo_test_program(PROGRAM LIBRARY SOURCE...)
function(pravo_test_program program library)
  set(batched ${ARGN})
  list(REMOVE_ITEM batched ${PRAVO_UNBATCHED_TESTS})
  set(alone ${ARGN})
  list(REMOVE_ITEM alone ${batched})
  pravo_batches(batched ${program})
  add_executable(${program} ${batched} ${alone})
  pravo_own_target(${program} NO_PCH)
  if(TARGET pravo_test_pch)
    target_precompile_headers(${program} REUSE_FROM pravo_test_pch)
  endif()
  # Tests may look behind a layer's interface, so they get what the layer itself links.
  target_link_libraries(${program} PRIVATE ${library} pravo_doctest_main
    pravo::json pravo::re2 pravo::utf8proc pravo::yaml pravo::crypto pravo::zlib)
endfunction()
