#include "tools/driver/tftest/file_scope.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/testing.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/expressions.h"
#include "runtime/plan/rules.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::driver {

namespace {

// OpenTofu lets a test file use it. Empty if there is none.
load::Expr default_in_module(const Compilation& compilation, std::string_view name) {
  if (!compilation.dialect.is_opentofu()) return {};
  for (const load::Variable& variable : compilation.terraform().root().variables)
    if (compilation.names.text(variable.name.id) == name && !variable.sensitive && !variable.ephemeral)
      return variable.default_value;
  return {};
}

}  // namespace

Value default_value(const load::Variable& variable) {
  Value value = variable.default_constant.value_or(Value());
  if (Result<Value> converted = convert_with_defaults(value, variable.type); converted.ok()) value = *converted;
  if (variable.sensitive) value = value.with_marks(MarkSet::Sensitive);
  return variable.ephemeral ? value.with_marks(MarkSet::Ephemeral) : value;
}

Diagnostics without_secrets(const Diagnostics& diags, const std::vector<Value>& secrets) {
  Diagnostics out;
  if (diags.empty()) return out;
  const runtime::SecretFilter filter(runtime::secret_texts(secrets));
  for (Diagnostic diagnostic : diags.all()) {
    filter.hide(diagnostic.message);
    filter.hide(diagnostic.help);
    filter.hide(diagnostic.address);
    for (DiagnosticNote& note : diagnostic.notes) filter.hide(note.message);
    out.add(std::move(diagnostic));
  }
  return out;
}

void hide_secrets(CleanupReport& report, const std::vector<Value>& secrets) {
  report.diags = without_secrets(report.diags, secrets);
  if (report.left.empty()) return;
  const runtime::SecretFilter filter(runtime::secret_texts(secrets));
  // Only instance keys are values.
  for (CleanupReport::Object& object : report.left)
    if (object.address.find('"') != std::string::npos) filter.hide(object.address);
}

FileScope::FileScope(SuiteContext& suite, const load::TestFile& file)
    : suite_(suite), file_(file), sources_(suite.compilation->sources) {
  empty_.dialect = suite.compilation->terraform().dialect;
  load::Module& module = empty_.modules.emplace_back();
  module.directory.assign(1, '.');
  module.dialect = suite.compilation->terraform().root().dialect;
  scope_.emplace(empty_, sources_, suite.compilation->names, diags_,
                 lower::LowerOptions{suite.schemas.get(), nullptr, true});
  for (const load::Attribute& variable : file.variables)
    variables_[std::string(suite.text(variable.name))].assigned = &variable;
  for (const load::Variable& variable : file.declared)
    variables_[std::string(suite.text(variable.name))].declared = &variable;
  const auto note_secrets = [&](const std::vector<load::Variable>& variables) {
    for (const load::Variable& variable : variables) {
      if (variable.sensitive || variable.ephemeral) secret_names_.emplace(suite.text(variable.name));
      if (variable.ephemeral) ephemeral_names_.emplace(suite.text(variable.name));
    }
  };
  note_secrets(file.declared);
  note_secrets(suite.compilation->terraform().root().variables);
  for (const auto& helper : suite.compilation->terraform().test_modules) note_secrets(helper->root().variables);
}

SourceRange FileScope::range_of(const std::string& name) const {
  const FileVariable& variable = variables_.at(name);
  return variable.assigned != nullptr ? variable.assigned->name.range : variable.declared->header;
}

std::optional<Value> FileScope::variable(const std::string& name) {
  FileVariable& variable = variables_.at(name);
  if (!std::exchange(variable.evaluated, true))
    variable.value = variable.assigned != nullptr ? evaluate_variable(*variable.assigned, diags_)
                                                  : declared_value(*variable.declared);
  return variable.value;
}

std::optional<Value> FileScope::declared_value(const load::Variable& variable) {
  const std::string_view name = suite_.text(variable.name);
  std::optional<Value> value;
  if (suite_.inputs->has(file_, name)) {
    value = suite_.inputs->value(file_, variable, diags_);
    if (value && value->is_null() && !variable.nullable) value = default_value(variable);
  } else if (variable.default_value) {
    value = default_value(variable);
  } else {
    diags_.emit(variable.header, diag::MissingVariable, name);
  }
  if (!value || !variable.sensitive) return value;
  secrets_.push_back(*value);
  return value->without_deep_marks(MarkSet::Sensitive);
}

std::optional<Value> FileScope::as_secret(const std::string& name, const Value& value) const {
  if (secret_names_.contains(name)) return value.with_marks(MarkSet::Sensitive);
  const auto variable = variables_.find(name);
  if (variable == variables_.end() || variable->second.assigned == nullptr) return std::nullopt;
  const load::Expr expr = variable->second.assigned->value;
  const auto found = secret_values_.find({expr.tree, expr.node.index});
  return found == secret_values_.end() ? std::nullopt : std::optional(found->second);
}

bool FileScope::is_ephemeral(const std::string& name) const {
  if (ephemeral_names_.contains(name)) return true;
  const auto variable = variables_.find(name);
  if (variable == variables_.end() || variable->second.assigned == nullptr) return false;
  const load::Expr expr = variable->second.assigned->value;
  return ephemeral_expressions_.contains({expr.tree, expr.node.index});
}

void FileScope::note_stored(const std::string& name, load::Expr expr, const Value& value) {
  const std::pair key(expr.tree, expr.node.index);
  if (!expr && is_ephemeral(name)) stored_ephemeral_.push_back(as_secret(name, value).value_or(value));
  if (const auto found = secret_values_.find(key);
      found != secret_values_.end() && ephemeral_expressions_.contains(key))
    stored_ephemeral_.push_back(found->second);
}

std::vector<Str> FileScope::stored_ephemeral_texts() const { return runtime::secret_texts(stored_ephemeral_); }

bool FileScope::resolve(const TestReferences& references, std::vector<runtime::RootVariable>& out, Diagnostics& diags) {
  Names& names = suite_.compilation->names;
  bool good = true;
  for (const auto& [name, range] : references.variables) {
    std::optional<Value> value;
    if (declares(name))
      value = variable(name);
    else if (suite_.inputs->has(file_, name))
      value = suite_.inputs->untyped_value(file_, name, diags);
    else if (const load::Expr fallback = default_in_module(*suite_.compilation, name))
      value = evaluate(fallback, diags);
    else
      diags.emit(range, diag::InvalidTestReference, "var." + name, "the test file has no such variable")
          .help("set it in the `variables` block of the file, or declare it there with a `variable` block");
    if (value && secret_names_.contains(name)) secrets_.push_back(value->with_marks(MarkSet::Sensitive));
    if (value) out.push_back({names.intern("var." + name), std::move(*value), std::nullopt});
    good = good && value.has_value();
  }
  for (const auto& [name, range] : references.runs) {
    const auto found = outputs_.find(name);
    if (found != outputs_.end())
      out.push_back({names.intern("run." + name), found->second, std::nullopt});
    else
      diags.emit(range, diag::InvalidTestReference, "run." + name, "no run of this name has finished before");
    good = good && found != outputs_.end();
  }
  return good;
}

std::optional<Value> FileScope::run_with(InstId inst, std::vector<runtime::RootVariable> inputs, Diagnostics& diags) {
  const ModuleBody& body = scope_->program().body(ModuleId(0));
  if (body.inst(inst).kind == OpKind::Const) return body.constant(inst);
  runtime::RunContext context(scope_->program());
  context.variables = std::move(inputs);
  context.environment = suite_.compilation->environment;
  context.compiler = &suite_.templates;
  const runtime::State none;
  return runtime::Expressions(context, *suite_.providers, none).evaluate(inst, inst, diags);
}

std::optional<Value> FileScope::run_program(InstId inst, const TestReferences& references, std::optional<Value>& secret,
                                            Diagnostics& diags) {
  std::vector<runtime::RootVariable> inputs;
  if (!resolve(references, inputs, diags)) return std::nullopt;
  std::vector<runtime::RootVariable> marked = inputs;
  bool has_secrets = false;
  for (runtime::RootVariable& input : marked) {
    constexpr std::string_view kPrefix = "var.";
    const std::string_view name = suite_.compilation->names.text(input.name);
    if (!name.starts_with(kPrefix)) continue;
    if (std::optional<Value> value = as_secret(std::string(name.substr(kPrefix.size())), input.value)) {
      input.value = std::move(*value);
      has_secrets = true;
    }
  }
  if (!has_secrets) return run_with(inst, std::move(inputs), diags);
  // Marks would change verdicts, so they get an evaluation of their own. It finds the secret parts of the result, and
  // its errors quote no secret.
  Diagnostics of_plain;
  Diagnostics of_marked;
  std::optional<Value> value = run_with(inst, std::move(inputs), of_plain);
  secret = run_with(inst, std::move(marked), of_marked);
  if (value && !secret) secret = value->with_marks(MarkSet::Sensitive);
  if (secret) secrets_.push_back(*secret);
  diags.append(std::move(!value && of_marked.has_errors() ? of_marked : of_plain));
  return value;
}

std::optional<Value> FileScope::evaluate(load::Expr expr, Diagnostics& diags) {
  // The mocks of a file are the same in all of its runs.
  const std::pair key(expr.tree, expr.node.index);
  if (const auto known = values_.find(key); known != values_.end()) return known->second;
  const size_t errors = diags.error_count();
  const InstId inst = scope_->add_test_input(expr, diags);
  if (diags.error_count() > errors) return std::nullopt;
  TestReferences references;
  references.add(sources_, expr);
  std::optional<Value> secret;
  std::optional<Value> value = run_program(inst, references, secret, diags);
  if (secret) secret_values_.emplace(key, std::move(*secret));
  if (std::ranges::any_of(references.variables, [&](const auto& variable) { return is_ephemeral(variable.first); }))
    ephemeral_expressions_.insert(key);
  if (value) values_.emplace(key, *value);
  return value;
}

std::optional<Value> FileScope::evaluate_variable(const load::Attribute& variable, Diagnostics& diags) {
  std::optional<Value> value = evaluate(variable.value, diags);
  if (!value || value->is_wholly_known()) return value;
  diags.emit(variable.value.range(), diag::TestValueUnknown, fmt::format("`var.{}`", suite_.text(variable.name)));
  return std::nullopt;
}

std::optional<Value> FileScope::provider_config(const load::TestProvider& provider, const std::string& address) {
  const auto [known, fresh] = providers_.try_emplace(&provider);
  if (!fresh) return known->second;
  const SourceRange header = provider.config.header;
  const size_t errors = diags_.error_count();
  if (provider.config.for_each)
    diags_.emit(provider.config.for_each.range(), diag::InvalidTestReference, "for_each",
                "a `provider` block of a test file has one instance");
  const InstId inst = scope_->add_test_provider(provider.config, address, diags_);
  if (diags_.error_count() > errors) return std::nullopt;
  TestReferences references;
  references.add(sources_, provider);
  std::optional<Value> secret;
  const std::optional<Value> written = run_program(inst, references, secret, diags_);
  if (!written) return std::nullopt;
  if (!written->is_wholly_known()) {
    diags_.emit(header, diag::TestValueUnknown, "this provider configuration");
    return std::nullopt;
  }
  const ProviderSchema* schema = suite_.providers->schema(address);
  if (schema == nullptr) {
    diags_.emit(header, diag::ProviderMissing, address);
    return std::nullopt;
  }
  provider::Messages messages;
  Value config =
      runtime::coerce_config(schema->provider, schema->configurable ? *written : Value::empty_object(), messages);
  const runtime::SecretFilter filter(runtime::secret_texts({&*written, 1}));
  const runtime::Asked asked{scope_->program(), scope_->program().body(ModuleId(0)), inst, header, address};
  const auto hide = [&](std::string& text) { filter.hide(text); };
  if (runtime::report_messages(asked, messages, hide, false, diags_)) return std::nullopt;
  return known->second = std::move(config);
}

std::shared_ptr<runtime::IdleProviders> FileScope::idle_instances(const load::TestProvider& provider,
                                                                  const std::string& address) {
  // A log line that arrived after its walk would be redacted by the next one, which has other secrets.
  if (suite_.host.log != nullptr) return nullptr;
  std::shared_ptr<runtime::IdleProviders>& idle = idle_[{&provider, address}];
  if (idle == nullptr) idle = std::make_shared<runtime::IdleProviders>();
  return idle;
}

// False if it needs a run that did not finish.
bool FileScope::is_available(const TestReferences& references) {
  for (const auto& entry : references.runs) {
    const auto is_named = [&](const load::TestRun& run) { return suite_.text(run.name) == entry.first; };
    if (!outputs_.contains(entry.first) && std::ranges::any_of(file_.runs, is_named)) return false;
  }
  for (const auto& [name, range] : references.variables) {
    const auto found = variables_.find(name);
    if (found == variables_.end() || found->second.evaluated || found->second.assigned == nullptr) continue;
    TestReferences inner;
    inner.add(sources_, found->second.assigned->value);
    if (!is_available(inner)) return false;
    variable(name);
  }
  return true;
}

void FileScope::evaluate_unused() {
  for (const auto& [name, unused] : variables_) {
    TestReferences itself;
    itself.variables.try_emplace(name);
    if (is_available(itself)) variable(name);
  }
  const load::Module& root = suite_.compilation->terraform().root();
  for (const load::TestProvider& provider : file_.providers) {
    if (provider.mocked || providers_.contains(&provider)) continue;
    const std::string address =
        root.provider_address(suite_.text(provider.config.local_name), suite_.compilation->names);
    TestReferences references;
    references.add(sources_, provider);
    if (suite_.provider_addresses.contains(address) && is_available(references)) provider_config(provider, address);
  }
}

}  // namespace pravo::driver
