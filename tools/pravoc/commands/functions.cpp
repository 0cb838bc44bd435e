// `pravoc functions`: what the language has built in, from the one table of functions.
#include <fmt/format.h>
#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/functions/functions.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

namespace {

using Json = nlohmann::ordered_json;

Json parameter_json(const Parameter& parameter, bool lazy) {
  Json out{{"name", parameter.name}};
  // try and can take expressions, not values.
  if (parameter.allow_null && !lazy) out["is_nullable"] = true;
  out["type"] = Json::parse(parameter.type.to_json());
  return out;
}

Json signature_json(const FunctionInfo& info) {
  Json out{{"description", info.doc}, {"since", info.since}, {"return_type", Json::parse(info.result.to_json())}};
  if (!info.parameters.empty()) {
    Json& parameters = out["parameters"] = Json::array();
    for (const Parameter& parameter : info.parameters) parameters.push_back(parameter_json(parameter, info.lazy));
  }
  if (info.variadic) out["variadic_parameter"] = parameter_json(*info.variadic, info.lazy);
  return out;
}

std::string since(const FunctionInfo& info) {
  bool other = info.since.starts_with("OpenTofu");
  return other ? std::string(info.since) : fmt::format("Terraform {}", info.since);
}

// Each built-in function has two names: `upper` and `core::upper`.
constexpr std::string_view kCore = "core::";

// The format of `terraform metadata functions -json`, where each function has both of its names; `since` is ours. With
// a name it is about that one alone.
std::string functions_json(std::string_view name) {
  Json signatures = Json::object();
  for (std::string_view prefix : {std::string_view(), kCore})
    for (const FunctionInfo& info : all_functions())
      if (std::string whole = fmt::format("{}{}", prefix, info.name); name.empty() || name == whole)
        signatures[whole] = signature_json(info);
  Json out{{"format_version", "1.0"}, {"function_signatures", std::move(signatures)}};
  return out.dump() + "\n";
}

void run_functions(const std::string& name, bool json, Session& session) {
  const std::string_view wanted = std::string_view(name).substr(name.starts_with(kCore) ? kCore.size() : 0);
  std::string out;
  std::vector<std::string_view> names;
  for (const FunctionInfo& info : all_functions()) {
    names.push_back(info.name);
    if (!name.empty() && info.name != wanted) continue;
    out += fmt::format("{}\n    {}{}\n", session.out().paint(Style::Bold, info.signature()), info.doc,
                       name.empty() ? "" : fmt::format(" Since {}.", since(info)));
  }
  if (!out.empty()) return session.out().write(json ? functions_json(name) : out);
  std::string_view near = closest_name(wanted, names);
  report_error(session, diag::UnknownName.kind,
               fmt::format("unknown function `{}`{}", printable(name),
                           near.empty() ? "" : fmt::format("; did you mean `{}`?", near)));
}

}  // namespace

void add_functions_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("functions", "List the built-in functions, or describe one");
  auto name = std::make_shared<std::string>();
  auto json = std::make_shared<bool>(false);
  command->add_option("NAME", *name, "Function to describe (default: list all functions)");
  command->add_flag("--json", *json, "Print the result in the format of `terraform metadata functions -json`");
  command->callback([name, json, &session] { run_functions(*name, *json, session); });

  auto* metadata = app.add_subcommand("metadata", "Describe the language for other programs")->require_subcommand(1);
  auto* signatures = metadata->add_subcommand("functions", "Print the signatures of the built-in functions");
  signatures->add_flag("--json")->description("Print JSON, which is the only format")->required();
  signatures->callback([&session] { run_functions("", true, session); });
}

}  // namespace pravo::cli
