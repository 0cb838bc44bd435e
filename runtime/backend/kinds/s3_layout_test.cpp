#include "runtime/backend/kinds/s3_layout.h"

#include <doctest/doctest.h>

namespace pravo::remote::s3 {

TEST_CASE("s3: the objects of workspaces") {
  CHECK(Layout{"./a/b", "env:"}.object_of("default") == "./a/b");
  CHECK(Layout{"./a/b", "env:"}.object_of("blue") == "env:/blue/a/b");
  CHECK(Layout{"a/b", ""}.object_of("blue") == "blue/a/b");
  CHECK(Layout{"a/b", "x/y"}.object_of("blue") == "x/y/blue/a/b");
}

TEST_CASE("s3: no lock and no journal is taken for a workspace") {
  for (const char* key : {"state", "a/state", "a/a", "./state"})
    for (const char* prefix : {"env:", "", "a", "state", "state.pravoc", "a/state.pravoc", "."}) {
      const Layout layout{key, prefix};
      CHECK(layout.workspace_of(layout.object_of("blue")) == "blue");
      for (const char* workspace : {"default", "blue"})
        for (const char* suffix : {".tflock", ".pravoc/unconfirmed", ".pravoc/journal-1"})
          CHECK(layout.workspace_of(layout.object_of(workspace) + suffix).empty());
    }
}

}  // namespace pravo::remote::s3
