#include "tools/pravoc/formats/compare_output.h"

#include <algorithm>
#include <map>
#include <sstream>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "ir/value/json_shapes.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"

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

void write_compared_program(JsonWriter& w, std::string_view key, const compare::ProgramResult& program) {
  w.key(key);
  w.open('{');
  write_unless_empty(w, "name", program.name);
  write_unless_empty(w, "version", program.version);
  w.key("seconds");
  w.raw(program.seconds ? fmt::format("{:.3f}", *program.seconds) : "null");
  w.key("planned");
  w.raw(program.planned ? fmt::format("{}", *program.planned) : "null");
  w.key("actions");
  w.open('{');
  for (const auto& [action, count] : program.actions) {
    w.key(action);
    w.raw(std::to_string(count));
  }
  w.close('}');
  w.close('}');
}

void write_text_list(JsonWriter& w, std::string_view key, const std::vector<std::string>& texts) {
  w.key(key);
  w.open('[');
  for (const std::string& text : texts) w.text(text);
  w.close(']');
}

void write_root_comparison(JsonWriter& w, const RootComparison& result) {
  w.open('{');
  w.member("directory", result.directory);
  w.member("result", verdict_word(result.verdict()));
  write_unless_empty(w, "reason", result.failure.reason);
  write_unless_empty(w, "detail", result.failure.detail);
  write_unless_empty(w, "deviation", result.failure.deviation);
  if (!result.environment.empty()) w.member("environment", result.environment);
  write_unless_empty(w, "workspace", result.workspace);
  w.key("empty_state");
  w.raw(fmt::format("{}", result.has_empty_state));
  write_compared_program(w, "peer", result.peer);
  write_compared_program(w, "pravoc", result.pravoc);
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
  write_text_list(w, "unsteady", result.unsteady);
  write_text_list(w, "needs_allow_destroy", result.refused);
  w.key("settings");
  w.open('{');
  for (const compare::SwitchSetting& setting : result.settings) w.member(setting.name, setting.value);
  w.close('}');
  w.close('}');
}

std::string planned_actions_text(const compare::ProgramResult& program) {
  std::vector<std::string> parts;
  parts.reserve(program.actions.size());
  for (const auto& [action, count] : program.actions) parts.push_back(fmt::format("{} to {}", count, action));
  return parts.empty() ? "no action" : fmt::format("{}", fmt::join(parts, ", "));
}

// What a verdict is based on.
std::vector<std::string> evidence_lines(const RootComparison& result) {
  std::vector<std::string> out;
  const std::string workspace = result.workspace.empty() ? "" : fmt::format("workspace `{}`: ", result.workspace);
  out.push_back(workspace +
                (result.peer.actions == result.pravoc.actions
                     ? "both plan " + planned_actions_text(result.peer)
                     : fmt::format("{} plans {}; pravoc {}", result.peer.name, planned_actions_text(result.peer),
                                   planned_actions_text(result.pravoc))));
  if (result.has_empty_state) out.emplace_back("the state is empty, so no existing object was compared");
  if (result.has_empty_state && !result.other_workspaces.empty())
    out.push_back(fmt::format("set TF_WORKSPACE to compare `{}`", fmt::join(result.other_workspaces, "`, `")));
  if (!result.unused_hosted_variables.empty())
    out.push_back(fmt::format("neither plan had the workspace's environment variables `{}`; set those that matter",
                              fmt::join(result.unused_hosted_variables, "`, `")));
  if (!result.refused.empty())
    out.push_back(fmt::format("pravoc refuses this plan without `-allow-destroy` for `{}`; `pravoc plan` tells why",
                              fmt::join(result.refused, "`, `")));
  for (const std::string& place : result.unsteady)
    out.push_back("left out, since it changed between the reads: " + place);
  out.push_back(fmt::format("compared {}, {} and the order of {}", number_of(result.objects, "object"),
                            number_of(result.outputs, "output"), number_of(result.operations, "operation")));
  return out;
}

std::string switch_settings_text(const RootComparisons& results) {
  std::map<std::string, std::vector<std::string>> files;  // by their lines
  for (const RootComparison& result : results) {
    std::string lines;
    for (const compare::SwitchSetting& setting : result.settings)
      lines += fmt::format("  {0} = \"{1}\" # or {2}={1}\n", setting.name, runtime::visible_line(setting.value),
                           setting.variable);
    if (!lines.empty()) files[lines].push_back(runtime::visible_line(result.directory + "/pravoc.hcl"));
  }
  std::string out;
  for (const auto& [lines, names] : files)
    out += fmt::format("\nTo switch to pravoc, add to {}:\n{}", fmt::join(names, ", "), lines);
  for (const RootComparison& result : results) {
    if (!result.hosted_variables) continue;
    out += fmt::format("\nTo switch to pravoc, {} needs local execution or another backend.\n",
                       runtime::visible_line(result.directory));
    if (!result.hosted_variables->empty())
      out += fmt::format("First set these hosted variables in the pipeline, or a plan may destroy objects: {}\n",
                         fmt::join(*result.hosted_variables, ", "));
  }
  if (out.empty() && overall_verdict(results) == Verdict::Equal)
    return "\nA switch to pravoc needs no further setting.\n";
  return out;
}

}  // namespace

Verdict overall_verdict(const RootComparisons& results) {
  if (results.empty()) return Verdict::NotCompared;
  return std::ranges::max_element(results, {}, &RootComparison::verdict)->verdict();
}

std::string comparison_text(const RootComparison& result) {
  std::string out;
  const auto line = [&](std::string_view text) { out += runtime::visible_line(text) + '\n'; };
  std::string verdict(verdict_word(result.verdict()));
  if (!result.failure.reason.empty()) verdict += ": " + result.failure.reason;
  if (result.verdict() == Verdict::Equal && !result.unsteady.empty()) verdict += ", apart from what is left out";
  line(fmt::format("{}: {}", driver::with_environment(result.directory, result.environment), verdict));
  std::istringstream detail(result.failure.detail);
  for (std::string text; std::getline(detail, text);) line(text.empty() ? text : "  " + text);
  if (!result.failure.deviation.empty()) line(fmt::format("  documented deviation: {}", result.failure.deviation));
  for (const Difference& d : result.differences) {
    line(fmt::format("  {}: {}{}", difference_word(d.kind), d.address, d.path));
    line(fmt::format("    {:<11}{}", result.peer.name, d.peer));
    line(fmt::format("    {:<11}{}", "pravoc", d.pravoc));
    if (!d.deviation.empty()) line(fmt::format("    documented deviation: {}", d.deviation));
  }
  if (result.failure.reason.empty())
    for (const std::string& text : evidence_lines(result)) line("  " + text);
  if (result.peer.seconds && result.pravoc.seconds)
    line(fmt::format("  {} {} planned in {:.2f} s, pravoc in {:.2f} s", result.peer.name, result.peer.version,
                     *result.peer.seconds, *result.pravoc.seconds));
  return out;
}

std::string comparison_summary(const RootComparisons& results, const compare::ComparedRoots& selection) {
  std::string out;
  for (const std::string& directory : selection.left_out)
    out += fmt::format("{}: left out, as a library or a specification\n", runtime::visible_line(directory));
  const auto count = [&](Verdict verdict) { return std::ranges::count(results, verdict, &RootComparison::verdict); };
  if (results.size() > 1)
    out += fmt::format("\n{} roots: {} equal, {} different, {} not compared\n", results.size(), count(Verdict::Equal),
                       count(Verdict::Different), count(Verdict::NotCompared));
  return out + switch_settings_text(results);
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
  write_text_list(w, "left_out", selection.left_out);
  w.close('}');
  return out + '\n';
}

}  // namespace pravo::cli
