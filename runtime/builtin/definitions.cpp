#include "runtime/builtin/definitions.h"

#include "runtime/builtin/local/local.h"
#include "runtime/builtin/null/null.h"
#include "runtime/builtin/random/random.h"
#include "runtime/builtin/tls/tls.h"

namespace pravo::builtin {

sdk::Definition definition_of(const OwnProvider& own) {
  if (own.name == "local") return define_local();
  if (own.name == "null") return define_null();
  if (own.name == "random") return define_random();
  PRAVOC_CHECK(own.name == "tls");
  return define_tls();
}

}  // namespace pravo::builtin
