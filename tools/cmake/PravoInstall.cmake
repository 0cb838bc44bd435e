# What `cmake --install` installs. Component `programs` is the Debian package; `sdk` is the CMake package `pravo`.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
find_package(Python3 COMPONENTS Interpreter REQUIRED)

# --- programs
set(manual "${PROJECT_BINARY_DIR}/manual")
set(manual_files "${manual}/pravoc.1" "${manual}/pravoc.bash" "${manual}/_pravoc" "${manual}/pravoc.fish")
file(GLOB manual_sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tools/package/*")
add_custom_command(
  OUTPUT ${manual_files}
  COMMAND "${Python3_EXECUTABLE}" -B "${PROJECT_SOURCE_DIR}/tools/package/manual.py" "${PROJECT_VERSION}" "${manual}"
    ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:pravoc>
  DEPENDS pravoc ${manual_sources}
  COMMENT "Generating the man page and shell completions"
  VERBATIM)
# Everything that is installed, and no test.
add_custom_target(pravo_installed ALL DEPENDS ${manual_files})
add_dependencies(pravo_installed pravoc pravoc-provider)

set(docs "${CMAKE_INSTALL_DATADIR}/doc/pravoc")
block()
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME programs)
  install(TARGETS pravoc pravoc-provider)
  install(FILES "${manual}/pravoc.1" tools/package/pravoc-provider.1 DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
  install(FILES "${manual}/pravoc.bash" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions" RENAME pravoc)
  install(FILES "${manual}/_pravoc" DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/site-functions")
  install(FILES "${manual}/pravoc.fish" DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d")
  install(FILES LICENSE README.md SECURITY.md CONTRIBUTING.md DESTINATION "${docs}")
  install(DIRECTORY docs DESTINATION "${docs}")
endblock()

# --- SDK
# It would refer to the libraries in the sysroot.
if(CMAKE_CROSSCOMPILING)
  return()
endif()
add_library(pravo_sdk INTERFACE)
set_target_properties(pravo_sdk PROPERTIES EXPORT_NAME sdk)
target_compile_features(pravo_sdk INTERFACE cxx_std_23)
target_include_directories(pravo_sdk INTERFACE "$<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/pravo>")
target_link_libraries(pravo_sdk INTERFACE pravo_runtime)
target_link_options(pravo_sdk INTERFACE -Wl,--gc-sections)
if(PRAVO_SANITIZE)
  target_link_options(pravo_sdk INTERFACE -fsanitize=address,undefined)
endif()
# The runtime, the plugin protocol and the built-in providers refer to each other, and GNU ld reads an archive once.
set_target_properties(pravo_runtime PROPERTIES LINK_INTERFACE_MULTIPLICITY 3)

# An export must contain every target that its targets link.
set(exported "")
set(pending pravo_sdk)
while(pending)
  list(POP_FRONT pending target)
  string(REGEX REPLACE "^\\$<LINK_ONLY:(.*)>$" "\\1" target "${target}")
  string(REGEX REPLACE "^pravo::" "pravo_dep_" target "${target}")
  if(target MATCHES "^pravo_" AND NOT target IN_LIST exported)
    list(APPEND exported ${target})
    get_property(linked TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES)
    list(APPEND pending ${linked})
  endif()
endwhile()

# The SDK's headers, what the built-in providers use (they are its examples), and the helpers that a provider may need.
# These bring along what they include; every other header is internal.
file(GLOB sdk_headers RELATIVE "${PROJECT_SOURCE_DIR}" CONFIGURE_DEPENDS runtime/builtin/sdk/*.h runtime/builtin/common/*.h)
list(APPEND sdk_headers
  ir/base/encoding.h ir/schema/builtin_schemas.h ir/value/convert.h ir/value/json_codec.h ir/value/json_reader.h
  ir/value/limits.h ir/value/quoted.h ir/value/with_elements.h runtime/net/http.h runtime/support/file_io.h
  runtime/support/process.h
  ir/functions/private_key.h ir/functions/secrets.h runtime/builtin/tls/openssl.h runtime/plan/rules.h
  runtime/provider/serve.h runtime/net/url.h runtime/testing/providers/driver.h
  runtime/testing/temp_directory.h)

set(package "${CMAKE_INSTALL_LIBDIR}/cmake/pravo")
write_basic_package_version_file("${PRAVO_GENERATED_DIR}/pravoConfigVersion.cmake" COMPATIBILITY AnyNewerVersion)
block()
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME sdk)
  install(TARGETS ${exported} EXPORT pravo ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}/pravo")
  install(EXPORT pravo NAMESPACE pravo:: FILE pravoTargets.cmake DESTINATION "${package}")
  install(FILES tools/cmake/pravoConfig.cmake "${PRAVO_GENERATED_DIR}/pravoConfigVersion.cmake" DESTINATION "${package}")
  install(CODE "
    set(pending \"${sdk_headers}\")
    set(header_folders \"${PROJECT_SOURCE_DIR};${PRAVO_GENERATED_DIR}\")
    set(header_destination \"${CMAKE_INSTALL_INCLUDEDIR}/pravo\")")
  install(SCRIPT tools/cmake/InstallHeaders.cmake)
endblock()
