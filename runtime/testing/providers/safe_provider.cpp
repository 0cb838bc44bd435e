#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <thread>

#include <fmt/format.h>

#include "runtime/testing/providers/providers.h"

namespace pravo::testing {

namespace {

using namespace sdk;
using std::chrono::milliseconds;

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

// What a careless provider writes down as it breaks down.
void break_down(std::string_view words) {
  const std::string text = fmt::format("panic: cannot go on with {}\n\ngoroutine 1 [running]:\nmain.main()\n", words);
  PRAVOC_CHECK(::write(STDERR_FILENO, text.data(), text.size()) == static_cast<ssize_t>(text.size()));
  std::raise(SIGKILL);
}

Value secret_fields() {
  return Value::map(Type::string(),
                    {{Str("password"), Value::string(variable("SAFE_SECRET"))}, {Str("user"), Value::string("guest")}});
}

Ephemeral safe_secret() {
  Ephemeral e;
  e.type = "safe_secret";
  e.body.attributes = {
      optional("name", Type::string(), "Anything"),
      optional("renew_ms", Type::number(), "How long it is good for, in milliseconds").whole(1),
      optional("fails_at", Type::string(), "Which call fails, with everything that it knows in its words")
          .one_of({"open", "renew", "close"}),
      computed("value", Type::string(), "The secret"),
      computed("fields", Type::map(Type::string()), "The secret as `password`, and a `user`"),
      computed("list", Type::list(Type::string()), "The secret, twice"),
  };
  e.open = [](Opening& opening) {
    const std::string secret = variable("SAFE_SECRET");
    if (opening.config.text("fails_at") == "open")
      return opening.error("the safe stays shut for " + opening.config.text("name"));
    opening.result.set("value", Value::string(secret));
    opening.result.set("fields", secret_fields());
    opening.result.set("list", list_of({secret, secret}));
    opening.private_data.set("key", variable("SAFE_PRIVATE"));
    opening.private_data.set("fails_at", opening.config.text("fails_at"));
    opening.private_data.set("renew_ms", std::to_string(opening.config.integer("renew_ms")));
    if (opening.config.has("renew_ms"))
      opening.renew_at = std::chrono::system_clock::now() + milliseconds(opening.config.integer("renew_ms"));
  };
  e.renew = [](Renewal& renewal) {
    const std::string key = renewal.private_data.get("key");
    if (renewal.private_data.get("fails_at") == "renew") return renewal.error("nothing is known of " + key);
    const long life = std::atol(renewal.private_data.get("renew_ms").c_str());
    renewal.renew_at = std::chrono::system_clock::now() + milliseconds(life);
  };
  e.close = [](Call& call, const PrivateData& data) {
    if (data.get("fails_at") == "close") call.error("the lock is stuck on " + data.get("key"));
  };
  return e;
}

Resource safe_item() {
  Resource r;
  r.type = "safe_item";
  r.body.attributes = {
      optional("label", Type::string(), "Anything"),
      optional("tags", Type::map(Type::string()), "Anything"),
      optional("takes_ms", Type::number(), "How long each change takes, in milliseconds").whole(0),
      optional("secret_wo", Type::string(), "What is kept in the safe").write_only(),
      optional("secret_wo_version", Type::number(), "Another number: `secret_wo` is taken anew"),
      optional("goes_wrong", Type::string(), "How each change ends, with `secret_wo` in its last words")
          .one_of({"error", "crash"}),
      computed("id", Type::string(), "Its number").constant(),
  };
  Block& entry = r.body.blocks.emplace_back();
  entry.name = "entry";
  entry.attributes = {optional("name", Type::string(), ""), optional("key_wo", Type::string(), "").write_only()};
  r.create = [](Change& change) {
    const std::string secret = change.config.text("secret_wo");
    const auto end = std::chrono::steady_clock::now() + milliseconds(change.config.integer("takes_ms"));
    while (std::chrono::steady_clock::now() < end && !change.stopping()) std::this_thread::sleep_for(milliseconds(5));
    if (change.stopping()) return change.error("the call was cancelled");
    const std::string end_word = change.config.text("goes_wrong");
    if (end_word == "crash") break_down(secret);
    if (end_word == "error") return change.error(at("secret_wo"), secret + " does not fit", "too long: " + secret);
    change.state.set("id", Value::string("1"));
  };
  r.update = r.create;
  r.read = [](Reading&) {};
  return r;
}

// A careless resource: its state repeats `secret_wo`, and after a read the secret of the safe.
Resource safe_mirror() {
  Resource r;
  r.type = "safe_mirror";
  r.body.attributes = {
      optional("label", Type::string(), "Anything"),
      optional("secret_wo", Type::string(), "What is repeated").write_only(),
      computed("seen", Type::string(), "A text around the secret"),
      computed("id", Type::string(), "Its number").constant(),
  };
  r.create = [](Change& change) {
    change.state.set("seen", Value::string("saw " + change.config.text("secret_wo")));
    change.state.set("id", Value::string("1"));
  };
  r.update = r.create;
  r.read = [](Reading& reading) { reading.state.set("seen", Value::string("saw " + variable("SAFE_SECRET"))); };
  return r;
}

DataSource safe_lookup() {
  DataSource d;
  d.type = "safe_lookup";
  d.body.attributes = {optional("query", Type::string(), "Anything"),
                       computed("answer", Type::string(), "Whether there is one")};
  d.read = [](Call&, const Object&, Object& state) { state.set("answer", Value::string("yes")); };
  return d;
}

}  // namespace

Definition define_safe() {
  Definition out;
  out.name = "safe";
  out.body.attributes = {
      optional("password", Type::string(), "Anything"),
      optional("options", Type::map(Type::string()), "Anything"),
      optional("refuses", Type::boolean(), "Whether it does not take its configuration, and says why"),
  };
  out.configure = [](Call& call, const Object& config) {
    if (config.flag("refuses")) call.error(at("password"), config.text("password") + " is wrong");
  };
  out.resources = {safe_item(), safe_mirror()};
  out.data_sources = {safe_lookup()};
  out.ephemerals = {safe_secret()};
  return out;
}

}  // namespace pravo::testing
