// `plan -json` of a specification: standard output is the plan document alone, and diagnostics are text.
#pragma once

#include <string_view>

#include "runtime/show/show.h"
#include "tools/pravoc/ui/text_ui.h"

namespace pravo::cli {

class PlanDocumentUi : public TextUi {
 public:
  explicit PlanDocumentUi(Session& session) : TextUi(session), out_(session.out()) {}

  void planned(const runtime::Plan& plan) override { out_.write(runtime::plan_json(plan, *schemas, {})); }
  void partly_planned(const runtime::Plan& plan) override {
    if (plan.review.is_refused()) planned(plan);
  }

  void started(const Event& /*event*/) override {}
  void completed(const Event& /*event*/) override {}
  void errored(const Event& /*event*/) override {}
  void deferred(const InstanceAddress& /*address*/) override {}
  void ephemeral_progress(const InstanceAddress& /*address*/, std::string_view /*line*/) override {}
  void planning(const runtime::State& /*prior*/) override {}
  void policy_satisfied(std::string_view /*name*/) override {}
  void saved(std::string_view /*plan_file*/) override {}

 private:
  Terminal& out_;
};

}  // namespace pravo::cli
