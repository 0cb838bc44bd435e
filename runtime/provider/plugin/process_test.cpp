#include "runtime/provider/plugin/process.h"

#include <doctest/doctest.h>

#include "runtime/provider/plugin/certificate.h"
#include "runtime/provider/plugin/plugin_log.h"
#include "runtime/provider/plugin/reattach.h"

using namespace pravo::provider;

namespace {

std::string refusal(std::string_view line) { return parse_handshake(line).error_or("taken"); }

}  // namespace

TEST_CASE("handshakes") {
  auto plain = parse_handshake("1|5|unix|/tmp/plugin42|grpc|\r\n");
  REQUIRE(plain);
  CHECK(plain->protocol == 5);
  CHECK(plain->target == "unix:/tmp/plugin42");
  CHECK(plain->socket == "/tmp/plugin42");
  CHECK(plain->certificate.empty());
  auto secure = parse_handshake("1|6|tcp|127.0.0.1:1234|grpc|" + std::string(70, 'A') + "|false");
  REQUIRE(secure);
  CHECK(secure->target == "127.0.0.1:1234");
  CHECK(secure->socket.empty());
  CHECK(secure->certificate ==
        "-----BEGIN CERTIFICATE-----\n" + std::string(64, 'A') + "\nAAAAAA==\n-----END CERTIFICATE-----\n");
  CHECK(refusal("hello") == "its first line of output is not a plugin handshake: `hello`");
  CHECK(refusal("2|5|unix|/a|grpc") == "it uses plugin handshake version `2`, but only version 1 is supported");
  CHECK(refusal("1|4|unix|/a|grpc") == "it uses plugin protocol `4`, but only versions 5 and 6 are supported");
  CHECK(refusal("1|5|unix|/a") == "it uses `netrpc` instead of gRPC");
  CHECK(refusal("1|5|pigeon|/a|grpc") == "it listens on an unsupported address: `/a` (network `pigeon`)");
}

TEST_CASE("of a log only what may explain an end is kept") {
  PluginLog log;
  log.write("2026/01/01 [DEBUG] nothing\nplain\n");
  CHECK(log.last_words() == "plain");
  log.write("{\"@level\":\"info\",\"@message\":\"an \\\"error\\\" that is none\"}\n{\"@level\":\"er");
  log.write("ror\",\"@message\":\"it broke\"}\n");
  CHECK(log.last_words() == "it broke");
  log.write("panic: index out of range\n\ngoroutine 1 [running]:\n");
  CHECK(log.last_words() == "panic: index out of range\n  \n  goroutine 1 [running]:");
  PluginLog endless;
  for (int i = 0; i < 100; ++i) endless.write(std::string(1000, 'x'));
  CHECK(endless.last_words().size() == 4096);
}

TEST_CASE("a program that cannot be started, or ends too early, is explained") {
  LaunchOptions options;
  options.executable = "/nonexistent/provider";
  CHECK(PluginProcess::start(options).error_or("").starts_with("it cannot be executed: No such file or directory\n`"));
  options.executable = "/bin/false";
  CHECK(PluginProcess::start(options).error_or("") == "it exited with code 1 before it was ready");
  options.executable = "/usr/bin/yes";  // writes for ever, as fast as it is read
  CHECK(PluginProcess::start(options).error_or("") == "its first line of output is not a plugin handshake: `y`");
}

TEST_CASE("certificates are made") {
  Certificate one = make_certificate();
  Certificate other = make_certificate();
  CHECK(one.certificate.starts_with("-----BEGIN CERTIFICATE-----"));
  CHECK(one.key.starts_with("-----BEGIN PRIVATE KEY-----"));
  CHECK(one.key != other.key);
}

TEST_CASE("providers in a debugger") {
  auto found = parse_reattach(
                   R"({"acme/thing": {"Protocol": "grpc", "ProtocolVersion": 6, "Pid": 1, "Test": true,
          "Addr": {"Network": "unix", "String": "/tmp/p"}},
          "aws": {"Protocol": "grpc", "Pid": 1, "Addr": {"Network": "tcp", "String": "127.0.0.1:9"}}})")
                   .value();
  REQUIRE(found.size() == 2);
  CHECK(found[0].address == "registry.terraform.io/acme/thing");
  CHECK(found[0].target == "unix:/tmp/p");
  CHECK(found[0].protocol == 6);
  CHECK(found[1].address == "registry.terraform.io/hashicorp/aws");
  CHECK(found[1].protocol == 5);
  CHECK(parse_reattach("[]").error_or("").starts_with("TF_REATTACH_PROVIDERS is not a JSON object"));
  CHECK(parse_reattach(R"({"aws": {"Protocol": "netrpc"}})")
            .error_or("")
            .starts_with("TF_REATTACH_PROVIDERS does not specify how to connect to"));
}
