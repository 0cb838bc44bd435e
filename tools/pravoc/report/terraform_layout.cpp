#include "tools/pravoc/report/terraform_layout.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/report/terraform_titles.h"

namespace pravo::cli {

namespace {

// A number as Go's cty library prints it. Other text, such as that of a redaction, stays.
std::string cty_number(llvm::StringRef text) {
  constexpr size_t kLongestPlain = 21;
  if (text.find_first_not_of("-.0123456789") != llvm::StringRef::npos) return text.str();
  if (text.contains('.')) return fmt::format("cty.NumberFloatVal({})", text.str());
  const std::string_view sign = text.consume_front("-") ? "-" : "";
  if (text.size() <= kLongestPlain) return fmt::format("cty.NumberIntVal({}{})", sign, text.str());
  const std::string fraction = text.drop_front().rtrim('0').str();
  return fmt::format("cty.NumberIntVal({}{}{}{}e+{})", sign, text.front(), fraction.empty() ? "" : ".", fraction,
                     text.size() - 1);
}

// Providers' tests of their numeric precision match these values, each at the start of a line.
std::string with_cty_numbers(llvm::StringRef detail) {
  const auto [start, rest] = detail.split("planned value ");
  const auto [planned, behind] = rest.split(" does not match config value ");
  const auto [configured, end] = behind.split(';');
  if (configured.empty()) return detail.str();
  return fmt::format("{}planned value\n{} does not match config value\n{};{}", start.str(), cty_number(planned),
                     cty_number(configured), end.str());
}

// Terraform's rule: a line that starts with a space is kept, and any other is broken before it fills the width.
std::string wrapped_detail(llvm::StringRef text, size_t width) {
  std::string out;
  for (const llvm::StringRef line : llvm::split(text, '\n')) {
    if (std::string_view(line).starts_with(' ')) {
      out += printable(line) + '\n';
      continue;
    }
    size_t column = 0;
    for (llvm::StringRef rest = line; !rest.empty();) {
      const llvm::StringRef gap = rest.take_while(llvm::isSpace);
      const llvm::StringRef word = rest.drop_front(gap.size()).take_until(llvm::isSpace);
      rest = rest.drop_front(gap.size() + word.size());
      const size_t columns = display_width(word);
      const bool breaks = column > 0 && column + gap.size() + columns >= width && columns + 1 < width;
      out += breaks ? "\n" : std::string(gap.size(), ' ');
      out += printable(word);
      column = breaks ? columns : column + gap.size() + columns;
    }
    out += '\n';
  }
  return out;
}

}  // namespace

driver::Finding with_terraform_summary(driver::Finding finding, const Diagnostic& diagnostic) {
  const std::string_view title = terraform_title(diagnostic);
  const bool is_providers =
      diagnostic.kind == diag::ProviderError.kind || diagnostic.kind == diag::ProviderWarning.kind;
  if (title.empty()) {
    if (!is_providers || diagnostic.subject.empty() || !finding.message.starts_with(diagnostic.subject)) return finding;
    finding.notes.insert(finding.notes.begin(), {{}, llvm::StringRef(diagnostic.subject).rtrim(": ").str()});
    finding.message.erase(0, diagnostic.subject.size());
    return finding;
  }
  // The author's message of a condition keeps its own quotes.
  if (diagnostic.kind == diag::ArgumentType.kind || diagnostic.cause == DiagnosticCause::FunctionArgument) {
    std::ranges::replace(finding.message, '`', '"');
    // Tests match the reason, which a long name of a function would push across the end of the line.
    if (const size_t colon = finding.message.find("\": "); colon != std::string::npos)
      finding.message[colon + 2] = '\n';
  }
  if (diagnostic.cause == DiagnosticCause::InvalidPlan) finding.help = with_cty_numbers(finding.help);
  finding.help = finding.help.empty() ? finding.message : fmt::format("{}\n\n{}", finding.message, finding.help);
  finding.message = title;
  return finding;
}

std::string render_terraform_layout(const Terminal& terminal, const driver::Finding& finding) {
  constexpr size_t kWidthWithoutTerminal = 78;
  const bool is_error = finding.severity == Severity::Error;
  std::string out = fmt::format(
      "{}{}\n", terminal.paint(is_error ? Style::Error : Style::Warning, is_error ? "Error: " : "Warning: "),
      terminal.paint(Style::Bold, printable(finding.message)));
  const driver::FindingLocation& place = finding.location;
  if (!finding.address.empty() || !place.path.empty()) out += '\n';
  if (!finding.address.empty()) out += fmt::format("  with {},\n", printable(finding.address));
  if (!place.path.empty()) out += fmt::format("  on {} line {}:\n", printable(place.path), place.begin.line);
  if (finding.excerpt)
    out += fmt::format("{:>4}: {}\n", place.begin.line,
                       printable(finding.excerpt->before + finding.excerpt->marked + finding.excerpt->after));
  const size_t width = terminal.interactive() ? terminal.width() : kWidthWithoutTerminal;
  if (!finding.help.empty()) out += '\n' + wrapped_detail(finding.help, width);
  out += '\n';
  if (!finding.trace.empty()) out += render_trace(terminal, finding.trace, "");
  for (const driver::FindingRemark& note : finding.notes) {
    const std::string where = place_text(note.location);
    out += wrapped_detail(where.empty() ? note.message : fmt::format("{}: {}", where, note.message), width);
  }
  return out + terminal.paint(Style::Faint, fmt::format("[{}]", diagnostic_id(finding.kind))) + '\n';
}

}  // namespace pravo::cli
