# Links pravoc-static as bin/pravoc.wasm, and puts the scripts that run it beside it.
file(GLOB replacements CONFIGURE_DEPENDS "${CMAKE_CURRENT_LIST_DIR}/*.cpp")
target_sources(pravoc-static PRIVATE ${replacements})
add_dependencies(pravoc-static wasm_openssl)
set_target_properties(pravoc-static PROPERTIES OUTPUT_NAME core)
# Emscripten wants to know each import, also those of host.h, which worker.js provides.
file(CONFIGURE OUTPUT host_imports.js
  CONTENT "addToLibrary({ receive() {}, hasProcessEnded() {}, run() {}, takeFromRun() {} });\n")
target_link_options(pravoc-static PRIVATE
  "--js-library=${PROJECT_BINARY_DIR}/host_imports.js"
  -fwasm-exceptions
  # The binaryen that comes with Emscripten is too old for the passes of -O2.
  -O1
  -sENVIRONMENT=node -sNODERAWFS -sMODULARIZE -sEXIT_RUNTIME -sASSERTIONS=0
  -sEXPORTED_RUNTIME_METHODS=ENV,ERRNO_CODES,FS,UTF8ToString
  -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=2GB
  # CUE's evaluator takes up to 256 MB. Only the pages that are touched take memory, and an overflow traps.
  -sSTACK_SIZE=320MB -sINITIAL_MEMORY=384MB -Wl,--stack-first)
foreach(script pravoc.js worker.js files.js)
  configure_file("${CMAKE_CURRENT_LIST_DIR}/${script}" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${script}" COPYONLY)
endforeach()
