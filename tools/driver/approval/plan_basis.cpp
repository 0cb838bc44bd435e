#include "tools/driver/approval/plan_basis.h"

#include "ir/diagnostics/repository.h"
#include "runtime/exec/apply/built_files.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"
#include "tools/driver/run/plan_review.h"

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

// It detects a mistake, but is too short to confirm the guess of a password that nobody has declared.
std::string input_checksum(const Value& value, const std::string& salt) {
  constexpr size_t kDigits = 4;
  std::string text = salt;
  runtime::append_value(text, value);
  return runtime::sha256_hex(text).substr(0, kDigits);
}

// Their checksums, by their path or by the address of their data source.
std::map<std::string, std::string> used_files(const Run& run, const runtime::Plan& plan, const std::string& salt) {
  std::map<std::string, std::string> out = runtime::used_built_files(run.context(), plan);
  for (const runtime::PlannedFile& file : plan.files)
    if (file.kind == runtime::PlannedFile::Kind::Contents && !file.sensitive) out[file.path] = file.digest;
  for (auto& [name, digest] : out) digest = input_checksum(Value::string(digest), salt);
  return out;
}

}  // namespace

PlanBasis basis_of(Run& run, const runtime::Plan& plan, const std::string& salt) {
  PlanBasis out{
      plan.source_digest, run.state_digest(),   {plan.prior.lineage, plan.prior.serial, run.is_recovered()}, {}, {},
      plan.created,       plan.review.is_strict};
  for (const auto& [address, release] : plan.providers) out.providers[address] = release.version;
  for (const auto& [name, checksum] : used_files(run, plan, salt))
    out.files[runtime::sha256_hex(salt + name)] = checksum;
  const std::map<std::string, Value> inputs = given_inputs(run);
  if (inputs.empty()) return out;
  runtime::TextSet secrets = plan.secret_flow->secrets;
  for (const Value& secret : likely_secrets(run.compilation())) secrets.insert(runtime::scalar_text(secret));
  secrets.erase("");
  for (const auto& [name, value] : inputs) {
    bool is_secret = any(value.deep_marks());
    value.walk([&](std::span<const PathStep>, const Value& part) {
      is_secret = is_secret || secrets.contains(runtime::scalar_text(part));
      return true;
    });
    out.inputs[name] = is_secret ? "" : input_checksum(value, salt);
  }
  return out;
}

bool check_basis(Run& run, const PlanBasis& basis, const std::string& salt) {
  const auto refuse = [&](const std::string& why) {
    return run.diags.emit({}, diag::ChangeSetOutdated, printable(why));
  };
  if (run.context().source_digest != basis.sources) refuse("its configuration has changed");
  if (run.state_digest() != basis.state) refuse("it now has another backend or workspace");
  for (const auto& [address, version] : basis.providers)
    if (run.providers().release(address).version != version)
      refuse(fmt::format("it was planned with version {} of `{}`", version, address));
  const auto refuse_input = [&](const std::string& name, std::string_view how) {
    refuse(fmt::format("the input `{}` {}", name, how))
        .help(
            "a change set holds no inputs, so pass those of the plan again; declare an input ephemeral if it may "
            "differ");
  };
  const std::map<std::string, Value> inputs = given_inputs(run);
  for (const auto& [name, value] : inputs)
    if (!basis.inputs.contains(name)) refuse_input(name, "was not set for the plan");
  for (const auto& [name, checksum] : basis.inputs)
    if (!inputs.contains(name))
      refuse_input(name, "was set for the plan, and is not set now");
    else if (!checksum.empty() && checksum != input_checksum(inputs.at(name), salt))
      refuse_input(name, "has another value than in the plan");
  return !run.diags.has_errors();
}

bool check_files(Run& run, const runtime::Plan& plan, const PlanBasis& basis, const std::string& salt) {
  for (const auto& [name, checksum] : used_files(run, plan, salt))
    if (const auto planned = basis.files.find(runtime::sha256_hex(salt + name));
        planned != basis.files.end() && planned->second != checksum)
      run.diags.emit({}, diag::ChangeSetOutdated,
                     fmt::format("`{}` has other contents than in the plan", printable(name)));
  return !run.diags.has_errors();
}

}  // namespace pravo::driver
