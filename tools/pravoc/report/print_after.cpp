#include "tools/pravoc/report/print_after.h"

#include <functional>
#include <map>

#include <fmt/format.h>

#include "frontend/hcl/dump.h"
#include "ir/text/text.h"
#include "passes/fold/fold.h"
#include "passes/leaks/mark_check.h"
#include "passes/lint/advise.h"
#include "passes/lint/unused.h"
#include "passes/order/order.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

namespace {

using Print = std::function<std::string(driver::Compilation&, const std::vector<std::string>& only, const Terminal&)>;

std::string trees(driver::Compilation& c, const std::vector<std::string>&, const Terminal&) {
  std::string out;
  for (const hcl::SyntaxTree& tree : c.terraform().trees) {
    if (!tree.root.valid()) continue;
    // Variable files hold values, and are no part of the configuration.
    if (c.sources.secret(tree.file)) continue;
    out += fmt::format("; {}{}\n{}\n", c.prefix, c.sources.name(tree.file), hcl::to_text(c.sources, tree));
  }
  return out;
}

std::string program(driver::Compilation& c, const std::vector<std::string>& only, const Terminal&) {
  PrintOptions options;
  options.only = only;
  return print_program(*c.program, options);
}

std::string marked_program(driver::Compilation& c, const std::vector<std::string>& only, const Terminal&) {
  passes::MarkFacts facts = passes::propagate_all_marks(*c.program, c.schemas);
  PrintOptions options;
  options.only = only;
  options.comment = [&](ModuleId module, InstId inst) {
    return passes::describe_marks(*c.program, facts, module, inst);
  };
  return print_program(*c.program, options);
}

// A pass whose output is what it reports.
Print reports(std::function<void(driver::Compilation&, Diagnostics&)> pass) {
  return [pass = std::move(pass)](driver::Compilation& c, const std::vector<std::string>&, const Terminal& terminal) {
    Diagnostics found;
    pass(c, found);
    found.sort(c.sources);
    RenderContext context{c.sources, c.prefix, terminal};
    std::string out;
    for (const Diagnostic& diagnostic : found.all()) out += render_line(context, diagnostic);
    return out;
  };
}

struct Pass {
  std::string name;
  Print print;
};

const std::vector<Pass>& passes_in_order() {
  static const std::vector<Pass> list{
      {"parse", trees},
      {"lower", program},
      {"mark-propagate", marked_program},
      {"mark-check", reports([](driver::Compilation& c, Diagnostics& found) {
         passes::MarkFacts facts = passes::propagate_marks(*c.program, c.schemas);
         passes::check_marks(*c.program, facts, c.schemas, c.sources, found);
       })},
      {"fold", reports([](driver::Compilation& c, Diagnostics& found) {
         passes::report_certain_failures(*c.program, passes::index_modules(*c.program), found);
       })},
      {"unused", reports([](driver::Compilation& c, Diagnostics& found) { passes::report_unused(*c.program, found); })},
      {"advise", reports([](driver::Compilation& c, Diagnostics& found) {
         passes::MarkFacts facts = passes::propagate_marks(*c.program, c.schemas);
         passes::advise(*c.program, facts, c.schemas, c.sources, found);
       })},
      {"order",
       [](driver::Compilation& c, const std::vector<std::string>&, const Terminal&) {
         return passes::print_order(*passes::compute_order(*c.program, &c.refactorings));
       }},
  };
  return list;
}

}  // namespace

const std::vector<std::string>& printable_passes() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> list;
    for (const Pass& pass : passes_in_order()) list.push_back(pass.name);
    return list;
  }();
  return names;
}

std::string print_after(std::string_view wanted, driver::Compilation& compilation, const std::vector<std::string>& only,
                        const Terminal& terminal) {
  for (const Pass& pass : passes_in_order())
    if (pass.name == wanted) return pass.print(compilation, only, terminal);
  return {};
}

}  // namespace pravo::cli
