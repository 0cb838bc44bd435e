#include "runtime/mocks/config_validator.h"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "runtime/provider/msgpack.h"
#include "runtime/provider/schema_store.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

constexpr size_t kRequestDigits = 32;
// A file that would have more answers keeps only those of the last invocation.
constexpr size_t kMaxStoredAnswers = 8192;

// The file is this value in msgpack: by request, the warnings, each with its summary, detail and path. A step of a path
// is its kind, its name and its index.
const Type& stored_step_type() {
  static const Type type = Type::tuple({Type::number(), Type::string(), Type::number()});
  return type;
}
const Type& stored_warning_type() {
  static const Type type = Type::tuple({Type::string(), Type::string(), Type::list(stored_step_type())});
  return type;
}
Type stored_answers_type() { return Type::map(Type::list(stored_warning_type())); }

Value stored_warning(const provider::Message& message) {
  std::vector<Value> steps;
  for (const PathStep& step : message.attribute)
    steps.push_back(Value::tuple({Value::number(static_cast<int64_t>(step.kind)), Value::string(step.name.view()),
                                  Value::number(static_cast<int64_t>(step.index))}));
  return Value::tuple({Value::string(message.summary), Value::string(message.detail),
                       Value::list(stored_step_type(), std::move(steps))});
}

provider::Message restored_warning(const Value& stored) {
  provider::Message message;
  message.severity = Severity::Warning;
  message.summary = stored.element(0).as_string();
  message.detail = stored.element(1).as_string();
  for (const Value& step : stored.element(2).elements()) {
    const int64_t kind = step.element(0).as_number().to_int64().value_or(0);
    const auto index = static_cast<uint64_t>(step.element(2).as_number().to_int64().value_or(0));
    const Str name = step.element(1).as_str();
    message.attribute.push_back(kind == static_cast<int64_t>(PathStep::Kind::Index) ? PathStep::at(index)
                                : kind == static_cast<int64_t>(PathStep::Kind::Key) ? PathStep::key(name)
                                                                                    : PathStep::attribute(name));
  }
  return message;
}

bool is_complete_value(const Value& value) {
  if (value.is_compound()) return std::ranges::all_of(value.elements(), is_complete_value);
  return value.is_scalar();
}

provider::Messages ask_to_validate(provider::Provider& provider, ResourceMode mode,
                                   const provider::ConfigRequest& request) {
  if (mode == ResourceMode::Managed) return provider.validate_resource(request);
  if (mode == ResourceMode::Data) return provider.validate_data(request);
  if (mode == ResourceMode::Ephemeral) return provider.validate_ephemeral(request);
  PRAVOC_CHECK(mode == ResourceMode::Action);
  return provider.validate_action(request);
}

}  // namespace

provider::Messages ProviderValidator::validate(ResourceMode mode, const provider::ConfigRequest& request, bool secret) {
  if (provider_->immediate() || (mode != ResourceMode::Managed && mode != ResourceMode::Data))
    return ask_to_validate(*provider_, mode, request);
  const ProviderSchema& schemas = provider_->schema();
  const Schema* schema = (mode == ResourceMode::Managed ? schemas.resources : schemas.data_sources).find(request.type);
  if (schema == nullptr) return ask_to_validate(*provider_, mode, request);
  Sha256 hash;
  hash.add(fmt::format("{} {} ", resource_mode_text(mode), request.type));
  hash.add(provider::encode_msgpack(request.config, schema->block.type));
  const std::string key = hash.finish_hex().substr(0, kRequestDigits);
  {
    const std::lock_guard lock(mutex_);
    if (!std::exchange(loaded_, true)) load();
    if (const auto found = answers_.find(key); found != answers_.end()) {
      found->second.used = true;
      return found->second.warnings;
    }
  }
  provider::Messages messages = ask_to_validate(*provider_, mode, request);
  // An error may be a crash or an interrupt, and say nothing about the configuration.
  if (provider::has_errors(messages)) return messages;
  const std::lock_guard lock(mutex_);
  answers_.try_emplace(key, Answer{messages, !secret, true});
  changed_ |= !secret;
  return messages;
}

void ProviderValidator::load() {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file_, ignored)) return;
  std::ostringstream bytes;
  bytes << std::ifstream(file_, std::ios::binary).rdbuf();
  const Result<Value> stored = provider::decode_msgpack(bytes.str(), stored_answers_type());
  if (!stored || !is_complete_value(*stored)) return;
  for (size_t i = 0; i < stored->length(); ++i) {
    Answer answer{{}, true, false};
    for (const Value& warning : stored->element(i).elements()) answer.warnings.push_back(restored_warning(warning));
    answers_.try_emplace(std::string(stored->key(i).view()), std::move(answer));
  }
}

void ProviderValidator::save() {
  const std::lock_guard lock(mutex_);
  if (!std::exchange(changed_, false) || file_.empty()) return;
  // Another invocation may have added its own meanwhile.
  load();
  std::vector<std::pair<Str, Value>> stored;
  for (const auto& [key, answer] : answers_) {
    if (!answer.storable || (!answer.used && answers_.size() > kMaxStoredAnswers)) continue;
    std::vector<Value> warnings;
    for (const provider::Message& message : answer.warnings) warnings.push_back(stored_warning(message));
    stored.emplace_back(Str(key), Value::list(stored_warning_type(), std::move(warnings)));
  }
  const std::filesystem::path directory = std::filesystem::path(file_).parent_path();
  std::error_code ignored;
  std::filesystem::create_directories(directory, ignored);
  if (::chmod(directory.c_str(), 0700) != 0) return;
  const Type type = stored_answers_type();
  provider::replace_file(file_, provider::encode_msgpack(Value::map(type.element(), std::move(stored)), type));
}

ConfigValidator::~ConfigValidator() {
  for (const auto& [address, validator] : validators_) validator->save();
}

ProviderValidator* ConfigValidator::find(const std::string& address) {
  const std::lock_guard lock(mutex_);
  if (const auto found = validators_.find(address); found != validators_.end()) return found->second.get();
  std::unique_ptr<provider::Provider> provider = providers_.create(address);
  if (provider == nullptr) return nullptr;
  // A provider under development has no checksums, and changes with every build.
  provider::Release release = providers_.release(address);
  std::string file;
  if (!cache_directory_.empty() && !release.checksums.empty()) {
    std::sort(release.checksums.begin(), release.checksums.end());
    const std::string identity = fmt::format("1 {} {} {}", address, release.version, fmt::join(release.checksums, " "));
    file = fmt::format("{}/validations/{}", cache_directory_, sha256_hex(identity));
  }
  return (validators_[address] = std::make_unique<ProviderValidator>(std::move(provider), std::move(file))).get();
}

bool holds_secrets(const Value& config) {
  if (!any(config.deep_marks()) || config.is_null()) return false;
  if (config.is_unknown()) {
    Refinements hints = config.refinements();
    hints.not_null = false;
    return !hints.empty();
  }
  return any(config.marks()) || std::ranges::any_of(config.elements(), holds_secrets);
}

}  // namespace pravo::runtime
