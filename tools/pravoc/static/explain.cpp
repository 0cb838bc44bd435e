// `pravoc explain [ID]`: the page of a diagnostic, or the list of all.
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/diagnostics.h"
#include "tools/pravoc/report/diagnostic_pages.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

namespace {

// Joined for "did you mean `...`?". Empty if there are too many to help.
std::string ids_with_word(std::string_view word) {
  constexpr size_t kMost = 8;
  std::vector<std::string_view> ids;
  for (const DiagnosticPage& page : diagnostic_pages())
    if (!word.empty() && fmt::format("-{}-", page.id).find(fmt::format("-{}-", word)) != std::string::npos)
      ids.push_back(page.id);
  return ids.size() > kMost ? "" : fmt::format("{}", fmt::join(ids, "` or `"));
}

void list_pages(Session& session) {
  std::string out;
  for (const DiagnosticPage& page : diagnostic_pages())
    if (!page.id.empty()) out += fmt::format("{:<36} {}\n", page.id, page_title(without_links(page.text)));
  session.out().write(out);
}

}  // namespace

void add_explain_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("explain", "Explain a diagnostic, with an example and a fix");
  auto id = std::make_shared<std::string>();
  command->add_option("ID", *id, "Diagnostic id, shown in brackets after a message (default: list all ids)");
  command->callback([id, &session] {
    if (id->empty()) {
      list_pages(session);
      return;
    }
    std::string_view wanted = *id;
    if (wanted.starts_with('[') && wanted.ends_with(']')) wanted = wanted.substr(1, wanted.size() - 2);
    std::vector<std::string_view> ids;
    for (const DiagnosticPage& page : diagnostic_pages()) {
      if (page.id == wanted && !page.id.empty()) {
        session.out().write(without_links(page.text) + (page.text.ends_with('\n') ? "" : "\n"));
        return;
      }
      ids.push_back(page.id);
    }
    std::string near(closest_name(wanted, ids));
    if (near.empty()) near = ids_with_word(wanted.substr(wanted.rfind('-') + 1));
    report_error(session, diag::UnknownName.kind,
                 fmt::format("unknown diagnostic `{}`{}", printable(wanted),
                             near.empty() ? "; run `pravoc explain` to list all diagnostics"
                                          : fmt::format("; did you mean `{}`?", near)));
  });
}

}  // namespace pravo::cli
