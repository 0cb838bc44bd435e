#include "tools/driver/repository/terragrunt_unit.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/text_encoding.h"
#include "runtime/plan/secret_flow.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/shape_functions.h"
#include "tools/driver/repository/syntax_shapes.h"
#include "tools/driver/repository/unit_inputs.h"

namespace pravo::repository {

namespace {

constexpr std::string_view kUnitNames[] = {load::kUnitFile, "terragrunt.hcl.json", "terragrunt.stack.hcl"};

bool is_regular_file(const std::string& path) { return load::file_kind(path) == load::FileKind::Regular; }

Shape relative_path(const std::string& path, const std::string& start) {
  return Shape::text(std::filesystem::path(path).lexically_relative(start).string());
}

class UnitReader {
 public:
  UnitReader(std::string directory, std::string top) : directory_(std::move(directory)), top_(std::move(top)) {}

  TerragruntUnit read() {
    const std::string file = load::join_path(directory_, kUnitNames[0]);
    if (is_regular_file(file)) {
      read_file({file, directory_, true});
    } else {
      unit_.opaque = unit_.has_source = unit_.generates_backend = is_incomplete_ = true;
      read_stack(load::join_path(directory_, kUnitNames[2]));
    }
    is_incomplete_ |= unit_.unreadable;
    if (is_incomplete_) unit_.reads.emplace_back();
    unit_.has_other_inputs |= is_incomplete_ || has_variable_files_;
    for (auto& [name, input] : unit_.inputs)
      if (has_variable_files_ || (is_incomplete_ && !input.is_own)) input.value = Value::unknown();
    for (const auto& [label, block] : unit_.blocks)
      if (!block.directory.empty() && !block.may_be_disabled) unit_.required.emplace_back(block.directory, block.place);
    return std::move(unit_);
  }

 private:
  struct Context {
    std::string file;
    std::string directory;          // what `get_terragrunt_dir()` says: the unit's in an included file, else the file's
    bool is_merged;                 // its blocks may be the unit's
    bool is_inherited = is_merged;  // they certainly are
    std::set<std::string> include_directories = {};
  };

  void read_stack(const std::string& file) {
    unit_.is_stack = is_regular_file(file);
    SourceManager sources;
    Diagnostics diags;
    const hcl::SyntaxTree tree = hcl::parse_native(sources, sources.add(file, load::read_file(file).text, true), diags);
    if (!unit_.is_stack || diags.has_errors() || !tree.root) return;
    Context context{file, directory_, false};
    const Shape whole = evaluate(sources, tree, context);
    for (const std::string& source : (whole.at("unit") | whole.at("stack")).rest().at("source").texts())
      if (const std::string path = absolute_pattern(directory_, source); is_exact(path)) unit_.templates.insert(path);
  }

  // The file as `read_terragrunt_config` returns it.
  Shape read_file(Context context) {
    const auto [entry, is_new] = known_.try_emplace({context.file, context.directory}, Shape::unknown());
    if (!is_new) return entry->second;
    if (context.file.ends_with(".json")) return Shape::unknown();
    load::FileText text = load::read_file(context.file);
    SourceManager sources;
    Diagnostics diags;
    const FileId id = sources.add(context.file, std::move(text.text), true);
    const hcl::SyntaxTree tree = hcl::parse_native(sources, id, diags);
    // With CR line endings, a comment hides the rest of the file without a syntax error.
    if (!text.error.empty() || diags.has_errors() || !tree.root || find_lone_carriage_return(sources.text(id))) {
      unit_.unreadable = true;
      return Shape::unknown();
    }
    if (context.is_merged && parent_of(context.file) != context.directory)
      context.include_directories.insert(parent_of(context.file));
    const Shape whole = evaluate(sources, tree, context);
    if (context.is_merged) add_blocks(whole, context);
    add_dependencies(whole, context);
    unit_.values.push_back(whole.at("inputs"));
    // As the bodies of their blocks, which is how other files name them.
    Shape::Fields result{{"locals", whole.at("locals").rest()}, {"inputs", whole.at("inputs")}};
    return entry->second = Shape::object(std::move(result)).opened(false);
  }

  Shape evaluate(const SourceManager& sources, const hcl::SyntaxTree& tree, Context& context) {
    SyntaxShapes shapes(sources, tree, context.directory);
    std::map<std::string_view, hcl::NodeId> locals;
    std::map<std::string_view, Shape> local_values;
    Shape::Fields includes;
    std::vector<std::pair<Str, Value>> exposed;
    bool merges_deeply = false;
    unsigned depth = 0;
    shapes.on_call = [&](std::string_view function, const std::vector<Shape>& arguments) {
      return call(function, arguments, context);
    };
    shapes.lookup = [&](std::string_view name, std::string_view attribute) -> Shape {
      constexpr unsigned kLongestChain = 50;
      if (name == "include") return Shape::object(includes).opened(false).at(std::string(attribute));
      if (name != "local" || !locals.contains(attribute) || depth == kLongestChain) return Shape::unknown();
      const auto [value, is_new] = local_values.try_emplace(attribute, Shape::unknown());
      if (!is_new) return value->second;
      // Another evaluator, in which the names of the loops around this use mean nothing.
      SyntaxShapes fresh(sources, tree, context.directory);
      fresh.lookup = shapes.lookup;
      fresh.on_call = shapes.on_call;
      ++depth;
      value->second = fresh.of(locals[attribute]);
      --depth;
      return value->second;
    };
    for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
      const hcl::NodeId block = tree.child(tree.root, i);
      if (tree.kind(block) != hcl::NodeKind::Block) continue;
      const hcl::NodeId body = shapes.last_child(block);
      if (shapes.name_of(block) == "locals")
        for (uint32_t n = 0; n < tree.child_count(body); ++n)
          locals.emplace(shapes.name_of(tree.child(body, n)), tree.child(body, n));
      if (shapes.name_of(block) != "include") continue;
      const Shape arguments = shapes.of(body);
      const Shape::Texts strategies = arguments.at("merge_strategy").texts();
      merges_deeply |= !strategies.empty() && strategies != Shape::Texts{"shallow"};
      const Shape included = include(arguments.at("path"), strategies != Shape::Texts{"no_merge"}, context);
      if (std::string label; tree.child_count(block) > 2 &&
                             hcl::literal_text(sources, tree, tree.child(block, 1), &label) &&
                             includes.emplace(label, included).second)
        exposed.emplace_back(Str(label), value_of_file(arguments.at("path").exact(), context.directory));
    }
    const TerragruntSyntax file{sources, tree, shapes, locals, {context.directory, parent_of(context.file)}};
    // After the includes, whose blocks of the same label these replace.
    if (context.is_merged) read_generate_blocks(file, unit_.generated);
    Shape whole = shapes.of(tree.root);
    UnitValues values(file, Value::object(std::move(exposed)),
                      [&](const std::string& path) { return value_of_file(&path, context.directory, true); });
    const bool is_own = context.file == load::join_path(directory_, load::kUnitFile);
    const InputsOfFile from{file, values, is_own, merges_deeply, has_other_dependencies_};
    (context.is_inherited ? merge_inputs : add_shared_reads)(from, unit_);
    Value inputs = Value::unknown();
    for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
      const hcl::NodeId item = tree.child(tree.root, i);
      has_other_dependencies_ |= !context.is_inherited && shapes.name_of(item) == "dependency";
      if (tree.kind(item) == hcl::NodeKind::Block && context.is_inherited) add_block(file, values, item);
      if (context.is_inherited && shapes.name_of(item) == "terraform_version_constraint")
        unit_.version_constraint = runtime::scalar_text(values.of(item));
      if (tree.kind(item) == hcl::NodeKind::Attribute && shapes.name_of(item) == "inputs" && includes.empty())
        inputs = values.of(item);
    }
    values_[{context.file, context.directory}] =
        Value::object({{Str("locals"), values.all_locals()}, {Str("inputs"), inputs}});
    return whole;
  }

  // What `read_terragrunt_config` or an exposed `include` gives for a file that has been read.
  Value value_of_file(const std::string* path, const std::string& start, bool is_apart = false) const {
    const std::string file = path == nullptr ? "" : absolute_pattern(start, *path);
    const auto found = path == nullptr ? values_.end() : values_.find({file, is_apart ? parent_of(file) : start});
    return found == values_.end() ? Value::unknown() : found->second;
  }

  // The blocks of a later file override those of an earlier one.
  void add_block(const TerragruntSyntax& file, UnitValues& values, hcl::NodeId block) {
    const hcl::SyntaxTree& tree = file.tree;
    const std::string_view type = file.shapes.name_of(block);
    const hcl::NodeId body = file.shapes.last_child(block);
    if (type == "exclude") unit_.is_excluded = excludes_apply(file, values, body);
    std::string label;
    if (type == "dependency" && tree.child_count(block) == 3)
      hcl::literal_text(file.sources, tree, tree.child(block, 1), &label);
    for (uint32_t i = 0; i < tree.child_count(body); ++i) {
      const hcl::NodeId item = tree.child(body, i);
      const std::string_view name = file.shapes.name_of(item);
      if (type == "terraform" && name == "source") {
        const Value source = values.of(item);
        unit_.source = source.kind() == ValueKind::String ? source.as_string() : "";
        unit_.source_place = place_of(file, tree.child(item, 0));
      }
      if (type == "terraform" && name == "version") unit_.source_version = runtime::scalar_text(values.of(item));
      if (type == "terraform" && name == "extra_arguments") add_extra_arguments(file.shapes.of(item));
      if (type == "dependencies" && name == "paths")
        for (const Shape& path : file.shapes.of(item).in_order())
          if (const std::string target = directory_of_unit(path); !target.empty())
            unit_.required.emplace_back(target, place_of(file, item));
      if (label.empty()) continue;
      UnitDependency& dependency = unit_.blocks[label];
      dependency.place = place_of(file, tree.child(block, 0));
      if (name == "config_path") dependency.directory = directory_of_unit(file.shapes.of(item));
      if (name == "mock_outputs") dependency.mocks |= file.shapes.of(item);
      dependency.may_be_disabled |= name == "enabled" || name == "skip_outputs";
      dependency.names_mock_commands |= name == "mock_outputs_allowed_terraform_commands";
      dependency.may_merge_mocks |= name.starts_with("mock_outputs_merge") &&
                                    file.shapes.of(item).texts() != Shape::Texts{"no_merge"} &&
                                    file.shapes.of(item).texts() != Shape::Texts{"false"};
    }
  }

  // A condition on a feature flag or the environment may differ in the next run.
  static bool excludes_apply(const TerragruntSyntax& file, UnitValues& values, hcl::NodeId body) {
    const Shape::Texts actions = file.shapes.of(body).at("actions").elements().texts();
    if (!actions.contains("all") && !actions.contains("all_except_output") && !actions.contains("apply")) return false;
    for (uint32_t i = 0; i < file.tree.child_count(body); ++i)
      if (const hcl::NodeId item = file.tree.child(body, i); file.shapes.name_of(item) == "if")
        return values.of(item).equals_raw(Value::boolean(true));
    return false;
  }

  void add_extra_arguments(const Shape& extra) {
    const Shape::Texts commands = extra.at("commands").elements().texts();
    const auto is_selection = [](const std::string& text) {
      return text.starts_with("-replace") || text.starts_with("-destroy");
    };
    const bool sets_variables = may_set_variables(extra);
    has_variable_files_ |= sets_variables;
    unit_.applies_otherwise |=
        std::ranges::count(commands, "apply") > 0 && std::ranges::count(commands, "plan") == 0 &&
        (sets_variables || std::ranges::any_of(extra.at("arguments").elements().texts(), is_selection));
  }

  // These override the inputs.
  static bool may_set_variables(const Shape& extra) {
    const auto is_variable = [](const std::string& text) {
      return known_start(text).empty() || text.starts_with("-var");
    };
    return std::ranges::any_of(extra.at("arguments").elements().texts(), is_variable) ||
           std::ranges::any_of(extra.fields(), [](const auto& one) {
             return one.first.ends_with("_var_files") || one.first == "env_vars";
           });
  }

  // Empty unless the path is certain.
  std::string directory_of_unit(const Shape& path) const {
    if (path.exact() == nullptr) return {};
    const std::string target = without_links(absolute_pattern(directory_, *path.exact()));
    return target.ends_with(".hcl") ? parent_of(target) : target;
  }

  Shape include(const Shape& paths, bool inherits, Context& context) {
    // Of several possible files, none is certain.
    is_incomplete_ |= paths.exact() == nullptr || paths.exact()->ends_with(".json");
    Shape out;
    bool found = false;
    for (const std::string& path : paths.texts()) {
      const std::string file = absolute_pattern(context.directory, path);
      unit_.files.insert(file);
      const bool readable = is_exact(file) && !file.ends_with(".json");
      unit_.opaque |= !readable;
      found |= !readable || is_regular_file(file);
      if (!readable) out |= Shape::unknown();
      if (!readable || !is_regular_file(file)) continue;
      unit_.includes.insert(file);
      context.include_directories.insert(parent_of(file));
      out |= read_file({file, context.directory, context.is_merged, context.is_inherited && inherits});
    }
    unit_.unreadable |= !found;
    return out;
  }

  // A relative path starts at the unit or at the file that has it, depending on the function and on Terragrunt's
  // version.
  std::set<std::string> add_files(const Shape::Texts& paths, const Context& context) {
    std::set<std::string> out;
    for (const std::string& path : paths)
      for (const std::string& start : {context.directory, parent_of(context.file)})
        out.insert(absolute_pattern(start, path));
    unit_.files.insert(out.begin(), out.end());
    return out;
  }

  // A new file of that name, nearer to the unit, would be found instead; so each place counts.
  Shape find_above(const std::vector<Shape>& arguments, const Context& context) {
    Shape out = arguments.size() > 1 ? arguments[1] : Shape();
    for (const std::string& name :
         arguments.empty() ? Shape::Texts{std::string(kUnitNames[0])} : arguments[0].texts()) {
      for (std::string directory = context.directory; directory != "/";) {
        directory = parent_of(directory);
        const std::string path = absolute_pattern(directory, name);
        unit_.files.insert(path);
        if (is_exact(path) && load::file_kind(path) == load::FileKind::Missing) continue;
        out |= Shape::text(path);
        if (is_exact(path)) break;
      }
    }
    return out;
  }

  Shape read_other(const std::vector<Shape>& arguments, const Context& context) {
    Shape out = arguments.size() > 1 ? arguments[1] : Shape();
    for (std::string file : add_files(arguments[0].texts(), context)) {
      if (load::file_kind(file) == load::FileKind::Directory) {
        file = load::join_path(file, kUnitNames[0]);
        unit_.files.insert(file);
      }
      if (!is_exact(file))
        out |= Shape::unknown();
      else if (is_regular_file(file))
        out |= read_file({file, parent_of(file), false});
    }
    return out.is_compound() ? out.opened(true) : Shape::unknown();
  }

  std::optional<Shape> call(std::string_view function, const std::vector<Shape>& arguments, const Context& context) {
    if (function == "get_terragrunt_dir") return Shape::text(context.directory);
    if (function == "get_original_terragrunt_dir") return Shape::text(directory_);
    if (function == "get_repo_root") return Shape::text(top_);
    if (function == "get_path_to_repo_root") return relative_path(top_, context.directory);
    if (function == "get_path_from_repo_root") return relative_path(context.directory, top_);
    if (function == "find_in_parent_folders") return find_above(arguments, context);
    if (function == "get_parent_terragrunt_dir" || function.starts_with("path_relative_")) {
      Shape out;
      for (const std::string& parent :
           context.include_directories.empty() ? std::set{context.directory} : context.include_directories)
        out |= function == "get_parent_terragrunt_dir"  ? Shape::text(parent)
               : function == "path_relative_to_include" ? relative_path(context.directory, parent)
                                                        : relative_path(parent, context.directory);
      return out;
    }
    if (arguments.empty()) return std::nullopt;
    if (function == "get_env") return Shape::unknown() | (arguments.size() > 1 ? arguments[1] : Shape());
    if (function == "read_terragrunt_config") return read_other(arguments, context);
    if (function == "run_cmd") unit_.values.push_back(Shape::tuple(arguments));
    if (function == "sops_decrypt_file" || function == "read_tfvars_file" || function == "mark_as_read")
      add_files(arguments[0].texts(), context);
    if (function == "mark_as_read") return arguments[0];
    if (function == "mark_glob_as_read") add_files(files_of_call("fileset", {Shape::text(""), arguments[0]}), context);
    for (const std::string& path : add_files(files_of_call(function, arguments), context))
      if (function == "templatefile" && arguments.size() > 1) add_template(path, arguments[1], context);
    return std::nullopt;
  }

  void add_template(const std::string& path, const Shape& variables, const Context& context) {
    if (!rendering_.insert(path).second) return;
    visit_template_calls(path, variables, context.directory,
                         [&](std::string_view function, const std::vector<Shape>& arguments) {
                           return call(function, arguments, context);
                         });
    rendering_.erase(path);
  }

  void add_source(std::string source, const Context& context) {
    unit_.has_source = true;
    if (source.starts_with("file://")) source.erase(0, 7);
    source = source.substr(0, source.find('?'));
    const std::string path = absolute_pattern(context.directory, source);
    const bool local = source.starts_with('.') || source.starts_with('/') || source.starts_with(kAnyText);
    if (const size_t split = source.rfind("//");
        split != std::string::npos && split > 0 && source[split - 1] != ':' && !(local && is_exact(path)))
      unit_.packaged.insert(source.substr(split + 2));
    if (!is_exact(path))
      unit_.opaque |= local;
    else if (local || load::file_kind(path) == load::FileKind::Directory)
      unit_.modules.insert(path);
  }

  // Of an included file and the unit's own, the blocks of both count: that covers each way of merging them.
  void add_blocks(const Shape& file, const Context& context) {
    const Shape terraform = file.at("terraform").rest();
    for (const std::string& source : terraform.at("source").texts()) add_source(source, context);
    for (const auto& [name, value] : terraform.fields())
      if (name != "source") unit_.values.push_back(value);
    const Shape state = file.at("remote_state") | file.at("remote_state").rest();
    if (state.is_compound() || state.is_unknown()) {
      backend_ |= state.at("backend");
      backend_arguments_ |= state.at("config");
      unit_.state =
          address_of_writer({backend_.exact() == nullptr ? "" : *backend_.exact(), backend_arguments_, directory_}, "");
    }
    const Shape generated = file.at("generate").elements().at("contents");
    unit_.values.push_back(generated);
    for (const std::string& text : generated.texts()) {
      unit_.generates_backend |= text.find("backend") != std::string::npos || text.starts_with(kAnyText);
      unit_.generates_outputs |= text.find("output") != std::string::npos || text.starts_with(kAnyText);
      unit_.generates_state_read |= text.find("terraform_remote_state") != std::string::npos;
    }
  }

  void add_dependencies(const Shape& file, const Context& context) {
    const Shape paths =
        file.at("dependency").rest().at("config_path") | file.at("dependencies").rest().at("paths").elements();
    for (const std::string& path : paths.texts()) {
      const std::string target = without_links(absolute_pattern(context.directory, path));
      unit_.dependencies.insert(target.ends_with(".hcl") && target.starts_with('/') ? parent_of(target) : target);
    }
  }

  const std::string directory_;
  const std::string top_;
  TerragruntUnit unit_;
  std::set<std::string> rendering_;  // the templates that are being read
  Shape backend_;
  Shape backend_arguments_;
  std::map<std::pair<std::string, std::string>, Shape> known_;   // by file and directory
  std::map<std::pair<std::string, std::string>, Value> values_;  // likewise
  bool is_incomplete_ = false;  // it may have inputs and references in files that were not read
  bool has_variable_files_ = false;
  bool has_other_dependencies_ = false;  // in a file that is not merged
};

}  // namespace

bool is_terragrunt_name(std::string_view name) { return std::ranges::count(kUnitNames, name) > 0; }

bool is_terragrunt_directory(const std::string& directory) {
  return std::ranges::any_of(kUnitNames,
                             [&](std::string_view name) { return is_regular_file(load::join_path(directory, name)); });
}

std::shared_ptr<const TerragruntUnit> terragrunt_unit(const std::string& directory) {
  static driver::Remembered<TerragruntUnit> units;
  return units.get(directory, [&] {
    const std::string top = driver::work_tree_top(directory);
    return UnitReader(directory, top.empty() ? directory : top).read();
  });
}

}  // namespace pravo::repository
