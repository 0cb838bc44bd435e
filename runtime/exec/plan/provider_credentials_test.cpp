// Which arguments of a provider may change without making it another endpoint, for destroys and for the no-op cache.
#include <doctest/doctest.h>

#include "runtime/exec/plan/incremental/no_op_keys.h"
#include "runtime/exec/providers/destroy_providers.h"
#include "runtime/testing/fake_provider.h"

namespace pravo::runtime {
namespace {

void check_credential(std::string_view name, bool is_credential) {
  CAPTURE(name);
  const Schema schema = pravo::testing::schema({pravo::testing::attribute(std::string(name) + ":o")});
  const Value before = Value::object({{Str(name), Value::string("a")}});
  const Value after = Value::object({{Str(name), Value::string("b").with_marks(MarkSet::Ephemeral)}});
  CHECK(has_same_endpoint(schema.block, before, after) == is_credential);
  CHECK(provider_digest("salt", "a/b/c", {}, schema.block, after, Environment()).has_value() == is_credential);
}

TEST_CASE("credentials do not say where a provider's objects are") {
  for (const char* name : {"password",   "proxy_passwd", "key_passphrase", "client_secret", "token",
                           "access_key", "secret_key",   "apiKey",         "APIToken",      "client-key",
                           "pin",        "credential",   "credentials",    "ca_pem",        "password_wo",
                           "user",       "superuser",    "username",       "client_id",     "client_certificate"})
    check_credential(name, true);
}

TEST_CASE("other arguments may, even if they hold a secret") {
  for (const char* name : {"host", "region", "profile", "role_arn", "tenant_id", "token_name", "password_file", "dsn",
                           "database_url", "connection_string", "conn_str", "kubeconfig", "kube_config_raw", "creds",
                           "apikey", "cluster_ca_certificate", "CLUSTER_KEY", "API_TOKEN", "monkey"})
    check_credential(name, false);
}

}  // namespace
}  // namespace pravo::runtime
