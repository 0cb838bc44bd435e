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

bool may_be_of_a_read(const LogEntry& entry) {
  const auto call = std::ranges::find(entry.fields, "tf_rpc", &LogEntry::Field::name);
  return call == entry.fields.end() || call->text.starts_with("Read") || call->text.starts_with("Import");
}

// In JSON it is an object that is not closed yet. `provider` is empty for a line of pravoc's own.
std::string log_head(LogFormat format, LogLevel level, std::string_view provider) {
  const std::string_view name = kLevelNames[static_cast<size_t>(level)];
  if (format == LogFormat::Text)
    return fmt::format("{} [{}] {}: ", log_time(), name, provider.empty() ? "pravoc" : provider);
  const std::string module = provider.empty() ? "pravoc" : fmt::format("provider.{}", provider);
  return fmt::format(R"({{"@level":"{}","@module":{},"@timestamp":"{}")", llvm::StringRef(name).lower(),
                     nlohmann::json(module).dump(), log_time());
}

// Only ASCII, so that no control character reaches a terminal.
std::string log_member(const std::string& name, const nlohmann::json& value) {
  auto encode = [](const nlohmann::json& json) {
    return json.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
  };
  return fmt::format(",{}:{}", encode(name), encode(value));
}

// Each part is redacted before it is encoded: escapes would change the spelling of a secret.
std::string log_tail(
    LogFormat format, LogEntry entry, const std::function<void(std::string&)>& hide = [](std::string&) {}) {
  if (format == LogFormat::Text) {
    for (const LogEntry::Field& field : entry.fields) entry.message += fmt::format(" {}={}", field.name, field.text);
    hide(entry.message);
    return entry.message + '\n';
  }
  hide(entry.message);
  std::string out = log_member("@message", entry.message);
  for (LogEntry::Field& field : entry.fields) {
    std::string text = field.text;
    hide(text);
    hide(field.name);
    out += log_member(field.name, field.is_json && text == field.text ? nlohmann::json::parse(text, nullptr, false)
                                                                      : nlohmann::json(text));
  }
  return out + "}\n";
}

}  // namespace

std::optional<LogLevel> find_log_level(std::string_view name) {
  for (size_t i = 0; i < std::size(kLevelNames); ++i)
    if (llvm::StringRef(name).equals_insensitive(kLevelNames[i])) return static_cast<LogLevel>(i);
  return std::nullopt;
}

void RunLog::add(std::string_view provider, std::string_view line) {
  constexpr size_t kMostBytes = 64 << 20;
  LogEntry entry = parse_log_entry(line);
  if (entry.level < level_ || entry.empty()) return;
  std::string head = log_head(format_, entry.level, provider);
  const LogEntry brief = without_values(entry);
  if (!brief.empty()) write_(head + log_tail(format_, brief));
  if (brief == entry) return;
  std::lock_guard lock(mutex_);
  bytes_ += entry.bytes();
  lines_.push_back({std::move(head), std::move(entry)});
  ++added_;
  for (; bytes_ > kMostBytes; lines_.pop_front(), ++dropped_) bytes_ -= lines_.front().entry.bytes();
}

void RunLog::hand_on(const std::function<void(std::string&)>& hide) {
  std::unique_lock lock(mutex_);
  std::deque<Line> lines = std::exchange(lines_, {});
  const size_t dropped = std::exchange(dropped_, 0);
  bytes_ = 0;
  size_t at = added_ - lines.size();
  const size_t withheld_from = withheld_from_;
  lock.unlock();
  if (!lines.empty() && format_ == LogFormat::Text)
    write_note("(the lines that were shortened or held back follow, redacted)");
  if (dropped > 0)
    write_note(fmt::format("({} earlier lines omitted; a higher log level produces fewer lines)", dropped));
  size_t withheld = 0;
  for (Line& line : lines) {
    if (at++ >= withheld_from && may_be_of_a_read(line.entry)) {
      ++withheld;
      continue;
    }
    write_(line.head + log_tail(format_, std::move(line.entry), hide));
  }
  if (withheld > 0)
    write_note(fmt::format("({} lines omitted: they may hold what a pre-flight check read; -preflight=off avoids that)",
                           withheld));
}

void RunLog::write_unredacted(LogLevel level, std::string_view message) {
  if (level < level_) return;
  write_(log_head(format_, level, {}) + log_tail(format_, {level, std::string(message)}));
}

void RunLog::write_note(std::string_view message) {
  if (format_ == LogFormat::Json) return write_unredacted(std::max(level_, LogLevel::Warn), message);
  write_(fmt::format("{}\n", message));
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
