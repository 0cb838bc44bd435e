#include "tools/driver/editor/provider_docs.h"

#include <doctest/doctest.h>

namespace pravo::driver::editor {

TEST_CASE("a plain description keeps its code spans and links") {
  CHECK(provider_description("One of `a_b` or *c*. See [the API](https://example.com/a_b).", false) ==
        "One of `a_b` or \\*c\\*. See [the API](https://example.com/a_b).");
  CHECK(provider_description("![a](https://example.com/a) <b> [c](command:d) `", false) ==
        "! [a](https://example.com/a) \\<b\\> \\[c\\](command:d) \\`");
}

}  // namespace pravo::driver::editor
