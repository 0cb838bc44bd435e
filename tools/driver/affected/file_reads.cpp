#include "tools/driver/affected/file_reads.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "passes/analysis/config_walk.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/shape_functions.h"
#include "tools/driver/repository/syntax_shapes.h"

namespace pravo::affected {

using repository::kAnyText;
using repository::Shape;

namespace {

// Arguments that always name a local file or directory, so that an unknown value may be any. An empty owner is any.
constexpr std::pair<std::string_view, std::string_view> kLocalPaths[] = {
    {"", "source_dir"},
    {"", "source_file"},
    {"aws_lambda_function", "filename"},
    {"aws_lambda_layer_version", "filename"},
    {"aws_s3_bucket_object", "source"},
    {"aws_s3_object", "source"},
    {"azurerm_storage_blob", "source"},
    {"data.local_file", "filename"},
    {"data.local_sensitive_file", "filename"},
    {"docker_image", "context"},
    {"file", "source"},
    {"google_storage_bucket_object", "source"},
    {"local_file", "source"},
    {"local_sensitive_file", "source"},
    {"module", "source_path"},
    {"remote-exec", "script"},
    {"remote-exec", "scripts"},
};

bool is_local_path(const Argument& argument) {
  return std::ranges::any_of(kLocalPaths, [&](const auto& row) {
    return row.second == argument.name && (row.first.empty() || row.first == argument.owner);
  });
}

bool is_command(std::string_view name) {
  return name == "command" || name == "program" || name == "execute" || name == "arguments" || name == "interpreter";
}

bool sounds_like_path(std::string_view name) {
  constexpr std::string_view kEnds[] = {"chart",    "context", "dir",   "directory", "file",    "files",
                                        "filename", "path",    "paths", "script",    "scripts", "source"};
  return std::ranges::any_of(kEnds, [&](std::string_view end) { return name.ends_with(end); });
}

std::vector<std::string_view> words_of(std::string_view text) {
  constexpr std::string_view kSeparators = " \t\r\n\"'`=;,:|&<>()@";
  std::vector<std::string_view> out;
  for (size_t begin = text.find_first_not_of(kSeparators); begin != std::string_view::npos;) {
    const size_t end = std::min(text.find_first_of(kSeparators, begin), text.size());
    out.push_back(text.substr(begin, end - begin));
    begin = text.find_first_not_of(kSeparators, end);
  }
  return out;
}

// Whether the text may name a file, for an argument that need not.
bool may_be_path(std::string_view text, bool expected, const Repository& repository) {
  if (text.starts_with("./") || text.starts_with("../") || text == ".." || text.starts_with(repository.top + "/"))
    return true;
  if (!expected || text.empty() || text.starts_with('/') || text.find('\n') != std::string_view::npos) return false;
  // "${var.scripts}/build.sh", but not every unknown value.
  return !repository::is_hole(text.front()) ||
         (!repository::is_hole(text.back()) && text.back() != '/' && text.find('/') != std::string_view::npos);
}

void add_file_or_tree(std::string_view path, const Argument& argument, std::set<Input>& out) {
  for (const std::string& start : argument.starts) {
    for (const std::string& glob : repository::glob_patterns(path)) {
      for (const std::string& pattern : repository::places_of(start, glob)) {
        out.insert({Input::Kind::Read, pattern, argument.how});
        out.insert({Input::Kind::Read, pattern + '/' + kAnyText, argument.how});
      }
    }
  }
}

class ProgramReads {
 public:
  ProgramReads(repository::ProgramShapes& shapes, const SourceManager& sources, const Repository& repository,
               std::set<Input>& out)
      : shapes_(shapes), sources_(sources), repository_(repository), out_(out) {
    for (const auto& body : shapes.program().bodies)
      whole_modules_.insert(repository::absolute_pattern(shapes.directory(), body->directory + '/' + kAnyText));
  }

  void add_module(uint32_t module) {
    const ModuleBody& body = shapes_.modules().body(module);
    const Program& program = shapes_.program();
    for (uint32_t i = 0; i < body.insts.size(); ++i) {
      const Inst& inst = body.inst(InstId(i));
      if (inst.kind != OpKind::Call) continue;
      const std::string_view function = program.text(NameId(inst.payload));
      if (repository::reads_files(function))
        add_call(function, shapes_.arguments_of(module, InstId(i)),
                 fmt::format("`{}` at {}", function, place(body.range(InstId(i)))), 0);
    }
    for (const ProviderInfo& provider : body.providers)
      add_block(module, "provider", configuration(body, provider.inst));
    for (const ResourceInfo& resource : body.resources) {
      const std::string type =
          fmt::format("{}{}", resource.mode == ResourceMode::Data ? "data." : "", program.text(resource.type));
      add_block(module, type, configuration(body, resource.inst));
      for (const ProvisionerInfo& provisioner : resource.provisioners)
        add_block(module, program.text(provisioner.type), provisioner.config);
    }
    // What a module from elsewhere does with its arguments is not known before `init`.
    for (const ModuleCallInfo& call : body.calls)
      for (const auto& [name, value] : call.args)
        if (!call.target.valid() || call.remote)
          add_argument(shapes_.of(module, value), "module", program.text(name), {shapes_.directory()}, call.range);
  }

 private:
  static InstId configuration(const ModuleBody& body, InstId id) {
    return id.valid() && body.inst(id).operand_count > 0 ? body.operand(id, 0) : InstId();
  }

  std::string place(SourceRange range) const { return place_in(repository_, shapes_.directory(), sources_, range); }

  void add_call(std::string_view function, const std::vector<Shape>& arguments, const std::string& reader,
                unsigned nesting) {
    std::set<std::string> patterns;
    for (const std::string& path : repository::files_of_call(function, arguments))
      patterns.merge(repository::places_of(shapes_.directory(), path));
    for (std::string pattern : patterns) {
      // "${path.module}/${var.file}" says nothing of where the file is: the value may well start with `..`.
      if (!function.ends_with("fileset") && whole_modules_.contains(pattern)) pattern.assign(1, kAnyText);
      const bool exact = repository::is_exact(pattern);
      out_.insert({Input::Kind::Read, pattern, fmt::format(", and {} {} it", reader, exact ? "reads" : "may read")});
      if (!function.ends_with("templatefile") || pattern.size() == 1) continue;
      const Shape variables = arguments.size() > 1 ? arguments[1] : Shape::unknown();
      const std::string real = repository::without_links(pattern);
      const std::string start(repository::known_start(real));
      if (exact) add_template(real, variables, reader, nesting);
      for (auto at = repository_.files.lower_bound(start);
           !exact && at != repository_.files.end() && at->starts_with(start); ++at)
        if (repository::overlap(real, *at)) add_template(*at, variables, reader, nesting);
    }
  }

  void add_template(const std::string& path, const Shape& variables, const std::string& reader, unsigned nesting) {
    constexpr unsigned kDeepestTemplate = 3;
    const auto on_call = [&](std::string_view function, const std::vector<Shape>& arguments) {
      add_call(function, nesting < kDeepestTemplate ? arguments : std::vector{Shape::unknown()}, reader, nesting + 1);
      return std::optional<Shape>();
    };
    repository::visit_template_calls(path, variables, shapes_.directory(), on_call);
  }

  void add_block(uint32_t module, std::string_view owner, InstId config) {
    const ModuleBody& body = shapes_.modules().body(module);
    if (config.valid() && body.inst(config).kind == OpKind::Use) config = body.operand(config, 0);
    if (!config.valid()) return;
    const Shape whole = shapes_.of(module, config);
    std::vector<std::string> starts{shapes_.directory()};
    if (const auto found = whole.fields().find("working_dir"); found != whole.fields().end())
      for (const std::string& directory : found->second.texts())
        starts.push_back(repository::absolute_pattern(shapes_.directory(), directory));
    const auto visit = [&](InstId object, uint32_t field, const SchemaBlock*, const std::string&) {
      add_argument(shapes_.of(module, body.operand(object, field)), owner,
                   shapes_.program().text(body.fields(object)[field]), starts, body.range(config));
    };
    if (!passes::for_each_argument(
            shapes_.program(), body, config, nullptr, [](InstId) { return true; }, visit))
      add_argument(whole, owner, "the block", starts, body.range(config));
  }

  void add_argument(const Shape& value, std::string_view owner, std::string_view name,
                    const std::vector<std::string>& starts, SourceRange block) {
    Argument argument{owner, name, starts,
                      fmt::format(", and `{}` of the block at {} may name it", name, place(block))};
    // A command may change its directory, but no other argument starts there.
    if (!is_command(name)) argument.starts.resize(1);
    add_named_paths(value, argument, repository_, out_);
    if (!is_local_path(argument)) return;
    for (const std::string& path : value.texts())
      if (whole_modules_.contains(repository::absolute_pattern(starts[0], path)))
        out_.insert({Input::Kind::Read, {kAnyText}, argument.how});
  }

  repository::ProgramShapes& shapes_;
  const SourceManager& sources_;
  const Repository& repository_;
  std::set<Input>& out_;
  std::set<std::string> whole_modules_;  // the pattern of all files below each module
};

}  // namespace

std::string place_in(const Repository& repository, const std::string& directory, const SourceManager& sources,
                     SourceRange range) {
  if (!range.valid()) return repository.shown(directory);
  return fmt::format("{}:{}", repository.shown(load::join_path(directory, sources.name(range.file))),
                     sources.position(range.file, range.begin).line);
}

void add_named_paths(const Shape& value, const Argument& argument, const Repository& repository, std::set<Input>& out) {
  for (const std::string& text : value.texts()) {
    if (is_local_path(argument) ? !text.empty() : may_be_path(text, sounds_like_path(argument.name), repository))
      add_file_or_tree(text, argument, out);
    // `.` in a command is the root, whose files count anyway.
    for (const std::string_view word : words_of(text))
      if (word != "." && may_be_path(word, is_command(argument.name), repository))
        add_file_or_tree(word, argument, out);
  }
  for (const auto& [name, field] : value.fields()) {
    Argument inner = argument;
    if (name.find_first_not_of("0123456789") != std::string::npos) inner.name = name;
    add_named_paths(field, inner, repository, out);
  }
  if (value.is_compound()) add_named_paths(value.rest(), argument, repository, out);
}

void add_program_reads(repository::ProgramShapes& shapes, const SourceManager& sources, const Repository& repository,
                       std::set<Input>& out) {
  ProgramReads reads(shapes, sources, repository, out);
  for (uint32_t module = 0; module < shapes.modules().size(); ++module) reads.add_module(module);
}

}  // namespace pravo::affected
