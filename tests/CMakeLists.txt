# Unit tests lie beside what they test, as X_test.cpp; tests/ holds those that need more than one layer, and the
# runners that drive the program. Both are found by name.

# Only the system's Python has the modules that tools/dev installs. A version manager's is also much slower.
set(Python3_EXECUTABLE /usr/bin/python3)

cmake_path(REPLACE_FILENAME PROJECT_BINARY_DIR wasm-dev/bin/pravoc.js OUTPUT_VARIABLE wasm_program)
set(test_environment
  "PRAVOC=$<$<TARGET_EXISTS:pravoc>:$<TARGET_FILE:pravoc>>"
  "PRAVOC_WITH_TEST_PROVIDER=$<$<TARGET_EXISTS:pravoc>:$<TARGET_FILE_DIR:pravoc>/pravoc_with_test_provider>"
  "FAKE_PLUGIN=$<$<TARGET_EXISTS:pravoc>:$<TARGET_FILE_DIR:pravoc>/terraform-provider-fake>"
  "PRAVOC_PROVIDER=$<$<TARGET_EXISTS:pravoc-provider>:$<TARGET_FILE:pravoc-provider>>"
  "PRAVOC_STATIC=$<TARGET_FILE:pravoc-static>"
  "PRAVOC_WASM=${wasm_program}"
  "PRAVO_SOURCE_DIR=${PROJECT_SOURCE_DIR}"
  "PRAVO_BINARY_DIR=${PROJECT_BINARY_DIR}"
  "UBSAN_OPTIONS=print_stacktrace=1:halt_on_error=1"
  "ASAN_OPTIONS=detect_stack_use_after_return=1"
  "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/support"
  "PYTHONDONTWRITEBYTECODE=1"
  # The peers are short-lived Go programs, in which the collector has little to gain.
  "GOGC=400"
  # The emulators answer without a lag, so no apply waits for its reads to settle.
  "PRAVO_SETTLE_TIME=0s"
  # What the machine's user has configured for Terraform is no part of a test.
  "TF_CLI_CONFIG_FILE=/dev/null")
# For running a script by hand, with arguments.
list(TRANSFORM test_environment REPLACE "^([^=]*)=(.*)$" "export \\1='\\2'\n" OUTPUT_VARIABLE exports)
file(GENERATE OUTPUT "${PROJECT_BINARY_DIR}/test-env" CONTENT "$<JOIN:${exports},>")

# The sanitizers slow the program down, so limits grow with them.
set(time_factor 1)
if(PRAVO_SANITIZE)
  set(time_factor 4)
endif()

# The processor time that each test may take, in seconds. CTest starts the tests with the largest budgets first.
set(default_budget 15)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/budgets.txt")
file(STRINGS "${CMAKE_CURRENT_SOURCE_DIR}/budgets.txt" budgets REGEX "^[a-z]")
foreach(line IN LISTS budgets)
  string(REGEX MATCH "^([^ ]+) +([0-9]+)$" line "${line}")
  set("budget_of_${CMAKE_MATCH_1}" ${CMAKE_MATCH_2})
endforeach()

# pravo_test(NAME LABELS TIMEOUT COMMAND...). The launcher reports a test that skipped a part as skipped, or as failed in CI.
# A test whose labels name no tier is a core test.
function(pravo_test name labels timeout)
  if(NOT labels MATCHES "(^|;)(core|terraform|wasm|services|soak|lint)(;|$)")
    list(APPEND labels core)
  endif()
  set(budget ${default_budget})
  if(DEFINED "budget_of_${name}")
    set(budget ${budget_of_${name}})
  endif()
  add_test(NAME ${name} COMMAND "${Python3_EXECUTABLE}" -S "${CMAKE_CURRENT_SOURCE_DIR}/support/launch.py" ${ARGN})
  math(EXPR timeout "${timeout} * ${time_factor}")
  set_tests_properties(${name} PROPERTIES
    ENVIRONMENT "${test_environment};PRAVO_TEST=${name};PRAVO_BUDGET=${budget}"
    COST ${budget}
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
    SKIP_RETURN_CODE 77
    LABELS "${labels}"
    TIMEOUT ${timeout})
endfunction()

include(PravoUnitTests)

# pravo_unit_test(TEST PROGRAM LIBRARY LABELS SOURCE...)
function(pravo_unit_test name program library labels)
  pravo_test_program(${program} ${library} ${ARGN})
  # The limit only ends a hang. The tests of the front end take about a minute, and a busy machine multiplies that.
  pravo_test(${name} "${labels}" 1200 $<TARGET_FILE:${program}>)
endfunction()

get_property(units GLOBAL PROPERTY PRAVO_UNIT_TESTS)
foreach(unit IN LISTS units)
  get_property(sources GLOBAL PROPERTY PRAVO_UNIT_TESTS_${unit})
  get_property(library GLOBAL PROPERTY PRAVO_UNIT_LIBRARY_${unit})
  pravo_unit_test(unit.${unit} pravo_${unit}_tests ${library} "unit;sanitize" ${sources})
endforeach()

# These read the external corpora too.
set_property(TEST unit.frontend APPEND PROPERTY LABELS terraform)

# Everything under tests/ that is C++ links all layers. Its cases are files, hence goldens.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.cpp")
list(FILTER sources EXCLUDE REGEX "/\\.[^/]*$|/doctest_main\\.cpp$")

# The runner of the .test files is a library, so that its own tests can link it, and a program.
set(runner_sources ${sources})
list(FILTER runner_sources INCLUDE REGEX "/tests/golden/runner/[^/]*$")
list(FILTER runner_sources EXCLUDE REGEX "_test\\.cpp$|/main\\.cpp$")
list(REMOVE_ITEM sources ${runner_sources} "${CMAKE_CURRENT_SOURCE_DIR}/golden/runner/main.cpp")
pravo_batches(runner_sources pravo_runner)
add_library(pravo_runner STATIC ${runner_sources})
pravo_own_target(pravo_runner)
target_link_libraries(pravo_runner PUBLIC pravo_driver PRIVATE pravo::json)
add_executable(pravo_golden golden/runner/main.cpp)
pravo_own_target(pravo_golden)
target_link_libraries(pravo_golden PRIVATE pravo_runner)

# pravoc with a provider whose objects are files, for tests that kill it or take its disk away.
set(driver "${CMAKE_CURRENT_SOURCE_DIR}/support/plugins/pravoc_with_test_provider.cpp")
list(REMOVE_ITEM sources "${driver}")
add_executable(pravoc_with_test_provider "${driver}")
pravo_own_target(pravoc_with_test_provider)
target_link_libraries(pravoc_with_test_provider PRIVATE pravoc_lib pravo::mimalloc)

# The same provider as a plugin, which can be made to misbehave.
set(plugin "${CMAKE_CURRENT_SOURCE_DIR}/support/plugins/fake_plugin.cpp")
list(REMOVE_ITEM sources "${plugin}")
add_executable(terraform-provider-fake "${plugin}")
pravo_own_target(terraform-provider-fake)
target_link_libraries(terraform-provider-fake PRIVATE pravo_runtime)

set(cases ${sources})
list(FILTER cases INCLUDE REGEX "_test\\.cpp$")
if(cases)
  pravo_unit_test(golden.tests pravo_tests pravoc_lib "golden;unit;core;terraform;sanitize" ${sources})
  target_link_libraries(pravo_tests PRIVATE pravo_runner)
endif()

# One entry for each folder of .test files: a runner started for each file would take longer than its cases.
file(GLOB_RECURSE golden_files CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.test")
set(golden_folders "")
foreach(file IN LISTS golden_files)
  file(RELATIVE_PATH path "${CMAKE_CURRENT_SOURCE_DIR}" "${file}")
  get_filename_component(folder "${path}" DIRECTORY)
  string(REPLACE "/" "." name "${folder}")
  list(APPEND golden_folders "${name}")
  list(APPEND "golden_files_${name}" "${file}")
endforeach()
list(REMOVE_DUPLICATES golden_folders)
foreach(name IN LISTS golden_folders)
  pravo_test(${name} "golden;sanitize" 300 $<TARGET_FILE:pravo_golden> ${golden_files_${name}})
endforeach()

# run_*.py and run_*.sh drive the program. The labels are the folders they lie in, plus what a line
#   # ctest-labels: core terraform
# says; `# ctest-timeout: 600` sets the limit in seconds. support/launch.py says how they skip.
file(GLOB_RECURSE runners CONFIGURE_DEPENDS
  "${CMAKE_CURRENT_SOURCE_DIR}/run_*.py" "${CMAKE_CURRENT_SOURCE_DIR}/run_*.sh")
foreach(runner IN LISTS runners)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${runner}")
  file(RELATIVE_PATH path "${CMAKE_CURRENT_SOURCE_DIR}" "${runner}")
  get_filename_component(folder "${path}" DIRECTORY)
  get_filename_component(script "${path}" NAME_WE)
  string(REGEX REPLACE "^run_" "" script "${script}")
  string(REGEX REPLACE "^e2e/" "" name "${folder}/${script}")
  string(REPLACE "/" "." name "${name}")
  string(REGEX MATCH "^[^/]*(/[^/]*)?" folders "${folder}")
  string(REPLACE "/" ";" folders "${folders}")
  set(note_labels "")
  set(note_timeout 600)
  file(STRINGS "${runner}" notes REGEX "^# ctest-(labels|timeout):")
  foreach(note IN LISTS notes)
    string(REGEX MATCH "^# ctest-([a-z]+): *(.*)" note "${note}")
    string(REPLACE " " ";" note_${CMAKE_MATCH_1} "${CMAKE_MATCH_2}")
  endforeach()
  set(interpreter bash)
  if(runner MATCHES "\\.py$")
    set(interpreter "${Python3_EXECUTABLE}")
  endif()
  # A misspelt tier would make it a core test.
  set(unknown ${note_labels})
  list(REMOVE_ITEM unknown core terraform wasm services soak seeded golden aws differential limits oracle)
  if(unknown)
    message(FATAL_ERROR "tests/${path}: unknown label: ${unknown}")
  endif()
  list(APPEND note_labels ${folders})
  pravo_test(${name} "${note_labels}" ${note_timeout} "${interpreter}" "${runner}")
  # The suites of the language server run a second time, on the WebAssembly server. Other commands stay native.
  if(folder STREQUAL "e2e/lsp" AND NOT script MATCHES "^(neovim|vscode)$")
    pravo_test(wasm.${name} wasm ${note_timeout} env "PRAVOC_LSP=${wasm_program}" "${interpreter}" "${runner}")
  endif()
endforeach()

# Sessions are data files: commands, and what they must print (support/sessions.py).
file(GLOB_RECURSE sessions CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/e2e/*.session")
foreach(session IN LISTS sessions)
  file(RELATIVE_PATH path "${CMAKE_CURRENT_SOURCE_DIR}/e2e" "${session}")
  string(REGEX REPLACE "\\.session$" "" name "${path}")
  string(REPLACE "/" "." name "${name}")
  pravo_test(${name} "e2e;core;terraform" 600 "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/support/sessions.py"
    "${session}")
endforeach()

# Checks of the sources themselves.
file(GLOB checks CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tools/checks/[a-z]*.py")
foreach(check IN LISTS checks)
  get_filename_component(name "${check}" NAME_WE)
  pravo_test(checks.${name} checks 300 "${Python3_EXECUTABLE}" "${check}")
endforeach()
# `tools/dev lint` runs this one: it needs clang-format 14, which only Debian 12 has.
set_property(TEST checks.format PROPERTY LABELS checks lint)

# A grammar is LL(1) exactly when its parser never asks for a prediction; that is where the parser's speed comes from.
get_property(parsers GLOBAL PROPERTY PRAVO_GENERATED_PARSERS)
foreach(parser IN LISTS parsers)
  get_filename_component(name "${parser}" NAME_WE)
  pravo_test(checks.ll1.${name} checks 60 "${CMAKE_COMMAND}" "-DPARSER=${parser}"
    -P "${PROJECT_SOURCE_DIR}/tools/cmake/CheckLl1.cmake")
endforeach()
