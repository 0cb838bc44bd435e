#include "tools/pravoc/ui/show_plan.h"

#include "ir/program/language_traits.h"
#include "runtime/show/summary_text.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/review/review.h"
#include "tools/pravoc/terminal/program_name.h"

namespace pravo::cli {

namespace {

std::string withheld_note(const runtime::Redactions& redactions) {
  std::string out = "\nThe withheld values may be secrets; -show-sensitive shows them.\n";
  if (!redactions.guesses.empty()) out += runtime::visible_line(driver::guesses_note(redactions.guesses)) + '\n';
  return out;
}

}  // namespace

void show_plan(const runtime::Plan& plan, runtime::RenderOptions options, Session& session) {
  options.syntax = traits_of(plan.addresses()).values;
  options.headings = stands_in_for();
  const auto render = session.display.summary ? runtime::render_summary : runtime::render_plan;
  const runtime::PublishedPlan published(plan,
                                         options.show_sensitive ? runtime::View::Sensitive : runtime::View::Review);
  bool withholds = false;
  render(published, options, [&](std::string_view part) {
    withholds |= !published.redactions().values.empty() && part.find("(withheld ") != std::string::npos;
    session.out().write(published.without_keys(std::string(part)));
  });
  if (withholds) session.out().write(withheld_note(published.redactions()));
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
