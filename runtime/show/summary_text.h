// The text of `plan -summary` and `show -summary`.
#pragma once

#include "runtime/show/show.h"

namespace pravo::runtime {

// The changes of render_plan(), each in one line and without values.
void render_summary(const PublishedPlan& published, const RenderOptions& options, TextSink sink);

}  // namespace pravo::runtime
