#include "runtime/provider/protocol/convert.h"

#include <fmt/format.h>

#include "ir/json_codec.h"
#include "ir/json_reader.h"
#include "runtime/provider/msgpack.h"

namespace pravo::provider {

Path read_path(const tfplugin6::AttributePath& path) {
  Path out;
  for (const auto& step : path.steps()) {
    switch (step.selector_case()) {
      case tfplugin6::AttributePath::Step::kAttributeName:
        out.push_back(PathStep::attribute(Str(step.attribute_name())));
        break;
      case tfplugin6::AttributePath::Step::kElementKeyString:
        out.push_back(PathStep::key(Str(step.element_key_string())));
        break;
      case tfplugin6::AttributePath::Step::kElementKeyInt:
        out.push_back(PathStep::at(static_cast<uint64_t>(step.element_key_int())));
        break;
      case tfplugin6::AttributePath::Step::SELECTOR_NOT_SET:
        return out;  // it leads no further
    }
  }
  return out;
}

void read_diagnostics(const DiagnosticList& diagnostics, Messages& out) {
  for (const tfplugin6::Diagnostic& diagnostic : diagnostics) {
    Message message;
    // What is no warning is taken seriously.
    message.severity = diagnostic.severity() == tfplugin6::Diagnostic::WARNING ? Severity::Warning : Severity::Error;
    message.summary = diagnostic.summary();
    message.detail = diagnostic.detail();
    message.attribute = read_path(diagnostic.attribute());
    out.push_back(std::move(message));
  }
}

std::optional<Deferred> read_deferred(bool has, const tfplugin6::Deferred& deferred) {
  if (!has) return std::nullopt;
  switch (deferred.reason()) {
    case tfplugin6::Deferred::RESOURCE_CONFIG_UNKNOWN:
      return Deferred{Deferred::Reason::ResourceConfigUnknown};
    case tfplugin6::Deferred::PROVIDER_CONFIG_UNKNOWN:
      return Deferred{Deferred::Reason::ProviderConfigUnknown};
    case tfplugin6::Deferred::ABSENT_PREREQ:
      return Deferred{Deferred::Reason::AbsentPrerequisite};
    default:
      return Deferred{Deferred::Reason::Unknown};
  }
}

void write_value(const Value& value, const Type& type, tfplugin6::DynamicValue* out) {
  out->set_msgpack(encode_msgpack(value, type));
}

Result<Value> read_value(const tfplugin6::DynamicValue& value, const Type& type) {
  if (!value.msgpack().empty()) return decode_msgpack(value.msgpack(), type);
  if (!value.json().empty()) return decode_typed_json(value.json(), type);
  return Value::null(type);
}

Message malformed_answer(std::string_view address, Method method) {
  Message out;
  out.summary = fmt::format("the provider `{}` gave an answer that is no message of its protocol when it was asked {}",
                            address, method_words(method));
  out.detail = "this is a fault of the provider";
  return out;
}

namespace {

// Copies a JSON value, with the attributes of objects that the type has.
class Copier {
 public:
  explicit Copier(std::string_view text) : text_(text), reader_(text) {}

  bool copy(const Type& type, unsigned depth) {
    JsonReader::Token token = reader_.peek();
    bool object =
        token == JsonReader::Token::Object && (type.kind() == TypeKind::Object || type.kind() == TypeKind::Map);
    bool array = token == JsonReader::Token::Array && (type.kind() == TypeKind::List || type.kind() == TypeKind::Set);
    if (depth == kMaxDepth || !(object || array)) {
      size_t begin = reader_.offset();
      if (!reader_.skip_value()) return false;
      out_.append(text_.substr(begin, reader_.offset() - begin));
      return true;
    }
    if (array) {
      out_ += '[';
      bool first = true;
      for (bool more = reader_.begin_array(); more; more = reader_.next_in_array()) {
        if (!std::exchange(first, false)) out_ += ',';
        if (!copy(type.element(), depth + 1)) return false;
      }
      out_ += ']';
      return !reader_.failed();
    }
    out_ += '{';
    bool first = true;
    JsonString name;
    for (bool more = reader_.begin_object(name); more; more = reader_.next_in_object(name)) {
      size_t at = type.kind() == TypeKind::Object ? type.find(name.view()) : 0;
      if (at == Type::npos) {
        if (!reader_.skip_value()) return false;
        continue;
      }
      if (!std::exchange(first, false)) out_ += ',';
      append_json_string(out_, name.view(), false);
      out_ += ':';
      if (!copy(type.kind() == TypeKind::Object ? type.elements()[at] : type.element(), depth + 1)) return false;
    }
    out_ += '}';
    return !reader_.failed();
  }

  std::string take() { return std::move(out_); }

 private:
  std::string_view text_;
  JsonReader reader_;
  std::string out_;
};

}  // namespace

std::string keep_known_attributes(std::string_view json, const Type& type) {
  Copier copier(json);
  // The provider says best what is wrong with a text that is no JSON.
  return copier.copy(type, 0) ? copier.take() : std::string(json);
}

}  // namespace pravo::provider
