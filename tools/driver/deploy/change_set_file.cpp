#include "tools/driver/deploy/change_set_file.h"

#include <filesystem>
#include <fstream>

#include "runtime/plan/value_text.h"
#include "runtime/support/digest.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kChangeSetMagic = R"("pravo_change_set":)";
// With room for an editor's byte order mark and indentation, so that such a file is reported as edited.
constexpr size_t kChangeSetStart = 40;

// --- The format. Each function names the members of one JSON object, for both the writer and the reader.

void members_of(ReviewLine& one, auto member) {
  member("mark", one.mark);
  member("column", one.column);
  member("text", one.text);
}

void members_of(ReviewChange& one, auto member) {
  member("kind", one.kind);
  member("address", one.address);
  member("type", one.type);
  member("imported", one.imported);
  member("moved", one.moved);
  member("holds_data", one.holds_data);
  member("harmless", one.is_harmless);
  member("attributes", one.attributes);
  member("reasons", one.reasons);
  member("diff", one.diff);
}

void members_of(ReviewWarning& one, auto member) {
  member("sentence", one.sentence);
  member("detail", one.detail);
  member("help", one.help);
}

void members_of(ReviewStoredSecret& one, auto member) {
  member("address", one.address);
  member("reason", one.reason);
  member("new", one.is_new);
}

void members_of(runtime::PreflightResult& one, auto member) {
  member("address", one.address);
  member("rule", one.rule);
  member("status", one.status);
  member("message", one.message);
}

void members_of(Review& one, auto member) {
  member("summary", one.summary);
  member("workspace", one.workspace);
  member("created", one.created);
  member("unchanged", one.unchanged);
  member("withheld_secrets", one.withheld_secrets);
  member("withheld_old_values", one.withheld_old_values);
  member("guesses", one.guesses);
  member("errors", one.errors);
  member("warnings", one.warnings);
  member("changes", one.changes);
  member("preflight", one.preflight.checks);
  member("preflight_mode", one.preflight.mode);
  member("preflight_uncovered", one.preflight.uncovered);
  member("stored", one.stored);
}

void members_of(std::pair<Value, Value>& one, auto member) {
  member("before", one.first);
  member("after", one.second);
}

void members_of(ApprovedChange& one, auto member) {
  member("subject", one.subject);
  member("action", one.action);
  member("moved_from", one.moved_from);
  member("import_id", one.import_id);
  member("created", one.created);
  member("diff", one.diff);
}

void members_of(PlanBasis& one, auto member) {
  member("sources", one.sources);
  member("state", one.state);
  member("serial", one.serial);
  member("recovered", one.is_recovered);
  member("providers", one.providers);
  member("policies", one.policies);
  member("servers", one.servers);
  member("key_check", one.key_check);
  member("inputs", one.inputs);
  member("sealed_reads", one.reads.sealed);
  member("shown_reads", one.reads.shown);
  member("checksums", one.reads.checksums);
  member("timestamp", one.timestamp);
  member("strict", one.is_strict);
  member("allow_destroy", one.allowed_destroys);
}

void members_of(RootPreview& one, auto member) {
  member("directory", one.directory);
  member("environment", one.environment);
  member("status", one.status);
  member("reads", one.reads);
  member("earlier", one.earlier);
  member("lookups", one.lookups);
  member("unresolved", one.unresolved);
  member("errors", one.errors);
  member("add", one.counts.add);
  member("change", one.counts.change);
  member("destroy", one.counts.destroy);
  member("basis", one.basis);
  member("approved", one.approved);
  member("review", one.review);
}

void members_of(Preview& one, auto member) {
  member("id", one.id);
  member("destroy", one.destroy);
  member("refresh", one.refresh);
  member("minimal_refresh", one.minimal_refresh);
  member("preflight", one.preflight);
  member("deleted", one.listing.deleted);
  member("abandoned", one.listing.abandoned);
  member("roots", one.roots);
}

// The name of a value, and the last value of its enumeration.
auto spelling(runtime::RowKind kind) { return std::pair(row_kind_text(kind), runtime::RowKind::Drift); }
auto spelling(runtime::Action action) { return std::pair(action_text(action), runtime::Action::ForgetThenCreate); }
auto spelling(RootPreview::Status status) { return std::pair(status_text(status), RootPreview::Status::Failed); }
auto spelling(PreflightMode mode) {
  return std::pair(kPreflightModeNames[static_cast<size_t>(mode)],
                   static_cast<PreflightMode>(std::size(kPreflightModeNames) - 1));
}
auto spelling(runtime::PreflightStatus status) {
  return std::pair(preflight_status_text(status), runtime::PreflightStatus::NotChecked);
}

// --- Writing and reading

template <class T>
concept StoredMap = requires {
  typename T::mapped_type;
};

template <class T>
std::string stored_json(T& value) {
  using Plain = std::remove_const_t<T>;
  if constexpr (std::is_same_v<Plain, std::string> || std::is_same_v<Plain, char>) {
    return runtime::json_text(std::string{value});
  } else if constexpr (std::is_integral_v<T>) {
    return fmt::to_string(value);
  } else if constexpr (std::is_enum_v<T>) {
    return runtime::json_text(spelling(value).first);
  } else if constexpr (std::is_same_v<T, Value>) {
    std::string out;
    runtime::append_value(out, value);
    return out;
  } else if constexpr (StoredMap<T>) {
    runtime::JsonMembers out;
    for (auto& [key, element] : value) out.raw(key, stored_json(element));
    return out.object();
  } else if constexpr (std::ranges::range<T>) {
    return runtime::json_list(value, [](typename T::value_type element) { return stored_json(element); });
  } else {
    runtime::JsonMembers out;
    members_of(value, [&](std::string_view name, auto& member) { out.raw(name, stored_json(member)); });
    return out.object();
  }
}

template <class Enum>
void read_stored_name(JsonReader& reader, Enum& out) {
  const std::string name = runtime::read_text(reader);
  for (out = Enum(); spelling(out).first != name; out = static_cast<Enum>(static_cast<unsigned>(out) + 1))
    if (out == spelling(out).second) {
      reader.fail("unknown name");
      return;
    }
}

template <class T>
void read_stored(JsonReader& reader, T& out) {
  if constexpr (std::is_same_v<T, std::string>) {
    out = runtime::read_text(reader);
  } else if constexpr (std::is_same_v<T, char>) {
    out = runtime::read_text(reader)[0];
  } else if constexpr (std::is_same_v<T, bool>) {
    out = runtime::read_flag(reader);
  } else if constexpr (std::is_integral_v<T>) {
    out = static_cast<T>(runtime::read_count(reader));
  } else if constexpr (std::is_enum_v<T>) {
    read_stored_name(reader, out);
  } else if constexpr (std::is_same_v<T, Value>) {
    runtime::KnownShapes shapes;
    out = runtime::read_value(reader, shapes);
  } else if constexpr (StoredMap<T>) {
    runtime::read_members(reader, [&](std::string_view key) { read_stored(reader, out[std::string(key)]); });
  } else if constexpr (std::ranges::range<T>) {
    runtime::read_elements(reader, [&] {
      typename T::value_type element;
      read_stored(reader, element);
      out.insert(out.end(), std::move(element));
    });
  } else {
    runtime::read_members(reader, [&](std::string_view key) {
      bool is_read = false;
      members_of(out, [&](std::string_view name, auto& member) {
        if (is_read || name != key) return;
        is_read = true;
        read_stored(reader, member);
      });
      if (!is_read) reader.skip_value();
    });
  }
}

}  // namespace

bool looks_like_change_set(std::string_view text) {
  return text.substr(0, kChangeSetStart).find(kChangeSetMagic) != std::string_view::npos;
}

bool is_change_set_file(const std::string& path) {
  std::string start(kChangeSetStart, ' ');
  std::error_code ignored;
  return std::filesystem::is_regular_file(path, ignored) &&
         std::ifstream(path).read(start.data(), static_cast<std::streamsize>(start.size())) &&
         looks_like_change_set(start);
}

std::string format_change_set(Preview change_set) {
  const std::string contents = stored_json(change_set);
  return fmt::format(R"({{{}{},"sha256":"{}","contents":{}}})", kChangeSetMagic, kChangeSetVersion,
                     runtime::sha256_hex(contents), contents) +
         '\n';
}

std::expected<Preview, std::string> parse_change_set(std::string_view text) {
  uint64_t version = 0;
  std::string digest;
  std::string_view contents;
  JsonReader file(text);
  runtime::read_members(file, [&](std::string_view key) {
    if (key == "pravo_change_set")
      version = runtime::read_count(file);
    else if (key == "sha256")
      digest = runtime::read_text(file);
    else if (key == "contents")
      contents = runtime::read_raw(file, text);
    else
      file.skip_value();
  });
  if (version > kChangeSetVersion)
    return std::unexpected(fmt::format("has version {}, which needs a newer pravoc", version));
  constexpr std::unexpected kDamaged("is damaged or was edited; plan again");
  if (file.failed() || file.peek() != JsonReader::Token::End || version == 0 || runtime::sha256_hex(contents) != digest)
    return kDamaged;
  Preview out;
  out.file_version = version;
  JsonReader reader(contents);
  read_stored(reader, out);
  if (reader.failed() || out.id.empty()) return kDamaged;
  return out;
}

}  // namespace pravo::driver
