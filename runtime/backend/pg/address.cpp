#include "runtime/backend/pg/address.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <mutex>

#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "runtime/net/authorities.h"
#include "runtime/support/file_io.h"

namespace pravo::remote::pg {

namespace {

// libpq takes authorities only as a file. This one is in memory, and lasts as long as the process.
std::string machine_authorities_file(const Environment& environment) {
  static std::mutex mutex;
  static std::map<const Authorities*, runtime::FileHandle> files;
  const std::lock_guard lock(mutex);
  const Authorities& authorities = machine_authorities(environment);
  runtime::FileHandle& file = files[&authorities];
  if (!file.valid()) {
    file = runtime::FileHandle(::memfd_create("authorities", MFD_CLOEXEC));
    runtime::write_all(file.get(), authorities.pem);
  }
  return "/proc/self/fd/" + std::to_string(file.get());
}

void choose_authorities(Parameters& parameters, const Environment& environment) {
  if (!parameters.contains("sslmode")) return;
  const std::string named =
      parameters.contains("sslrootcert") ? parameters["sslrootcert"] : environment.get("PGSSLROOTCERT");
  const bool has_own = !named.empty() || parameters.contains("service") ||
                       ::access((environment.get("HOME") + "/.postgresql/root.crt").c_str(), F_OK) == 0;
  std::string& mode = parameters["sslmode"];
  if (named == "system" && mode == "require") mode = "verify-full";
  if (mode.starts_with("verify-") && (named == "system" || !has_own))
    parameters["sslrootcert"] = machine_authorities_file(environment);
}

void add_defaults(Parameters& parameters, const Environment& environment) {
  const auto add = [&](const char* name, const std::string& value) {
    if (!value.empty()) parameters.try_emplace(name, value);
  };
  add("service", environment.get("PGSERVICE"));
  // A service file ranks above the environment, and libpq reads both.
  if (!parameters.contains("service")) {
    add("hostaddr", environment.get("PGHOSTADDR"));
    add("host", environment.get("PGHOST", parameters.contains("hostaddr") ? "" : "localhost"));
    add("port", environment.get("PGPORT"));
    add("user", environment.get("PGUSER"));
    add("dbname", environment.get("PGDATABASE"));
    add("sslmode", environment.get("PGSSLMODE", "require"));
  }
  add("connect_timeout", environment.get("PGCONNECT_TIMEOUT", "10"));
  add("keepalives_idle", "15");
  add("keepalives_interval", "5");
  add("keepalives_count", "3");
  add("fallback_application_name", "pravoc");
  parameters["client_encoding"] = "UTF8";
  // They tune the protocol of Terraform's driver.
  parameters.erase("binary_parameters");
  parameters.erase("disable_prepared_binary_result");
}

}  // namespace

std::expected<Parameters, Failure> parse_connection_string(std::string_view text, const Environment& environment) {
  std::expected<Parameters, Failure> parameters = written_parameters(text);
  if (!parameters) return parameters;
  add_defaults(*parameters, environment);
  choose_authorities(*parameters, environment);
  return parameters;
}

}  // namespace pravo::remote::pg
