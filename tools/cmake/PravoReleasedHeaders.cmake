# Providers written against a release include these headers by the paths they had then. Each path is generated as a
# header that includes the current one, both in the build tree and in the installed SDK.
set(PRAVO_RELEASED_HEADERS_DIR "${PRAVO_GENERATED_DIR}/released")
set(PRAVO_RELEASED_HEADERS ir/functions/bytes.h)

# pravo_released_headers(OLD_FOLDER NEW_FOLDER NAME...)
function(pravo_released_headers old new)
  foreach(name IN LISTS ARGN)
    if(NOT EXISTS "${PROJECT_SOURCE_DIR}/${new}/${name}.h")
      message(FATAL_ERROR "${new}/${name}.h has moved: update PravoReleasedHeaders.cmake")
    endif()
    file(CONFIGURE OUTPUT "${PRAVO_RELEASED_HEADERS_DIR}/${old}/${name}.h" CONTENT "#include \"${new}/${name}.h\"\n")
    list(APPEND PRAVO_RELEASED_HEADERS "${old}/${name}.h")
  endforeach()
  set(PRAVO_RELEASED_HEADERS ${PRAVO_RELEASED_HEADERS} PARENT_SCOPE)
endfunction()

pravo_released_headers(ir ir/base check free_with ids keys names store unicode version)
pravo_released_headers(ir ir/diagnostics diagnostics source)
pravo_released_headers(ir ir/schema builtin_schemas schema)
pravo_released_headers(ir ir/value convert json_codec json_reader limits marks number quoted result type value with_elements)
pravo_released_headers(runtime ir/program address)
pravo_released_headers(runtime/builtin runtime/builtin/common bytes keepers)
pravo_released_headers(runtime/install runtime/support process)
pravo_released_headers(runtime/install runtime/net http)
pravo_released_headers(runtime/support runtime/net http url)
pravo_released_headers(runtime/state runtime/support file_io)

file(CONFIGURE OUTPUT "${PRAVO_RELEASED_HEADERS_DIR}/ir/functions/bytes.h" CONTENT [[
#include "ir/base/encoding.h"
namespace pravo::functions {
using pravo::append_base64;
using pravo::append_hex;
using pravo::decode_base64;
}
]])
