# Third-party libraries, each behind a pravo:: target, all as SYSTEM includes. An archive is preferred to a shared
# object, because every shared object costs at each start of a program whose whole run takes milliseconds.

find_package(Threads REQUIRED)

# pravo_dependency(NAME HEADER path-of-a-header [PACKAGE debian-package] [LIBS names...] [LINK targets...]
#                  [HINTS dirs...] [SHARED])
function(pravo_dependency name)
  cmake_parse_arguments(ARG "SHARED" "HEADER;PACKAGE" "LIBS;LINK;HINTS" ${ARGN})
  find_path(PRAVO_${name}_INCLUDE "${ARG_HEADER}" HINTS ${ARG_HINTS} PATH_SUFFIXES include)
  if(NOT PRAVO_${name}_INCLUDE)
    message(FATAL_ERROR "${ARG_HEADER} is missing: install ${ARG_PACKAGE} (tools/dev build does it)")
  endif()
  add_library(pravo_dep_${name} INTERFACE)
  add_library(pravo::${name} ALIAS pravo_dep_${name})
  # CMake drops this when it is a directory that the compiler searches anyway.
  target_include_directories(pravo_dep_${name} SYSTEM INTERFACE "${PRAVO_${name}_INCLUDE}")
  foreach(lib IN LISTS ARG_LIBS)
    if(ARG_SHARED)
      set(found PRAVO_${name}_${lib}_SHARED_LIB)
      find_library(${found} NAMES ${lib} HINTS ${ARG_HINTS} PATH_SUFFIXES lib)
    else()
      set(found PRAVO_${name}_${lib}_LIB)
      find_library(${found} NAMES lib${lib}.a ${lib} HINTS ${ARG_HINTS} PATH_SUFFIXES lib)
    endif()
    if(NOT ${found})
      message(FATAL_ERROR "lib${lib} is missing: install ${ARG_PACKAGE} (tools/dev build does it)")
    endif()
    target_link_libraries(pravo_dep_${name} INTERFACE "${${found}}")
  endforeach()
  target_link_libraries(pravo_dep_${name} INTERFACE ${ARG_LINK})
endfunction()

pravo_dependency(zlib HEADER zlib.h PACKAGE zlib1g-dev LIBS z)
pravo_dependency(tinfo HEADER term.h PACKAGE libncurses-dev LIBS tinfo)

# Only the two archives of LLVM that hold ADT and Support. libLLVM.so would add 100 ms and 52 MB to every start, and
# LLVM's own CMake package searches libraries that Support does not need, so it is not asked.
set(PRAVO_LLVM_ROOT /usr/lib/llvm-14 /usr/lib/llvm-19 CACHE STRING "prefixes in which LLVM is searched")
pravo_dependency(llvm HEADER llvm/ADT/SmallVector.h PACKAGE llvm-dev LIBS LLVMSupport LLVMDemangle
  HINTS ${PRAVO_LLVM_ROOT}
  LINK pravo::zlib pravo::tinfo Threads::Threads ${CMAKE_DL_LIBS})

# Debian has no archive of it, and its shared object would bring the shared C++ library along.
add_library(pravo_fmt STATIC "${CMAKE_CURRENT_LIST_DIR}/fmt_library.cpp")
pravo_dependency(fmt HEADER fmt/format.h PACKAGE libfmt-dev LINK pravo_fmt)
target_include_directories(pravo_fmt SYSTEM PRIVATE "${PRAVO_fmt_INCLUDE}")
pravo_dependency(boost HEADER boost/multiprecision/cpp_bin_float.hpp PACKAGE libboost-dev)
pravo_dependency(json HEADER nlohmann/json.hpp PACKAGE nlohmann-json3-dev)
pravo_dependency(re2 HEADER re2/re2.h PACKAGE libre2-dev LIBS re2 LINK Threads::Threads)
# Since 2023, RE2 needs Abseil, which is dozens of archives that refer to each other.
file(STRINGS "${PRAVO_re2_INCLUDE}/re2/re2.h" re2_uses_absl REGEX "^#include .absl/")
if(re2_uses_absl)
  cmake_path(REPLACE_FILENAME PRAVO_re2_re2_LIB "libabsl_*.a" OUTPUT_VARIABLE absl_pattern)
  file(GLOB absl_archives "${absl_pattern}")
  list(FILTER absl_archives EXCLUDE REGEX "(test|mock|matchers)[^/]*$")
  list(JOIN absl_archives "," absl_archives)
  pravo_dependency(absl HEADER absl/base/config.h PACKAGE libabsl-dev LINK "-Wl,--start-group,${absl_archives},--end-group")
  target_link_libraries(pravo_dep_re2 INTERFACE pravo::absl)
endif()
pravo_dependency(utf8proc HEADER utf8proc.h PACKAGE libutf8proc-dev LIBS utf8proc)
pravo_dependency(yaml HEADER yaml.h PACKAGE libyaml-dev LIBS yaml)
# Only its headers: the shared object would bring the shared C++ library along.
pravo_dependency(toml HEADER toml++/toml.h PACKAGE libtomlplusplus-dev)
# Under the LGPL, so it stays a shared object that users can replace (docs/reference/licences.md).
pravo_dependency(crypt HEADER crypt.h PACKAGE libcrypt-dev LIBS crypt SHARED)
if(PRAVO_SANITIZE)
  # AddressSanitizer defines crypt_r and calls the real one, so --as-needed would drop the library.
  target_link_libraries(pravo_dep_crypt INTERFACE "-Wl,--push-state,--no-as-needed,-lcrypt,--pop-state")
endif()
pravo_dependency(crypto HEADER openssl/evp.h PACKAGE libssl-dev LIBS ssl crypto
  LINK Threads::Threads ${CMAKE_DL_LIBS})
# Since 3.2, OpenSSL can compress certificates, and its archive then needs the libraries for that.
if(PRAVO_crypto_crypto_LIB MATCHES "\\.a$")
  cmake_path(REPLACE_FILENAME PRAVO_crypto_crypto_LIB "pkgconfig/libcrypto.pc" OUTPUT_VARIABLE crypto_pc)
  if(EXISTS "${crypto_pc}")
    file(STRINGS "${crypto_pc}" crypto_uses_zstd REGEX "-lzstd")
  endif()
endif()
if(crypto_uses_zstd)
  pravo_dependency(zstd HEADER zstd.h PACKAGE libzstd-dev LIBS zstd)
  # As a flag, or CMake drops zlib here because it stands earlier, where GNU ld has already passed it.
  target_link_libraries(pravo_dep_crypto INTERFACE pravo::zstd "-Wl,${PRAVO_zlib_z_LIB}")
endif()
pravo_dependency(uuid HEADER uuid/uuid.h PACKAGE uuid-dev LIBS uuid)

# The runtime's Vocabulary has const members that only GCC default-initialises. Clang, which tidy and the fuzzers need,
# gets a copy of the headers with these members initialised; the layout is the same. tools/lint reads the copy in any build.
set(PRAVO_ANTLR_INCLUDE_DIR /usr/include/antlr4-runtime CACHE PATH "headers of the ANTLR runtime")
set(antlr_include "${PRAVO_ANTLR_INCLUDE_DIR}")
if(EXISTS "${antlr_include}/Vocabulary.h")
  set(antlr_for_clang "${PROJECT_BINARY_DIR}/generated/antlr-runtime")
  file(COPY "${PRAVO_ANTLR_INCLUDE_DIR}/" DESTINATION "${antlr_for_clang}" PATTERN Vocabulary.h EXCLUDE)
  file(READ "${PRAVO_ANTLR_INCLUDE_DIR}/Vocabulary.h" vocabulary)
  string(REGEX REPLACE "( const _[a-z]+Names);" "\\1{};" vocabulary "${vocabulary}")
  file(CONFIGURE OUTPUT "${antlr_for_clang}/Vocabulary.h" CONTENT "${vocabulary}" @ONLY)
  if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    set(antlr_include "${antlr_for_clang}")
  endif()
endif()
pravo_dependency(antlr HEADER antlr4-runtime.h PACKAGE libantlr4-runtime-dev LIBS antlr4-runtime
  HINTS "${antlr_include}" LINK pravo::uuid Threads::Threads)

pravo_dependency(msgpack HEADER msgpack.hpp PACKAGE libmsgpack-cxx-dev)
pravo_dependency(protobuf HEADER google/protobuf/message_lite.h PACKAGE libprotobuf-dev LIBS protobuf-lite
  LINK Threads::Threads)

# libedit needs three objects of libbsd. The whole archive would also replace functions of the C library, getentropy
# among them.
find_library(PRAVO_BSD_ARCHIVE libbsd.a)
if(NOT PRAVO_BSD_ARCHIVE)
  message(FATAL_ERROR "libbsd.a is missing: install libbsd-dev (tools/dev build does it)")
endif()
set(bsd_members strlcpy.o unvis.o vis.o)
list(TRANSFORM bsd_members PREPEND "${PROJECT_BINARY_DIR}/generated/" OUTPUT_VARIABLE bsd_objects)
add_custom_command(
  OUTPUT ${bsd_objects}
  COMMAND "${CMAKE_AR}" x "${PRAVO_BSD_ARCHIVE}" ${bsd_members}
  DEPENDS "${PRAVO_BSD_ARCHIVE}"
  WORKING_DIRECTORY "${PROJECT_BINARY_DIR}/generated"
  VERBATIM)
add_library(pravo_bsd STATIC ${bsd_objects})
set_target_properties(pravo_bsd PROPERTIES LINKER_LANGUAGE CXX)
pravo_dependency(bsd HEADER bsd/vis.h PACKAGE libbsd-dev LINK pravo_bsd)
pravo_dependency(edit HEADER histedit.h PACKAGE libedit-dev LIBS edit LINK pravo::tinfo pravo::bsd)
# Only its headers: the program loads it when it first connects (docs/decisions/ssh.md).
pravo_dependency(ssh HEADER libssh/libssh.h PACKAGE libssh-dev LINK ${CMAKE_DL_LIBS})
pravo_dependency(cli11 HEADER CLI/CLI.hpp PACKAGE libcli11-dev)
pravo_dependency(doctest HEADER doctest/doctest.h PACKAGE doctest-dev)
# Only their headers: the program loads them when it first needs them (runtime/net/late_library.h).
pravo_dependency(archive HEADER archive.h PACKAGE libarchive-dev)
pravo_dependency(curl HEADER curl/curl.h PACKAGE libcurl4-openssl-dev)
pravo_dependency(expat HEADER expat.h PACKAGE libexpat1-dev)
pravo_dependency(pq HEADER postgresql/libpq-fe.h PACKAGE libpq-dev)
pravo_dependency(rnp HEADER rnp/rnp.h PACKAGE librnp-dev)

# mimalloc replaces malloc by being loaded, so no symbol of ours refers to it and --as-needed would drop it.
add_library(pravo_dep_mimalloc INTERFACE)
add_library(pravo::mimalloc ALIAS pravo_dep_mimalloc)
if(NOT PRAVO_SANITIZE)
  find_library(PRAVO_MIMALLOC_LIB mimalloc)
  if(PRAVO_MIMALLOC_LIB)
    target_link_libraries(pravo_dep_mimalloc INTERFACE
      "-Wl,--push-state,--no-as-needed" "${PRAVO_MIMALLOC_LIB}" "-Wl,--pop-state")
  else()
    message(STATUS "mimalloc not found: pravoc uses the C library's allocator")
  endif()
endif()

find_package(benchmark QUIET)
