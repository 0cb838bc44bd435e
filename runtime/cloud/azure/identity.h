// Access tokens of Microsoft Entra, from the credentials that a user has (docs/reference/backends/azurerm.md).
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "runtime/cloud/oauth/token.h"
#include "runtime/support/settings.h"

namespace pravo::remote::azure {

// It uses the first method for which the settings are complete: a certificate, a secret, OIDC, a managed identity, the
// `az` program. Files are read for each token, since platforms rotate them. Any thread may use it.
class Identity {
 public:
  Identity(Settings settings, const WebOptions& options);

  // `login` is the cloud's address of Entra.
  std::expected<oauth::Token, Failure> token(const std::string& login, const std::string& resource);
  std::expected<std::string, Failure> subscription();

 private:
  std::expected<oauth::Token, Failure> sign_in(const std::string& login, const std::string& resource);
  bool uses_aks() const;
  bool uses_cli() const;
  std::string tenant() const;
  // The argument, or the text of the file that ARGUMENT_file_path names.
  std::expected<std::string, Failure> text_or_file(const std::string& argument, const std::string& variable) const;
  // The fields by which an application proves who it is; none if the settings have no such method.
  std::expected<oauth::Fields, Failure> proof(const std::string& client, const std::string& url);
  std::expected<std::string, Failure> certificate_assertion(const std::string& client, const std::string& url) const;
  std::expected<std::string, Failure> federated_assertion();
  std::expected<oauth::Token, Failure> managed_identity_token(const std::string& client, const std::string& resource);
  std::expected<oauth::Token, Failure> cli_token(const std::string& resource) const;
  std::expected<std::string, Failure> run_cli(std::vector<std::string> command) const;

  const Settings settings_;
  Web web_;
  Web direct_;
};

}  // namespace pravo::remote::azure
