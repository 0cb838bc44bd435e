// What only the plans of several roots together can show.
#pragma once

#include <span>

#include "runtime/exec/guards/other_roots.h"
#include "tools/driver/preview/preview.h"

namespace pravo::driver {

void add_root_findings(RootPreview& root, const std::vector<runtime::PlanFinding>& findings);
// The root was planned with the objects of `other` as they are today, and that one changes them.
void add_changing_lookup(RootPreview& root, const std::string& other);

// `objects` are those of each root of the preview.
void judge_together(const affected::RootQuery& query, std::span<const runtime::RootObjects> objects, RootRuns& runs,
                    Preview& preview);

}  // namespace pravo::driver
