// What ephemeral resources gave is nowhere in memory once it is closed.
#include "runtime/builtin/definitions.h"
#include "runtime/testing/memory_scan.h"
#include "runtime/testing/providers/driver.h"

using namespace pravo;
using pravo::testing::Driver;
using pravo::testing::Trace;

namespace {

// Copies that are left of an attribute, once all that this provider made is gone.
size_t left_of(const char* provider, const char* type, const char* attribute, const char* config) {
  std::optional<Trace> trace;
  {
    Driver driver(builtin::definition_of(*builtin::find_own_provider(provider)));
    provider::OpenResponse opened = driver.open(type, config);
    REQUIRE(driver.messages == "");
    // As the rest of the program does with every result.
    const Value result = opened.result.with_marks(MarkSet::Ephemeral);
    opened.result = Value();
    const Value* part = result.find(attribute);
    REQUIRE(part != nullptr);
    trace.emplace(part->as_string());
    CHECK(trace->count() >= 1);
    driver->close_ephemeral(type, opened.private_data);
  }
  return trace->count();
}

}  // namespace

TEST_CASE("ephemeral results of our own providers are overwritten") {
  CHECK(left_of("random", "random_password", "result", R"({"length":64})") == 0);
  CHECK(left_of("random", "random_bytes", "hex", R"({"length":64})") == 0);
  CHECK(left_of("random", "random_bytes", "base64", R"({"length":64})") == 0);
  for (const char* form : {"private_key_pem", "private_key_pem_pkcs8", "private_key_openssh"})
    for (const char* config :
         {R"({"algorithm":"ED25519"})", R"({"algorithm":"RSA"})", R"({"algorithm":"ECDSA","ecdsa_curve":"P256"})"}) {
      CAPTURE(form);
      CAPTURE(config);
      CHECK(left_of("tls", "tls_private_key", form, config) == 0);
    }
  CHECK(left_of("local", "local_command", "stdout",
                R"({"command":"sh","arguments":["-c","head -c 64 /dev/urandom | base64 -w0"]})") == 0);
}
