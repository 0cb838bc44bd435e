// The words of `secret-in-state` and `secret-stays-in-state`.
#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/passes.h"
#include "ir/program/language_traits.h"
#include "ir/schema/index_match.h"
#include "passes/analysis/slice.h"
#include "passes/lint/stored_secrets.h"

namespace pravo::passes {

namespace {

// `has_remedy` tells whether a release has the argument or the type that is known for `release`.
std::string release_phrase(const std::string& release, const ResourceInfo& info, SchemaSource* schemas,
                           llvm::function_ref<bool(const IndexedNames&)> has_remedy) {
  if (release.empty()) return "";
  auto* releases = dynamic_cast<UninstalledSchemas*>(schemas);
  const IndexMatch* match = releases == nullptr ? nullptr : releases->index_match(info.provider_address);
  const bool is_behind =
      match != nullptr && (match->is_earlier || (match->names.title() != release && !has_remedy(match->names)));
  return fmt::format(
      " (known for {}{})", release,
      is_behind ? fmt::format("; this root has major version {}, so upgrade that first", match->major) : "");
}

std::string argument_remedy(const Program& program, const ReplaceableArgument& argument, SchemaSource* schemas) {
  std::string remedy = is_own_code(program.body(argument.module))
                           ? "use the write-only argument"
                           : "use an input or a release of the module that sets the write-only argument";
  remedy += fmt::format(" `{}`", argument.write_only);
  if (!argument.version.empty()) remedy += fmt::format(" with `{}`", argument.version);
  const ResourceInfo& info = program.body(argument.module).resources[argument.resource];
  return remedy + release_phrase(argument.known_for, info, schemas, [&](const IndexedNames& names) {
           const std::optional<IndexedBody> type = names.type(IndexedKind::Resource, program.text(info.type));
           const std::optional<IndexedBody> block = type ? type->block_at(argument.path) : std::nullopt;
           return block && block->find(argument.write_only);
         });
}

std::string origin_remedy(const Program& program, const SecretOrigin& origin, SchemaSource* schemas) {
  if (origin.kind == SecretOriginKind::Variable)
    return fmt::format("declare `{}` ephemeral to keep it out of saved plans", origin.name);
  if (origin.ephemeral_type.empty())
    return fmt::format("replace `{}`, which stores it too, with an ephemeral resource of a newer provider release",
                       origin.name);
  const std::string block = fmt::format(fmt::runtime(traits_of(program).words.ephemeral_block), origin.ephemeral_type);
  const std::string release = release_phrase(
      origin.known_for, *resource_of(program.body(origin.module), origin.inst), schemas,
      [&](const IndexedNames& names) { return names.type(IndexedKind::Ephemeral, origin.ephemeral_type).has_value(); });
  return fmt::format("replace `{}` with {}{}", origin.name, block, release);
}

// What else has to change before the origin can be ephemeral.
std::vector<DiagnosticNote> obstacles(const SecretOrigin& origin) {
  std::vector<DiagnosticNote> notes;
  auto add = [&](SourceRange range, std::string message) {
    if (notes.empty() || notes.back().message != message) notes.push_back({range, std::move(message)});
  };
  if (!origin.unsupported.empty())
    add(origin.range,
        fmt::format("the ephemeral `{}` has no `{}`", origin.ephemeral_type, fmt::join(origin.unsupported, "`, `")));
  for (const std::string& argument : origin.missing)
    add(origin.range, fmt::format("the ephemeral `{}` requires `{}`", origin.ephemeral_type, argument));
  for (const SecretUse& use : origin.uses) {
    if (refuses_ephemeral(use))
      add(use.range,
          fmt::format("`{}` also reaches {}, which does not accept an ephemeral value", origin.name, use.name));
    else if (use.kind == SecretUseKind::Transient && origin.kind == SecretOriginKind::Generated &&
             !origin.can_be_ephemeral)
      add(use.range,
          fmt::format("`{}` also reaches {}, which would get a new value in every run", origin.name, use.name));
  }
  // Each finding of the origin repeats them.
  constexpr size_t kMostListed = 50;
  if (const size_t count = notes.size(); count > kMostListed) {
    notes.resize(kMostListed);
    notes.back().message += fmt::format("; there are {} more such uses", count - kMostListed);
  }
  return notes;
}

void report_stored_secret(const Program& program, const StoredSecrets& all, const StoredSecret& finding,
                          const std::vector<std::vector<DiagnosticNote>>& obstacles_by_origin, SchemaSource* schemas,
                          Diagnostics& diags) {
  const SecretOrigin* first = finding.origins.empty() ? nullptr : &all.origins[finding.origins.front()];
  const bool is_generated = first != nullptr && first->kind == SecretOriginKind::Generated;
  const std::string keeper = finding.argument
                                 ? fmt::format("argument `{}{}`", finding.argument->path, finding.argument->name)
                             : is_generated ? "that resource"
                                            : "that data source";
  auto warning =
      diags.emit(finding.range, diag::SecretInState, first != nullptr ? origin_phrase(*first) : finding.secret, keeper);
  warning.address(finding.address);
  for (const TraceStep& step : finding.trace) warning.step(step.range, step.message);

  std::vector<DiagnosticNote> notes;
  if (finding.argument && finding.argument->read_back)
    notes.push_back(
        {program.body(finding.argument->module).resources[finding.argument->resource].range,
         fmt::format(
             "an expression reads this resource's `{}`, or the whole resource; a write-only argument cannot be read",
             finding.argument->name)});
  for (uint32_t row : finding.origins)
    notes.insert(notes.end(), obstacles_by_origin[row].begin(), obstacles_by_origin[row].end());

  std::string help = finding.argument ? argument_remedy(program, *finding.argument, schemas) : "";
  // No edit makes an argument without a write-only counterpart take an ephemeral value.
  const bool must_stay = first != nullptr && !finding.argument &&
                         std::ranges::count(first->uses, SecretUseKind::Stored, &SecretUse::kind) > 0;
  if (must_stay)
    help =
        "an argument that gets this secret has no write-only counterpart, so encrypt the state, and limit who can read "
        "it";
  else if (first != nullptr)
    help += (help.empty() ? "" : ", and ") + origin_remedy(program, *first, schemas);
  if (is_generated && !must_stay)
    help +=
        "; this generates a new secret, so also write it to a secret store, and leave a key that encrypts data as it "
        "is";
  if (!notes.empty() && !must_stay) help += "; the notes show what else has to change";
  warning.help(std::move(help));

  constexpr size_t kMostNamed = 4;
  const size_t named = std::min(finding.origins.size(), kMostNamed);
  for (size_t i = 1; i < named; ++i) {
    const SecretOrigin& other = all.origins[finding.origins[i]];
    notes.push_back({other.range, fmt::format("{} reaches the same argument", origin_phrase(other))});
  }
  if (named < finding.origins.size())
    notes.back().message += fmt::format(", and so do {} more", finding.origins.size() - named);
  for (DiagnosticNote& note : notes) warning.note(note.range, std::move(note.message));
}

}  // namespace

std::string origin_phrase(const SecretOrigin& origin) {
  switch (origin.kind) {
    case SecretOriginKind::Generated:
      return fmt::format("the secret generated by `{}`", origin.name);
    case SecretOriginKind::DataSource:
      return fmt::format("the secret read by `{}`", origin.name);
    case SecretOriginKind::Variable:
      return fmt::format("the {} `{}`", origin.is_assumed ? "secret" : "sensitive", origin.name);
  }
  PRAVOC_UNREACHABLE();
}

void report_stored_secrets(const Program& program, const StoredSecrets& all, SchemaSource* schemas,
                           Diagnostics& diags) {
  std::vector<std::vector<DiagnosticNote>> obstacles_by_origin;
  obstacles_by_origin.reserve(all.origins.size());
  for (const SecretOrigin& origin : all.origins) obstacles_by_origin.push_back(obstacles(origin));
  for (const StoredSecret& finding : all.findings)
    report_stored_secret(program, all, finding, obstacles_by_origin, schemas, diags);
  for (const StayingSecret& secret : all.staying) {
    auto note = diags.emit(secret.range, diag::SecretStaysInState, secret.secret, secret.keeper);
    note.address(secret.address).subject(secret.is_output ? "output" : "");
    for (const TraceStep& step : secret.trace) note.step(step.range, step.message);
  }
  if (all.limit) diags.emit(all.limit->range, diag::SecretSearchIncomplete, all.limit->message);
}

}  // namespace pravo::passes
