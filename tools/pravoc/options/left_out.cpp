#include "tools/pravoc/options/left_out.h"

#include <fmt/format.h>

namespace pravo::cli {

namespace {

struct LeftOut {
  std::string_view word;
  std::string_view advice;
};

constexpr std::string_view kCompletionAdvice = "completions for bash, zsh and fish are installed with pravoc";
constexpr std::string_view kStateStoreAdvice = "it belongs to an experiment of Terraform; use a `backend` block";

constexpr LeftOut kLeftOut[] = {
    {"login", "for a private registry, set TF_TOKEN_<host> or add a `credentials` block to the CLI configuration"},
    {"logout", "unset TF_TOKEN_<host>, or remove the token from the CLI configuration or credentials.tfrc.json"},
    {"stacks", "Stacks run only in HCP Terraform; use Terraform for them"},
    {"rpcapi", "it is an internal interface of HCP Terraform"},
    {"env", "use `pravoc workspace`"},
    {"push", "Terraform has removed it too"},
    {"--lint", "`pravoc check` reports such findings without a plan"},
    {"--install-autocomplete", kCompletionAdvice},
    {"--uninstall-autocomplete", kCompletionAdvice},
    {"--enable-pluggable-state-storage-experiment", kStateStoreAdvice},
    {"--create-default-workspace", kStateStoreAdvice},
};

}  // namespace

std::string left_out_message(std::string_view word) {
  for (const LeftOut& row : kLeftOut)
    if (row.word == word)
      return fmt::format("`{}` is not supported by pravoc; {}", word.substr(word.starts_with('-') ? 1 : 0), row.advice);
  return {};
}

}  // namespace pravo::cli
