// A line of a provider's log, and the part of it that can be written before the run's secrets are known.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/support/log.h"

namespace pravo::provider {

struct LogEntry {
  struct Field {
    std::string name;
    std::string text;
    bool is_json = false;  // it is no string

    bool operator==(const Field&) const = default;
  };

  runtime::LogLevel level = runtime::LogLevel::Debug;
  std::string message{};
  std::vector<Field> fields{};
  bool is_structured = false;  // it is hclog's

  bool operator==(const LogEntry&) const = default;
  bool empty() const { return message.empty() && fields.empty(); }
  size_t bytes() const;
};

// Of hclog's JSON or of plain text. Bodies and fields that are named like credentials are not kept. The code of an
// API's error becomes the field `api_error_code`.
LogEntry parse_log_entry(std::string_view line);
// Only the leading words of the message that are in a fixed vocabulary, and the fields that the SDKs fill with
// operations, statuses and durations.
LogEntry without_values(const LogEntry& entry);

// Finds the headers and bodies among the plain lines of one process. They last until its next message.
class HttpDumps {
 public:
  bool hides(std::string_view line);

 private:
  bool is_open_ = false;
};

}  // namespace pravo::provider
