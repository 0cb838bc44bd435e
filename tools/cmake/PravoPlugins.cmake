# What speaking to provider plugins needs: the messages of their protocols, and gRPC.

# --- messages, generated from runtime/provider/protocol/*.proto
find_program(PRAVO_PROTOC protoc)
if(NOT PRAVO_PROTOC)
  message(FATAL_ERROR "protoc is missing: install protobuf-compiler (tools/dev build does it)")
endif()
set(protocol_dir "${PROJECT_SOURCE_DIR}/runtime/provider/protocol")
set(protocol_out "${PRAVO_GENERATED_DIR}/protocol")
file(MAKE_DIRECTORY "${protocol_out}")
file(GLOB protos CONFIGURE_DEPENDS "${protocol_dir}/*.proto")
set(protocol_sources "")
set(protocol_headers "")
foreach(proto IN LISTS protos)
  get_filename_component(name "${proto}" NAME_WE)
  list(APPEND protocol_sources "${protocol_out}/${name}.pb.cc")
  list(APPEND protocol_headers "${protocol_out}/${name}.pb.h")
endforeach()
add_custom_command(
  OUTPUT ${protocol_sources} ${protocol_headers}
  COMMAND "${PRAVO_PROTOC}" "-I${protocol_dir}" "--cpp_out=${protocol_out}" ${protos}
  DEPENDS ${protos}
  COMMENT "Generating the messages of the plugin protocols"
  VERBATIM)
add_custom_target(pravo_protocol_headers DEPENDS ${protocol_headers})
add_dependencies(pravo_generated_headers pravo_protocol_headers)
add_library(pravo_protocol STATIC ${protocol_sources})
add_dependencies(pravo_protocol pravo_protocol_headers)
target_include_directories(pravo_protocol SYSTEM PUBLIC "$<BUILD_INTERFACE:${protocol_out}>")
# Most of it is never called, and optimising it takes minutes.
target_compile_options(pravo_protocol PRIVATE -w $<$<CONFIG:Release>:-O1>)
target_link_libraries(pravo_protocol PUBLIC pravo::protobuf)

# --- gRPC, in a shared object that the program carries with it and loads when the first plugin is started
# (docs/decisions/grpc-module.md). Debian's archives of Abseil cannot go into a shared object, so it links libraries.
pravo_dependency(grpc HEADER grpcpp/grpcpp.h PACKAGE libgrpc++-dev LIBS grpc++ grpc gpr absl_synchronization SHARED
  LINK Threads::Threads)
file(GLOB grpc_sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/runtime/provider/grpc/*.cpp")
add_library(pravo_grpc MODULE ${grpc_sources})
pravo_own_target(pravo_grpc NO_PCH)
target_link_libraries(pravo_grpc PRIVATE pravo::grpc)
# Debian 12's Abseil includes <ciso646>, for which the C++ library has a #warning.
target_compile_options(pravo_grpc PRIVATE -Wno-cpp)
target_link_options(pravo_grpc PRIVATE "-Wl,-s")

set(module "${PRAVO_GENERATED_DIR}/libpravo_grpc.so")
set_target_properties(pravo_grpc PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${PRAVO_GENERATED_DIR}")

# The assembler puts the file into the program. The dependency is one of files: nothing else has to wait for gRPC.
enable_language(ASM)
configure_file("${PROJECT_SOURCE_DIR}/runtime/provider/grpc_module.S.in" "${PRAVO_GENERATED_DIR}/grpc_module.S" @ONLY)
set_source_files_properties("${PRAVO_GENERATED_DIR}/grpc_module.S" PROPERTIES OBJECT_DEPENDS "${module}")
add_library(pravo_grpc_embedded STATIC "${PRAVO_GENERATED_DIR}/grpc_module.S")

# --- our side of the protocols. A library of its own, so that nothing else sees the headers of these dependencies.
file(GLOB_RECURSE provider_sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/runtime/provider/*.cpp")
list(FILTER provider_sources EXCLUDE REGEX "_(test|fuzz|bench)\\.cpp$|/\\.[^/]*$|/runtime/provider/grpc/|${PRAVO_STATIC_SOURCE}")
pravo_batches(provider_sources pravo_provider)
add_library(pravo_provider STATIC ${provider_sources})
pravo_own_target(pravo_provider)
target_link_libraries(pravo_provider PRIVATE pravo_ir pravo_runtime pravo::json pravo::crypto pravo::msgpack pravo_protocol
  pravo_grpc_embedded)
