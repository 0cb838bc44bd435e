#include "tools/pravoc/ui/why_ui.h"

#include <fmt/format.h>

#include "runtime/show/change_text.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

void WhyUi::report(const driver::Compilation& compilation, const Diagnostics& diags) {
  compilation_ = &compilation;
  TextUi::report(compilation, diags);
}

void WhyUi::planned(const runtime::Plan& plan) {
  if (!plan.explanations.empty()) out_.write(json_ ? json(plan) : text(plan));
}

std::string WhyUi::text(const runtime::Plan& plan) const {
  const RenderContext context{compilation_->sources, compilation_->prefix, out_};
  std::string out;
  size_t unchanged = 0;
  size_t unread = 0;
  for (const runtime::Explanation& one : plan.explanations) {
    if (one.traces.empty() && plan.explanations.size() > 1) {
      ++unchanged;
      unread += one.unread;
      continue;
    }
    const std::string label = one.address + (one.deposed.empty() ? "" : " (deposed object " + one.deposed + ")");
    out += out.empty() ? "" : "\n";
    out += out_.paint(Style::Bold, printable(fmt::format("{} {}", label, runtime::action_sentence(one.action))));
    out += one.unread ? "; it was not read, so drift is not seen\n" : "\n";
    for (const std::vector<TraceStep>& trace : one.traces) {
      std::vector<driver::FindingRemark> steps;
      steps.reserve(trace.size());
      for (const TraceStep& step : trace) steps.push_back({context.findings.locate(step.range), step.message});
      out += render_trace(out_, steps, " ");
    }
  }
  if (unchanged == 0) return out;
  return out + fmt::format("{}{} object{} unchanged{}.\n", out.empty() ? "" : "\n", unchanged,
                           unchanged == 1 ? " is" : "s are",
                           unread == 0 ? "" : fmt::format("; {} not read, so drift is not seen", unread));
}

std::string WhyUi::json(const runtime::Plan& plan) const {
  using Document = nlohmann::ordered_json;
  const JsonContext context{compilation_->sources, compilation_->prefix, {}};
  Document objects = Document::array();
  for (const runtime::Explanation& one : plan.explanations) {
    Document traces = Document::array();
    for (const std::vector<TraceStep>& trace : one.traces) {
      Document& steps = traces.emplace_back(Document::array());
      for (const TraceStep& step : trace) {
        steps.push_back({{"message", step.message}});
        if (step.range.valid()) steps.back()["range"] = range_to_json(context, step.range);
      }
    }
    objects.push_back({{"address", one.address},
                       {"actions", runtime::action_words(one.action)},
                       {"unread", one.unread},
                       {"traces", std::move(traces)}});
    if (!one.deposed.empty()) objects.back()["deposed"] = one.deposed;
  }
  const Document document{{"format_version", "1.0"}, {"objects", std::move(objects)}};
  return document.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + '\n';
}

}  // namespace pravo::cli
