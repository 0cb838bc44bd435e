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

// What a server sends may hold what an earlier run gave to a write-only argument, which this one cannot know.
std::string log_field_text(std::string_view name, const nlohmann::json& value) {
  if (name.ends_with("body")) return "(not shown)";
  return value.is_string() ? value.get<std::string>() : value.dump();
}

std::pair<LogLevel, std::string> read_log_line(std::string_view line) {
  const auto json = line.starts_with('{') ? nlohmann::json::parse(line, nullptr, false) : nlohmann::json();
  if (!json.is_object()) return {level_of_plain(line), std::string(line)};
  LogLevel level = LogLevel::Debug;
  std::string words;
  for (const auto& [name, value] : json.items()) {
    const std::string text = log_field_text(name, value);
    if (name == "@level") level = find_log_level(text).value_or(level);
    if (name == "@message") words.insert(0, text);
    if (!name.starts_with('@')) words += fmt::format(" {}={}", name, text);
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
std::string redacted_members(const std::string& line, const std::function<void(std::string&)>& hide) {
  auto fields = line.starts_with('{') ? nlohmann::json::parse(line, nullptr, false) : nlohmann::json();
  if (!fields.is_object()) fields = {{"@message", line}};
  if (!fields.contains("@message")) fields["@message"] = "";
  std::string out;
  for (const auto& field : fields.items()) {
    std::string name = field.key();
    if (name.starts_with('@') && name != "@message") continue;
    std::string text = log_field_text(name, field.value());
    hide(text);
    if (name != "@message") hide(name);
    const bool intact = !field.value().is_string() && text == field.value().dump();
    out += log_member(name, intact ? field.value() : nlohmann::json(text));
  }
  return out;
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
  std::string head = log_head(format_, level, provider);
  std::string original(format_ == LogFormat::Json ? line : "");
  std::lock_guard lock(mutex_);
  bytes_ += head.size() + words.size() + original.size();
  lines_.push_back({std::move(head), std::move(words), std::move(original)});
  ++added_;
  for (; bytes_ > kMostBytes; lines_.pop_front(), ++dropped_)
    bytes_ -= lines_.front().head.size() + lines_.front().words.size() + lines_.front().original.size();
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
    write_note(fmt::format("({} earlier lines omitted; a higher log level produces fewer lines)", dropped));
  size_t withheld = 0;
  for (Line& line : lines) {
    if (at++ >= withheld_from && may_be_of_a_read(line.words)) {
      ++withheld;
      continue;
    }
    if (format_ == LogFormat::Json) {
      write_(line.head + redacted_members(line.original, hide) + "}\n");
      continue;
    }
    hide(line.words);
    write_(line.head + line.words + '\n');
  }
  if (withheld > 0)
    write_note(fmt::format("({} lines omitted: they may hold what a pre-flight check read; -preflight=off avoids that)",
                           withheld));
}

void RunLog::write_unredacted(LogLevel level, std::string_view message) {
  if (level < level_) return;
  const std::string head = log_head(format_, level, {});
  write_(format_ == LogFormat::Json ? head + log_member("@message", message) + "}\n"
                                    : fmt::format("{}{}\n", head, message));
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
