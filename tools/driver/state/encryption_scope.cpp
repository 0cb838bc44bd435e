#include "tools/driver/state/encryption_scope.h"

#include <algorithm>

#include "frontend/terraform/load/literal.h"
#include "ir/base/working_directory.h"
#include "ir/diagnostics/encryption.h"
#include "runtime/redact/secret_filter.h"
#include "tools/driver/compile/static_evaluation.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

Value object_of_members(const std::map<std::string, Value>& members) {
  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(members.size());
  for (const auto& [name, value] : members) entries.emplace_back(Str(name), value);
  return Value::object(std::move(entries));
}

}  // namespace

std::nullopt_t EncryptionScope::refuse(SourceRange range, std::string_view what) {
  diags_.emit(range, diag::InvalidEncryption, what);
  return std::nullopt;
}

std::optional<Value> EncryptionScope::evaluate(load::Expr expr, bool secret) {
  std::map<std::string, Members> roots;
  bool bound = true;
  const size_t uses = marked_uses_;
  load::each_reference(c_.sources, expr, [&](const load::Reference& found) { bound &= bind(found, secret, roots); });
  std::optional<Value> value = bound ? run(expr, roots, secret) : std::nullopt;
  if (value && marked_uses_ > uses) marked_results_.push_back(value->with_marks(MarkSet::Sensitive));
  return value;
}

std::vector<Str> EncryptionScope::marked_texts() const { return runtime::secret_texts(marked_results_); }

bool EncryptionScope::bind(const load::Reference& reference, bool secret, std::map<std::string, Members>& roots) {
  const std::string root(reference.root);
  const std::string name = reference.steps.empty() ? "" : reference.steps[0].text;
  std::optional<Value> value;
  if (root == "var") {
    value = variable(name, reference.range, secret);
  } else if (root == "local") {
    value = local(name, reference.range, secret);
  } else if (root == "path" && (name == "module" || name == "root" || name == "cwd")) {
    value = Value::string(name == "cwd" ? logical_directory(c_.environment) : ".");
  } else if ((root == "terraform" || root == "tofu") && name == "workspace") {
    value = Value::string(current_workspace(c_.environment));
  } else if (root == "key_provider" || root == "method") {
    const std::string prefix = fmt::format("{}.{}.", root, name);
    Members declared;
    for (const auto& [address, part] : settings_.parts)
      if (address.starts_with(prefix)) declared[address.substr(prefix.size())] = Value::string(address);
    value = object_of_members(declared);
  } else {
    // It is not quoted: it may be a passphrase without its quotation marks.
    refuse(reference.range, "only variables, local values, key providers and methods can be used here");
  }
  if (value) roots[root][name] = std::move(*value);
  return value.has_value();
}

std::optional<Value> EncryptionScope::variable(const std::string& name, SourceRange use, bool secret) {
  const load::Variable* declared = sources_.variable(name);
  if (declared == nullptr) return refuse(use, fmt::format("no `.tf` file declares `var.{}`", name));
  const NameId id = declared->name.id;
  if ((secret || declared->sensitive) && !declared->ephemeral) stored_secrets_.insert(name);
  if (declared->sensitive || declared->ephemeral) ++marked_uses_;

  // Errors about a marked value do not quote it.
  if (const auto given = c_.inputs.find(id); given != c_.inputs.end())
    return given->second.value.with_marks(MarkSet::Sensitive);
  if (!ambient_inputs_)
    ambient_inputs_ = c_.configuration->read_inputs(c_.variable_arguments, nullptr, ambient_faults_);
  if (const auto given = ambient_inputs_->find(id); given != ambient_inputs_->end())
    return given->second.value.with_marks(MarkSet::Sensitive);
  if (ambient_faults_.has_errors()) {
    // The value may be what is wrong, and the default would be another key.
    for (const Diagnostic& fault : ambient_faults_.all())
      if (fault.severity == Severity::Error) diags_.add(fault);
    return std::nullopt;
  }
  const load::Expr written = declared->default_value ? sources_.default_of(name) : load::Expr{};
  if (!written) {
    diags_.emit(use, diag::EncryptionVariableMissing, name);
    return std::nullopt;
  }
  const std::optional<Value> preset = load::evaluate_constant(c_.sources, written, diags_, load::Quote::No);
  if (!preset) return std::nullopt;
  const Result<Value> converted = convert_with_defaults(*preset, declared->type);
  if (!converted.ok()) return refuse(use, fmt::format("the default of variable `{}` does not fit its type", name));
  return converted->with_marks(MarkSet::Sensitive);
}

std::optional<Value> EncryptionScope::local(const std::string& name, SourceRange use, bool secret) {
  constexpr size_t kDeepest = 100;
  marked_uses_ += marked_locals_.count(name);
  if (const auto known = locals_.find({name, secret}); known != locals_.end()) return known->second;
  const load::Expr expr = sources_.local(name);
  if (!expr) return refuse(use, fmt::format("no `.tf` file declares `local.{}`", name));
  if (std::ranges::count(open_locals_, name) > 0)
    return refuse(use, fmt::format("local value `{}` depends on itself", name));
  if (open_locals_.size() >= kDeepest) return refuse(use, "local values are nested too deeply");
  open_locals_.push_back(name);
  const size_t uses = marked_uses_;
  std::optional<Value> value = evaluate(expr, secret);
  if (marked_uses_ > uses) marked_locals_.insert(name);
  open_locals_.pop_back();
  if (value) value = value->with_marks(MarkSet::Sensitive);
  return locals_[{name, secret}] = std::move(value);
}

std::optional<Value> EncryptionScope::run(load::Expr expr, const std::map<std::string, Members>& roots, bool secret) {
  Members variables;
  for (const auto& [root, members] : roots) variables[root] = object_of_members(members);
  // The reason may quote a literal.
  auto failed = [&](std::string_view reason) {
    return refuse(expr.range(),
                  secret ? "this expression fails; the reason is not shown, since it may quote a secret" : reason);
  };
  const load::Module* module = sources_.root();
  const Result<Value> value =
      evaluate_static(c_, module == nullptr ? "." : module->canonical, expr, object_of_members(variables));
  if (!value.ok()) return failed(value.error().message);
  if (!value->is_wholly_known()) return refuse(expr.range(), "this value would be different in each run");
  return value->without_deep_marks();
}

}  // namespace pravo::driver
