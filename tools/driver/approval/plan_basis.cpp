#include "tools/driver/approval/plan_basis.h"

#include <fmt/ranges.h>

#include "ir/diagnostics/repository.h"
#include "runtime/exec/providers/server_variables.h"
#include "runtime/plan/equivalence.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

namespace {

std::map<std::string, Value> given_inputs(const Run& run) {
  std::map<std::string, Value> out;
  for (const runtime::RootVariable& variable : run.context().variables)
    if (!any(variable.value.deep_marks() & MarkSet::Ephemeral))
      out[std::string(run.context().program.text(variable.name))] = variable.value;
  for (const llvm::StringRef tag : run.tags())
    if (run.compilation().is_specification())
      out["-t " + tag.split('=').first.str()] = Value::string(tag.split('=').second);
  return out;
}

}  // namespace

PlanBasis basis_of(Run& run, const runtime::Plan& plan, const EarlierChanges& earlier, const ChecksumKey& key,
                   Review& review) {
  PlanBasis out;
  out.sources = plan.source_digest;
  out.state = run.state_digest();
  out.serial = plan.prior.serial;
  out.is_recovered = run.is_recovered();
  for (const auto& [address, release] : plan.providers) out.providers[address] = release.version;
  out.policies = run.policy_digests();
  out.servers = plan.server_variables;
  out.key_check = key.checksum("");
  out.timestamp = plan.created;
  out.is_strict = plan.review.is_strict;
  const Disclosure disclosure(plan, review);
  const PlanReads reads = reads_of(run, plan, earlier);
  std::set<std::string> unfixed;
  out.reads = approve_reads(reads, earlier, key, disclosure, unfixed);
  for (const auto& [name, value] : given_inputs(run)) {
    const bool is_fixed = !(out.inputs[name] = disclosure.fix(name, value, key)).empty();
    // A variable that reaches only what the review shows is fixed through that.
    if (!is_fixed && (name.starts_with("-t ") || reads.unseen_variables.contains(name))) unfixed.insert(name);
  }
  if (!unfixed.empty())
    review.warnings.push_back({key.key.empty()
                                   ? "This root has no state yet, so its apply may not notice another value of:"
                                   : "The apply reads these credentials again, and uses the new ones:",
                               runtime::visible_line(fmt::format("{}", fmt::join(unfixed, ", "))),
                               "a saved plan of this root alone applies the planned values"});
  return out;
}

bool check_basis(Run& run, const PlanBasis& basis, const ChecksumKey& key) {
  const auto refuse = [&](const std::string& why) {
    return run.diags.emit({}, diag::ChangeSetOutdated, printable(why));
  };
  if (run.context().source_digest != basis.sources) refuse("its configuration has changed");
  if (run.state_digest() != basis.state) refuse("it now has another backend or workspace");
  for (const auto& [address, version] : basis.providers)
    if (run.providers().release(address).version != version)
      refuse(fmt::format("it was planned with version {} of `{}`", version, address));
  if (!std::ranges::includes(run.policy_digests(), basis.policies))
    refuse("a policy of its plan has changed or is missing").help("restore it, or pass the same `-policy` again");
  for (const std::string& name : runtime::changed_server_variables(basis.servers, run.context().environment))
    refuse(fmt::format("`${}` differs, so a provider may reach another server", name))
        .help("set or unset it as for the plan");
  const auto refuse_input = [&](const std::string& name, std::string_view how) {
    refuse(fmt::format("the input `{}` {}", name, how))
        .help(
            "a change set holds no inputs, so pass those of the plan again; declare a variable ephemeral if it may "
            "differ");
  };
  const std::map<std::string, Value> inputs = given_inputs(run);
  for (const auto& [name, value] : inputs)
    if (!basis.inputs.contains(name)) refuse_input(name, "was not set for the plan");
  for (const auto& [name, checksum] : basis.inputs)
    if (!inputs.contains(name))
      refuse_input(name, "was set for the plan, and is not set now");
    else if (checksum.empty() ? runtime::is_unset(inputs.at(name).without_deep_marks())
                              : basis.key_check == key.checksum("") && !key.matches(checksum, inputs.at(name)))
      refuse_input(name, "has another value than in the plan");
  return !run.diags.has_errors();
}

}  // namespace pravo::driver
