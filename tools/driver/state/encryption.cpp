#include "tools/driver/state/encryption.h"

#include <algorithm>

#include "ir/diagnostics/encryption.h"
#include "runtime/encryption/aes_gcm.h"
#include "runtime/encryption/ciphers.h"
#include "runtime/redact/secret_filter.h"
#include "tools/driver/state/encryption_scope.h"

namespace pravo::driver {

namespace {

// Makes the methods and key providers that are used, each once. What it returns after an error is of no use.
class CipherBuilder {
 public:
  CipherBuilder(Compilation& compilation, load::EncryptionSources& sources, const load::EncryptionBlock& settings,
                Diagnostics& diags)
      : c_(compilation), settings_(settings), diags_(diags), scope_(compilation, sources, settings, diags) {}

  Encryption build() {
    Encryption out;
    const Methods state = methods_of(settings_.state);
    if (!state.empty()) out.state = encryption::make_cipher(state);
    Methods remote;
    for (const auto& [name, target] : settings_.remote_states)
      for (encryption::Method& method : methods_of(target))
        if (std::ranges::count(remote, method.address, &encryption::Method::address) == 0)
          remote.push_back(std::move(method));
    if (!remote.empty()) {
      remote.emplace_back();
      out.remote_states = encryption::make_reading_cipher(std::move(remote), "a data source only reads");
    }
    out.plan = plan_cipher(state);  // last, when it is known which variables hold secrets
    out.secrets = std::move(secrets_);
    out.has_plan_block = settings_.plan.has_value();
    out.enforces_plan = settings_.plan && settings_.plan->enforced;
    out.is_unused = !settings_.parts.empty() && !out.state && !out.plan && !out.remote_states;
    return out;
  }

 private:
  using Methods = std::vector<encryption::Method>;
  using Provider = std::shared_ptr<encryption::KeyProvider>;

  std::shared_ptr<const runtime::Cipher> plan_cipher(const Methods& of_state) {
    const auto encrypts = [](const Methods& methods) { return !methods.empty() && methods.front().keys != nullptr; };
    Methods methods = !settings_.plan && encrypts(of_state) ? of_state : methods_of(settings_.plan);
    if (!encrypts(methods) && encrypts(of_state) && !methods.empty())
      return encryption::make_reading_cipher(std::move(methods),
                                             "the plan would hold a copy of the encrypted state in plain text; remove "
                                             "the `plan` block, or give it a method with a key");
    if (scope_.stored_secrets().empty() || encrypts(methods))
      return methods.empty() ? nullptr : encryption::make_cipher(std::move(methods));
    if (methods.empty()) methods.emplace_back();
    return encryption::make_reading_cipher(
        std::move(methods), fmt::format("the plan would store variable `{}`, a secret of the encryption settings, in "
                                        "plain text; add a `plan` block to them, or declare the variable `ephemeral`",
                                        *scope_.stored_secrets().begin()));
  }

  Methods methods_of(const std::optional<load::EncryptionTarget>& target) {
    if (!target) return {};
    if (!target->method) {
      refuse(target->header, target->enforced ? "encryption is enforced, but neither this block nor TF_ENCRYPTION "
                                                "sets a `method`"
                                              : "neither this block nor TF_ENCRYPTION sets a `method`");
      return {};
    }
    std::vector<load::Expr> named{target->method};
    named.insert(named.end(), target->fallbacks.begin(), target->fallbacks.end());
    Methods out;
    for (const load::Expr expr : named) {
      const std::optional<std::string> address = address_of(expr, "method");
      if (!address) continue;
      if (target->enforced && settings_.parts.at(*address).type == "unencrypted")
        refuse(expr.range(), "an `unencrypted` method is not allowed where encryption is enforced");
      if (!methods_.contains(*address)) methods_.emplace(*address, make_method(*address));
      out.push_back(methods_.at(*address));
    }
    return out;
  }

  std::optional<std::string> address_of(load::Expr expr, std::string_view kind) {
    const std::optional<Value> value = scope_.evaluate(expr, false);
    if (!value) return std::nullopt;
    if (value->kind() == ValueKind::String && value->as_string().starts_with(kind))
      if (std::string address(value->as_string()); settings_.parts.contains(address)) return address;
    refuse(expr.range(), fmt::format("a reference of the form `{}.TYPE.NAME` to a declared block is required", kind));
    return std::nullopt;
  }

  encryption::Method make_method(const std::string& address) {
    const load::EncryptionPart& part = settings_.parts.at(address);
    encryption::Method method{address, nullptr, ""};
    if (part.type == "unencrypted") return method;
    if (const load::Expr keys = argument(part, "keys")) {
      method.keys = provider_of(keys);
      if (const size_t length = method.keys == nullptr ? 0 : method.keys->key_length();
          length != 0 && !encryption::is_aes_key_length(length))
        refuse(keys.range(), "`aes_gcm` needs a `key_length` of 16, 24 or 32");
    } else {
      refuse(part.header, fmt::format("`{}` needs `keys`", address));
    }
    if (const load::Expr aad = argument(part, "aad")) method.aad = bytes_of(aad);
    return method;
  }

  std::string bytes_of(load::Expr expr) {
    const std::optional<Value> given = scope_.evaluate(expr, false);
    if (!given || given->is_null()) return "";
    const Result<Value> list = convert(*given, Type::list(Type::number()));
    std::string bytes;
    for (size_t i = 0; list.ok() && i < list->length(); ++i) {
      const int64_t byte = list->element(i).is_null() ? -1 : list->element(i).as_number().to_int64().value_or(-1);
      if (byte >= 0 && byte <= UINT8_MAX) bytes += static_cast<char>(byte);
    }
    if (!list.ok() || bytes.size() != list->length())
      refuse(expr.range(), "`aad` must be a list of numbers from 0 to 255");
    return bytes;
  }

  Provider provider_of(load::Expr expr) {
    const std::optional<std::string> address = address_of(expr, "key_provider");
    if (!address) return nullptr;
    if (std::ranges::count(open_providers_, *address) > 0) {
      refuse(expr.range(), fmt::format("`{}` is chained to itself", *address));
      return nullptr;
    }
    if (!providers_.contains(*address)) {
      open_providers_.push_back(*address);
      providers_.emplace(*address, make_provider(*address));
      open_providers_.pop_back();
    }
    return providers_.at(*address);
  }

  Provider make_provider(const std::string& address) {
    const load::EncryptionPart& part = settings_.parts.at(address);
    const encryption::KeyProviderType& type = encryption::key_provider_type(part.type);
    std::vector<remote::Setting> known = type.settings();
    known.push_back({kAlias});
    load::Body body = part.body;
    Provider chain;
    if (const load::Expr chained = argument(part, "chain"); chained && part.type == "pbkdf2") {
      chain = provider_of(chained);
      if (chain == nullptr) return nullptr;
      std::erase_if(body.attributes, [&](const auto& other) { return c_.names.text(other.name.id) == "chain"; });
    }
    const std::optional<Value> given = value_of(body, known, false);
    if (!given) return nullptr;
    const std::expected<Value, remote::Failure> conformed = remote::conform_settings(known, *given);
    if (!conformed) return refuse(part, conformed.error());

    const remote::Settings settings(*conformed, c_.environment);
    encryption::KeyProvider::Identity identity{address, settings.text(kAlias)};
    if (identity.entry.empty()) identity.entry = address;
    if (const auto [first, added] = entries_.try_emplace(identity.entry, address); !added)
      return refuse(part, encryption::invalid_setting(kAlias, fmt::format("is already used by `{}`", first->second)));
    encryption::MadeProvider made = chain != nullptr
                                        ? encryption::make_pbkdf2(std::move(identity), settings, std::move(chain))
                                        : type.make(std::move(identity), settings);
    if (!made) return refuse(part, made.error());
    (*made)->redact(scope_.marked_texts());
    return std::move(*made);
  }

  // A nested block, such as `endpoints`, counts as an argument that is an object.
  std::optional<Value> value_of(const load::Body& body, std::span<const remote::Setting> known, bool secret) {
    std::vector<std::pair<Str, Value>> entries;
    auto add = [&](const load::Name& name, auto evaluate) {
      const std::string_view text = c_.names.text(name.id);
      const auto setting = std::ranges::find(known, text, &remote::Setting::name);
      const bool is_secret = secret || (setting != known.end() && setting->secret);
      std::optional<Value> value = evaluate(is_secret);
      if (value && is_secret) secrets_.push_back(value->with_marks(MarkSet::Sensitive));
      if (value) entries.emplace_back(Str(c_.names.text(name.id)), std::move(*value));
    };
    for (const load::Attribute& attribute : body.attributes)
      add(attribute.name, [&](bool is_secret) { return scope_.evaluate(attribute.value, is_secret); });
    for (const load::Block& block : body.blocks)
      add(block.type, [&](bool is_secret) { return value_of(block.body, {}, is_secret); });
    if (entries.size() != body.attributes.size() + body.blocks.size()) return std::nullopt;
    return Value::object(std::move(entries));
  }

  load::Expr argument(const load::EncryptionPart& part, std::string_view name) const {
    const load::Attribute* found = part.body.find(c_.names.intern(name));
    return found == nullptr ? load::Expr{} : found->value;
  }

  void refuse(SourceRange range, std::string_view what) { diags_.emit(range, diag::InvalidEncryption, what); }
  Provider refuse(const load::EncryptionPart& part, const remote::Failure& failure) {
    const load::Expr at_fault = argument(part, failure.argument);
    std::string shown = failure.what;
    runtime::SecretFilter(scope_.marked_texts()).hide(shown);
    refuse(at_fault ? at_fault.range() : part.header, shown);
    return nullptr;
  }

  static constexpr std::string_view kAlias = "encrypted_metadata_alias";

  Compilation& c_;
  const load::EncryptionBlock& settings_;
  Diagnostics& diags_;
  EncryptionScope scope_;
  std::map<std::string, encryption::Method> methods_;
  std::map<std::string, Provider> providers_;
  std::vector<std::string> open_providers_;
  std::vector<Value> secrets_;
  std::map<std::string, std::string> entries_;  // the key provider behind each name in the metadata
};

}  // namespace

std::optional<Encryption> load_encryption(Compilation& compilation, Diagnostics& diags) {
  Diagnostics faults;
  const bool has_root =
      compilation.configuration != nullptr && compilation.configuration->readable() && compilation.is_terraform();
  load::EncryptionSources sources(has_root ? &compilation.terraform().root() : nullptr, compilation.environment,
                                  compilation.sources, compilation.names, faults);
  const std::optional<load::EncryptionBlock> settings = sources.settings();
  if (settings && !faults.has_errors()) sources.check_references(*settings);
  Encryption out;
  if (settings && !faults.has_errors()) out = CipherBuilder(compilation, sources, *settings, faults).build();
  if (!faults.has_errors()) return out;
  faults.sort(compilation.sources);
  diags.append(std::move(faults));
  return std::nullopt;
}

}  // namespace pravo::driver
