#include "runtime/provider/log_entry.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>
#include <re2/re2.h>
#include <nlohmann/json.hpp>

#include "ir/base/secret_names.h"
#include "runtime/provider/run_log.h"

namespace pravo::provider {

namespace {

constexpr size_t kLongestLogText = 4096;
constexpr std::string_view kNotShown = "(not shown)";

// Each between two spaces.
constexpr std::string_view kLogWords =
    " a about acquire acquired after already an and api applying assuming attempt attribute attributes "
    "authenticating aws azure azurerm backoff become been before block building by call called calling cancelled "
    "change check checking client closing complete completed computed config configuration configure configured "
    "configuring connecting connection contains create created creating credentials data default defined delete "
    "deleted deleting destroying details diagnostic done downstream during empty endpoint ephemeral error "
    "executed executing exists external failed fetching finished for found from function getting google has http "
    "iam identity import importing in initializing is list listing loading lock locked locking logging next no "
    "not null of on opening operation plan polling program provider rate read reading received refresh refreshing "
    "removing request resolving resource resources response retrieved retrieving retry retryable retrying role "
    "schema sending sent served server setting skipping sleeping source starting state status still succeeded "
    "successfully terraform the throttled timeout to transforming try type types unlocked unlocking unretryable "
    "update updated updating upgrading using validate validating validator vault wait waiting warning with write "
    "writing wrote ";
constexpr std::string_view kFieldsWithoutValues =
    " api_error_code diagnostic_error_count diagnostic_severity diagnostic_warning_count http.duration http.method "
    "http.resend_count http.status_code rpc.method rpc.service tf_action_type tf_aws.credentials_source "
    "tf_data_source_type tf_ephemeral_resource_type tf_http_req_method tf_http_res_status_code tf_list_resource_type "
    "tf_mux_provider tf_proto_version tf_provider_addr tf_req_duration_ms tf_req_id tf_resource_type tf_rpc ";

bool is_listed(std::string_view list, const std::string& word) {
  return list.find(' ' + word + ' ') != std::string_view::npos;
}

// Go's own logger has a date in front of `[INFO]`.
const RE2& level_tag() {
  static const RE2 kTag(R"(^([\d/:. TZ+-]{0,40}\[(TRACE|DEBUG|INFO|WARN|ERROR)\]) *)");
  return kTag;
}

// Up to the end of a request line or a status line.
const RE2& http_start() {
  static const RE2 kStart(R"((?ms)\A(.*?(?:\b[A-Z]{3,7} \S+ HTTP/[\d.]{1,3}\r?$|^HTTP/[\d.]{1,3} \d{3}\b)))");
  return kStart;
}

std::string without_http_dump(const std::string& message) {
  std::string start;
  const bool has_dump = message.find("HTTP/") != std::string::npos && RE2::PartialMatch(message, http_start(), &start);
  return has_dump && start != message ? start.append(" ").append(kNotShown) : message;
}

std::string api_error_code(const nlohmann::json& line) {
  static const RE2 kCode(
      R"re((?:<Code>|"(?:__type|[cC]ode|reason|status)" *: *"(?:[\w.]+#)?)([A-Za-z][A-Za-z._]{2,63})[<"])re");
  static const RE2 kHeader("^([A-Za-z]{3,64})(?::|$)");
  const auto text = [&](const char* name) {
    return line.contains(name) && line[name].is_string() ? line[name].get<std::string>() : "";
  };
  const nlohmann::json status = line.value("http.status_code", line.value("tf_http_res_status_code", nlohmann::json()));
  std::string code;
  if (status.is_number() && status >= 400 &&
      !RE2::PartialMatch(text("http.response.header.x_amzn_errortype"), kHeader, &code))
    RE2::PartialMatch(text("http.response.body") + text("tf_http_res_body"), kCode, &code);
  return code;
}

// A body may hold what an earlier run gave to a write-only argument, and a header a credential that the provider has
// obtained by itself. This run can know neither.
bool is_withheld_field(const std::string& name) {
  const std::string lower = llvm::StringRef(name).lower();
  return lower.ends_with("body") || lower.ends_with("authorization") || lower.ends_with("cookie") ||
         (!is_listed(kFieldsWithoutValues, name) && names_credential(name));
}

std::string message_without_values(const LogEntry& entry) {
  static const RE2 kStatusLine(R"((?m)^(HTTP/[\d.]{1,3} \d{3})\b)");
  std::string out;
  re2::StringPiece rest(entry.message);
  // Any other line continues a message, and may be a part of a value.
  if (RE2::Consume(&rest, level_tag(), &out) || entry.is_structured) {
    for (const llvm::StringRef word : llvm::split(llvm::StringRef(rest.data(), rest.size()), ' ')) {
      const bool is_known = is_listed(kLogWords, word.rtrim(":,.").lower());
      out.append(out.empty() ? "" : " ").append(is_known ? word : "...");
      if (!is_known) break;
    }
  }
  if (std::string status; RE2::PartialMatch(entry.message, kStatusLine, &status))
    out += (out.empty() ? "" : " ") + status;
  return out;
}

}  // namespace

size_t LogEntry::bytes() const {
  size_t sum = sizeof *this + message.size();
  for (const Field& field : fields) sum += sizeof field + field.name.size() + field.text.size();
  return sum;
}

LogEntry parse_log_entry(std::string_view line) {
  LogEntry out;
  const auto json = line.starts_with('{') ? nlohmann::json::parse(line, nullptr, false) : nlohmann::json();
  if (!json.is_object()) {
    // The fields of a truncated object cannot be told apart.
    out.message = line.starts_with("{\"@") ? kNotShown : line.substr(0, kLongestLogText);
    if (std::string name; RE2::PartialMatch(out.message, level_tag(), nullptr, &name))
      out.level = find_log_level(name).value_or(out.level);
    return out;
  }
  out.is_structured = json.contains("@level");
  for (const auto& [name, value] : json.items()) {
    const std::string whole = value.is_string() ? value.get<std::string>() : value.dump();
    const std::string text = is_withheld_field(name) ? std::string(kNotShown) : whole.substr(0, kLongestLogText);
    if (name == "@level") out.level = find_log_level(text).value_or(out.level);
    if (name == "@message") out.message = without_http_dump(text);
    if (!name.starts_with('@')) out.fields.push_back({name, text, !value.is_string() && text == whole});
  }
  if (std::string code = api_error_code(json); !code.empty()) out.fields.push_back({"api_error_code", std::move(code)});
  return out;
}

LogEntry without_values(const LogEntry& entry) {
  static const RE2 kName(R"([\w.*/ -]{0,100})");
  LogEntry out{entry.level, message_without_values(entry), {}, entry.is_structured};
  for (const LogEntry::Field& field : entry.fields)
    if (entry.is_structured && is_listed(kFieldsWithoutValues, field.name) && RE2::FullMatch(field.text, kName))
      out.fields.push_back(field);
  if (out.fields.empty() && (out.message == "..." || out.message.ends_with("] ..."))) out.message.clear();
  return out;
}

bool HttpDumps::hides(std::string_view line) {
  const re2::StringPiece text(line.data(), line.size());
  const bool is_structured = line.starts_with("{\"@");
  if (is_open_ && !is_structured && !line.starts_with("panic: ") && !line.starts_with("fatal error: ") &&
      !RE2::PartialMatch(text, level_tag()))
    return true;
  is_open_ = !is_structured && line.find("HTTP/") != std::string_view::npos && RE2::PartialMatch(text, http_start());
  return false;
}

}  // namespace pravo::provider
