#include "runtime/provider/plugin/plugin_log.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace pravo::provider {

void PluginLog::write(std::string_view text) {
  std::lock_guard lock(mutex_);
  while (!text.empty()) {
    size_t end = text.find('\n');
    std::string_view part = text.substr(0, end);
    if (rest_.size() + part.size() > kLongestLogged) {
      part = part.substr(0, kLongestLogged - rest_.size());
      too_long_ = true;
    }
    if (end == std::string_view::npos) {
      rest_.append(part);
      return;
    }
    if (rest_.empty()) {
      line(part);
    } else {
      rest_.append(part);
      line(rest_);
      rest_.clear();
    }
    too_long_ = false;
    text.remove_prefix(end + 1);
  }
}

void PluginLog::line(std::string_view text) {
  if (text.ends_with('\r')) text.remove_suffix(1);
  if (dumps_.hides(text)) return;
  if (on_line_) on_line_(text);
  text = text.substr(0, kLongest);
  auto keep = [](std::deque<std::string>& lines, std::string line) {
    lines.push_back(std::move(line));
    if (lines.size() > kLastLines) lines.pop_front();
  };
  if (panicked_) {
    if (panic_.size() < kPanicLines) panic_.emplace_back(text);
    return;
  }
  if (text.starts_with("panic: ") || text.starts_with("fatal error: ")) {
    panicked_ = true;
    panic_.emplace_back(text);
    return;
  }
  if (!text.starts_with('{')) {
    bool quiet = text.empty() || text.find("[TRACE]") < 40 || text.find("[DEBUG]") < 40 || text.find("[INFO]") < 40;
    if (!quiet) keep(plain_, std::string(text));
    return;
  }
  // There are thousands of these lines, and only errors are of interest.
  if (text.find("\"error\"") == std::string_view::npos) return;
  auto json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object() || json.value("@level", nlohmann::json()) != "error") return;
  nlohmann::json message = json.value("@message", nlohmann::json());
  if (message.is_string()) keep(errors_, message.get<std::string>());
}

void PluginLog::clear() {
  std::lock_guard lock(mutex_);
  rest_.clear();
  panicked_ = false;
  panic_.clear();
  errors_.clear();
  plain_.clear();
}

std::string PluginLog::last_words() {
  std::lock_guard lock(mutex_);
  if (!rest_.empty()) {
    line(rest_);
    rest_.clear();
  }
  if (!panic_.empty()) {
    while (panic_.back().empty()) panic_.pop_back();
    return fmt::format("{}", fmt::join(panic_, "\n  "));  // indented lines are not wrapped
  }
  return fmt::format("{}", fmt::join(errors_.empty() ? plain_ : errors_, "\n"));
}

}  // namespace pravo::provider
