#include "runtime/provider/run_log.h"

#include <algorithm>
#include <ctime>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <nlohmann/json.hpp>

namespace pravo::provider {

namespace {

constexpr std::string_view kLevelNames[] = {"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF"};

std::string log_time() {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME, &now);
  std::tm parts{};
  char text[32];
  std::strftime(text, sizeof text, "%FT%T", ::gmtime_r(&now.tv_sec, &parts));
  return fmt::format("{}.{:03}Z", text, now.tv_nsec / 1'000'000);
}

// Go's own logger has a date in front of `[INFO]`.
LogLevel level_of_plain(std::string_view line) {
  const size_t open = line.substr(0, 40).find('[');
  if (open == std::string_view::npos) return LogLevel::Debug;
  line.remove_prefix(open + 1);
  return find_log_level(line.substr(0, line.find(']'))).value_or(LogLevel::Debug);
}

std::pair<LogLevel, std::string> read_log_line(std::string_view line) {
  const auto json = line.starts_with('{') ? nlohmann::json::parse(line, nullptr, false) : nlohmann::json();
  if (!json.is_object()) return {level_of_plain(line), std::string(line)};
  LogLevel level = LogLevel::Debug;
  std::string words;
  for (const auto& [name, value] : json.items()) {
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    if (name == "@level") level = find_log_level(text).value_or(level);
    if (name == "@message") words.insert(0, text);
    // What a server sends may hold what an earlier run gave to a write-only argument, which this one cannot know.
    if (!name.starts_with('@')) words += fmt::format(" {}={}", name, name.ends_with("body") ? "(not shown)" : text);
  }
  return {level, std::move(words)};
}

bool may_be_of_a_read(std::string_view words) {
  constexpr std::string_view kField = " tf_rpc=";
  const size_t at = words.rfind(kField);
  if (at == std::string_view::npos) return true;
  words.remove_prefix(at + kField.size());
  return words.starts_with("Read") || words.starts_with("Import");
}

}  // namespace

std::optional<LogLevel> find_log_level(std::string_view name) {
  for (size_t i = 0; i < std::size(kLevelNames); ++i)
    if (llvm::StringRef(name).equals_insensitive(kLevelNames[i])) return static_cast<LogLevel>(i);
  return std::nullopt;
}

void RunLog::add(std::string_view provider, std::string_view line) {
  constexpr size_t kMostBytes = 64 << 20;
  auto [level, words] = read_log_line(line);
  if (level < level_ || words.empty()) return;
  std::string head = fmt::format("{} [{}] {}: ", log_time(), kLevelNames[static_cast<size_t>(level)], provider);
  std::lock_guard lock(mutex_);
  bytes_ += head.size() + words.size();
  lines_.push_back({std::move(head), std::move(words), {}});
  ++added_;
  for (; bytes_ > kMostBytes; lines_.pop_front(), ++dropped_)
    bytes_ -= lines_.front().head.size() + lines_.front().words.size();
}

void RunLog::hand_on(const std::function<void(std::string&)>& hide) {
  std::unique_lock lock(mutex_);
  std::deque<Line> lines = std::exchange(lines_, {});
  const size_t dropped = std::exchange(dropped_, 0);
  bytes_ = 0;
  size_t at = added_ - lines.size();
  const size_t withheld_from = withheld_from_;
  lock.unlock();
  if (dropped > 0)
    write_(fmt::format("({} earlier lines omitted; a higher log level produces fewer lines)\n", dropped));
  size_t withheld = 0;
  for (Line& line : lines) {
    if (at++ >= withheld_from && may_be_of_a_read(line.words)) {
      ++withheld;
      continue;
    }
    hide(line.words);
    write_(line.head + line.words + '\n');
  }
  if (withheld > 0)
    write_(fmt::format("({} lines omitted: they may hold what a pre-flight check read; -preflight=off avoids that)\n",
                       withheld));
}

size_t RunLog::position() {
  std::lock_guard lock(mutex_);
  return added_;
}

void RunLog::withhold_from(size_t position) {
  std::lock_guard lock(mutex_);
  withheld_from_ = std::min(withheld_from_, position);
}

void RunLog::discard() {
  std::lock_guard lock(mutex_);
  lines_.clear();
  bytes_ = dropped_ = 0;
  withheld_from_ = SIZE_MAX;
}

}  // namespace pravo::provider
