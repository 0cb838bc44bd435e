#include "tools/driver/compile/verdict.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/flow.h"
#include "ir/diagnostics/index.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/compile/unseen_uses.h"

namespace pravo::driver {

namespace {

using Library = Circumstances::Library;

struct Verdict {
  std::optional<Severity> severity;  // nothing: it is not reported
  Doubt doubt = Doubt::None;
  std::string_view note{};
};

bool is_in_root_module(const Diagnostic& d, const Compilation& c) {
  return c.is_terraform() && c.configuration->readable() &&
         std::ranges::count(c.terraform().root().files, d.range.file) > 0;
}

bool may_be_generated(const Diagnostic& d, const Compilation& c) {
  return c.circumstances.has_unknown_generated && d.severity == Severity::Error && d.kind.has(diag::kUndeclared) &&
         is_in_root_module(d, c);
}

// Nothing here shows a root, and nobody can run the directory as it is.
bool needs_caller(const Compilation& c) {
  if (c.circumstances.library != Library::No) return true;
  if (!c.circumstances.may_be_module || !c.program) return false;
  const ModuleBody& root = c.program->body(ModuleId(0));
  return std::ranges::any_of(root.variables, [&](const VariableInfo& variable) {
    return (root.inst(variable.inst).flags & kHasDefault) == 0 && !c.inputs.contains(variable.name);
  });
}

// A guess can be wrong, so it hides nothing that would stop a root.
std::optional<Verdict> verdict_in_library(const Diagnostic& d, const Compilation& c) {
  // Only the outputs of a root are stored.
  if (d.kind == diag::SecretStaysInState.kind && d.subject == "output") return Verdict{};
  const bool is_root_error = d.severity == Severity::Error && d.kind.has(diag::kRootOnly) && is_in_root_module(d, c);
  if (!is_root_error && d.kind != diag::LikelySensitiveOutput.kind) return std::nullopt;
  if (c.circumstances.library == Library::Declared) return Verdict{};
  return Verdict{Severity::Warning, Doubt::Library,
                 is_root_error ? "this is an error only in a root module, and the directory looks like a library; "
                                 "if it is one, `-as-module` removes this warning"
                               : ""};
}

Verdict verdict_of_uncertain(const Diagnostic& d, const Circumstances& facts) {
  if (d.kind == diag::SensitiveInDynamicBlock.kind)
    return {Severity::Warning, Doubt::Harmless, "a plan accepts this, and hides the blocks as a whole"};
  return {facts.confirmed.contains(diagnostic_key(d)) ? Severity::Error : Severity::Warning, Doubt::Values,
          d.kind.has(diag::kSensitiveLeak) ? "a plan fails if the actual value is sensitive"
                                           : "a plan fails only if its values make it evaluate this"};
}

Verdict verdict_in_check(const Diagnostic& d, const Compilation& c) {
  const Circumstances& facts = c.circumstances;
  if (facts.refuted.contains(diagnostic_key(d))) return {};
  // Provider blocks are what Terragrunt usually generates, so even a warning would mostly be false.
  if (facts.has_unknown_generated && d.kind == diag::ProviderNotConfigured.kind && is_in_root_module(d, c)) return {};
  if (may_be_generated(d, c) || is_encrypted_file(d)) return {Severity::Warning, Doubt::Checkout};
  // A run passes the value that a module's source needs.
  if (d.kind == diag::StaticValueMissing.kind && d.severity != Severity::Error) return {d.severity, Doubt::Checkout};
  // Any other path starts at the root that calls the module.
  if (d.kind == diag::MissingFile.kind && needs_caller(c) &&
      !(d.range.valid() && c.sources.text(d.range).find("path.module") != std::string_view::npos))
    return {Severity::Warning, Doubt::Checkout};
  // A team that runs another release can still use the findings.
  if (d.kind.has(diag::kWarningInCheck) && c.configuration->readable())
    return {Severity::Warning, d.kind == diag::UnsupportedVersion.kind ? Doubt::Checkout : d.doubt};
  if (facts.library != Library::No)
    if (const std::optional<Verdict> verdict = verdict_in_library(d, c)) return *verdict;
  if (d.kind == diag::LikelySensitiveOutput.kind && needs_caller(c)) return {d.severity, Doubt::Library};
  // Only a plan from an empty state fails.
  if (d.kind == diag::InstancesUnknown.kind && (facts.may_be_deployed || needs_caller(c)))
    return {d.severity, Doubt::Harmless};
  return facts.uncertain.contains(diagnostic_key(d)) ? verdict_of_uncertain(d, facts) : Verdict{d.severity, d.doubt};
}

Verdict verdict_of(const Diagnostic& d, const Compilation& c) {
  const Circumstances& facts = c.circumstances;
  if (facts.accepted_by_terraform.contains(diagnostic_key(d)))
    return {Severity::Warning, Doubt::None,
            d.kind.has(diag::kEphemeralLeak)
                ? "this is an error in `pravoc check`, and `plan` refuses the configuration"
                : "this is an error in `pravoc check` if it fails every plan"};
  if (is_refused_by_plan(d.kind)) return {facts.planning ? Severity::Error : Severity::Warning, d.doubt};
  if (!facts.checking) return {d.severity, d.doubt};
  const Verdict verdict = verdict_in_check(d, c);
  // A generated text is only approximate, and is shared by all units, so only its secrets are worth a warning.
  const bool is_approximate = facts.generated_source(d.range) != nullptr &&
                              (verdict.severity == Severity::Error || !d.kind.has(diag::kSecrets));
  return is_approximate ? Verdict{} : verdict;
}

bool is_lowered_error(const Diagnostic& d, const Compilation& c) {
  // Without the code of an encrypted file, what it uses would be called unused.
  if (is_encrypted_file(d) && d.range.valid() && load::is_configuration_name(c.sources.name(d.range.file)))
    return false;
  return verdict_of(d, c).severity != Severity::Error;
}

void reword(Diagnostic& d, const Compilation& c) {
  const Circumstances& facts = c.circumstances;
  offer_own_providers(d);
  if (const auto confirmed = facts.confirmed.find(diagnostic_key(d)); confirmed != facts.confirmed.end()) {
    d.message += fmt::format(" ({})", confirmed->second.values);
    d.environments = confirmed->second.environments;
  }
  // This is an error in any module, but a called one has another remedy.
  if (facts.library != Library::No && d.kind == diag::EphemeralInRootOutput.kind && is_in_root_module(d, c))
    d.help = "in a module that is called, add `ephemeral = true` to the output";
  if (!may_be_generated(d, c)) return;
  Diagnostics one;
  auto report = one.emit(d.range, diag::PossiblyGenerated, d.message);
  // It may name what was meant.
  if (!d.help.empty()) report.note({}, "if it does not: " + d.help);
  d = one.all().front();
}

// Moves the places in generated files to their `generate` blocks.
class GeneratedPlaces {
 public:
  explicit GeneratedPlaces(Compilation& c) : c_(c) {}

  // False if the diagnostic has no place left.
  bool relocate(Diagnostic& d) {
    if (relocate(d.range)) {
      if (!d.range.valid()) return false;
      d.notes.push_back({{}, "it is in the file that this block generates"});
    }
    relocate(d.argument);
    for (DiagnosticNote& note : d.notes) relocate(note.range);
    for (TraceStep& step : d.trace) relocate(step.range);
    return true;
  }

 private:
  bool relocate(SourceRange& range) {
    const GeneratedSource* source = c_.circumstances.generated_source(range);
    if (source == nullptr) return false;
    range = {};
    if (source->path.empty()) return true;
    const auto [file, is_new] = files_.try_emplace(source->path);
    if (is_new)
      file->second =
          c_.sources.add(std::filesystem::path(source->path).lexically_relative(c_.terraform().root().canonical),
                         load::read_file(source->path).text);
    // The file may have changed.
    if (source->end <= c_.sources.text(file->second).size()) range = {file->second, source->begin, source->end};
    return true;
  }

  Compilation& c_;
  std::map<std::string, FileId> files_;
};

}  // namespace

bool is_encrypted_file(const Diagnostic& d) { return d.kind == diag::FileNotText.kind && d.subject == "git-crypt"; }

void tolerate_lowered_errors(Compilation& c) {
  c.diags.tolerate([&c](const Diagnostic& d) { return is_lowered_error(d, c); });
}

void tolerate_reported_errors(Compilation& c) {
  std::set<DiagnosticKey> reported;
  for (const Diagnostic& d : c.diags.all()) reported.insert(diagnostic_key(d));
  c.diags.tolerate([&c, reported = std::move(reported)](const Diagnostic& d) {
    return reported.contains(diagnostic_key(d)) || is_lowered_error(d, c);
  });
}

bool will_have_errors(const Compilation& c) {
  return std::ranges::any_of(c.diags.all(),
                             [&](const Diagnostic& d) { return verdict_of(d, c).severity == Severity::Error; });
}

void apply_verdicts(Compilation& c) {
  const Circumstances& facts = c.circumstances;
  const FollowUps follow_ups(c.diags, c.sources);
  const UnseenUses unseen(c);
  GeneratedPlaces places(c);
  std::optional<Diagnostic> uninstalled = facts.uninstalled_modules;
  // The modules of tests repeat what they share with the configuration.
  std::set<std::tuple<DiagnosticKey, uint32_t, std::string>> seen;
  const auto is_repeated = [&](const Diagnostic& d) {
    return c.configuration->has_test_modules() && !seen.emplace(diagnostic_key(d), d.range.end, d.message).second;
  };
  c.diags.tolerate(nullptr);
  c.diags.revise([&](Diagnostic& d) {
    if (facts.uninstalled_modules && d.kind == diag::ModuleNotInstalled.kind) {
      if (!uninstalled) return false;
      d = *std::exchange(uninstalled, std::nullopt);
    }
    const Verdict verdict = verdict_of(d, c);
    if (!verdict.severity || follow_ups.contains(d) || unseen.may_use(d) || is_repeated(d)) return false;
    reword(d, c);
    constexpr std::string_view kOwnInit = "`pravoc init`";
    if (const size_t at = d.help.find(kOwnInit); at != std::string::npos && c.is_terraform())
      d.help.replace(at, kOwnInit.size(), init_command(c.dialect.dialect));
    // Its callers report the errors that it has as a module, too.
    d.severity = facts.is_also_called ? std::max(*verdict.severity, Severity::Warning) : *verdict.severity;
    d.doubt = d.severity == verdict.severity ? verdict.doubt : Doubt::None;
    if (!verdict.note.empty()) d.notes.push_back({{}, std::string(verdict.note)});
    if (d.severity != verdict.severity) d.notes.push_back({{}, "this is an error if the directory is run as a root"});
    return places.relocate(d);
  });
  c.diags.sort(c.sources);
}

}  // namespace pravo::driver
