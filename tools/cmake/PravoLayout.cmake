# pravo_compact_layout(PROGRAM): a run touches few pages of the program (docs/decisions/layout-of-the-program.md). The
# C++ library is a part of it, and the functions that ordinary runs call lie side by side. Which these are is seen in
# runs of a first link; without lld or valgrind they stay where they are.
function(pravo_compact_layout program)
  if(NOT CMAKE_BUILD_TYPE STREQUAL "Release" OR PRAVO_SANITIZE)
    return()
  endif()
  target_link_options(${program}_lib INTERFACE -static-libstdc++ -static-libgcc)
  find_program(PRAVO_LLD ld.lld)
  find_program(PRAVO_VALGRIND valgrind)
  find_package(Python3 COMPONENTS Interpreter)
  if(NOT PRAVO_LLD OR NOT PRAVO_VALGRIND OR NOT Python3_FOUND OR CMAKE_CROSSCOMPILING)
    message(STATUS "without lld, valgrind and python3 the functions of ${program} are not ordered")
    return()
  endif()
  set(first ${program}_unordered)
  add_executable(${first} "${PROJECT_SOURCE_DIR}/tools/${program}/main.cpp")
  pravo_own_target(${first})
  target_link_libraries(${first} PRIVATE ${program}_lib pravo::mimalloc)
  set_target_properties(${first} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PRAVO_GENERATED_DIR}")

  set(script "${PROJECT_SOURCE_DIR}/tools/scripts/called_functions.py")
  set(order "${PRAVO_GENERATED_DIR}/${program}.order")
  add_custom_command(
    OUTPUT "${order}"
    COMMAND Python3::Interpreter "${script}" "${PRAVO_VALGRIND}" $<TARGET_FILE:${first}> "${order}"
    DEPENDS ${first} "${script}" "${PROJECT_SOURCE_DIR}/tools/bench/gen.py"
    COMMENT "Finding the functions that runs of ${program} call"
    VERBATIM)
  target_sources(${program} PRIVATE "${order}")
  set_property(TARGET ${program} APPEND PROPERTY LINK_DEPENDS "${order}")
  target_link_options(${program} PRIVATE -fuse-ld=lld "LINKER:--symbol-ordering-file=${order},--no-warn-symbol-ordering")
endfunction()
