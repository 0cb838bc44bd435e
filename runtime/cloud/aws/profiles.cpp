#include "runtime/cloud/aws/profiles.h"

#include <cerrno>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/cloud/aws/replies.h"
#include "runtime/support/file_io.h"

namespace pravo::remote::aws {

namespace {

using llvm::StringRef;

// `KIND NAME`, from the text between the brackets.
std::string section_key(StringRef title, bool is_config) {
  if (!is_config || title == "default") return "profile " + title.str();
  const size_t blank = title.find_first_of(" \t");
  return fmt::format("{} {}", title.substr(0, blank).str(), title.substr(blank).trim().trim("\"'").str());
}

std::string plain_value(StringRef value) {
  for (const char* comment : {" #", " ;", "\t#", "\t;"}) value = value.substr(0, value.find(comment));
  value = value.trim();
  if (value.size() >= 2 && value.front() == '"' && value.find('"', 1) == value.size() - 1) value = value.trim('"');
  return value.str();
}

std::vector<std::string> shared_files(const Settings& settings, bool is_config) {
  std::vector<std::string> paths = settings.texts(is_config ? "shared_config_files" : "shared_credentials_files");
  if (!paths.empty()) return paths;
  std::string path = is_config ? settings.text("", {"AWS_CONFIG_FILE", "AWS_SHARED_CONFIG_FILE"})
                               : settings.text("shared_credentials_file", {"AWS_SHARED_CREDENTIALS_FILE"});
  if (path.empty()) path = is_config ? "~/.aws/config" : "~/.aws/credentials";
  return {path};
}

}  // namespace

std::string Section::get(const std::string& name) const {
  const auto found = values.find(name);
  return found == values.end() ? std::string() : found->second;
}

std::expected<Profiles, Failure> Profiles::load(const Settings& settings) {
  Profiles profiles;
  for (const bool is_config : {true, false})
    for (const std::string& path : shared_files(settings, is_config)) {
      const auto text = runtime::read_file_or_empty(expand_path(path, settings.environment()));
      const runtime::FileError error = text.error_or({});
      // A container often runs as a user who cannot enter its HOME.
      const bool is_closed_home = error.code == EACCES && path.starts_with("~/.aws/");
      if (error.code != 0 && error.code != ENOTDIR && !is_closed_home) return std::unexpected(permanent(error.what));
      profiles.add(text.value_or(""), is_config);
    }
  return profiles;
}

void Profiles::add(std::string_view text, bool is_config) {
  std::map<std::string, Section> added;
  Section* section = nullptr;
  std::string parent;  // the last name without a value, to which deeper lines belong
  size_t parent_indent = 0;
  StringRef rest(text);
  rest.consume_front("\xEF\xBB\xBF");
  for (const StringRef raw : llvm::split(rest, '\n')) {
    const StringRef line = raw.trim();
    if (line.empty() || line.front() == '#' || line.front() == ';') continue;
    if (line.front() == '[') {
      section = &added[section_key(line.slice(1, line.find(']')).trim(), is_config)];
      parent.clear();
      continue;
    }
    const size_t separator = line.find_first_of("=:");
    if (section == nullptr || separator == StringRef::npos) continue;
    const std::string name = line.substr(0, separator).trim().lower();
    const StringRef written = line.substr(separator + 1);
    // A command keeps its quotes for the shell.
    const std::string value = name == "credential_process" ? written.trim().str() : plain_value(written);
    const size_t indent = raw.size() - raw.ltrim().size();
    if (!parent.empty() && indent > parent_indent) {
      section->values[fmt::format("{}.{}", parent, name)] = value;
      continue;
    }
    parent = value.empty() ? name : "";
    parent_indent = indent;
    section->values[name] = value;
  }
  for (const auto& [key, more] : added) {
    Section& merged = sections_[key];
    // A token belongs to the keys beside it.
    if (more.values.contains("aws_access_key_id")) merged.values.erase("aws_session_token");
    for (const auto& [name, value] : more.values) merged.values[name] = value;
  }
}

const Section* Profiles::find(std::string_view kind, std::string_view name) const {
  const auto found = sections_.find(fmt::format("{} {}", kind, name));
  return found == sections_.end() ? nullptr : &found->second;
}

std::string selected_profile(const Settings& settings) {
  return settings.text("profile", {"AWS_PROFILE", "AWS_DEFAULT_PROFILE"});
}

std::string expand_path(std::string_view path, const Environment& environment) {
  std::string out;
  StringRef rest(path);
  if (path.starts_with("~/")) {
    out = environment.get("HOME");
    rest = rest.drop_front();
  }
  while (rest.contains('$')) {
    out += rest.split('$').first;
    rest = rest.split('$').second;
    const bool braced = rest.consume_front("{");
    const StringRef name = rest.take_while([](char c) { return llvm::isAlnum(c) || c == '_'; });
    out += name.empty() ? "$" : environment.get(name);
    rest = rest.drop_front(name.size());
    if (braced) rest.consume_front("}");
  }
  return environment.resolve(out + rest.str());
}

std::expected<std::string, Failure> read_named_file(std::string_view path, std::string_view what,
                                                    const Environment& environment) {
  auto text = runtime::read_file(expand_path(path, environment));
  if (text) return std::move(*text);
  // The path is not quoted: it may be the secret itself, in the wrong argument.
  return std::unexpected(permanent(fmt::format("cannot read {}: {}", what, runtime::error_text(text.error().code))));
}

}  // namespace pravo::remote::aws
