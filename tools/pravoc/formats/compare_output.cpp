#include "tools/pravoc/formats/compare_output.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "ir/value/json_shapes.h"
#include "runtime/support/visible.h"

namespace pravo::cli {

namespace {

using compare::Difference;
using compare::RootComparison;
using Verdict = RootComparison::Verdict;

std::string_view verdict_word(Verdict verdict) {
  switch (verdict) {
    case Verdict::Equal:
      return "equal";
    case Verdict::Different:
      return "different";
    case Verdict::NotCompared:
      return "not compared";
  }
  PRAVOC_UNREACHABLE();
}

std::string_view difference_word(Difference::Kind kind) {
  switch (kind) {
    case Difference::Kind::Action:
      return "action";
    case Difference::Kind::Value:
      return "value";
    case Difference::Kind::Output:
      return "output";
    case Difference::Kind::Sensitivity:
      return "sensitivity";
    case Difference::Kind::Order:
      return "order";
  }
  PRAVOC_UNREACHABLE();
}

std::string number_of(size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

void write_unless_empty(JsonWriter& w, std::string_view name, std::string_view text) {
  if (!text.empty()) w.member(name, text);
}

void write_compared_program(JsonWriter& w, std::string_view key, std::string_view name, std::string_view version,
                            std::optional<double> seconds) {
  w.key(key);
  w.open('{');
  write_unless_empty(w, "name", name);
  write_unless_empty(w, "version", version);
  w.key("seconds");
  w.raw(seconds ? fmt::format("{:.3f}", *seconds) : "null");
  w.close('}');
}

void write_root_comparison(JsonWriter& w, const RootComparison& result) {
  w.open('{');
  w.member("directory", result.directory);
  w.member("result", verdict_word(result.verdict()));
  write_unless_empty(w, "reason", result.reason);
  write_unless_empty(w, "detail", result.detail);
  write_unless_empty(w, "deviation", result.deviation);
  write_compared_program(w, "peer", result.peer_name, result.peer_version, result.peer_seconds);
  write_compared_program(w, "pravoc", "pravoc", PRAVO_VERSION, result.pravoc_seconds);
  w.key("compared");
  w.raw(fmt::format(R"({{"objects":{},"outputs":{},"operations":{}}})", result.objects, result.outputs,
                    result.operations));
  w.key("differences");
  w.open('[');
  for (const Difference& d : result.differences) {
    w.open('{');
    w.member("kind", difference_word(d.kind));
    w.member("address", d.address);
    write_unless_empty(w, "path", d.path);
    w.member("peer", d.peer);
    w.member("pravoc", d.pravoc);
    write_unless_empty(w, "deviation", d.deviation);
    w.close('}');
  }
  w.close(']');
  w.close('}');
}

}  // namespace

Verdict overall_verdict(const RootComparisons& results) {
  if (results.empty()) return Verdict::NotCompared;
  return std::ranges::max_element(results, {}, &RootComparison::verdict)->verdict();
}

std::string comparison_text(const RootComparison& result) {
  std::string out;
  const auto line = [&](std::string_view text) { out += runtime::visible_line(text) + '\n'; };
  line(fmt::format("{}: {}{}{}", result.directory, verdict_word(result.verdict()), result.reason.empty() ? "" : ": ",
                   result.reason));
  std::istringstream detail(result.detail);
  for (std::string text; std::getline(detail, text);) line(text.empty() ? text : "  " + text);
  if (!result.deviation.empty()) line(fmt::format("  documented deviation: {}", result.deviation));
  for (const Difference& d : result.differences) {
    line(fmt::format("  {}: {}{}", difference_word(d.kind), d.address, d.path));
    line(fmt::format("    {:<11}{}", result.peer_name, d.peer));
    line(fmt::format("    {:<11}{}", "pravoc", d.pravoc));
    if (!d.deviation.empty()) line(fmt::format("    documented deviation: {}", d.deviation));
  }
  if (result.reason.empty())
    line(fmt::format("  compared {}, {} and the order of {}", number_of(result.objects, "object"),
                     number_of(result.outputs, "output"), number_of(result.operations, "operation")));
  if (result.peer_seconds && result.pravoc_seconds)
    line(fmt::format("  {} {} planned in {:.2f} s, pravoc in {:.2f} s", result.peer_name, result.peer_version,
                     *result.peer_seconds, *result.pravoc_seconds));
  return out;
}

std::string comparison_summary(const RootComparisons& results, const compare::ComparedRoots& selection) {
  std::string out;
  for (const std::string& directory : selection.left_out)
    out += fmt::format("{}: left out, as a library or a specification\n", runtime::visible_line(directory));
  if (results.size() < 2) return out;
  const auto count = [&](Verdict verdict) { return std::ranges::count(results, verdict, &RootComparison::verdict); };
  return out + fmt::format("\n{} roots: {} equal, {} different, {} not compared\n", results.size(),
                           count(Verdict::Equal), count(Verdict::Different), count(Verdict::NotCompared));
}

std::string comparison_json(const RootComparisons& results, const compare::ComparedRoots& selection) {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("format_version", "1.0");
  w.member("result", verdict_word(overall_verdict(results)));
  write_unless_empty(w, "reason", selection.error);
  w.key("roots");
  w.open('[');
  for (const RootComparison& result : results) write_root_comparison(w, result);
  w.close(']');
  w.key("left_out");
  w.open('[');
  for (const std::string& directory : selection.left_out) w.text(directory);
  w.close(']');
  w.close('}');
  return out + '\n';
}

}  // namespace pravo::cli
