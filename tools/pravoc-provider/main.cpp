// pravoc-provider: the providers of runtime/builtin as plugins, for Terraform and whoever else speaks protocol 6.
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "runtime/builtin/definitions.h"
#include "runtime/builtin/sdk/reference.h"
#include "runtime/install/lock/package.h"
#include "runtime/provider/serve.h"
#include "runtime/testing/providers/providers.h"

namespace {

using namespace pravo;
namespace fs = std::filesystem;

int fail(std::string_view why) {
  fmt::print(stderr, "pravoc-provider: {}\n", why);
  return 1;
}

// For tests of configurations and of other providers. They are in no mirror: they stand for nobody's provider.
constexpr std::pair<std::string_view, sdk::Definition (*)()> kForTests[] = {{"depot", testing::define_depot},
                                                                            {"echo", testing::define_echo},
                                                                            {"lease", testing::define_lease},
                                                                            {"safe", testing::define_safe}};

int usage() {
  std::string names;
  for (const builtin::OwnProvider& provider : builtin::own_providers())
    names += fmt::format("{}{}", names.empty() ? "" : ", ", provider.name);
  fmt::print(
      "usage: pravoc-provider NAME         Serve a provider over the plugin protocol\n"
      "       pravoc-provider mirror DIR   Create a filesystem mirror of all providers for Terraform\n"
      "       pravoc-provider page NAME    Print the reference page of a provider\n"
      "\n"
      "NAME is one of {}. A copy of this program, or a link to it, named\n"
      "terraform-provider-NAME needs no argument. The test providers are depot, echo, lease, ledger and safe.\n",
      names);
  return 0;
}

int serve(const std::function<std::unique_ptr<provider::Provider>()>& make) {
  std::string fault;
  const int result = provider::serve(make, nullptr, fault);
  return fault.empty() ? result : fail(fault);
}

int serve(std::string_view name) {
  if (name == "ledger") return serve(testing::make_ledger);
  for (const auto& other : kForTests)
    if (other.first == name) return serve([&] { return sdk::make_provider(other.second(), {}); });
  const builtin::OwnProvider* provider = builtin::find_own_provider(name);
  if (provider == nullptr) return fail(fmt::format("unknown provider `{}`; see `pravoc-provider help`", name));
  return serve([&] { return builtin::make_own_provider(*provider); });
}

// The layout of a filesystem mirror, with this program in each place.
int make_mirror(const fs::path& directory) {
  std::error_code error;
  const fs::path self = fs::read_symlink("/proc/self/exe", error);
  if (error) return fail(fmt::format("cannot locate the pravoc-provider executable: {}", error.message()));
  for (const builtin::OwnProvider& provider : builtin::own_providers()) {
    const fs::path package = directory / provider.address() / provider.version / install::current_platform();
    const fs::path program = package / fmt::format("terraform-provider-{}", provider.name);
    fs::create_directories(package, error);
    if (!error) fs::remove(program, error);
    if (!error) fs::create_hard_link(self, program, error);
    if (error) fs::copy_file(self, program, fs::copy_options::overwrite_existing, error);
    if (error) return fail(fmt::format("cannot write `{}`: {}", program.string(), error.message()));
    fmt::print("{} {}\n", provider.address(), provider.version);
  }
  return 0;
}

int print_page(std::string_view name) {
  const builtin::OwnProvider* provider = builtin::find_own_provider(name);
  if (provider == nullptr) return fail(fmt::format("unknown provider `{}`; see `pravoc-provider help`", name));
  fmt::print("{}", sdk::reference_page(builtin::definition_of(*provider), provider->address(), provider->version));
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  constexpr std::string_view kPrefix = "terraform-provider-";
  const std::string called = argc > 0 ? fs::path(argv[0]).filename().string() : "";
  // "terraform-provider-random_v3.7.2" is what packages of a registry hold.
  if (called.starts_with(kPrefix)) return serve(called.substr(kPrefix.size(), called.find('_') - kPrefix.size()));
  const std::vector<std::string_view> words(argv + std::min(argc, 1), argv + argc);
  if (words.empty() || words[0] == "help" || words[0] == "-h" || words[0] == "--help" || words[0] == "-help")
    return usage();
  if (words.size() == 2 && words[0] == "mirror") return make_mirror(words[1]);
  if (words.size() == 2 && words[0] == "page") return print_page(words[1]);
  if (words.size() == 1) return serve(words[0]);
  return fail("see `pravoc-provider help`");
}
