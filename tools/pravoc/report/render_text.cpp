#include "tools/pravoc/report/render_text.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include "ir/diagnostics/passes.h"
#include "tools/pravoc/report/terraform_layout.h"
#include "tools/pravoc/terminal/program_name.h"

namespace pravo::cli {

namespace {

Style severity_style(Severity severity) {
  switch (severity) {
    case Severity::Error:
      return Style::Error;
    case Severity::Warning:
      return Style::Warning;
    case Severity::Note:
      return Style::Note;
  }
  return Style::Plain;
}

std::string expand_tabs(std::string_view text) {
  std::string out;
  for (char c : text) {
    if (c == '\t')
      out += "    ";
    else
      out += c;
  }
  return printable(out);
}

unsigned digits(uint32_t number) {
  unsigned count = 1;
  for (; number >= 10; number /= 10) ++count;
  return count;
}

// The line of the range's start with the range marked below it. Long lines are cut around the place.
void add_snippet(std::string& out, const Terminal& t, const driver::Finding& finding, unsigned margin, Style style) {
  const driver::FindingPosition& begin = finding.location.begin;
  const driver::FindingPosition& end = finding.location.end;
  const std::string onwards = end.line > begin.line ? fmt::format(" ... to line {}", end.line) : "";
  // A line that the terminal wraps has its marks below another one.
  const size_t taken = margin + 3 + onwards.size();
  const size_t room = t.interactive() ? std::max<size_t>(30, t.width() - std::min<size_t>(taken, t.width())) : 160;
  std::string before = expand_tabs(finding.excerpt->before);
  std::string marked = expand_tabs(finding.excerpt->marked);
  std::string after = expand_tabs(finding.excerpt->after);
  if (display_width(before) + display_width(marked) + display_width(after) > room) {
    marked = fit_columns(marked, room - std::min(display_width(before), room / 3), Cut::End);
    const size_t around = room - display_width(marked);
    const size_t behind = std::min(display_width(after), around / 2);
    before = fit_columns(before, around - behind, Cut::Begin);
    after = fit_columns(after, around - display_width(before), Cut::End);
  }
  std::string bar = t.paint(Style::Place, "|");
  out += fmt::format("{} {}\n", std::string(margin, ' '), bar);
  out += fmt::format("{} {} {}{}{}\n", t.paint(Style::Place, fmt::format("{:>{}}", begin.line, margin)), bar, before,
                     marked, after);
  std::string carets(std::max<size_t>(1, display_width(marked)), '^');
  out += fmt::format("{} {} {}{}\n", std::string(margin, ' '), bar, std::string(display_width(before), ' '),
                     t.paint(style, carets + onwards));
}

// Scripts search a log for Terraform's `Error: ` and `Warning: `, followed by its summary.
std::string_view heading_word(Severity severity) {
  if (stands_in_for() == Dialect::NotChosen || severity == Severity::Note) return severity_word(severity);
  return severity == Severity::Error ? "Error" : "Warning";
}

bool has_terraform_layout(const Diagnostic& diagnostic) {
  return stands_in_for() != Dialect::NotChosen && diagnostic.severity != Severity::Note;
}

}  // namespace

std::string_view severity_word(Severity severity) {
  switch (severity) {
    case Severity::Error:
      return "error";
    case Severity::Warning:
      return "warning";
    case Severity::Note:
      return "note";
  }
  return "";
}

std::string place_text(const driver::FindingLocation& location) {
  if (location.path.empty()) return "";
  return fmt::format("{}:{}:{}", printable(location.path), location.begin.line, location.begin.column);
}

std::string place_text(const RenderContext& context, SourceRange range) {
  return place_text(context.findings.locate(range));
}

std::string render_trace(const Terminal& t, const std::vector<driver::FindingRemark>& trace, std::string_view gutter) {
  std::string out = fmt::format("{} {} {}\n", gutter, t.paint(Style::Place, "="), t.paint(Style::Bold, "trace:"));
  size_t number_width = digits(static_cast<uint32_t>(trace.size()));
  size_t place_width = 0;
  for (const driver::FindingRemark& step : trace) place_width = std::max(place_width, place_text(step.location).size());
  place_width = std::min<size_t>(place_width, 40);
  for (size_t i = 0; i < trace.size(); ++i) {
    const driver::FindingRemark& step = trace[i];
    out += fmt::format("{}     {:>{}}. {:<{}}  {}\n", gutter, i + 1, number_width, place_text(step.location),
                       place_width, printable(step.message));
  }
  return out;
}

std::string render_text(const RenderContext& context, const Diagnostic& diagnostic) {
  const driver::Finding finding = context.findings.make(diagnostic, driver::Excerpts::FirstLine);
  if (!has_terraform_layout(diagnostic)) return render_text(context.terminal, finding);
  return render_terraform_layout(context.terminal, with_terraform_summary(finding, diagnostic));
}

std::string render_text(const Terminal& t, const driver::Finding& d) {
  Style style = severity_style(d.severity);
  const std::string_view word = heading_word(d.severity);
  const std::string id = fmt::format("[{}]", diagnostic_id(d.kind));
  std::string head = t.wrap(fmt::format("{}: {} {}", word, printable(d.message), id));
  head.resize(head.size() - id.size());
  std::string out =
      t.paint(style, word) + t.paint(Style::Bold, head.substr(word.size())) + t.paint(Style::Faint, id) + "\n";
  unsigned margin = 1;
  if (d.excerpt) margin = digits(d.location.begin.line);
  std::string gutter(margin, ' ');
  if (!d.location.path.empty()) {
    std::string where = place_text(d.location);
    if (!d.address.empty()) where += ", in " + printable(d.address);
    out += fmt::format("{}{} {}\n", gutter, t.paint(Style::Place, "-->"), where);
    if (d.excerpt) add_snippet(out, t, d, margin, style);
  } else if (!d.address.empty()) {
    out += fmt::format("{}{} in {}\n", gutter, t.paint(Style::Place, "-->"), printable(d.address));
  }
  std::string mark = t.paint(Style::Place, "=");
  if (!d.trace.empty()) out += render_trace(t, d.trace, gutter);
  for (const driver::FindingRemark& note : d.notes) {
    std::string where = place_text(note.location);
    std::string text = printable(note.message);
    if (!where.empty()) text = where + ": " + text;
    out += fmt::format("{} {} {}: {}\n", gutter, mark, t.paint(Style::Note, "note"),
                       wrap_text(text, margin + 9, t.width()));
  }
  if (!d.help.empty())
    out += fmt::format("{} {} {}: {}\n", gutter, mark, t.paint(Style::Note, "help"),
                       wrap_text(printable(d.help), margin + 9, t.width()));
  // A migration has many edits, and caveats that its preview prints.
  if (d.kind == diag::SecretInState.kind && !d.fixes.empty())
    return out + fmt::format("{} {} {}: preview it with `pravoc check -diff -fix=secret-in-state{}`\n", gutter, mark,
                             t.paint(Style::Add, "fix"),
                             d.location.path.find('/') == std::string::npos ? "" : " ./...");
  const std::string option = d.kind.has(diag::kFixById) ? fmt::format(" (`check -fix={}`)", diagnostic_id(d.kind)) : "";
  for (const driver::FindingEdit& fix : d.fixes)
    out += fmt::format("{} {} {}: {}\n", gutter, mark, t.paint(Style::Add, "fix"),
                       wrap_text(fmt::format("{}: {}{}", place_text(fix.location), printable(fix.description), option),
                                 margin + 8, t.width()));
  return out;
}

std::string render_compact(const RenderContext& context, const Diagnostic& diagnostic) {
  if (has_terraform_layout(diagnostic)) return render_text(context, diagnostic) + '\n';
  const driver::Finding d = context.findings.make(diagnostic, driver::Excerpts::None);
  std::string where = place_text(d.location);
  if (where.empty()) where = printable(d.address);
  return fmt::format("{}{} {}{}\n", context.terminal.paint(severity_style(d.severity), heading_word(d.severity)),
                     ": " + printable(d.message),
                     context.terminal.paint(Style::Faint, fmt::format("[{}]", diagnostic_id(d.kind))),
                     where.empty() ? "" : fmt::format(" ({})", where));
}

std::string render_line(const RenderContext& context, const Diagnostic& diagnostic) {
  return render_line(context.findings.make(diagnostic));
}

std::string render_line(const driver::Finding& d) {
  auto line = [&](const driver::FindingLocation& location, std::string_view word, std::string_view message) {
    std::string where = place_text(location);
    std::string flat(message);
    std::replace(flat.begin(), flat.end(), '\n', ' ');
    return where.empty() ? fmt::format("{}: {}", word, flat) : fmt::format("{}: {}: {}", where, word, flat);
  };
  std::string out =
      line(d.location, severity_word(d.severity), d.message) + fmt::format(" [{}]\n", diagnostic_id(d.kind));
  for (const driver::FindingRemark& step : d.trace) out += line(step.location, "trace", step.message) + "\n";
  for (const driver::FindingRemark& note : d.notes) out += line(note.location, "note", note.message) + "\n";
  return out;
}

}  // namespace pravo::cli
