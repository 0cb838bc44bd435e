#include "runtime/backend/pg/library.h"

#include "runtime/net/late_library.h"

namespace pravo::remote::pg {

Library::Library() {
  install::LateLibrary library("libpq.so.5");
#define PRAVO_FIND(name) library.find(name, #name);
  PRAVO_LIBPQ_FUNCTIONS(PRAVO_FIND)
#undef PRAVO_FIND
  fault = library.fault();
  library.find(enter_pipeline, "PQenterPipelineMode");
  library.find(sync_pipeline, "PQpipelineSync");
}

const Library& libpq() {
  static const Library library;
  return library;
}

}  // namespace pravo::remote::pg
