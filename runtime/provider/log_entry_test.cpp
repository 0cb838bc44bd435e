#include "runtime/provider/log_entry.h"

#include <doctest/doctest.h>

#include "runtime/provider/plugin/plugin_log.h"
#include "runtime/provider/run_log.h"

namespace pravo::provider {

TEST_CASE("a log gets no value of a provider's line before redaction") {
  const std::pair<std::string, std::string> rows[] = {
      {R"({"@level":"debug","@message":"Reading sesame from Vault","id":"sesame","tf_rpc":"Read"})",
       "p: Reading ... tf_rpc=Read\n"},
      {R"({"@level":"debug","http.status_code":400,"http.response.body":"<Code>Busy</Code>sesame"})",
       "http.status_code=400 api_error_code=Busy\n"},
      {R"({"@level":"debug","http.status_code":200,"http.response.body":"<Code>sesame</Code>"})", "=200\n"},
      {"2026/01/01 10:00:00 [WARN] retrying: sesame", "[WARN] retrying: ...\n"},
      {"HTTP/1.1 429 sesame", "p: HTTP/1.1 429\n"},
      {"waiting for the server", ""},
      {R"({"tf_rpc":"sesame"})", ""}};
  for (const auto& [line, end] : rows) {
    std::string written;
    RunLog(LogLevel::Trace, [&](std::string_view text) { written += text; }).add("p", line);
    CAPTURE(written);
    CHECK((end.empty() ? written.empty() : written.ends_with(end)));
    CHECK(written.find("sesame") == std::string::npos);
  }
}

TEST_CASE("a log never gets a body or a credential's header, however long the line") {
  for (const size_t padding : {0U, 5'000U, 2'000'000U}) {
    std::string written;
    RunLog log(LogLevel::Trace, [&](std::string_view text) { written += text; });
    PluginLog([&](std::string_view line) { log.add("p", line); })
        .write(R"({"@level":"debug","X-Vault-Token":"sesame","http.response.body":"sesame)" +
               std::string(padding, ' ') + "\"}\n");
    log.hand_on([](std::string&) {});
    CHECK(written.find("(not shown)") != std::string::npos);
    CHECK(written.find("sesame") == std::string::npos);
  }
}

TEST_CASE("a log never gets a request or a response that is dumped as text") {
  for (const char* dump : {"[DEBUG] Details:\nPUT /v1/a HTTP/1.1\r\nKey: sesame\r\n\r\n{\n \"a\": \"sesame\"\n}",
                           "[DEBUG] Details:\nHTTP/2.0 200 OK\n\n{\"a\":\"sesame\"}",
                           R"({"@level":"debug","@message":"Request:\nGET /a HTTP/1.1\r\n\r\nsesame"})"}) {
    std::string written;
    RunLog log(LogLevel::Trace, [&](std::string_view text) { written += text; });
    PluginLog([&](std::string_view line) { log.add("p", line); }).write(dump + std::string("\n[INFO] a\nlater\n"));
    log.hand_on([](std::string&) {});
    CHECK(written.find("HTTP/") != std::string::npos);
    CHECK(written.find("later") != std::string::npos);
    CHECK(written.find("sesame") == std::string::npos);
  }
}

}  // namespace pravo::provider
