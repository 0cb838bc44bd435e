// `plan DIR/...`: plans several roots, each with the planned outputs of those that it reads. It saves nothing.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/affected/affected.h"
#include "tools/driver/preview/root_runs.h"
#include "tools/driver/review/review.h"
#include "tools/driver/run/workflows.h"

namespace pravo::driver {

struct RootPreview {
  enum class Status : uint8_t {
    Unchanged,
    Changes,
    Unresolved,  // no changes, but only with outputs that may be about to change
    Blocked,     // it reads a root that has no plan
    Failed,
  };
  std::string directory;
  std::string environment;
  Status status = Status::Failed;
  std::vector<std::string> reads;       // the roots whose outputs it has got
  std::vector<std::string> unresolved;  // a sentence for each link
  std::vector<std::string> errors;
  runtime::PlanCounts counts;
  Review review;

  bool has_plan() const { return status != Status::Blocked && status != Status::Failed; }
};
std::string_view status_text(RootPreview::Status status);

struct Preview {
  affected::AffectedRoots listing;
  std::vector<RootPreview> roots;  // as listed
};

Preview preview_roots(const affected::RootQuery& query, const RunRequest& request, const PreviewHost& host);

}  // namespace pravo::driver
