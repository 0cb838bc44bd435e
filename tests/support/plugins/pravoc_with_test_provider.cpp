// pravoc with the providers of tests in the same process: `fake` of tests/support/plugins/cloud_provider.h, and those
// of runtime/testing/providers. CLOUD_SCRIPT names a file that tells the first what else to do
// (runtime/testing/fake_script.h). With JUDGE_MARKS, values must have no mark that `check` did not predict.
#include <cstdio>
#include <iterator>

#include "runtime/testing/providers/providers.h"
#include "tests/support/plugins/cloud_provider.h"
#include "tools/pravoc/program.h"

int main(int argc, char** argv) {
  using namespace pravo;
  testing::Cloud cloud;
  testing::FakeBehaviour b = testing::cloud_behaviour(cloud);
  if (const char* script = std::getenv("CLOUD_SCRIPT")) {
    std::ifstream in(script);
    std::string fault = b.script.parse(std::string(std::istreambuf_iterator<char>(in), {}));
    if (!fault.empty()) {
      std::fprintf(stderr, "%s: %s\n", script, fault.c_str());
      return cli::kError;
    }
  }
  testing::FakeLog log;
  cli::Session session;
  if (std::getenv("JUDGE_MARKS") != nullptr) session.judged_marks = MarkSet::Both;
  session.add_providers = [&](provider::Registry& registry) {
    // A provider that `init` has installed keeps its version, which saved and incremental plans compare.
    auto add = [&](const std::string& source, provider::Registry::Factory make) {
      const std::string address = "registry.terraform.io/" + source;
      registry.add(address, std::move(make), registry.release(address));
    };
    add("hashicorp/fake", [&] { return testing::make_fake_provider(b, log); });
    add("acme/depot", [] { return sdk::make_provider(testing::define_depot()); });
    add("hashicorp/echo", [] { return sdk::make_provider(testing::define_echo()); });
    add("hashicorp/lease", [] { return sdk::make_provider(testing::define_lease()); });
    add("acme/ledger", testing::make_ledger);
    add("hashicorp/safe", [] { return sdk::make_provider(testing::define_safe()); });
  };
  return cli::run_program(session, argc, argv);
}
