#include "tools/driver/compare/hosted_inputs.h"

#include <map>

#include <fmt/format.h>
#include <re2/re2.h>

#include "ir/value/json_codec.h"
#include "runtime/support/visible.h"
#include "tools/driver/state/hosted_workspaces.h"
#include "tools/driver/state/remote_backend.h"

namespace pravo::compare {

namespace {

// The server's text is evaluated, and never pasted into the file. Empty if it is no constant.
std::string hosted_literal(const remote::hosted::Variable& variable, driver::Compilation& c) {
  load::BackendBlock parsed;
  Diagnostics faults;
  load::add_backend_config(
      parsed, "value=" + variable.value.value_or(""), [&](std::string_view) { return variable.is_hcl; }, c.sources,
      c.names, faults);
  if (faults.has_errors() || parsed.arguments.size() != 1) return "";
  const Result<std::string> json = encode_json(parsed.arguments.front().value);
  std::string text = json.ok() ? *json : "";
  RE2::GlobalReplace(&text, R"(\$\{)", R"(\\u0024{)");
  RE2::GlobalReplace(&text, R"(%\{)", R"(\\u0025{)");
  return text;
}

void add_hosted_variables(const std::vector<remote::hosted::Variable>& variables, driver::Compilation& c,
                          HostedInputs& out) {
  std::map<std::string, std::string> values;
  for (const remote::hosted::Variable& one : variables) {
    const std::string variable = one.is_environment ? one.name : "TF_VAR_" + one.name;
    out.names.insert(runtime::visible_line(one.name));
    // As in a remote run, the caller's values take precedence.
    if (c.environment.find(variable)) continue;
    // The server must not choose what runs on this machine, as PATH or TF_CLI_ARGS would.
    if (!RE2::FullMatch(variable, R"(TF_VAR_[\pL_][\pL\pN_-]*)"))
      out.left_out.push_back(runtime::visible_line(one.name));
    else if (one.value && one.is_environment)
      out.variables.push_back(variable + '=' + *one.value);
    else if (one.value)
      values[one.name] = hosted_literal(one, c);
  }
  for (const auto& [name, literal] : values) {
    if (literal.empty())
      out.failure = fmt::format("the hosted variable `{0}` is not a constant in HCL; set TF_VAR_{0}", name);
    out.var_file += fmt::format("{} = {}\n", name, literal);
  }
}

}  // namespace

HostedInputs find_hosted_inputs(const Environment& root) {
  Diagnostics ignored;  // pravoc's plan reports them
  const std::unique_ptr<driver::Compilation> c = driver::load_for_state(root, ignored);
  if (!c || !driver::has_terraform_blocks(*c)) return {};
  HostedInputs out{driver::is_hosted_backend(c->terraform().root().backend) ||
                   driver::is_hosted_backend(driver::read_remote_record(*c))};
  const std::optional<driver::StatePlace> place = out.is_hosted ? driver::find_backend(*c, ignored) : std::nullopt;
  remote::hosted::Organization* host = place ? driver::hosted_organization(*place) : nullptr;
  if (host == nullptr) return out;
  const std::string workspace = driver::likely_workspace(*c);
  const auto mode = remote::with_retries({}, [&] { return host->execution_mode(workspace); });
  if (!mode || *mode == "local") return out;
  out.runs_remotely = true;
  const auto variables = remote::with_retries({}, [&] { return host->variables(workspace); });
  if (!variables) out.failure = variables.error().what;
  add_hosted_variables(variables.value_or({}), *c, out);
  return out;
}

}  // namespace pravo::compare
