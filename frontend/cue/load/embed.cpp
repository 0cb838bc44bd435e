#include "frontend/cue/load/embed.h"

#include <algorithm>

#include <llvm/ADT/STLExtras.h>

#include "frontend/cue/load/data_file.h"
#include "frontend/cue/syntax/children.h"
#include "frontend/cue/syntax/parse.h"
#include "frontend/files/file_system.h"
#include "ir/base/text_encoding.h"
#include "ir/base/trim.h"
#include "ir/base/unicode.h"
#include "ir/cue/library/decode_file.h"
#include "ir/cue/library/path_match.h"
#include "ir/cue/library/unquote.h"
#include "ir/diagnostics/cue_load.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace {

constexpr std::string_view kEmbedTypes[] = {"json", "yaml", "toml", "text", "binary"};

struct EmbedRequest {
  std::string file;
  std::string glob;
  std::string type;
  bool allow_empty = false;
  std::string fault;
};

// Takes the text up to the next comma outside quotes.
std::string_view take_argument(std::string_view& rest) {
  size_t end = 0;
  for (bool quoted = false; end < rest.size() && (quoted || rest[end] != ','); ++end) {
    if (rest[end] == '"') quoted = !quoted;
    if (quoted && rest[end] == '\\') ++end;
  }
  const std::string_view argument = rest.substr(0, end);
  rest.remove_prefix(std::min(end + 1, rest.size()));
  return trim(argument);
}

std::string embed_path_fault(const std::string& text) {
  if (text.starts_with('/')) return "the path must be relative";
  if (text.find('\0') != std::string::npos) return "the path has a null character";
  const std::string enclosed = fmt::format("/{}/", text);
  if (enclosed.find("/../") != std::string::npos) return "the path cannot refer to a parent directory";
  if (enclosed.find("//") != std::string::npos || enclosed.find("/./") != std::string::npos)
    return "an element of the path is empty or `.`";
  return {};
}

EmbedRequest parse_embed(const Attribute& attribute) {
  EmbedRequest request;
  for (std::string_view rest = attribute.body; !trim(rest).empty();) {
    const std::string_view argument = take_argument(rest);
    const size_t equals = argument.find('=');
    const std::string_view name = trim(argument.substr(0, equals));
    std::string* value = name == "file"   ? &request.file
                         : name == "glob" ? &request.glob
                         : name == "type" ? &request.type
                                          : nullptr;
    if (argument == "allowEmptyGlob") {
      request.allow_empty = true;
    } else if (value == nullptr || equals == std::string_view::npos || !value->empty()) {
      request.fault = fmt::format("`{}` is unknown, repeated or has no value", name);
    } else if (*value = trim(argument.substr(equals + 1)); value->starts_with('"')) {
      const std::optional<std::string> text = unquote_literal(*value);
      if (text) *value = *text;
      if (!text) request.fault = fmt::format("the value of `{}` is not a valid string", name);
    }
  }
  if (!request.fault.empty()) return request;
  if (request.file.empty() == request.glob.empty())
    request.fault = "it needs either `file` or `glob`";
  else if (request.allow_empty && request.glob.empty())
    request.fault = "`allowEmptyGlob` needs `glob`";
  else
    request.fault = embed_path_fault(request.file + request.glob);
  return request;
}

void for_each_embed(Node& node, llvm::function_ref<void(syntax::Field&, const Attribute&)> visit) {
  for_each_child(node, [&](Node& child) { for_each_embed(child, visit); });
  if (node.kind != NodeKind::Field) return;
  auto& field = static_cast<syntax::Field&>(node);
  for (const Attribute& attribute : field.attributes)
    if (attribute.name == "embed") visit(field, attribute);
}

bool enables_embedding(const Attribute& attribute) {
  return attribute.name == "extern" && trim(attribute.body, " \t\r\n\"") == "embed";
}

std::string type_of_name(const std::string& name) {
  const std::string extension = Module::Path(name).extension().string();
  if (extension == ".txt") return "text";
  if (extension == ".yml") return "yaml";
  return extension == ".json" || extension == ".yaml" || extension == ".toml" ? extension.substr(1) : std::string();
}

class Embedder {
 public:
  Embedder(Module& module, const SourceManager& sources, Diagnostics& diags, const Attribute& attribute)
      : module_(module),
        sources_(sources),
        diags_(diags),
        range_(attribute.range),
        directory_(module.path_of(range_.file).parent_path()),
        request_(parse_embed(attribute)) {}

  // Nothing after an error.
  std::optional<Data> value() {
    if (!request_.fault.empty()) return refuse(fmt::format("invalid `@embed`: {}", request_.fault));
    const std::string& path = request_.glob.empty() ? request_.file : request_.glob;
    if (request_.type.empty()) request_.type = type_of_name(path);
    if (request_.type.empty())
      return refuse(path, "its extension does not tell its type",
                    "add `type=text`, `binary`, `json`, `yaml` or `toml`");
    if (!llvm::is_contained(kEmbedTypes, request_.type)) {
      diags_.emit(range_, diag::CueFeature, fmt::format("`@embed` with `type={}`", request_.type));
      return std::nullopt;
    }
    return request_.glob.empty() ? read(path) : read_all();
  }

 private:
  using Path = Module::Path;

  std::nullopt_t refuse(const std::string& message, std::string help = {}) {
    diags_.emit(range_, diag::CueEmbed, message).help(std::move(help));
    return std::nullopt;
  }

  std::nullopt_t refuse(const std::string& path, std::string_view reason, std::string help) {
    return refuse(fmt::format("cannot embed `{}`: {}", path, reason), std::move(help));
  }

  // Why nothing at this existing path may be read; empty if it may.
  std::string_view outside_fault(const Path& path) const {
    const std::optional<std::string> root = load::real_path((module_.exists() ? module_.root() : directory_).string());
    const std::optional<std::string> real = load::real_path(path.string());
    if (!root || !real) return "its path cannot be resolved";
    const Path relative = Path(*real).lexically_relative(*root);
    if (*relative.begin() == "..") return "it is outside the module";
    for (Path above = relative.parent_path(); !above.empty(); above = above.parent_path())
      if (load::file_kind((*root / above / "cue.mod").string()) != load::FileKind::Missing)
        return "it is in another module";
    return {};
  }

  std::optional<Data> read(const std::string& name) {
    const Path path = directory_ / name;
    const load::FileKind kind = load::file_kind(path.string());
    if (kind == load::FileKind::Missing) return refuse(name, "there is no such file", {});
    if (const std::string_view fault = outside_fault(path); !fault.empty()) return refuse(name, fault, {});
    if (kind != load::FileKind::Regular) return refuse(name, "it is not a regular file", {});
    std::error_code error;  // the read reports it
    if (const uintmax_t size = std::filesystem::file_size(path, error); !error) {
      if (size > kMaxText) return refuse(name, fmt::format("it is larger than {} MiB", kMaxText >> 20), {});
      if (bytes_ += size; bytes_ > kMaxSize)
        return refuse(request_.glob, fmt::format("its files have more than {} MiB", kMaxSize >> 20), {});
    }
    const std::optional<FileId> id = module_.read(path);
    return id ? decode(name, sources_.text(*id)) : std::nullopt;
  }

  // No message quotes the file, which may hold secrets.
  std::optional<Data> decode(const std::string& name, std::string_view content) {
    if (request_.type == "binary") return Data::bytes(std::string(content));
    if (!is_valid_utf8(content)) return refuse(name, "it is not valid UTF-8", "`type=binary` gives its bytes");
    const std::string_view text = without_byte_order_mark(content);
    if (request_.type == "text") return Data::string(std::string(text));
    const DecodedFile decoded = request_.type == "json"   ? decode_json_file(text)
                                : request_.type == "yaml" ? decode_yaml_file(text)
                                                          : decode_toml_file(text);
    const auto* fault = std::get_if<DecodeFault>(&decoded);
    if (fault == nullptr) return std::get<Data>(decoded);
    if (fault->line == 0) return refuse(name, fault->cause, {});
    return refuse(name, fmt::format("line {} is not valid as `{}`: {}", fault->line, request_.type, fault->cause), {});
  }

  // Adds the entries of a directory that match one element of the glob. False after an error.
  bool add_matches(const Path& parent, const std::string& pattern, std::vector<Path>& matches) {
    const Path directory = directory_ / parent;
    if (load::file_kind(directory.string()) != load::FileKind::Directory) return true;
    std::error_code error;
    std::vector<std::string> names;
    for (load::DirectoryEntry& entry : load::directory_entries(directory.string(), error)) {
      const Result<bool> fits = match_path_pattern(pattern, entry.name, '/');
      if (fits && fits.value() && (entry.name[0] != '.' || pattern[0] == '.')) names.push_back(std::move(entry.name));
    }
    if (error) refuse(request_.glob, fmt::format("`{}`: {}", parent.string(), error.message()), {});
    std::ranges::sort(names);
    for (const std::string& name : names) matches.push_back(parent / name);
    return !error;
  }

  std::optional<Data> read_all() {
    std::vector<Path> matches{Path()};
    for (const Path& element : Path(request_.glob)) {
      if (!match_path_pattern(element.string(), "", '/')) return refuse(request_.glob, "the pattern is malformed", {});
      for (const Path& parent : std::exchange(matches, {}))
        if (!add_matches(parent, element.string(), matches)) return std::nullopt;
    }
    if (matches.empty() && !request_.allow_empty)
      return refuse(request_.glob, "no file matches", "add `allowEmptyGlob` to get an empty struct");
    Data::Fields files;
    for (const Path& match : matches) {
      if (load::file_kind((directory_ / match).string()) == load::FileKind::Directory) continue;
      if (!is_valid_utf8(match.native())) return refuse(request_.glob, "the name of a file is not valid UTF-8", {});
      std::optional<Data> content = read(match.string());
      if (!content) return std::nullopt;
      files.emplace_back(match.string(), std::move(*content));
    }
    return Data::structure(std::move(files));
  }

  Module& module_;
  const SourceManager& sources_;
  Diagnostics& diags_;
  SourceRange range_;
  Path directory_;
  EmbedRequest request_;
  uint64_t bytes_ = 0;
};

}  // namespace

void embed_files(File& file, Module& module, bool needs_module, SourceManager& sources, SyntaxArena& arena,
                 Diagnostics& diags) {
  for (const Attribute& attribute : file.attributes)
    if (attribute.name == "extern" && !enables_embedding(attribute))
      diags.emit(attribute.range, diag::CueFeature, "`@extern`");
  if (!file.has_field_attributes) return;
  for_each_embed(*file.body, [&](syntax::Field& field, const Attribute& attribute) {
    // `cue` would leave the field without its value.
    if (llvm::none_of(file.attributes, enables_embedding))
      diags.emit(attribute.range, diag::CueEmbed, "`@embed` needs `@extern(embed)` before the package clause");
    else if (needs_module && !module.exists())
      diags.emit(attribute.range, diag::CueEmbed,
                 "`@embed` needs a module, and there is no `cue.mod` in this directory or above it");
    else if (std::optional<Data> value = Embedder(module, sources, diags, attribute).value())
      unify_with_value(field, std::move(*value), attribute.range, arena);
  });
}

std::optional<EmbeddedPath> embedded_path(const Attribute& attribute) {
  const EmbedRequest request = parse_embed(attribute);
  if (attribute.name != "embed" || !request.fault.empty()) return std::nullopt;
  return EmbeddedPath{request.file + request.glob, !request.glob.empty()};
}

std::vector<EmbeddedPath> embedded_paths(const SourceManager& sources, const File& header) {
  if (llvm::none_of(header.attributes, enables_embedding)) return {};
  SyntaxArena arena;
  Diagnostics ignored;
  const std::optional<File> file = parse_file(sources, header.id, {}, arena, ignored);
  if (!file) return {};
  std::vector<EmbeddedPath> paths;
  for_each_embed(*file->body, [&](syntax::Field& /*field*/, const Attribute& attribute) {
    if (std::optional<EmbeddedPath> path = embedded_path(attribute)) paths.push_back(std::move(*path));
  });
  return paths;
}

}  // namespace pravo::cue
