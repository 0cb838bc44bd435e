#include "runtime/exec/plan/secrets/provider_results.h"

#include "ir/base/encoding.h"
#include "ir/value/with_elements.h"
#include "runtime/diff/diff.h"

namespace pravo::runtime {

namespace {

// The content of a file or a page, which this root may have written.
bool names_read_content(std::string_view attribute) {
  return attribute == "content" || attribute.ends_with("_base64") || attribute.ends_with("body") ||
         attribute == "data" || attribute == "result" || attribute.ends_with("value");
}

class ResultMarker {
 public:
  ResultMarker(SecretRecorder& recorder, const Program& program, const ResourceInfo& info, const Value& config)
      : recorder_(recorder),
        type_(program.text(info.type)),
        label_(program.text(info.name)),
        is_data_(info.mode == ResourceMode::Data),
        config_(config),
        secrets_(recorder.secrets_in(config)) {
    config.walk([&](std::span<const PathStep>, const Value& part) {
      if (!any(part.marks())) given_.insert(scalar_text(part));
      return !any(part.marks());
    });
  }

  // With `ignore_changes`, an object keeps an earlier secret.
  void add_kept_arguments(const Value& object) {
    for (size_t i = 0; config_.is_keyed() && i < config_.length(); ++i)
      if (const Value* kept = object.find(config_.key(i)); kept != nullptr && any(config_.element(i).deep_marks()))
        kept->walk([&](std::span<const PathStep>, const Value& part) {
          if (part.kind() == ValueKind::String) kept_.emplace(part.as_string());
          return true;
        });
  }

  Value attribute(const Value& object, size_t index) {
    const std::string_view name = object.key(index);
    const Value* argument = config_.is_keyed() ? config_.find(name) : &config_;
    const bool is_secret = is_guessed(object, name) || (argument != nullptr && any(argument->deep_marks()));
    const bool may_repeat = argument == nullptr && any(config_.deep_marks());
    const bool may_read_back = is_data_ && argument == nullptr && recorder_.has_declared();
    if (!is_secret && !may_repeat && !may_read_back) return object.element(index);
    return object.element(index).transform([&](std::span<const PathStep>, const Value& part) {
      const std::string text = scalar_text(part);
      if (!part.is_unknown() && (text.empty() || given_.contains(text))) return part;
      if (is_secret && argument != nullptr && !text.empty())
        recorder_.add_repetition(text, recorder_.secrets_in(*argument));
      const bool is_hidden = is_secret ||
                             (may_repeat && (part.is_unknown() ? may_come_to_repeat(name) : repeats(part, text))) ||
                             (may_read_back && (part.is_unknown() ? names_read_content(name) : reads_back(name, text)));
      return is_hidden ? part.with_marks(MarkSet::Sensitive) : part;
    });
  }

 private:
  bool is_guessed(const Value& object, std::string_view name) const {
    if (!recorder_.has_guesses()) return false;
    const Value* path = is_data_ ? object.find("filename") : nullptr;
    return (path != nullptr && passes::suspicion_of_path(scalar_text(*path)) > passes::Suspicion::None) ||
           passes::suspicion_of_attribute(type_, label_, name) > passes::suspicion_of(name);
  }

  // Of an attribute that only the apply computes. Its readers record it as hidden until the next apply can tell.
  bool may_come_to_repeat(std::string_view name) const {
    return is_data_ || passes::suspicion_of(name) != passes::Suspicion::Setting;
  }

  bool repeats(const Value& part, const std::string& text) {
    constexpr size_t kLongerThanDigest = 128;  // such base64 may be compressed
    if (any(part.deep_marks()) || (text.size() > kLongerThanDigest && decode_base64(text))) return true;
    if (!kept_.contains(text) && !copies_.is_in(text)) return false;
    recorder_.add_repetition(text, secrets_);
    return true;
  }

  // A region or a name may equal a part of a secret by chance, and so may an argument that a document repeats.
  bool reads_back(std::string_view name, const std::string& text) {
    const bool is_content = names_read_content(name) || text.find_first_of(" \n\"@=") != std::string::npos;
    const std::string* secret = is_content ? recorder_.declared_in(text) : nullptr;
    if (secret == nullptr) return false;
    std::string rest = text;
    for (const std::string& given : given_)
      if (recorder_.declared_in(given) != nullptr) rest = with_replaced(rest, given, " ");
    secret = recorder_.declared_in(rest);
    if (secret == nullptr) return false;
    if (const Str only(*secret); recorder_.declared_in(with_replaced(rest, only, " ")) == nullptr)
      recorder_.add_repetition(text, {&only, 1});
    return true;
  }

  SecretRecorder& recorder_;
  std::string_view type_;
  std::string_view label_;
  bool is_data_;
  const Value& config_;
  std::vector<Str> secrets_;
  SecretCopies copies_{kOwnObject, secrets_};
  TextSet kept_;
  TextSet given_;  // the unmarked texts of the configuration
};

}  // namespace

Value mark_provider_result(SecretRecorder& recorder, const Program& program, const ResourceInfo& info,
                           const Value& object, const Value& config) {
  if (!any(config.deep_marks()) && !program.text(info.type).starts_with("random_") && info.mode != ResourceMode::Data)
    return object;
  ResultMarker marker(recorder, program, info, config);
  marker.add_kept_arguments(object);
  std::vector<Value> attributes(object.length());
  for (size_t i = 0; i < object.length(); ++i) attributes[i] = marker.attribute(object, i);
  return with_elements(object, std::move(attributes));
}

}  // namespace pravo::runtime
