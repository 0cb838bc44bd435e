// Keys from a program that speaks version 1 of OpenTofu's protocol for external key providers.
#include <fmt/format.h>

#include "runtime/encryption/key_provider.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/process.h"

namespace pravo::encryption {

namespace {

// What OpenTofu sends when it wants only a new key, and stores if the program returns no metadata.
constexpr std::string_view kNoMetadata = R"({"external_data":null})";

bool is_provider_header(std::string_view line) {
  std::string magic;
  uint64_t version = 0;
  JsonReader reader(line);
  const bool read = runtime::read_members(reader, [&](std::string_view name) {
    if (name == "magic")
      magic = runtime::read_text(reader);
    else if (name == "version")
      version = runtime::read_count(reader);
    else
      reader.skip_value();
  });
  return read && magic == "OpenTofu-External-Key-Provider" && version == 1;
}

class External : public KeyProvider {
 public:
  External(Identity identity, std::vector<std::string> command, Environment environment)
      : KeyProvider(std::move(identity)), command_(std::move(command)), environment_(std::move(environment)) {}

 private:
  struct Answer {
    Str key;
    std::string metadata{kNoMetadata};
  };

  Result<Str> make_key(Metadata& metadata) override {
    PRAVO_TRY(answer, ask(kNoMetadata, "encryption_key"));
    metadata[entry_name()] = std::move(answer.metadata);
    return answer.key;
  }

  Result<Str> recover_key(std::string_view entry, const Metadata& /*metadata*/) override {
    if (JsonReader reader(entry); !runtime::read_members(reader, [&](std::string_view) { reader.skip_value(); }))
      return damaged_metadata();
    PRAVO_TRY(answer, ask(entry, "decryption_key"));
    return answer.key;
  }

  // Nothing that the program prints is quoted, since it may hold a key.
  Result<Answer> ask(std::string_view input, std::string_view wanted) const {
    install::ProcessOptions options;
    options.environment = environment_;
    options.input = input;
    install::ProcessResult result = install::run_process(command_, options);
    Result<Answer> answer = parse_answer(result.output, wanted);
    overwrite(result.output);
    overwrite(result.errors);
    if (!result.fault.empty()) return fault(result.fault);
    if (result.exit_code < 0) return fault("the program was killed");
    if (!result.ok()) return fault(fmt::format("the program exited with status {}", result.exit_code));
    return answer;
  }

  Result<Answer> parse_answer(std::string_view output, std::string_view wanted) const {
    const size_t line_end = output.find('\n');
    if (line_end == std::string_view::npos || !is_provider_header(output.substr(0, line_end)))
      return fault("the program did not print the header of version 1 of the protocol");
    const std::string_view json = output.substr(line_end + 1);
    Answer answer;
    JsonReader reader(json);
    auto read_key = [&](std::string_view name) {
      if (name != wanted) return static_cast<void>(reader.skip_value());
      std::string text = runtime::read_optional_text(reader);
      answer.key = key_from_base64(text);
      overwrite(text);
    };
    const bool read = runtime::read_members(reader, [&](std::string_view name) {
      if (name == "keys")
        runtime::read_members(reader, read_key);
      else if (name == "meta" && reader.peek() == JsonReader::Token::Object)
        answer.metadata = runtime::read_raw(reader, json);
      else
        reader.skip_value();
    });
    if (!read) return fault("the answer of the program is malformed");
    if (answer.key.empty()) return fault(fmt::format("the program returned no `{}` in base64", wanted));
    return answer;
  }

  const std::vector<std::string> command_;
  const Environment environment_;
};

}  // namespace

std::vector<remote::Setting> external_settings() { return {{"command", Type::list(Type::string())}}; }

MadeProvider make_external(KeyProvider::Identity identity, const remote::Settings& settings) {
  std::vector<std::string> command = settings.texts("command");
  if (command.empty() || command.front().empty() || command.size() != settings.get("command").length())
    return std::unexpected(invalid_setting("command", "must list a program and its arguments"));
  return {std::make_shared<External>(std::move(identity), std::move(command), settings.environment())};
}

}  // namespace pravo::encryption
