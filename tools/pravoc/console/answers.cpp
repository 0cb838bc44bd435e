#include "tools/pravoc/console/answers.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/eval/eval_host.h"
#include "ir/functions/functions.h"
#include "ir/value/json_shapes.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/pravoc/report/diagnostic_list.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

namespace {

// Null after errors that leave no session; then they were reported.
std::unique_ptr<ExpressionSession> open(const ExpressionOptions& options, bool json, Session& session,
                                        Diagnostics& problems) {
  std::unique_ptr<driver::Compilation> compilation;
  std::unique_ptr<ExpressionSession> opened = ExpressionSession::open(options, problems, compilation);
  const driver::Compilation& about = opened ? opened->compilation() : *compilation;
  // Functions and operators need no configuration.
  driver::drop_missing_configuration(problems);
  problems.sort(about.sources);
  if (opened) return opened;
  session.exit_code = kError;
  if (!json)
    report_text(session, about, problems);
  else
    session.out().write(answer_json(about, std::nullopt, problems));
  return nullptr;
}

}  // namespace

std::unique_ptr<ExpressionSession> open_session(const ExpressionOptions& options, bool json, Session& session) {
  Diagnostics problems;
  std::unique_ptr<ExpressionSession> opened = open(options, json, session, problems);
  if (opened && !json) report_text(session, opened->compilation(), problems);
  return opened;
}

std::optional<Answer> answer_one(const ExpressionOptions& options, std::string text, Session& session) {
  Diagnostics problems;
  std::unique_ptr<ExpressionSession> opened = open(options, false, session, problems);
  if (!opened) return std::nullopt;
  Diagnostics own;
  std::optional<Answer> answer = opened->evaluate(std::move(text), own);
  Diagnostics others;
  for (const Diagnostic& problem : problems.all()) {
    auto repeats = [&](const Diagnostic& d) {
      return d.kind == problem.kind && d.range == problem.range && d.message == problem.message;
    };
    if (std::none_of(own.all().begin(), own.all().end(), repeats)) others.add(problem);
  }
  others.append(std::move(own));
  report_text(session, opened->compilation(), others);
  return answer;
}

std::string shown(Session& session, const Answer& answer) {
  return session.out().interactive() ? printable(answer.text()) : answer.text();
}

std::string escape_line(std::string_view text) {
  std::string out;
  out.reserve(text.size() + 8);
  for (char c : text) {
    switch (c) {
      case '\\':
        out += "\\\\";
        break;
      case '\n':
        out += "\\n";
        break;
      case '\t':
        out += "\\t";
        break;
      case '\r':
        out += "\\r";
        break;
      default:
        out += c;
    }
  }
  return out;
}

std::string answer_json(const driver::Compilation& compilation, const std::optional<Answer>& answer,
                        const Diagnostics& diags) {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("format_version", "1.0");
  if (answer) {
    w.member("text", answer->text());
    w.key("type");
    w.raw(answer->type_json());
    if (!answer->of_type) {
      // Ephemeral values are written nowhere, whoever asks.
      RefusingHost host;
      Value arguments[] = {answer->value};
      Result<Value> written = call_function(FunctionId::Ephemeralasnull, arguments, host);
      w.key("value");
      write_plain(w, written.ok() ? *written : Value());
      w.key("value_unknown");
      write_unknown_shape(w, answer->value);
      w.key("value_sensitive");
      write_sensitive_shape(w, answer->value);
      w.key("ephemeral");
      w.flag(any(answer->value.deep_marks() & MarkSet::Ephemeral));
    }
  }
  if (!diags.empty()) {
    JsonContext context{compilation.sources, compilation.prefix,
                        [&](SourceRange range) { return compilation.enclosing_block(range); }};
    w.key("diagnostics");
    w.open('[');
    for (const Diagnostic& diagnostic : diags.all())
      w.raw(diagnostic_to_json(context, diagnostic).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
    w.close(']');
  }
  w.close('}');
  return out + "\n";
}

void report_text(Session& session, const driver::Compilation& compilation, const Diagnostics& diags) {
  RenderContext context{compilation.sources, compilation.prefix, session.err()};
  const std::string out = render_list(context, session.display, diags.all());
  if (!out.empty()) session.err().write(out);
}

void report_line(Session& session, const SourceManager& sources, size_t line, const Diagnostics& diags) {
  RenderContext context{sources, "", session.err()};
  std::string out;
  for (const Diagnostic& diagnostic : diags.all())
    out += fmt::format("line {}: {}", line, render_line(context, diagnostic));
  if (!out.empty()) session.err().write(out);
}

}  // namespace pravo::cli
