// What `why` prints: the explanations of a plan in place of the plan. Diagnostics are text, also with -json.
#pragma once

#include <string>

#include "tools/pravoc/ui/text_ui.h"

namespace pravo::cli {

class WhyUi : public TextUi {
 public:
  WhyUi(Session& session, bool json) : TextUi(session), out_(session.out()), json_(json) {}

  void report(const driver::Compilation& compilation, const Diagnostics& diags) override;
  void planned(const runtime::Plan& plan) override;
  void partly_planned(const runtime::Plan& plan) override { planned(plan); }

  void started(const Event& /*event*/) override {}
  void completed(const Event& /*event*/) override {}
  void errored(const Event& /*event*/) override {}
  void deferred(const InstanceAddress& /*address*/) override {}
  void ephemeral_progress(const InstanceAddress& /*address*/, std::string_view /*line*/) override {}
  void planning(const runtime::State& /*prior*/) override {}

 private:
  std::string text(const runtime::Plan& plan) const;
  std::string json(const runtime::Plan& plan) const;

  Terminal& out_;
  bool json_;
  const driver::Compilation* compilation_ = nullptr;  // its diagnostics are reported before any plan
};

}  // namespace pravo::cli
