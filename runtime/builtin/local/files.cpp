// local_file and local_sensitive_file. The two differ in what is shown, and in whom they let read the file.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <filesystem>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/unicode.h"
#include "runtime/builtin/common/bytes.h"
#include "runtime/builtin/local/local.h"
#include "runtime/support/file_io.h"

namespace pravo::builtin {

namespace {

using namespace sdk;
namespace fs = std::filesystem;

struct Checksum {
  const char* attribute;
  const char* algorithm;
  bool base64;
  const char* description;
};
constexpr Checksum kChecksums[] = {
    {"content_md5", "MD5", false, "MD5 of the content, in hexadecimal"},
    {"content_sha1", "SHA1", false, "SHA-1 of the content, in hexadecimal"},
    {"content_sha256", "SHA256", false, "SHA-256 of the content, in hexadecimal"},
    {"content_base64sha256", "SHA256", true, "SHA-256 of the content, in base64"},
    {"content_sha512", "SHA512", false, "SHA-512 of the content, in hexadecimal"},
    {"content_base64sha512", "SHA512", true, "SHA-512 of the content, in base64"},
    {"id", "SHA1", false, "The same as `content_sha1`"},
};

void set_checksums(Object& object, std::string_view content) {
  for (const Checksum& sum : kChecksums) {
    const std::string bytes = digest(sum.algorithm, content);
    object.set(sum.attribute, Value::string(sum.base64 ? to_base64(bytes) : to_hex(bytes)));
  }
}

std::optional<std::string> read_content(Call& call, const char* attribute, const std::string& path) {
  auto content = runtime::read_file(call.environment().resolve(path));
  if (content) return std::move(*content);
  call.error(at(attribute), content.error().is_missing()
                                ? fmt::format("file `{}` does not exist", path)
                                : fmt::format("cannot read `{}`: {}", path, runtime::error_text(content.error().code)));
  return std::nullopt;
}

// What the file is to hold. Nothing after an error.
std::optional<std::string> wanted_content(Call& call, const Object& wish, bool secret) {
  if (wish.has("content_base64")) {
    std::optional<Str> bytes = decode_base64(wish.text("content_base64"));
    if (!bytes) {
      call.error(at("content_base64"), "`content_base64` is not valid base64");
      return std::nullopt;
    }
    return std::string(bytes->view());
  }
  if (wish.has("source")) return read_content(call, "source", wish.text("source"));
  if (!secret && wish.has("sensitive_content")) return wish.text("sensitive_content");
  return wish.text("content");
}

bool is_permission(std::string_view text) {
  return (text.size() == 3 || (text.size() == 4 && text[0] == '0')) &&
         text.find_first_not_of("01234567") == std::string_view::npos;
}

mode_t permission(const Object& object, const char* attribute) {
  const std::string text = object.text(attribute);
  unsigned mode = 0;
  std::from_chars(text.data(), text.data() + text.size(), mode, 8);
  return static_cast<mode_t>(mode);
}

// 0, or an errno. The process's umask applies.
int make_directories(const fs::path& directory, mode_t mode) {
  std::error_code ignored;
  if (directory.empty() || fs::exists(directory, ignored)) return 0;
  if (int code = make_directories(directory.parent_path(), mode); code != 0) return code;
  return ::mkdir(directory.c_str(), mode) == 0 || errno == EEXIST ? 0 : errno;
}

int write_content(const std::string& path, std::string_view content, mode_t mode) {
  runtime::FileHandle file(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode));
  return file.valid() && runtime::write_all(file.get(), content) ? 0 : errno;
}

void create_file(Change& change, bool secret) {
  const std::string path = change.state.text("filename");
  std::optional<std::string> content = wanted_content(change, change.state, secret);
  if (!content) return;
  const fs::path directory = fs::path(path).parent_path();
  if (int code = make_directories(change.environment().resolve(directory.string()),
                                  permission(change.state, "directory_permission"));
      code != 0)
    return change.error(at("filename"), fmt::format("cannot create the directory `{}`: {}", directory.string(),
                                                    runtime::error_text(code)));
  if (int code =
          write_content(change.environment().resolve(path), *content, permission(change.state, "file_permission"));
      code != 0)
    return change.error(at("filename"), fmt::format("cannot write `{}`: {}", path, runtime::error_text(code)));
  set_checksums(change.state, *content);
}

// Whether an error says that there is no such file (any more).
bool is_missing(int code) { return code == ENOENT || code == ENOTDIR || code == EISDIR; }

void remove_file(Change& change) {
  const std::string path = change.prior.text("filename");
  if (::unlink(change.environment().resolve(path).c_str()) != 0 && !is_missing(errno))
    change.error(fmt::format("cannot delete `{}`: {}", path, runtime::error_text(errno)));
}

// A file with another content is not the one that was made: the next apply writes it anew.
void read_file_again(Reading& reading) {
  const std::string path = reading.state.text("filename");
  const auto content = runtime::read_file(reading.environment().resolve(path));
  if (!content && !is_missing(content.error().code))
    return reading.error(at("filename"),
                         fmt::format("cannot read `{}`: {}", path, runtime::error_text(content.error().code)));
  reading.gone = !content || to_hex(digest("SHA1", *content)) != reading.state.text("id");
}

// An apply writes over what is there, as documented; a plan says so.
void warn_of_other_file(CreateCheck& check, bool secret) {
  if (!check.planned.has("filename")) return;
  const std::string path = check.planned.text("filename");
  std::error_code error;
  const std::string resolved = check.environment().resolve(path);
  if (fs::is_directory(resolved, error)) return check.error(at("filename"), fmt::format("`{}` is a directory", path));
  if (!fs::is_regular_file(resolved, error)) return;
  const auto there = runtime::read_file(resolved);
  const std::vector<Object> ours = check.recorded.find("filename", check.planned["filename"]);
  for (const Object& object : ours)
    if (there && to_hex(digest("SHA1", *there)) == object.text("id")) return;
  Call quiet(*check.stop());
  const bool known = check.planned["content"].is_known() && check.planned["content_base64"].is_known() &&
                     check.planned["source"].is_known() && (secret || check.planned["sensitive_content"].is_known());
  if (known && there && *there == wanted_content(quiet, check.planned, secret)) return;
  if (!ours.empty())
    check.warning(at("filename"), fmt::format("`{}` was modified after it was created, and will be overwritten", path),
                  "to keep the changes, copy them into the configuration");
  else
    check.warning(at("filename"), fmt::format("`{}` exists, and will be overwritten", path),
                  "this configuration did not create the file; to keep it, choose a different name");
}

Resource file_resource(std::string type, bool secret) {
  Resource r;
  r.type = std::move(type);
  const Type text = Type::string();
  const Value mode = Value::string(secret ? "0700" : "0777");
  std::vector<std::string> contents = {"content", "content_base64", "source"};
  r.body.attributes = {
      required("filename", text, "The file's path. Missing parent directories are created").replaces(),
      optional("content", text, "The content as a string").replaces(),
      optional("content_base64", text, "The content in base64, for binary data").replaces(),
      optional("source", text, "The path of a file to copy. It is read when the resource is created").replaces(),
      optional("file_permission", text, "The file's mode in octal, before the umask is applied")
          .defaults_to(mode)
          .replaces(),
      optional("directory_permission", text, "The mode of any parent directories that are created")
          .defaults_to(mode)
          .replaces(),
  };
  if (secret) {
    for (size_t i : {1, 2}) r.body.attributes[i].sensitive();
  } else {
    contents.emplace_back("sensitive_content");
    r.body.attributes.push_back(optional("sensitive_content", text, "The content as a sensitive string")
                                    .sensitive()
                                    .deprecated("use the resource `local_sensitive_file`")
                                    .replaces());
  }
  for (const Checksum& sum : kChecksums)
    r.body.attributes.push_back(computed(sum.attribute, text, sum.description).constant());
  r.validate = [contents](Call& call, const Object& config) {
    require_one_of(call, config, contents);
    for (const char* name : {"file_permission", "directory_permission"})
      if (config.has(name) && !is_permission(config.text(name)))
        call.error(at(name), fmt::format("`{}` must be three or four octal digits, such as 0644", name));
  };
  r.create = [secret](Change& change) { create_file(change, secret); };
  r.remove = remove_file;
  r.read = read_file_again;
  r.check_create = [secret](CreateCheck& check) { warn_of_other_file(check, secret); };
  return r;
}

// As text, where what is no UTF-8 becomes U+FFFD.
Value as_text(std::string_view bytes) {
  if (is_valid_utf8(bytes)) return Value::string(bytes);
  StrBuilder out;
  for (size_t i = 0; i < bytes.size();) {
    CodePoint point = decode_utf8(bytes, i);
    append_utf8(out, static_cast<uint32_t>(point.value));
    i += point.length;
  }
  return Value::string(out.view());
}

DataSource file_data_source(std::string type, bool secret) {
  DataSource source;
  source.type = std::move(type);
  const Type text = Type::string();
  source.body.attributes = {
      required("filename", text, "The file's path"),
      computed("content", text, "The content as a string; invalid UTF-8 is replaced with U+FFFD"),
      computed("content_base64", text, "The content in base64"),
  };
  if (secret)
    for (size_t i : {1, 2}) source.body.attributes[i].sensitive();
  for (const Checksum& sum : kChecksums)
    source.body.attributes.push_back(computed(sum.attribute, text, sum.description));
  source.read = [](Call& call, const Object& config, Object& state) {
    std::optional<std::string> content = read_content(call, "filename", config.text("filename"));
    if (!content) return;
    state.set("content", as_text(*content));
    state.set("content_base64", Value::string(to_base64(*content)));
    set_checksums(state, *content);
  };
  return source;
}

}  // namespace

std::vector<Resource> local_file_resources() {
  Resource file = file_resource("local_file", false);
  file.body.description =
      "A file with the given content. An existing file is overwritten, and the plan warns about this. If the file is "
      "modified or deleted externally, the next apply recreates it.";
  file.example =
      "resource \"local_file\" \"hosts\" {\n  filename        = \"${path.module}/hosts\"\n"
      "  content         = join(\"\\n\", var.hosts)\n  file_permission = \"0644\"\n}";
  Resource secret = file_resource("local_sensitive_file", true);
  secret.body.description = "Like `local_file`, but the content is sensitive. It is still stored in the state.";
  secret.example =
      "resource \"local_sensitive_file\" \"key\" {\n  filename        = \"${path.module}/key.pem\"\n"
      "  content         = tls_private_key.main.private_key_pem\n  file_permission = \"0600\"\n}";
  return {std::move(file), std::move(secret)};
}

std::vector<DataSource> local_file_data_sources() {
  DataSource file = file_data_source("local_file", false);
  file.body.description = "Reads a file.";
  file.example = "data \"local_file\" \"version\" {\n  filename = \"${path.module}/VERSION\"\n}";
  DataSource secret = file_data_source("local_sensitive_file", true);
  secret.body.description = "Reads a file and marks its content as sensitive. The content is stored in the state.";
  secret.example = "data \"local_sensitive_file\" \"token\" {\n  filename = pathexpand(\"~/.token\")\n}";
  return {std::move(file), std::move(secret)};
}

Function direxists_function() {
  Function f;
  f.name = "direxists";
  f.description =
      "Returns whether a directory exists at the given path. It is an error if the path exists but is not a directory.";
  f.signature = {{{"path", Type::string(), false}}, std::nullopt, Type::boolean()};
  f.run_in = [](const Environment& environment, std::span<const Value> arguments) -> Result<Value> {
    const fs::path path(environment.resolve(arguments[0].as_string()));
    std::error_code error;
    const fs::file_status status = fs::status(path, error);
    if (fs::is_directory(status)) return Value::boolean(true);
    if (status.type() == fs::file_type::not_found) return Value::boolean(false);
    if (error)
      return fail(EvalErrorKind::Host, fmt::format("cannot access the path: {}", runtime::error_text(error.value())),
                  0);
    return fail(EvalErrorKind::Value, "the path exists but is not a directory", 0);
  };
  return f;
}

}  // namespace pravo::builtin
