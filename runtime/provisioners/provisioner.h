// Provisioners: what is done on this machine or another once an object was created, or before it is destroyed.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/environment.h"
#include "ir/value/value.h"
#include "runtime/support/standing.h"

namespace pravo::runtime {

class LeftBehind;

// Takes what a provisioner puts out, line by line, on the thread that runs it.
class ProvisionerOutput {
 public:
  virtual ~ProvisionerOutput() = default;
  virtual void line(std::string_view text) = 0;
  // A line that quotes neither the configuration nor a command's output, and so is never hidden.
  virtual void status(std::string_view text) { line(text); }
};

struct ProvisionerCall {
  std::string type;            // "local-exec", "remote-exec", "file"
  Value config;                // as the type's schema says, without marks
  Value connection;            // as connection_schema() says, without marks; null: there is none
  bool holds_secrets = false;  // its configuration has marked values, so that nothing it puts out may be shown
  bool has_new_host = false;   // this run may have created it, so known_hosts may list an earlier owner of its address
};

// What provisioners have around them.
struct ProvisionerWorld {
  // How often the user asked to stop; once is enough.
  const std::atomic<int>* stop = nullptr;
  // Whether that came to this process alone, and not from a terminal to everyone that it started.
  const std::atomic<bool>* stop_was_sent = nullptr;
  Environment environment;  // without the values of ephemeral variables

  LeftBehind* left_behind = nullptr;  // may be null
  std::function<Standing()> standing = [] { return Standing::Secure; };

  int stops() const { return stop == nullptr ? 0 : stop->load(); }
  bool was_sent() const { return stop_was_sent != nullptr && stop_was_sent->load(); }
};

struct ProvisionerResult {
  bool ok = true;
  // What went wrong, one fact without its period. It never quotes the configuration.
  std::string fault;
  std::string help;
  bool interrupted = false;
};

// Runs it to its end.
ProvisionerResult run_provisioner(const ProvisionerCall& call, const ProvisionerWorld& world,
                                  ProvisionerOutput& output);

// --- one of each type, for run_provisioner()
ProvisionerResult run_local_exec(const ProvisionerCall& call, const ProvisionerWorld& world, ProvisionerOutput& output);
ProvisionerResult run_remote_exec(const ProvisionerCall& call, const ProvisionerWorld& world,
                                  ProvisionerOutput& output);
ProvisionerResult run_file(const ProvisionerCall& call, const ProvisionerWorld& world, ProvisionerOutput& output);

// An attribute that is there and not null; else null.
const Value* given(const Value& object, std::string_view name);
std::string text_or(const Value& object, std::string_view name, std::string_view otherwise);
bool flag_or(const Value& object, std::string_view name, bool otherwise);

}  // namespace pravo::runtime
