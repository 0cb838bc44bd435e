// terraform-provider-fake: the provider of cloud_provider.h as a plugin that speaks protocol 6. FAKE_FAULT makes it
// misbehave, at start or when a method is called:
//
//   no-handshake         ends before it says where it listens
//   other-handshake      says something else
//   silent               starts, and never says anything
//   crash:METHOD         breaks down, with a last word
//   hang:METHOD          never answers
//   freeze:METHOD        stands still altogether
//   garbage:METHOD       answers with bytes that are no message
//   wrong-type:METHOD    answers with a state that is a string
//   other-plan           plans another name than the configuration has
//   rounds               plans the configured size without its last four digits
//   other-result         makes an object of another name than was planned
//   unknown-result       leaves a part of the new state unknown
//   identity:HOW-CALL    gives objects an identity, and logs those that it is sent. That of CALL (read, plan, create,
//                        update, delete, import) is `unknown`, `other`, `empty` or `none`, or the call `fails`
//   actions              has the action `fake_notify`, which logs its name, and fails if that is "bad"; one that is
//   named
//                        "stuck" waits to be stopped, and "fatal" kills the plugin
//   warns                warns of every object that it is asked to validate
//   needs-meta           takes what modules say of themselves, and breaks down where a call has not even a null for
//   that
//
// FAKE_CHILD names a program that it starts before that, with the argument 600.
//
// FAKE_SCHEMAS names a file with other schemas to offer, as `providers schema -json` writes them.
#include <csignal>
#include <cstdlib>
#include <string>

#include <spawn.h>
#include <unistd.h>

#include "runtime/provider/schema_file.h"
#include "runtime/provider/serve.h"
#include "tests/support/plugins/cloud_provider.h"

namespace {

using namespace pravo;

void say(int file, std::string_view text) {
  if (::write(file, text.data(), text.size()) < 0) std::abort();
}

Value with_name(const Value& object, const Value& name) {
  std::vector<Value> values(object.elements().begin(), object.elements().end());
  for (size_t i = 0; i < values.size(); ++i)
    if (object.key(i).view() == "name") values[i] = name;
  return Value::object(object.keys(), std::move(values));
}

void start_child() {
  const char* child = std::getenv("FAKE_CHILD");
  if (child == nullptr) return;
  std::string program = child;
  std::string seconds = "600";
  char* arguments[] = {program.data(), seconds.data(), nullptr};
  pid_t pid = 0;
  if (::posix_spawn(&pid, child, nullptr, nullptr, arguments, environ) != 0) std::abort();
}

void add_identities(testing::FakeBehaviour& b, const std::string& fault) {
  const Schema schema = testing::schema({testing::attribute("key:r")});
  b.schema.identities.add("fake_object", schema);
  auto answer = [fault, keys = schema.block.keys](const std::string& call, const Value& sent, const Value& object,
                                                  provider::Messages& messages) {
    std::ofstream("identity.log", std::ios::app)
        << call + " " + (sent.is_null() ? "-" : testing::text_of(sent, "key")) + "\n";
    auto is = [&](const std::string& how) { return fault == "identity:" + how + "-" + call; };
    if (is("fails")) messages.push_back({Severity::Error, "the cloud is busy", "", {}});
    if (is("none") || is("fails") || object.is_null()) return Value();
    const Value key = is("unknown") ? Value::unknown(Type::string())
                      : is("empty") ? Value::null(Type::string())
                                    : Value::string(is("other") ? "other" : testing::text_of(object, "name"));
    return Value::object(keys, {key});
  };
  b.on_read = [answer, read = b.on_read](const provider::ReadRequest& request, provider::StateResponse& out) {
    read(request, out);
    out.identity = answer("read", request.identity, out.state, out.messages);
  };
  // The key is the id here.
  b.on_import = [answer,
                 &block = b.schema.resources.find("fake_object")->block](const provider::ImportRequest& request) {
    const Value empty = with_name(empty_block(block), Value::string("a"));
    std::vector<Value> parts(empty.elements().begin(), empty.elements().end());
    parts[block.keys.find("id")] = request.identity.is_null() ? Value::string(request.id) : request.identity.element(0);
    const Value state = Value::object(block.keys, std::move(parts));
    provider::ImportResponse out;
    out.objects.push_back({"fake_object", state, "", answer("import", request.identity, state, out.messages)});
    return out;
  };
  b.on_plan = [answer](const provider::PlanRequest& request, provider::PlanResponse& out) {
    out.planned_identity = answer("plan", request.prior_identity, out.planned, out.messages);
  };
  b.on_apply = [answer, apply = b.on_apply](const provider::ApplyRequest& request, provider::ApplyResponse& out) {
    const char* call = request.planned.is_null() ? "delete" : request.prior.is_null() ? "create" : "update";
    out.identity = answer(call, request.planned_identity, request.planned, out.messages);
    if (out.messages.empty() || request.prior.is_null())
      apply(request, out);
    else
      out.state = request.prior;
  };
}

void add_actions(testing::FakeBehaviour& b) {
  using testing::attribute;
  b.schema.actions.add("fake_notify",
                       testing::schema({attribute("name:o"), attribute("password:os"), attribute("token:ow")},
                                       {testing::block("to", NestingMode::List, {attribute("who:o")})}));
  b.on_invoke = [](const provider::ConfigRequest& request, provider::Messages& out) {
    const std::string name = testing::text_of(request.config, "name");
    std::ofstream("actions.log", std::ios::app) << name + "\n";
    if (name == "fatal") std::raise(SIGKILL);
    if (name == "bad")
      out.push_back({Severity::Error, "nobody listens", testing::text_of(request.config, "token"), {}});
    if (!testing::pause(name)) out.push_back({Severity::Error, "the call was cancelled", "", {}});
  };
}

void change_behaviour(testing::FakeBehaviour& b, const std::string& fault) {
  if (fault.starts_with("identity:")) add_identities(b, fault);
  if (fault == "actions") add_actions(b);
  if (fault == "warns")
    b.on_validate = [](const provider::ConfigRequest&, provider::Messages& out) {
      out.push_back({Severity::Warning, "clouds are deprecated", "look for the sun", {}});
    };
  if (fault == "other-plan")
    b.on_plan = [](const provider::PlanRequest&, provider::PlanResponse& out) {
      if (!out.planned.is_null()) out.planned = with_name(out.planned, Value::string("another"));
    };
  if (fault == "rounds")
    b.on_plan = [](const provider::PlanRequest&, provider::PlanResponse& out) {
      std::vector<Value> parts(out.planned.elements().begin(), out.planned.elements().end());
      Value& size = parts[out.planned.keys().find("size")];
      size = Value::number(size.as_number().to_int64().value_or(0) / 10000 * 10000);
      out.planned = Value::object(out.planned.keys(), std::move(parts));
    };
  if (fault == "other-result" || fault == "unknown-result")
    b.on_apply = [apply = b.on_apply, fault](const provider::ApplyRequest& request, provider::ApplyResponse& out) {
      apply(request, out);
      if (out.state && !out.state->is_null())
        out.state =
            with_name(*out.state, fault == "other-result" ? Value::string("another") : Value::unknown(Type::string()));
    };
}

// What a provider of the old SDK does that has a schema for `provider_meta`. True: the call was answered here.
bool with_meta(provider::Provider& own, const std::string& method, std::string_view request, std::string& response) {
  if (method.ends_with("/GetProviderSchema")) {
    provider::answer(own, method, request, response);
    response.append("\x2a\x02\x12\x00", 4);  // field 5, a schema with an empty block
    return true;
  }
  // Field 6 of both: a value whose msgpack is null.
  const bool plans = method.ends_with("/PlanResourceChange") || method.ends_with("/ApplyResourceChange");
  if (plans && request.find(std::string_view("\x32\x03\x0a\x01\xc0", 5)) == std::string_view::npos) {
    say(STDERR_FILENO, "panic: runtime error: invalid memory address or nil pointer dereference\n");
    std::raise(SIGKILL);
  }
  return false;
}

// A provider whose `provider_meta` has the argument `agent`. It logs each call that carries "agent-" and one letter.
bool log_meta(provider::Provider& own, const std::string& method, std::string_view request, std::string& response) {
  if (method.ends_with("/GetProviderSchema")) {
    provider::answer(own, method, request, response);
    // Field 5, a schema whose block has one optional string.
    response.append(
        "\x2a\x17\x12\x15\x12\x13\x0a\x05"
        "agent"
        "\x12\x08\"string\"\x28\x01");
    return true;
  }
  if (const size_t at = request.find("agent-"); at != std::string_view::npos)
    std::ofstream("meta.log", std::ios::app)
        << method.substr(method.rfind('/') + 1) + " " + std::string(request.substr(at, 7)) + "\n";
  return false;
}

}  // namespace

int main() {
  const char* variable = std::getenv("FAKE_FAULT");
  const std::string fault = variable == nullptr ? "" : variable;
  const std::string kind = fault.substr(0, fault.find(':'));
  const std::string method = fault.find(':') == std::string::npos ? "" : "/" + fault.substr(fault.find(':') + 1);
  if (fault == "no-handshake") {
    say(STDERR_FILENO, "there is no license for this machine\n");
    return 3;
  }
  if (fault == "other-handshake") say(STDOUT_FILENO, "Hello! I am a program of another kind.\n");
  if (fault == "silent" || fault == "other-handshake")
    while (true) ::pause();

  testing::Cloud cloud;
  testing::FakeBehaviour b = testing::cloud_behaviour(cloud);
  change_behaviour(b, fault);
  if (const char* file = std::getenv("FAKE_SCHEMAS")) {
    const auto schemas = provider::read_schema_file(file);
    const auto* own = schemas ? (*schemas)->find("registry.terraform.io/hashicorp/fake") : nullptr;
    if (own == nullptr) {
      say(STDERR_FILENO, schemas.error_or("") + "\n");
      return 3;
    }
    b.schema = *own;
  }
  testing::FakeLog log;
  std::unique_ptr<provider::Provider> own = testing::make_fake_provider(b, log);
  std::string why;
  int result = provider::serve(
      [&] { return testing::make_fake_provider(b, log); },
      [&](const std::string& called, std::string_view request, std::string& response, provider::CallStatus&) {
        if (fault == "needs-meta") return with_meta(*own, called, request, response);
        if (fault == "logs-meta") return log_meta(*own, called, request, response);
        if (method.empty() || !called.ends_with(method)) return false;
        start_child();
        if (kind == "crash") {
          say(STDERR_FILENO, "panic: the fake cloud fell down\n\ngoroutine 1 [running]:\nmain.main()\n");
          std::raise(SIGKILL);
        }
        if (kind == "freeze") std::raise(SIGSTOP);
        while (kind == "hang") ::pause();
        // A message whose first field is a value of one string, in msgpack.
        response = kind == "garbage" ? "\xff\xff\xff\xff" : std::string("\x0a\x04\x0a\x02\xa1x", 6);
        return true;
      },
      why);
  if (!why.empty()) say(STDERR_FILENO, why + "\n");
  return result;
}
