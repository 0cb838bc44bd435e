#include "runtime/exec/core/reporter.h"

#include <algorithm>
#include <utility>

#include <llvm/ADT/StringExtras.h>

#include "ir/base/secret_names.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/redact/public_words.h"
#include "runtime/state/object_id.h"

namespace pravo::runtime {

std::string_view mode_words(ResourceMode mode) {
  switch (mode) {
    case ResourceMode::Managed:
      return "resource";
    case ResourceMode::Data:
      return "data source";
    case ResourceMode::Ephemeral:
      return "ephemeral resource";
    case ResourceMode::Action:
      return "action";
    case ResourceMode::List:
      return "list resource";
  }
  PRAVOC_UNREACHABLE();
}

Reporter::Reporter(const RunContext& context, const StateEffects& prior, Diagnostics& diags)
    : context_(context), prior_(prior), diags_(diags) {
  for (const Value& secret : context.other_secrets) secrets_.add(secret);
  const ModuleBody& root = context.program.body(ModuleId(0));
  for (const VariableInfo& variable : root.variables) {
    const MarkSet marks = root.inst(variable.inst).marks;
    if (!any(marks)) continue;
    for (const RootVariable& given : context.variables)
      if (given.name == variable.name) secrets_.add(given.value.with_marks(marks));
  }
}

void Reporter::add_provider_secrets(const std::string& provider, const SchemaBlock& schema, const Value& config) {
  const Value marked = with_private_marks(schema, config);
  secrets_.add(marked);
  for (Str& secret : secret_texts({&marked, 1})) provider_secrets_.push_back(std::move(secret));
  add_readable_texts(marked, published_[provider]);
  add_readable_texts(marked, provider_texts_);
  std::vector<Str>& known = credentials_[provider];
  for (Str& secret : ephemeral_credentials(schema, config))
    if (std::ranges::find(known, secret) == known.end()) known.push_back(std::move(secret));
}

void Reporter::add_unmarked(const Value& marked) {
  secrets_.add(marked);
  for (const Str& text : secret_texts({&marked, 1})) unmarked_.add(Value::string(text));
}

bool Reporter::report(const provider::Messages& messages, const ModuleBody& body, InstId config, SourceRange fallback,
                      const std::string& address, std::span<const Value> secrets, bool as_warnings,
                      std::string_view what, llvm::function_ref<std::vector<DiagnosticNote>()> error_notes) {
  if (messages.empty()) return false;
  std::vector<Str> hidden = secret_texts(secrets);
  hidden.insert(hidden.end(), provider_secrets_.begin(), provider_secrets_.end());
  const SecretFilter filter(hidden);
  const Asked asked{context_.program,
                    body,
                    config,
                    fallback,
                    address,
                    what,
                    error_notes ? error_notes() : std::vector<DiagnosticNote>()};
  provider::Messages shown = messages;
  const bool has_marks = std::ranges::any_of(secrets, [](const Value& one) { return any(one.deep_marks()); });
  for (provider::Message& message : shown) {
    if (message.last_words) hide_all_secrets(message.detail);
    // A rounded copy of a secret number has most of its digits, and no filter finds it.
    if (has_marks && !message.detail_without_values.empty()) message.detail = message.detail_without_values;
  }
  const std::vector<Str> readable = readable_in_call(secrets.empty() ? Value() : secrets.front(), hidden);
  auto hide = [&](std::string& text) { filter.hide(text, SecretFilter::kShown, readable, &secrets_.coarse()); };
  return report_messages(asked, shown, hide, as_warnings, diags_);
}

EchoGuard Reporter::guard_for(const std::string& provider, const Value& config) {
  // Its only write-only argument is the input of `store`, which is there to be recorded.
  if (provider == kBuiltinProvider) return {};
  return {config, credentials_[provider], published_[provider]};
}

void Reporter::redact(std::string& text, const Value& secrets) {
  std::vector<Str> hidden = secret_texts({&secrets, 1});
  hidden.insert(hidden.end(), provider_secrets_.begin(), provider_secrets_.end());
  SecretFilter(hidden).hide(text, SecretFilter::kShown, readable_in_call(secrets, hidden), &secrets_.coarse());
}

std::vector<Str> Reporter::readable_in_call(const Value& config, std::span<const Str> hidden) const {
  std::vector<Str> texts = provider_texts_;
  add_readable_texts(config, texts);
  // Where the password equals the user name, a message may quote the text as either.
  std::erase_if(
      texts, [&](const Str& text) { return std::ranges::find(hidden, text) != hidden.end() || unmarked_.is_in(text); });
  return texts;
}

void Reporter::add_provisioner(const InstanceAddress& address, const Value& config) {
  std::vector<Str> texts;
  add_readable_texts(config, texts);
  std::erase_if(texts, [&](const Str& text) { return unmarked_.is_in(text); });
  llvm::SmallVector<llvm::StringRef> words;
  for (const Str& text : texts) llvm::SplitString(text.view(), words, " \t\r\n\"';");
  std::vector<Str>& readable = provisioner_texts_[address.to_string()] = texts;
  for (const llvm::StringRef word : words) readable.emplace_back(std::string_view(word));
}

void Reporter::redact_output(const InstanceAddress& address, std::string& line) {
  secrets_.coarse().hide(line, SecretFilter::kShown, provisioner_texts_[address.to_string()]);
}

void Reporter::hide_all_secrets(std::string& text) {
  if (!std::exchange(knows_state_secrets_, true)) {
    for (const Value& secret : prior_.secrets()) secrets_.add(secret);
    if (context_.likely_secrets)
      for (const Value& secret : context_.likely_secrets()) secrets_.add(secret);
    for (const char* entry : context_.environment.entries())
      if (const std::string_view name = variable_name(entry);
          name != "PWD" && name != "OLDPWD" && names_credential(name))
        secrets_.add(Value::string(context_.environment.get(name)).with_marks(MarkSet::Sensitive));
  }
  secrets_.hide_thoroughly(text);
}

void Reporter::flush_provider_logs() {
  if (context_.log != nullptr) context_.log->hand_on([this](std::string& line) { hide_all_secrets(line); });
}

std::string Reporter::recorded_id(const InstanceObject& object, const SchemaBlock& block) const {
  if (context_.observer == nullptr || !context_.observer->wants_recorded_ids()) return {};
  for (const SchemaAttribute& attribute : block.attributes)
    if (attribute.name == "id" && attribute.sensitive) return {};
  if (object.value) return any(object.value->marks()) ? std::string() : std::string(id_of(*object.value));
  return id_in_file(object);
}

void Reporter::started(const InstanceAddress& address, std::string_view deposed, Observer::Operation operation,
                       std::string_view id) const {
  if (unmarked_.is_in(id)) id = {};
  if (context_.observer != nullptr) context_.observer->started({address, deposed, operation, id, {}});
}

void Reporter::ended(const InstanceAddress& address, std::string_view deposed, Observer::Operation operation,
                     std::string_view id, std::chrono::steady_clock::time_point since, bool good) const {
  if (context_.observer == nullptr) return;
  // The id of a data source may be its URL, and a plan reads it before it traces its secrets.
  if (operation == Observer::Operation::Read && !id.empty() && !likely_ && context_.likely_secrets) {
    likely_.emplace(kRepeated);
    for (const Value& secret : context_.likely_secrets()) likely_->add(secret);
  }
  if (unmarked_.is_in(id) || (likely_ && likely_->is_in(id))) id = {};
  Observer::Event event{address, deposed, operation, id, std::chrono::steady_clock::now() - since};
  if (good)
    context_.observer->completed(event);
  else
    context_.observer->errored(event);
}

}  // namespace pravo::runtime
