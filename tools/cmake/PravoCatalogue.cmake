# catalogues.inc: the pre-flight catalogues as rows {"PREFIX_", "EXTENSION", R"...(text)..."}. A file is named after the
# first word of its resource types: `aws.hcl`, `aws.destroys.hcl`.
file(GLOB catalogues CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/frontend/settings/catalogue/*.hcl")
set(catalogues_inc "")
foreach(catalogue IN LISTS catalogues)
  get_filename_component(prefix "${catalogue}" NAME_WE)
  get_filename_component(extension "${catalogue}" EXT)
  file(READ "${catalogue}" text)
  string(APPEND catalogues_inc "{\"${prefix}_\", \"${extension}\", R\"pravo(${text})pravo\"},\n")
endforeach()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${catalogues})
file(CONFIGURE OUTPUT "${PRAVO_GENERATED_DIR}/catalogues.inc" CONTENT "@catalogues_inc@" @ONLY)

# own_schemas.inc: the schemas of the built-in providers, as one string.
set(own_schemas "${PROJECT_SOURCE_DIR}/tools/driver/compile/own_schemas.json")
file(READ "${own_schemas}" text)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${own_schemas}")
file(CONFIGURE OUTPUT "${PRAVO_GENERATED_DIR}/own_schemas.inc" CONTENT "R\"pravo(@text@)pravo\"\n" @ONLY)
