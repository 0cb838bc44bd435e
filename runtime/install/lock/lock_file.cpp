#include "runtime/install/lock/lock_file.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/install.h"
#include "runtime/install/lock/static_hcl.h"
#include "runtime/support/file_io.h"

namespace pravo::install {

namespace {

using Kind = StaticValue::Kind;

class LockReader {
 public:
  LockReader(Diagnostics& diags, LockFile& out) : diags_(diags), out_(out) {}

  void read(const StaticValue& root) {
    for (const StaticItem& item : root.items) {
      // Blocks for modules are announced for later versions of the format.
      if (item.name == "module") continue;
      if (item.name != "provider" || item.labels.size() != 1 || !item.value.is(Kind::Object))
        fail(item.name_range, fmt::format("`{}` is not a `provider` block with exactly one address", item.name));
      else
        read_provider(item);
    }
  }

 private:
  void fail(SourceRange range, std::string_view what) { diags_.emit(range, diag::InvalidLockFile, what); }

  void read_provider(const StaticItem& item) {
    const auto& [text, range] = item.labels[0];
    auto address = parse_provider_address(text);
    if (!address || address->is_builtin()) {
      fail(range, "expected the address of an installable provider, in the form `host/namespace/type`");
      return;
    }
    ProviderLock lock;
    for (const StaticItem& argument : item.value.items) read_argument(argument, lock);
    if (lock.version.segments.empty()) {
      if (!item.value.find("version")) fail(item.name_range, "`version` is missing");
      return;
    }
    if (!out_.providers.emplace(*address, std::move(lock)).second)
      fail(range, fmt::format("duplicate block for `{}`", address->short_text()));
  }

  void read_argument(const StaticItem& argument, ProviderLock& lock) {
    const StaticValue& value = argument.value;
    if (argument.name == "version" && value.is(Kind::String)) {
      auto version = parse_version(value.text);
      if (!version || version->to_string() != value.text)
        return fail(value.range, "a version must have the form `1.2.3`");
      lock.version = std::move(*version);
      lock.range = value.range;
    } else if (argument.name == "constraints" && value.is(Kind::String)) {
      auto constraints = parse_version_constraints(value.text);
      if (!constraints || constraints_text(*constraints) != value.text)
        return fail(value.range,
                    constraints ? fmt::format("the constraints must be written as `{}`", constraints_text(*constraints))
                                : "invalid version constraints");
      lock.constraints = value.text;
    } else if (argument.name == "hashes" && value.is(Kind::List)) {
      std::vector<std::string> hashes;
      for (const StaticValue& hash : value.elements) {
        if (!hash.is(Kind::String) || hash.text.find(':') == std::string::npos)
          return fail(hash.range, "a checksum must have the form `h1:...`");
        hashes.push_back(hash.text);
      }
      lock.add_hashes(hashes);
    } else {
      fail(argument.name_range,
           fmt::format("`{}` is not one of `version`, `constraints` and `hashes`, or has the wrong type",
                       argument.name));
    }
  }

  Diagnostics& diags_;
  LockFile& out_;
};

}  // namespace

void ProviderLock::add_hashes(const std::vector<std::string>& more) {
  hashes.insert(hashes.end(), more.begin(), more.end());
  std::sort(hashes.begin(), hashes.end());
  hashes.erase(std::unique(hashes.begin(), hashes.end()), hashes.end());
}

bool ProviderLock::operator==(const ProviderLock& other) const {
  return version.to_string() == other.version.to_string() && constraints == other.constraints && hashes == other.hashes;
}

std::string LockFile::text() const {
  std::string out = fmt::format(
      "# This file is maintained automatically by \"{} init\".\n"
      "# Manual edits may be lost in future updates.\n",
      writer == Dialect::OpenTofu ? "tofu" : "terraform");
  for (const auto& [address, lock] : providers) {
    out += fmt::format("\nprovider \"{}\" {{\n", address.to_string());
    if (lock.constraints.empty())
      out += fmt::format("  version = \"{}\"\n", lock.version.to_string());
    else
      out +=
          fmt::format("  version     = \"{}\"\n  constraints = \"{}\"\n", lock.version.to_string(), lock.constraints);
    if (!lock.hashes.empty()) {
      out += "  hashes = [\n";
      for (const std::string& hash : lock.hashes) out += fmt::format("    \"{}\",\n", hash);
      out += "  ]\n";
    }
    out += "}\n";
  }
  return out;
}

Dialect lock_file_writer(std::string_view text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  if (line.find("by \"tofu init\"") != std::string_view::npos) return Dialect::OpenTofu;
  return line.find("by \"terraform init\"") == std::string_view::npos ? Dialect::NotChosen : Dialect::Terraform;
}

LockFile parse_lock_file(const SourceManager& sources, FileId file, Diagnostics& diags) {
  LockFile lock;
  Diagnostics found;
  LockReader(found, lock).read(read_static_hcl(sources, file, found));
  for (Diagnostic d : found.all()) {
    // Two branches often choose differently, and leave marks of a conflict here.
    if (d.help.empty())
      d.help = "restore the file from version control, or delete it and run `pravoc init` to select all versions again";
    diags.add(std::move(d));
  }
  return lock;
}

LockFile read_lock_file(const std::string& directory, SourceManager& sources, Diagnostics& diags) {
  const std::string path =
      directory == "." ? std::string(kLockFileName) : fmt::format("{}/{}", directory, kLockFileName);
  auto text = runtime::read_file(path);
  if (!text && !text.error().is_missing()) diags.emit({}, diag::InvalidLockFile, text.error().what);
  if (!text) return {};
  return parse_lock_file(sources, sources.add(std::string(kLockFileName), std::move(*text)), diags);
}

}  // namespace pravo::install
