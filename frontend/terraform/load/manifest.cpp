#include "frontend/terraform/load/manifest.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "frontend/terraform/load/address.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "frontend/terraform/load/version.h"
#include "ir/base/bucket_address.h"
#include "ir/base/text_encoding.h"

namespace pravo::load {

Manifest::Manifest(const std::string& data_directory) : file_(data_directory + "/modules/modules.json") {
  if (file_kind(file_) == FileKind::Missing) return;
  FileText text = read_file(file_);
  if (!text.error.empty()) {
    error_ = text.error;
    return;
  }
  auto json = nlohmann::json::parse(text.text, nullptr, false);
  if (!json.is_object() || !json.contains("Modules") || !json["Modules"].is_array()) {
    const auto fault = json.is_discarded() ? find_text_fault(without_byte_order_mark(text.text)) : std::nullopt;
    error_ = fault ? text_fault_cause(*fault) : "it is not a valid module manifest";
    return;
  }
  for (const auto& entry : json["Modules"]) {
    if (!entry.is_object()) continue;
    auto text_of = [&](const char* name) {
      auto at = entry.find(name);
      return at != entry.end() && at->is_string() ? at->get<std::string>() : std::string();
    };
    std::string directory = text_of("Dir");
    if (!entry.contains("Key") || directory.empty()) continue;
    modules_[text_of("Key")] = {std::move(directory), text_of("Source"), text_of("Version")};
  }
}

const InstalledModule* Manifest::find(const std::string& path) const {
  auto at = modules_.find(path);
  return at == modules_.end() ? nullptr : &at->second;
}

namespace {

// The same for a source and for what `init` records of it. Empty for what can be written
// in more ways than are known here (archives).
std::string source_identity(std::string_view source) {
  if (std::string bucket = without_bucket_keys(spell_out_bucket_source(source)); !bucket.empty()) {
    // `init` drops the slashes at the end of a subdirectory.
    const size_t query = std::min(bucket.find('?'), bucket.size());
    const size_t end = bucket.find_last_not_of('/', query - 1) + 1;
    bucket.erase(end, query - end);
    return bucket;
  }
  const ModuleSource::Kind kind = parse_module_source(source, false).kind;
  if (kind == ModuleSource::Kind::Local) return std::string(source);
  if (kind == ModuleSource::Kind::Registry) return with_registry_host(source, Dialect::Terraform);
  std::string_view repository = source;
  const bool forced = repository.starts_with("git::");
  if (forced) repository.remove_prefix(5);
  for (std::string_view scheme : {"https://", "ssh://", "git@"})
    if (repository.starts_with(scheme)) repository.remove_prefix(scheme.size());
  if (!forced && !repository.starts_with("github.com") && !repository.starts_with("bitbucket.org")) return {};
  std::string identity(repository);
  for (std::string_view end : {".git//", ".git?"})
    if (size_t at = identity.find(end); at != std::string::npos) identity.erase(at, 4);
  if (identity.ends_with(".git")) identity.resize(identity.size() - 4);
  if (identity.starts_with("git@")) identity.erase(0, 4);
  // `host:path` of ssh is `host/path` elsewhere.
  if (size_t colon = identity.find(':'); colon != std::string::npos && colon < identity.find('/'))
    identity[colon] = '/';
  return identity;
}

}  // namespace

std::string why_outdated(const InstalledModule& installed, std::string_view source, std::string_view version) {
  const std::string was = source_identity(installed.source);
  const std::string is = source_identity(source);
  if (!was.empty() && !is.empty() && was != is)
    return fmt::format("was installed from `{}`", without_bucket_keys(installed.source));
  auto found = parse_version(installed.version);
  auto wanted = parse_version_constraints(version);
  if (!found || !wanted || version.empty() || !found->prerelease.empty()) return {};
  for (const VersionConstraint& constraint : *wanted)
    if (constraint.version.prerelease.empty() && !satisfies(*found, constraint))
      return fmt::format("was installed at version {}", installed.version);
  return {};
}

}  // namespace pravo::load
