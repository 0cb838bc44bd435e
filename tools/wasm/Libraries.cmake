# The pravo:: targets of PravoDependencies.cmake that the static half needs, built from what sources.py has unpacked.
enable_language(C)
set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
set(sources "${PROJECT_BINARY_DIR}/sources")

# wasm_library(NAME [INCLUDE folders...] [SOURCES patterns...] [DEFINE macros...] [LINK targets...])
function(wasm_library name)
  cmake_parse_arguments(ARG "" "" "INCLUDE;SOURCES;DEFINE;LINK" ${ARGN})
  add_library(pravo_dep_${name} INTERFACE)
  add_library(pravo::${name} ALIAS pravo_dep_${name})
  target_include_directories(pravo_dep_${name} SYSTEM INTERFACE ${ARG_INCLUDE})
  target_link_libraries(pravo_dep_${name} INTERFACE ${ARG_LINK})
  if(ARG_SOURCES)
    file(GLOB files ${ARG_SOURCES})
    add_library(wasm_${name} STATIC ${files})
    target_include_directories(wasm_${name} SYSTEM PRIVATE ${ARG_INCLUDE})
    target_compile_definitions(wasm_${name} PRIVATE ${ARG_DEFINE})
    target_compile_options(wasm_${name} PRIVATE -w -Wno-shorten-64-to-32)
    target_link_libraries(pravo_dep_${name} INTERFACE wasm_${name})
  endif()
endfunction()

foreach(name boost cli11 json msgpack toml)
  wasm_library(${name} INCLUDE "${sources}/usr/include")
endforeach()
# Boost 1.74 derives from std::unary_function, which C++17 has removed.
target_compile_definitions(pravo_dep_boost INTERFACE BOOST_NO_CXX98_FUNCTION_BASE)
wasm_library(fmt INCLUDE "${sources}/usr/include" SOURCES "${PROJECT_SOURCE_DIR}/tools/cmake/fmt_library.cpp")
wasm_library(utf8proc INCLUDE "${sources}/utf8proc" SOURCES "${sources}/utf8proc/utf8proc.c")
wasm_library(zlib INCLUDE "${sources}/zlib" SOURCES "${sources}/zlib/*.c" DEFINE HAVE_UNISTD_H)
wasm_library(yaml INCLUDE "${sources}/libyaml/include" SOURCES "${sources}/libyaml/src/*.c"
  DEFINE YAML_VERSION_MAJOR=0 YAML_VERSION_MINOR=2 YAML_VERSION_PATCH=5 YAML_VERSION_STRING="0.2.5")
wasm_library(re2 INCLUDE "${sources}/re2"
  SOURCES "${sources}/re2/re2/*.cc" "${sources}/re2/util/rune.cc" "${sources}/re2/util/strutil.cc")
set_target_properties(wasm_re2 PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
# Emscripten has the source of musl's, and leaves it out of its C library.
set(musl "${EMSCRIPTEN_ROOT_PATH}/system/lib/libc/musl/src")
wasm_library(crypt SOURCES "${musl}/crypt/crypt_*.c")
target_include_directories(wasm_crypt PRIVATE "${musl}/include" "${musl}/internal")

set(antlr "${sources}/antlr4-cpp-runtime/runtime/src")
wasm_library(antlr INCLUDE "${antlr}" "${sources}/usr/include" SOURCES "${antlr}/*.cpp" "${antlr}/*/*.cpp" "${antlr}/*/*/*.cpp")
set_target_properties(wasm_antlr PROPERTIES CXX_STANDARD 17 UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 40)

# LLVM's own configuration takes minutes, and would mostly describe what Support does not use here.
set(llvm "${sources}/llvm-toolchain-14")
set(PRAVO_llvm_INCLUDE "${llvm}/include")
block()
  foreach(feature LLVM_ON_UNIX HAVE_ERRNO_H HAVE_FCNTL_H HAVE_GETPAGESIZE HAVE_PREAD HAVE_SIGNAL_H HAVE_STRERROR
      HAVE_STRUCT_STAT_ST_MTIM_TV_NSEC HAVE_SYSCONF HAVE_SYSEXITS_H HAVE_SYS_MMAN_H HAVE_SYS_PARAM_H HAVE_SYS_STAT_H
      HAVE_SYS_TIME_H HAVE_SYS_TYPES_H HAVE_UNISTD_H)
    set(${feature} 1)
  endforeach()
  set(LLVM_VERSION_MAJOR 14)
  set(LLVM_VERSION_MINOR 0)
  set(LLVM_VERSION_PATCH 6)
  set(PACKAGE_NAME LLVM)
  set(PACKAGE_VERSION 14.0.6)
  set(RETSIGTYPE void)
  foreach(header abi-breaking.h config.h llvm-config.h)
    configure_file("${llvm}/include/llvm/Config/${header}.cmake" "${llvm}/include/llvm/Config/${header}")
  endforeach()
endblock()
set(llvm_parts ABIBreak Allocator BuryPointer ConvertUTF ConvertUTFWrapper DataExtractor DJB Errno Error ErrorHandling
  FormatVariadic Hashing ManagedStatic MemAlloc MemoryBuffer NativeFormatting Path Process SmallPtrSet SmallVector StringExtras
  StringMap StringRef Threading Twine Unicode VirtualFileSystem raw_ostream xxhash)
list(TRANSFORM llvm_parts REPLACE ".+" "${llvm}/lib/Support/\\0.cpp")
wasm_library(llvm INCLUDE "${llvm}/include" SOURCES ${llvm_parts} "${llvm}/lib/Demangle/*.cpp")
set_target_properties(wasm_llvm PROPERTIES CXX_STANDARD 17 UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

# These sources have private names that others of their library have too.
file(GLOB apart "${llvm}/lib/Demangle/*.cpp" "${sources}/re2/re2/?fa.cc" "${sources}/re2/re2/prefilter*.cc")
set_source_files_properties(${apart} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# The functions of both languages need digests, HMAC, and private keys of the usual kinds.
set(openssl "${sources}/openssl")
set(openssl_left_out afalgeng aria asm async autoload-config bf blake2 camellia cast chacha cmac cmp cms comp ct dgram dh
  dso ec2m engine err idea legacy md4 mdc2 module ocb ocsp poly1305 rc2 rc4 rmd160 secure-memory seed shared siphash siv sm2 sm3
  sm4 sock srp tests threads ts ui-console whirlpool)
list(TRANSFORM openssl_left_out PREPEND no-)
list(JOIN CMAKE_C_COMPILER_LAUNCHER " " launcher)
# Clang alone starts several times as fast as emcc.
add_custom_command(
  OUTPUT "${openssl}/include/openssl/opensslv.h"
  COMMAND perl Configure linux-generic32 ${openssl_left_out} --with-rand-seed=getrandom -Os -w -fvisibility=hidden
    "CC=${launcher} clang --target=wasm32-unknown-emscripten --sysroot=${EMSCRIPTEN_SYSROOT}"
    AR=llvm-ar RANLIB=llvm-ranlib > configure.log
  COMMAND make -s build_generated
  WORKING_DIRECTORY "${openssl}"
  COMMENT "Configuring OpenSSL"
  VERBATIM)
add_custom_target(wasm_openssl_headers DEPENDS "${openssl}/include/openssl/opensslv.h")
# Ninja starts this last, when the other cores would be idle.
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
add_custom_command(
  OUTPUT "${openssl}/libcrypto.a"
  COMMAND make -s -j${cores} libcrypto.a
  DEPENDS wasm_openssl_headers
  WORKING_DIRECTORY "${openssl}"
  COMMENT "Building OpenSSL"
  VERBATIM)
add_custom_target(wasm_openssl DEPENDS "${openssl}/libcrypto.a")
wasm_library(crypto INCLUDE "${openssl}/include" LINK "${openssl}/libcrypto.a")
add_dependencies(pravo_dep_crypto wasm_openssl_headers)
