#include "runtime/show/timings.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "runtime/support/json_view.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

using SpanTime = Span::Clock::duration;
constexpr size_t kTimingRows = 10;

struct TimeSum {
  SpanTime time{};
  size_t count = 0;

  void add(SpanTime more) {
    time += more;
    ++count;
  }
};

double in_seconds(SpanTime time) { return std::chrono::duration<double>(time).count(); }

std::string timing_row(SpanTime time, std::string_view text) {
  return fmt::format("{:9.2f} s  {}\n", in_seconds(time), visible_line(text));
}

std::string span_title(const Span& span) {
  return fmt::format("{} ({})", span.callee.empty() ? span.address : span.callee, span.operation);
}

std::vector<std::pair<std::string, TimeSum>> longest_first(const std::map<std::string, TimeSum>& sums) {
  std::vector<std::pair<std::string, TimeSum>> rows(sums.begin(), sums.end());
  std::ranges::stable_sort(rows, std::greater(), [](const auto& row) { return row.second.time; });
  return rows;
}

// From first to last.
std::vector<const Span*> critical_path(const Timeline& timeline, size_t phase) {
  const Span* last = nullptr;
  for (const Span& span : timeline.spans)
    if (span.phase == phase && span.callee.empty()) last = longer_chain(last, &span);
  std::vector<const Span*> path;
  for (; last != nullptr; last = last->predecessor) path.push_back(last);
  std::ranges::reverse(path);
  return path;
}

std::string phase_timings(const Timeline& timeline, size_t phase) {
  const std::vector<const Span*> path = critical_path(timeline, phase);
  if (path.empty()) return "";
  std::map<std::string, TimeSum> objects;
  Span::Clock::time_point start = path.front()->start;
  Span::Clock::time_point end = start;
  for (const Span& span : timeline.spans) {
    if (span.phase != phase || !span.callee.empty()) continue;
    objects[span_title(span)].add(span.duration);
    start = std::min(start, span.start);
    end = std::max(end, span.start + span.duration);
  }
  auto slowest = longest_first(objects);
  slowest.resize(std::min(slowest.size(), kTimingRows));
  std::string out = fmt::format("\nSlowest objects of the {}:\n", timeline.phases[phase]);
  for (const auto& [title, sum] : slowest)
    out += timing_row(sum.time, sum.count == 1 ? title : fmt::format("{}, {} times", title, sum.count));
  out += fmt::format("\nCritical path of the {}, {:.2f} s of its {:.2f} s:\n", timeline.phases[phase],
                     in_seconds(path.back()->chain), in_seconds(end - start));
  TimeSum brief;
  for (const Span* span : path) {
    if (path.size() > kTimingRows && span->duration * 50 < path.back()->chain)
      brief.add(span->duration);
    else
      out += timing_row(span->duration, span_title(*span));
  }
  return brief.count == 0 ? out : out + timing_row(brief.time, fmt::format("steps of under 2% each: {}", brief.count));
}

}  // namespace

std::string format_timings(const Timeline& timeline) {
  std::string out;
  for (size_t phase = 0; phase < timeline.phases.size(); ++phase) out += phase_timings(timeline, phase);
  std::map<std::string, TimeSum> callees;
  for (const Span& span : timeline.spans) {
    if (!span.callee.empty())
      callees[span.callee].add(span.duration);
    else if (span.in_calls == SpanTime::zero())
      callees[span.operation == "provision" ? "provisioners" : "built-in providers"].add(span.duration);
  }
  if (!callees.empty()) out += "\nProviders and hosts, summed over concurrent calls:\n";
  for (const auto& [name, sum] : longest_first(callees))
    out += timing_row(sum.time, fmt::format("{}, {} call{}", name, sum.count, sum.count == 1 ? "" : "s"));
  return out + fmt::format("\nThe command took {:.2f} s.\n", in_seconds(Span::Clock::now() - timeline.start));
}

std::string format_trace(const Timeline& timeline) {
  using remote::json_string;
  std::set<const Span*> critical;
  for (size_t phase = 0; phase < timeline.phases.size(); ++phase)
    for (const Span* span : critical_path(timeline, phase)) critical.insert(span);
  // Both ends are rounded alike, so that a call stays inside the work on its object.
  const auto microseconds = [&](Span::Clock::time_point time) {
    return (time - timeline.start) / std::chrono::microseconds(1);
  };
  std::string out = R"({"traceEvents":[{"ph":"M","pid":1,"name":"process_name","args":{"name":"pravoc"}})";
  for (const Span& span : timeline.spans)
    out += ",\n" + fmt::format(R"({{"ph":"X","pid":1,"tid":{},"ts":{},"dur":{},"name":{},"cat":{},)"
                               R"("args":{{"address":{},"critical":{}}}}})",
                               span.thread, microseconds(span.start),
                               microseconds(span.start + span.duration) - microseconds(span.start),
                               json_string(span_title(span)), json_string(timeline.phases[span.phase]),
                               json_string(span.address), critical.contains(&span));
  return out + "]}\n";
}

}  // namespace pravo::runtime
