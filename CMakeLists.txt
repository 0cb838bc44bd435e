cmake_minimum_required(VERSION 4.4)

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "build type" FORCE)
endif()

project(pravo VERSION 0.7.0 LANGUAGES CXX)

option(PRAVO_WERROR "treat warnings in our own code as errors" OFF)
option(PRAVO_SANITIZE "build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(PRAVO_TIDY "run clang-tidy on every source, findings are errors" OFF)
option(PRAVO_FUZZ "build the *_fuzz.cpp entries with libFuzzer (needs clang)" OFF)
option(PRAVO_TESTS "build the tests" ON)
option(PRAVO_BATCHES "compile the sources in batches, with a precompiled header" ON)
set(PRAVO_EDITED "" CACHE STRING "sources that are compiled alone, so that the next edit does not compile their batch")

# All that must be built before clang-tidy can read a source.
add_custom_target(pravo_generated_headers)

list(APPEND CMAKE_MODULE_PATH "${CMAKE_CURRENT_SOURCE_DIR}/tools/cmake")
include(PravoToolchain)
if(EMSCRIPTEN)
  include(tools/wasm/Toolchain.cmake)
else()
  include(PravoDependencies)
endif()
include(PravoAntlr)
include(PravoOps)
include(PravoCatalogue)
include(PravoTargets)

# The folders are the layers; a source that is dropped into one is built at the next run of ninja.
# tools/checks/layering.py restricts the includes to the dependencies named here.
pravo_layer(ir
  PUBLIC pravo::llvm pravo::fmt pravo::boost
  PRIVATE pravo::re2 pravo::utf8proc pravo::yaml pravo::toml pravo::crypto pravo::crypt pravo::zlib pravo::json)
pravo_layer(frontend
  PUBLIC pravo_ir
  PRIVATE pravo::json pravo::re2 pravo::utf8proc pravo::yaml pravo::antlr)
pravo_layer(passes
  PUBLIC pravo_ir
  PRIVATE pravo::json pravo::re2)

file(GLOB grammars CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/grammar/*.g4")
foreach(grammar IN LISTS grammars)
  pravo_antlr(pravo_frontend "${grammar}")
endforeach()

# The static half: `check`, `fmt`, `explain`, `ir` and `lsp`, without providers, backends or the network.
pravo_layer(runtime_static FOLDER runtime STATIC_PART
  PUBLIC pravo_ir pravo_passes
  PRIVATE pravo::json pravo::re2 pravo::crypto pravo::zlib pravo::msgpack)
pravo_layer(driver_static FOLDER tools/driver STATIC_PART
  PUBLIC pravo_frontend pravo_runtime_static
  PRIVATE pravo::json pravo::re2 pravo::zlib)
pravo_layer(static FOLDER tools/pravoc STATIC_PART
  PUBLIC pravo_driver_static pravo::cli11 pravo::json)
pravo_tool(pravoc-static
  LIBRARIES pravo_static)
if(EMSCRIPTEN)
  include(tools/wasm/Program.cmake)
  return()
endif()

include(PravoReviewPage)
include(PravoPlugins)
include(PravoBuiltin)

pravo_layer(runtime
  PUBLIC pravo_runtime_static
  PRIVATE pravo::json pravo::re2 pravo::crypto pravo::zlib pravo::archive pravo::curl pravo::ssh pravo::expat pravo::rnp
    pravo::pq pravo_provider pravo_builtin)
pravo_layer(driver FOLDER tools/driver
  PUBLIC pravo_driver_static pravo_runtime
  PRIVATE pravo::json pravo::zlib)

pravo_tool(pravoc
  LIBRARIES pravo_static pravo_driver pravo::edit)
pravo_tool(pravoc-provider
  LIBRARIES pravo_runtime)
if(NOT PRAVO_SANITIZE)
  target_link_options(pravo_grpc PRIVATE -Wl,--exclude-libs,ALL)
endif()

pravo_tool(barerun LIBRARIES pravo_runtime)

# `bin/pravoc` of the tarball. Without a C library, the compiler must generate no call into one.
if(CMAKE_BUILD_TYPE MATCHES "^(Release|Dev)$" AND CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|aarch64)$")
  add_executable(pravoc-launcher tools/launcher/main.cpp)
  set_target_properties(pravoc-launcher PROPERTIES POSITION_INDEPENDENT_CODE OFF)
  target_compile_options(pravoc-launcher PRIVATE -O2 -fno-builtin -fno-exceptions -fno-stack-protector -fno-pie)
  target_link_options(pravoc-launcher PRIVATE -static -nostdlib -s)
endif()

include(PravoInstall)

if(PRAVO_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
