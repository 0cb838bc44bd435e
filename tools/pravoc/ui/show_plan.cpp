#include "tools/pravoc/ui/show_plan.h"

#include <algorithm>

#include "ir/program/language_traits.h"
#include "runtime/show/publication.h"
#include "runtime/show/summary_text.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/run/plan_sources.h"
#include "tools/pravoc/terminal/program_name.h"

namespace pravo::cli {

void show_plan(const runtime::Plan& plan, runtime::RenderOptions options, Session& session) {
  options.syntax = traits_of(plan.addresses()).values;
  options.headings = stands_in_for();
  std::vector<RelevantAttribute> relevant;
  const bool drifted = std::any_of(plan.drift.begin(), plan.drift.end(),
                                   [](const auto& change) { return change.action == runtime::Action::Update; });
  if (plan.relevant) options.relevant = &*plan.relevant;
  if (drifted && plan.mode == runtime::PlanMode::Normal && options.schemas != nullptr)
    if (const std::unique_ptr<driver::Compilation> sources = driver::sources_of(plan, Environment())) {
      relevant = driver::relevant_attributes(plan, *sources, options.schemas->registry());
      options.relevant = &relevant;
    }
  const auto render = session.display.summary ? runtime::render_summary : runtime::render_plan;
  bool withholds = false;
  render(plan, options, [&](std::string_view part) {
    if (options.show_sensitive) return session.out().write(part);
    std::string text = runtime::with_redacted_messages(plan, std::string(part));
    if (session.display.summary) text = runtime::without_keys(std::move(text), plan.review.redactions.keys);
    withholds |= !plan.review.in_text.values.empty() && text.find("(withheld ") != std::string::npos;
    session.out().write(text);
  });
  if (withholds) session.out().write("\nThe withheld values come from sensitive ones; -show-sensitive shows them.\n");
  // Tools parse Terraform's text, and a repository with one root and one workspace needs neither name.
  const std::string& root = plan.review.root;
  if (!root.empty() && (session.display.summary ||
                        (stands_in_for() == Dialect::NotChosen &&
                         (root.starts_with("./") || plan.workspace != "default" || !plan.environment.empty()))))
    session.out().write(runtime::visible_line("Root " + driver::with_environment(root, plan.environment) +
                                              ", workspace " + plan.workspace + '.') +
                        '\n');
}

}  // namespace pravo::cli
