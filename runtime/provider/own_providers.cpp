#include "runtime/provider/own_providers.h"

#include <algorithm>

namespace pravo::builtin {

namespace {

constexpr std::string_view kPublisher = "registry.terraform.io/hashicorp/";
constexpr std::string_view kOpenTofuPublisher = "registry.opentofu.org/hashicorp/";

constexpr std::string_view kExtraTlsArguments[] = {"private_key_pem_wo", "private_key_pem_wo_version",
                                                   "ca_private_key_pem_wo", "ca_private_key_pem_wo_version"};

constexpr OwnProvider kOwnProviders[] = {
    {"local", "2.9.0"},
    {"null", "3.3.1"},
    {"random", "3.9.0"},
    {"tls", "4.2.1", kExtraTlsArguments},
};

}  // namespace

std::string OwnProvider::address() const { return std::string(kPublisher) + std::string(name); }

std::string OwnProvider::address(Dialect dialect) const {
  return dialect == Dialect::OpenTofu ? in_other_registry(address()) : address();
}

std::span<const OwnProvider> own_providers() { return kOwnProviders; }

const OwnProvider* find_own_provider(std::string_view name) {
  for (const std::string_view publisher : {kPublisher, kOpenTofuPublisher})
    if (name.starts_with(publisher)) name.remove_prefix(publisher.size());
  for (const OwnProvider& provider : kOwnProviders)
    if (provider.name == name) return &provider;
  return nullptr;
}

namespace {

// Calls visit(word) for each word of PRAVO_OWN_PROVIDERS until it returns true, and says whether it did.
template <class F>
bool any_chosen(const Environment& environment, F visit) {
  constexpr std::string_view kSpace = " \t";
  for (std::string_view rest = environment.find("PRAVO_OWN_PROVIDERS").value_or(""); !rest.empty();) {
    std::string_view word = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    word.remove_prefix(std::min(word.find_first_not_of(kSpace), word.size()));
    word = word.substr(0, word.find_last_not_of(kSpace) + 1);
    // As users write addresses, too.
    if (constexpr std::string_view kShort = "hashicorp/"; word.starts_with(kShort)) word.remove_prefix(kShort.size());
    if (!word.empty() && visit(word)) return true;
  }
  return false;
}

}  // namespace

std::string unknown_own_provider(const Environment& environment) {
  std::string unknown;
  any_chosen(environment, [&](std::string_view word) {
    if (word != "all" && find_own_provider(word) == nullptr) unknown = word;
    return !unknown.empty();
  });
  return unknown;
}

bool is_own_provider_chosen(std::string_view address, const Environment& environment) {
  const OwnProvider* own = find_own_provider(address);
  return own != nullptr && any_chosen(environment, [&](std::string_view word) {
           return word == "all" || find_own_provider(word) == own;
         });
}

}  // namespace pravo::builtin
