#include "tools/driver/state/backend_record.h"

#include <filesystem>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <zlib.h>
#include <nlohmann/json.hpp>

#include "frontend/terraform/load/computed_backend.h"
#include "ir/base/text_encoding.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/convert.h"
#include "runtime/install/modules.h"
#include "runtime/state/state.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/migrate_states.h"
#include "tools/driver/state/record_directory.h"
#include "tools/driver/state/remote_backend.h"
#include "tools/driver/state/remote_record.h"

namespace pravo::driver {

namespace {

using Json = nlohmann::ordered_json;

// An argument of the block; null where it is absent.
Json argument(const Compilation& compilation, const load::Backend& backend, std::string_view name) {
  Diagnostics reported;  // by who reads the backend itself
  for (const load::Attribute& attribute : backend.config.attributes)
    if (compilation.names.text(attribute.name.id) == name)
      if (const std::optional<Value> value = load::backend_argument(backend, attribute, compilation.sources, reported))
        if (const Result<Value> text = convert(*value, Type::string()); text.ok() && text->is_scalar())
          return std::string(text->as_string());
  return nullptr;
}

// A value as Terraform's checksum has it: in quotes as Go writes them, or `~` for null.
std::string checksum_text(const Json& value) {
  if (!value.is_string()) return "~";
  std::string out = "\"";
  for (char c : value.get<std::string>()) {
    if (c == '"' || c == '\\') out += '\\';
    if (static_cast<unsigned char>(c) < 0x20)
      out += c == '\n' ? "\\n" : c == '\t' ? "\\t" : c == '\r' ? "\\r" : fmt::format("\\x{:02x}", c);
    else
      out += c;
  }
  return out + '"';
}

uLong local_checksum(const Json& path, const Json& workspace_directory) {
  const std::string text =
      fmt::format("<{};<{};{};>;>", checksum_text("local"), checksum_text(path), checksum_text(workspace_directory));
  return ::crc32(0, reinterpret_cast<const Bytef*>(text.data()), static_cast<uInt>(text.size()));
}

// The record as this configuration has it; null where it has no block for the local backend.
Json record_of(const Compilation& compilation) {
  const std::optional<load::Backend>& backend = compilation.terraform().root().backend;
  if (!backend || backend->type != "local") return nullptr;
  Json path = argument(compilation, *backend, "path");
  Json workspace_directory = argument(compilation, *backend, "workspace_dir");
  const uLong hash = local_checksum(path, workspace_directory);
  // The checksum is that of the block alone.
  const load::BackendArguments& given = compilation.backend_arguments;
  if (given.path) path = *given.path;
  if (given.workspace_dir) workspace_directory = *given.workspace_dir;
  return {{"type", "local"}, {"config", {{"path", path}, {"workspace_dir", workspace_directory}}}, {"hash", hash}};
}

// What is recorded; null: nothing is.
Json read_record(const Compilation& compilation) {
  Json file = Json::parse(runtime::read_file(backend_record_path(compilation)).value_or(""), nullptr, false);
  if (!file.is_object() || !file.contains("backend") || !file["backend"].is_object()) return nullptr;
  return file["backend"];
}

std::string text_of(const Json& object, const std::string& name) {
  if (!object.is_object() || !object.contains(name) || !object[name].is_string()) return {};
  return object[name].get<std::string>();
}

load::LocalBackend place_of(const Json& record) {
  load::LocalBackend out;
  const Json config = record.value("config", Json::object());
  if (std::string path = text_of(config, "path"); !path.empty()) out.path = std::move(path);
  if (std::string path = text_of(config, "workspace_dir"); !path.empty()) out.workspace_dir = std::move(path);
  return out;
}

bool was_initialized_with_arguments(const Compilation& compilation) {
  if (const std::optional<RemoteRecord> remote = read_remote_record(compilation))
    return has_settings_beyond_block(*remote);
  Json record = read_record(compilation);
  Json config = record["config"];
  return config.is_object() &&
         record["hash"] != local_checksum(config.value("path", Json()), config.value("workspace_dir", Json()));
}

}  // namespace

void advise_on_backend_change(const Compilation& compilation, Diagnostics::Builder report, bool may_lack_arguments,
                              InitAdvice advice) {
  advice.environment = environment_to_initialize(compilation.environment);
  if (may_lack_arguments && !selected_environment(compilation.environment) &&
      was_initialized_with_arguments(compilation))
    report.help(
        "the last `init` had `-backend-config`, which may select the state: pass those options to `init` again. Only "
        "if the block now has all settings, use `-migrate-state` to move the state, or `-reconfigure` to leave it");
  const std::string copy_or_leave =
      advice.help("run {} to copy the state, or {} to continue without it", "-migrate-state", "-reconfigure");
  // A first backend is no other environment, and a declared environment has its own record.
  if (read_record(compilation).is_null() || selected_environment(compilation.environment)) report.help(copy_or_leave);
  if (!compilation.is_terraform()) return;
  const load::Module& root = compilation.terraform().root();
  std::vector<std::string> first;
  if (!root.reads_tofu_files && !root.tofu_files.empty()) {
    report.note({}, fmt::format("the `.tofu` files, which may configure the backend, are ignored: {}",
                                printable(fmt::format("{}", fmt::join(root.tofu_files, ", ")))));
    first.emplace_back("choose the dialect with `-dialect`, PRAVO_DIALECT or `dialect` in `pravoc.hcl`");
  }
  if (root.backend && !root.backend->computed.empty())
    first.emplace_back("pass the backend's variables the same values as to `init`, with `-var` or `-var-file`");
  if (first.empty()) return;
  report.help(
      fmt::format("first {}; only if the backend is meant to change, {}", fmt::join(first, ", and "), copy_or_leave));
}

bool accepts_missing_state(const Compilation& compilation, const StatePlace& place, const std::string& workspace,
                           Diagnostics& diags) {
  StatePlace local = default_place(compilation);
  local.cipher = place.cipher;
  if (std::ranges::count(abandoned_workspaces(local, place), workspace) > 0)
    diags.emit({}, diag::StateLeftBehind, place_name(local, workspace), "the backend has no state");
  // A forgotten `-backend-config` may select the real state.
  if (!has_terraform_blocks(compilation) || place.remote || !compilation.terraform().root().backend ||
      !read_record(compilation).is_null() || compilation.backend_arguments.given)
    return true;
  Diagnostics uninitialized;
  uninitialized
      .emit(compilation.terraform().root().backend->header, diag::BackendNotInitialized, "local",
            "is not initialized and has no state, so a plan would create every object")
      .help("run `pravoc init`, with any `-backend-config` that selects the state");
  // A declaration says where the state of its environment is, and a new one such as `pr-7` has none.
  const bool is_declared = selected_environment(compilation.environment).has_value();
  if (is_declared) uninitialized.set_severity(Severity::Warning);
  diags.append(std::move(uninitialized));
  return is_declared;
}

load::LocalBackend configured_backend(const Compilation& compilation, Diagnostics& diags) {
  return load::read_backend(compilation.terraform(), compilation.sources, compilation.names, diags,
                            compilation.backend_arguments);
}

std::optional<load::LocalBackend> recorded_backend(const Compilation& compilation) {
  const Json record = read_record(compilation);
  return text_of(record, "type") == "local" ? std::optional(place_of(record)) : std::nullopt;
}

bool is_record_current(const Compilation& compilation) {
  const Json record = read_record(compilation);
  const Json own = record_of(compilation);
  return !compilation.backend_arguments.given && own.is_object() && record.is_object() &&
         own["hash"] == record.value("hash", Json());
}

bool check_record_readable(const Compilation& compilation, Diagnostics& diags, const InitAdvice& advice) {
  if (!check_record_access(compilation, diags)) return false;
  const std::string path = backend_record_path(compilation);
  if (std::error_code ignored; !std::filesystem::exists(path, ignored)) return true;
  const auto file = runtime::read_file_or_empty(path);
  const runtime::FileError error = file.error_or({});
  const std::string text = file.value_or("");
  if (error.code == 0 && (text.empty() || Json::accept(text))) return true;
  if (!is_plain_utf8(without_byte_order_mark(text)))
    diags.emit({}, diag::StateDamaged, path, kNotPlainUtf8);
  else
    diags.emit({}, diag::StateDamaged, path, error.code != 0 ? error.what : "it is not JSON")
        .help(advice.help("run {} to record the backend again, without migrating any state", "-reconfigure"));
  return false;
}

std::optional<load::LocalBackend> settled_backend(const Compilation& compilation, const load::LocalBackend& configured,
                                                  Diagnostics& diags) {
  const load::Module& root = compilation.terraform().root();
  const SourceRange range = root.backend ? root.backend->header : SourceRange();
  auto refuse = [&](std::string_view before, std::string_view now) {
    advise_on_backend_change(compilation, diags.emit(range, diag::BackendChanged, printable(before), printable(now)),
                             range.valid());
    return std::nullopt;
  };
  const Json record = read_record(compilation);
  if (record.is_null()) {
    if (!check_record_readable(compilation, diags)) return std::nullopt;
    // Nobody has recorded it yet, so the states are where they are without a block, if there are any.
    const load::LocalBackend usual;
    if (configured == usual) return configured;
    StatePlace place = default_place(compilation);
    place.local = configured;
    if (abandoned_workspaces(default_place(compilation), place).empty()) return configured;
    if (configured.path == usual.path) return refuse(usual.workspace_dir, configured.workspace_dir);
    return refuse(usual.path, configured.path);
  }
  if (text_of(record, "type") != "local") return refuse("an unknown backend", configured.path);
  load::LocalBackend settled = place_of(record);
  // Where the files are missing or cannot be read, the record is all there is.
  const bool is_computed = root.backend && !root.backend->computed.empty();
  if (root.files.empty() || (compilation.diags.has_errors() && !is_computed) || settled == configured) return settled;
  if (is_record_current(compilation)) return settled;
  if (settled.path != configured.path) return refuse(settled.path, configured.path);
  return refuse(settled.workspace_dir, configured.workspace_dir);
}

void record_backend(const Compilation& compilation, bool reconfigure, Diagnostics& diags) {
  if (compilation.terraform().root().files.empty()) return;
  const Json now = record_of(compilation);
  const Json before = read_record(compilation);
  const std::string path = backend_record_path(compilation);
  std::error_code failure;
  if (now.is_null()) {
    if (!before.is_null()) std::filesystem::remove(path, failure);
    if (failure) diags.emit({}, diag::BackendNotRecorded, failure.message());
    return;
  }
  if (!reconfigure && before.is_object() && before.value("hash", Json()) == now["hash"]) return;
  const Json record{{"version", 3}, {"terraform_version", runtime::kTerraformVersion}, {"backend", now}};
  make_record_directory(compilation.environment);
  runtime::WriteOptions options;
  options.new_mode = 0644;
  if (const auto written = runtime::write_file_atomic(path, install::go_json(record.dump(2)), options); !written)
    diags.emit(compilation.terraform().root().backend->header, diag::BackendNotRecorded, written.error().what);
}

}  // namespace pravo::driver
