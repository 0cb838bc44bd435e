#include "runtime/builtin/pravo/remote_outputs.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "ir/base/text_encoding.h"
#include "ir/program/cue_addresses.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/value/json_codec.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/file_io.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::builtin {

namespace {

// A wrapper at any depth withholds the whole output.
bool has_sensitive_wrapper(const Value& value) {
  if (!value.is_compound()) return false;
  if (value.kind() == ValueKind::Object && value.find(runtime::kSensitiveWrapper) != nullptr) return true;
  return std::ranges::any_of(value.elements(), has_sensitive_wrapper);
}

// The output at the path `"api-url"` is read as `outputs["api-url"]`, unless another output has that name.
std::string remote_output_name(std::string_view path, const Value& outputs) {
  std::string_view rest = path;
  std::optional<std::string> label = take_cue_string(rest);
  return label && rest.empty() && outputs.find(*label) == nullptr ? std::move(*label) : std::string(path);
}

// Fails, with a reason that quotes no value, if the text is not one JSON object.
std::expected<Value, std::string> parse_remote_outputs(std::string_view text) {
  JsonReader reader(text);
  runtime::read_members(reader, [&](std::string_view /*name*/) { reader.skip_value(); });
  if (reader.peek() != JsonReader::Token::End) reader.fail("unexpected text after the end of the document");
  if (const bool is_text = is_plain_utf8(text); !is_text || reader.failed()) {
    const auto line = std::ranges::count(text.substr(0, reader.offset()), '\n') + 1;
    return std::unexpected(is_text ? fmt::format("line {}: {}", line, reader.error()) : std::string(kNotPlainUtf8));
  }
  const Result<Value> all = decode_json(text);
  if (!all.ok()) return std::unexpected("it repeats a name, or has a value that is too large or too deep");
  std::vector<std::pair<Str, Value>> given;
  for (size_t i = 0; i < all->length(); ++i)
    if (!has_sensitive_wrapper(all->element(i)))
      given.emplace_back(Str(remote_output_name(all->key(i).view(), *all)), all->element(i));
  return Value::object(std::move(given));
}

// Of a Terraform state, in the form of outputs.json.
std::string public_outputs_json(const OtherState& state) {
  runtime::JsonMembers members;
  for (const auto& [name, output] : state.outputs)
    if (!output.sensitive) members.raw(name, encode_typed_json(output.value, output.value.type()));
  return members.object();
}

template <class Response>
Response pravo_provider_failure(std::string summary, std::string detail = {}) {
  Response response;
  response.messages.push_back({Severity::Error, std::move(summary), std::move(detail), {}});
  return response;
}

template <class Response>
Response only_remote_outputs() {
  return pravo_provider_failure<Response>("this provider has only the data source `remote_outputs`");
}

class PravoProvider final : public StateReadingProvider {
 public:
  using StateReadingProvider::StateReadingProvider;

  const ProviderSchema& schema() override { return *find_builtin_provider(kPravoProvider); }
  bool immediate() const override { return true; }
  bool has_objects() const override { return false; }
  provider::Messages validate_provider(const Value& /*config*/) override { return {}; }
  provider::Messages configure(const Value& /*config*/) override { return {}; }

  provider::Messages validate_data(const provider::ConfigRequest& request) override {
    if (request.config.find("backend")->is_null()) return {};
    return validate_state_location(request.config);
  }
  provider::StateResponse read_data(const provider::ConfigRequest& request) override {
    const Value& arguments = request.config;
    if (arguments.find("backend")->is_null()) return read_directory(arguments);
    return with_outputs_of(arguments, *states().read(arguments));
  }

  provider::Messages validate_resource(const provider::ConfigRequest& /*request*/) override { return unsupported(); }
  provider::StateResponse upgrade_resource_state(const provider::UpgradeRequest& /*request*/) override {
    return only_remote_outputs<provider::StateResponse>();
  }
  provider::StateResponse read_resource(const provider::ReadRequest& /*request*/) override {
    return only_remote_outputs<provider::StateResponse>();
  }
  provider::PlanResponse plan_resource_change(const provider::PlanRequest& /*request*/) override {
    return only_remote_outputs<provider::PlanResponse>();
  }
  provider::ApplyResponse apply_resource_change(const provider::ApplyRequest& /*request*/) override {
    return only_remote_outputs<provider::ApplyResponse>();
  }
  provider::ImportResponse import_resource_state(const provider::ImportRequest& /*request*/) override {
    return only_remote_outputs<provider::ImportResponse>();
  }
  provider::Messages validate_ephemeral(const provider::ConfigRequest& /*request*/) override { return unsupported(); }
  provider::OpenResponse open_ephemeral(const provider::ConfigRequest& /*request*/) override {
    return only_remote_outputs<provider::OpenResponse>();
  }
  provider::RenewResponse renew_ephemeral(std::string_view /*type*/, std::string_view /*private_data*/) override {
    return only_remote_outputs<provider::RenewResponse>();
  }
  provider::Messages close_ephemeral(std::string_view /*type*/, std::string_view /*private_data*/) override {
    return unsupported();
  }
  Result<Value> call_function(std::string_view name, std::span<const Value> /*arguments*/) override {
    return fail(EvalErrorKind::Call, fmt::format("this provider has no function `{}`", name));
  }

 private:
  static provider::Messages unsupported() { return only_remote_outputs<provider::StateResponse>().messages; }
  static provider::StateResponse unreadable(std::string_view why, std::string help = {}) {
    return pravo_provider_failure<provider::StateResponse>(fmt::format("cannot read the remote outputs: {}", why),
                                                           std::move(help));
  }

  provider::StateResponse read_directory(const Value& arguments) const {
    const Value& state_path = *arguments.find("path");
    if (state_path.is_null() || state_path.as_string().empty()) return unreadable("the path of the state is empty");
    const std::filesystem::path file = std::filesystem::path(state_path.as_string()) / runtime::kOutputsFile;
    auto text = runtime::read_file((states().directory() / file).string());
    if (!text && text.error().is_missing()) {
      const std::filesystem::path sealed = file.parent_path() / runtime::kEncryptedFile;
      auto document = runtime::read_file((states().directory() / sealed).string());
      if (!document)
        text = document;
      else if (const std::optional<OtherState> state = states().decode(sealed.string(), std::move(*document)))
        return with_outputs_of(arguments, *state);
    }
    if (!text && !text.error().is_missing()) return unreadable(text.error().what);
    if (!text)
      return unreadable(fmt::format("`{}` does not exist", file.string()),
                        "apply the other specification first, and set `state.path` to its `pravo.state` directory");
    return with_outputs(arguments, file.string(), *text);
  }

  static provider::StateResponse with_outputs_of(const Value& arguments, const OtherState& state) {
    if (state.error) return pravo_provider_failure<provider::StateResponse>(state.error->summary, state.error->detail);
    return with_outputs(arguments, state.name, state.outputs_file ? *state.outputs_file : public_outputs_json(state));
  }

  static provider::StateResponse with_outputs(const Value& arguments, std::string_view name, std::string_view json) {
    std::expected<Value, std::string> outputs = parse_remote_outputs(without_byte_order_mark(json));
    if (!outputs) return unreadable(fmt::format("`{}` is malformed: {}", name, outputs.error()));
    std::vector<Value> members(arguments.elements().begin(), arguments.elements().end());
    members[arguments.keys().find("outputs")] = std::move(*outputs);
    provider::StateResponse response;
    response.state = Value::object(arguments.keys(), std::move(members));
    return response;
  }
};

}  // namespace

std::unique_ptr<provider::Provider> make_pravo_provider(std::shared_ptr<OtherStates> states) {
  return std::make_unique<PravoProvider>(std::move(states));
}

}  // namespace pravo::builtin
