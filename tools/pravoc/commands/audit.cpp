// audit: which secrets a state or a saved plan holds, and what would keep them out.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "runtime/builtin/terraform/sensitive_outputs.h"
#include "runtime/plan/plan_file.h"
#include "runtime/show/audit.h"
#include "runtime/support/cipher.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/check_root.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/preview/root_runs.h"
#include "tools/driver/run/plan_sources.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/commands/visit_roots.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

namespace {

using Json = nlohmann::ordered_json;
using runtime::RecordedSecret;

struct AuditOptions {
  std::vector<std::string> roots;
  std::string path;
  std::vector<std::string> tags;
  bool json = false;
  bool strict = false;
};

// Which secrets of the configuration in this directory reach a place, by the place as `check -prove` names it.
using Origins = std::map<std::string, std::vector<std::string>>;

struct Analysis {
  explicit Analysis(const driver::Compilation& c) : proof(c.proof), has_errors(c.diags.has_errors()) {}

  std::optional<passes::Proof> proof;
  bool has_errors;
};

Analysis analyse_directory(const AuditOptions& audit, bool specification, const Session& session) {
  if (specification) {
    driver::RootOptions root;
    root.tags = audit.tags;
    root.prove = true;
    return Analysis(*driver::check_root(root)->compilation);
  }
  driver::CompileOptions options;
  options.tags = audit.tags;
  options.variables = session.variables;
  options.sources = driver::CompileOptions::Sources::Optional;
  options.read_variables = false;
  options.prove = true;
  return Analysis(*driver::compile(options));
}

Origins find_origins(const std::optional<passes::Proof>& proof) {
  Origins origins;
  if (!proof) return origins;
  for (const passes::Secret& secret : proof->secrets)
    for (const passes::SecretPlace& place : secret.places)
      if (place.kind == passes::PlaceKind::Recorded) origins[place.name].push_back(secret.name);
  return origins;
}

// The static name of a place: without keys of instances and numbers of blocks.
const std::vector<std::string>* origins_of(const Origins& origins, const RecordedSecret& secret) {
  if (secret.resource.empty()) return nullptr;
  std::string name = secret.resource;
  bool in_index = false;
  for (char c : secret.place) {
    if (c == '[') in_index = true;
    if (!in_index) name += c;
    if (c == ']') in_index = false;
  }
  // The analysis may know of a whole argument only, where the state tells its parts apart.
  while (name.size() > secret.resource.size()) {
    auto found = origins.find(fmt::format("`{}`", name));
    if (found != origins.end()) return &found->second;
    name.resize(name.rfind('.'));
  }
  return nullptr;
}

std::string why(const RecordedSecret& secret, const std::vector<std::string>* origins) {
  switch (secret.reason) {
    case RecordedSecret::Reason::Schema:
      if (origins == nullptr) return "marked sensitive by the provider";
      break;
    case RecordedSecret::Reason::Configuration:
      if (origins == nullptr) return "marked sensitive by the configuration";
      break;
    case RecordedSecret::Reason::Store:
      return "kept by a `store` block, and not marked sensitive";
    case RecordedSecret::Reason::OtherState:
      return "a sensitive output of the state that it reads";
    case RecordedSecret::Reason::Copy:
      return fmt::format("not marked sensitive, but contains the secret from `{}`", secret.copy_of);
  }
  std::string names;
  for (const std::string& name : *origins)
    names += fmt::format("{}{}", names.empty() ? "" : ", ",
                         name.find(' ') == std::string::npos ? fmt::format("`{}`", name) : name);
  return fmt::format("derived from {}", names);
}

std::string advice(const RecordedSecret& secret, bool specification, bool is_encrypted) {
  if (secret.reason == RecordedSecret::Reason::OtherState)
    return "keep it in a secret store, and export only its name and version";
  if (!secret.write_only.empty())
    return fmt::format("`{}` accepts the same value without storing it", secret.write_only);
  if (!secret.ephemeral.empty() && specification)
    return fmt::format("`#Ephemeral.{}` stores nothing, but a generated value changes in every run", secret.ephemeral);
  if (!secret.ephemeral.empty())
    return fmt::format("an `ephemeral \"{}\"` block stores nothing, but a generated value changes in every run",
                       secret.ephemeral);
  const bool may_follow_another = secret.reason == RecordedSecret::Reason::Copy || secret.resource.empty();
  return is_encrypted || may_follow_another ? "" : "nothing is known that keeps it out; encrypt the state";
}

void show_text(const std::vector<RecordedSecret>& secrets, const Origins& origins, std::string_view name,
               bool specification, bool is_encrypted, Session& session) {
  const Terminal& out = session.out();
  std::string text;
  std::string_view address;
  for (const RecordedSecret& secret : secrets) {
    if (secret.address != address) text += fmt::format("{}\n", out.paint(Style::Bold, printable(secret.address)));
    address = secret.address;
    std::string line = fmt::format("{}: {}", secret.place.empty() ? "the value" : printable(secret.place),
                                   printable(why(secret, origins_of(origins, secret))));
    text += fmt::format("  {}\n", wrap_text(line, 4, out.width()));
    if (std::string more = advice(secret, specification, is_encrypted); !more.empty())
      text += fmt::format("    {}\n", wrap_text(more, 4, out.width()));
  }
  if (secrets.empty())
    text = fmt::format("No secrets were found in {}.\n", printable(name));
  else
    text += fmt::format("\n{} {} stored {} in {}.\n", secrets.size(), secrets.size() == 1 ? "secret is" : "secrets are",
                        is_encrypted ? "encrypted" : "in plaintext", printable(name));
  session.out().write(text);
}

Json secrets_json(const std::vector<RecordedSecret>& secrets, const Origins& origins, bool is_encrypted) {
  Json list = Json::array();
  for (const RecordedSecret& secret : secrets) {
    Json item{{"address", secret.address}, {"path", secret.place}, {"reason", runtime::reason_text(secret.reason)}};
    if (!secret.copy_of.empty()) item["copy_of"] = secret.copy_of;
    if (const auto* names = origins_of(origins, secret)) item["from"] = *names;
    if (!secret.write_only.empty()) item["write_only"] = secret.write_only;
    if (!secret.ephemeral.empty()) item["ephemeral"] = secret.ephemeral;
    if (is_encrypted) item["encrypted"] = true;
    list.push_back(std::move(item));
  }
  return list;
}

void show_json(const char* member, Json list, Session& session) {
  const Json out{{"format_version", "1.0"}, {member, std::move(list)}};
  session.out().write(out.dump(2, ' ', false, Json::error_handler_t::replace) + "\n");
}

// Only the other root knows which of its outputs are sensitive, so a clean result says nothing about them.
void note_remote_outputs(const runtime::State& state) {
  if (!builtin::has_unclassified_outputs(state)) return;
  print_note(
      "`terraform_remote_state` has stored outputs without a record of which are sensitive, so `audit` misses any "
      "secret among them; an apply with pravoc records that");
}

// The backup of a local state still holds what the last apply has removed.
std::vector<RecordedSecret> audit_backup(const std::string& path, provider::Registry& providers) {
  const auto text = runtime::read_file(path);
  Diagnostics ignored;
  std::optional<runtime::State> state =
      text && !runtime::looks_encrypted(*text) ? driver::parse_any_state(*text, path, ignored) : std::nullopt;
  if (!state) return {};
  builtin::look_up_sensitive_outputs(*state, providers);
  return runtime::audit_state(*state, providers);
}

// Prints the text, unless JSON is asked for. Returns the secrets as JSON, or nothing after an error.
std::optional<Json> audit_one(const AuditOptions& options, Session& session) {
  Diagnostics diags;
  ProviderSchemas schemas;
  std::vector<RecordedSecret> secrets;
  std::vector<RecordedSecret> in_backup;
  std::string name = options.path;
  bool has_state = true;
  bool is_encrypted = false;
  if (!options.path.empty()) {
    auto file = runtime::read_file(options.path);
    if (!file) {
      report_error(session, diag::UnusableInput.kind, file.error().what);
      return {};
    }
    is_encrypted = runtime::looks_encrypted(*file);
    const std::optional<std::string> text = driver::plain_text(state_host(session), std::move(*file), options.path);
    if (!text) return {};
    if (runtime::looks_like_plan(*text)) {
      if (std::optional<runtime::Plan> plan = runtime::parse_plan(*text, options.path, diags)) {
        secrets = runtime::audit_plan(*plan, schemas.providers);
        note_remote_outputs(plan->prior);
      }
    } else if (std::optional<runtime::State> state = driver::parse_any_state(*text, options.path, diags)) {
      secrets = runtime::audit_state(*state, schemas.providers);
      note_remote_outputs(*state);
    }
  } else {
    const std::optional<std::string> workspace_tag = driver::find_workspace_tag(state_host(session));
    if (!workspace_tag) return {};
    // Otherwise the tags only tell where the secrets come from.
    if (!workspace_tag->empty()) session.tags = options.tags;
    std::optional<driver::ReadState> read = driver::read_state(state_host(session), "");
    if (!read) return {};
    // A misspelt environment must not pass for one without secrets.
    if (!read->found && !workspace_tag->empty()) {
      report_error(session, diag::UnusableInput.kind,
                   fmt::format("there is no state at `{}`; check the tag `{}`", read->path, *workspace_tag));
      return {};
    }
    name = read->path;
    has_state = read->found;
    is_encrypted = read->is_encrypted;
    builtin::look_up_sensitive_outputs(read->state, schemas.providers);
    secrets = runtime::audit_state(read->state, schemas.providers);
    if (secrets.empty() || is_encrypted) in_backup = audit_backup(name + ".backup", schemas.providers);
    note_remote_outputs(read->state);
  }
  report_faults(session, diags);
  if (diags.has_errors()) return {};
  const bool specification = driver::is_specification_directory(".");
  const Analysis analysis = analyse_directory(options, specification, session);
  // The file that does not load may be the one that names the backend.
  if (!has_state && analysis.has_errors && !session.display.entered.empty()) {
    report_error(session, diag::UnusableInput.kind,
                 "no state was found, and the configuration has errors; `pravoc check` lists them");
    return {};
  }
  const Origins origins = find_origins(analysis.proof);
  if (!options.json && !has_state && !session.display.entered.empty())
    session.out().write(fmt::format("There is no state at {}.\n", printable(name)));
  else if (!options.json)
    show_text(secrets, origins, name, specification, is_encrypted, session);
  if (!options.json && !in_backup.empty())
    session.out().write(fmt::format(
        "The backup {0}.backup still holds {1} in plaintext. Give that file to `pravoc audit` for the list, and "
        "delete it once you no longer need it.\n",
        printable(name), in_backup.size() == 1 ? "a secret" : fmt::format("{} secrets", in_backup.size())));
  if (options.strict && ((!secrets.empty() && !is_encrypted) || !in_backup.empty())) session.exit_code = kError;
  Json out = secrets_json(secrets, origins, is_encrypted);
  for (Json& secret : secrets_json(in_backup, {}, false)) {
    secret["backup"] = true;
    out.push_back(std::move(secret));
  }
  return out;
}

void audit_roots(const AuditOptions& options, Session& session) {
  affected::AffectedRoots listing = driver::find_runnable_roots(root_query(options.roots, ""));
  if (!listing.error.empty()) return report_error(session, diag::AffectedFailed.kind, listing.error);
  listing.cycles.clear();
  session.err().write(affected_warnings(listing, false));
  if (listing.roots.empty()) return report_error(session, diag::UnusableInput.kind, "there is no root to audit");
  Json list = Json::array();
  const std::vector<std::string> failed = visit_roots(listing.roots, session, [&](const affected::AffectedRoot& root) {
    if (!options.json)
      session.out().write(fmt::format("{}Root {}:\n", list.empty() ? "" : "\n", runtime::visible_line(root.label())));
    std::optional<Json> secrets;
    if (root.kind == "terragrunt")
      report_error(
          session, diag::UnusableInput.kind,
          "only Terragrunt knows the state of a unit; save it with `terragrunt state pull`, and audit that file");
    else
      secrets = audit_one(options, session);
    session.tags.clear();
    list.push_back({{"directory", root.directory},
                    {"environment", root.environment},
                    {"errored", !secrets},
                    {"secrets", secrets.value_or(Json::array())}});
    return secrets.has_value();
  });
  if (options.json) show_json("roots", std::move(list), session);
  if (!failed.empty())
    report_error(session, diag::RootsFailed.kind, fmt::format("`audit` failed in `{}`", fmt::join(failed, "`, `")));
}

void run_audit(AuditOptions& options, Session& session) {
  if (options.roots.empty()) options.roots = driver::root_of_saved_plan(options.path);
  enter_only_directory(options.roots, {&options.path}, session);
  if (!options.roots.empty() && !options.path.empty())
    throw CLI::ValidationError("a file belongs to one root; pass either the file or the directories");
  if (!options.roots.empty()) return audit_roots(options, session);
  // Otherwise a mistyped directory would pass for a root without secrets.
  if (options.path.empty() && !session.display.entered.empty() && !driver::has_sources("."))
    return report_error(session, diag::UnusableInput.kind,
                        "the directory has no configuration; `DIR/...` audits the roots below it");
  if (std::optional<Json> secrets = audit_one(options, session); secrets && options.json)
    show_json("secrets", std::move(*secrets), session);
}

}  // namespace

void add_audit_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand(
      "audit", "List the secrets in a state or saved plan, without their values, and how to avoid storing them");
  auto options = std::make_shared<AuditOptions>();
  add_directory_arguments(*command, options->roots, "root");
  command->add_option("FILE", options->path, "State file or saved plan (default: the current state)");
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->add_flag("--strict", options->strict, "Exit with an error if any secret is stored in plaintext");
  add_tag_option(*command, options->tags);
  command->callback([options, &session] { run_audit(*options, session); });
}

}  // namespace pravo::cli
