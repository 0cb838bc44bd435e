#include "tools/driver/check/state_summary.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/program/walk.h"
#include "tools/driver/repository/discovery.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/output_references.h"
#include "tools/driver/repository/real_paths.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::driver {

namespace {

StateSummary summary_for(const std::string& directory) {
  StateSummary out;
  out.directory = load::join_path(".", directory);
  out.real = load::real_path(directory).value_or("");
  return out;
}

std::vector<OutputUse> output_uses(const SourceManager& sources, const std::string& prefix,
                                   const std::vector<repository::OutputReference>& references) {
  std::vector<OutputUse> out;
  for (const repository::OutputReference& reference : references) {
    out.push_back({reference.output, file_place(sources, prefix, reference.range), reference.optional, {}});
    for (const auto& [name, range] : reference.exports)
      out.back().exports.emplace_back(name, file_place(sources, prefix, range));
  }
  return out;
}

void add_reads_of_shapes(const Compilation& compilation, repository::ProgramShapes& shapes, StateSummary& summary) {
  const Program& program = shapes.program();
  std::vector<repository::StateRead> reads = repository::read_states(shapes);
  const auto block_of = [&](const repository::StateRead& read) {
    return resource_of(shapes.modules().body(read.module), read.inst);
  };
  std::erase_if(reads, [&](const repository::StateRead& read) {
    return block_of(read)->mode != ResourceMode::Data || program.text(block_of(read)->type) == "tfe_outputs";
  });
  const std::vector<std::vector<repository::OutputReference>> references =
      repository::find_output_references(shapes, reads);
  for (size_t i = 0; i < reads.size(); ++i)
    summary.reads.push_back(
        {compilation.is_specification() ? StateUse::Kind::RemoteOutputs : StateUse::Kind::RemoteState,
         std::move(reads[i].address), "", reads[i].block,
         file_place(compilation.sources, compilation.prefix, block_of(reads[i])->range),
         output_uses(compilation.sources, compilation.prefix, references[i])});
}

}  // namespace

FilePlace file_place(const SourceManager& sources, const std::string& prefix, SourceRange range) {
  if (!range.valid()) return {};
  const std::string path = load::join_path(prefix.empty() ? "." : prefix, sources.name(range.file));
  return {load::real_path(path).value_or(""), range.begin, range.end};
}

StateSummary summarise_loaded_root(CheckedRoot& root) {
  Compilation& compilation = *root.compilation;
  StateSummary out = summary_for(root.directory);
  if (out.real.empty() || root.library || !compilation.configuration->readable()) return out;
  out.environments = described_root(compilation, root.directory).root.environments;
  const repository::RootBackend backend = repository::backend_of(compilation, out.real);
  for (const RootEnvironment& one : out.environments) out.written.push_back(backend.written_in(one));
  if (out.written.empty()) out.written = {repository::discover_written_state(compilation, out.real)};
  out.configurations = {root.directory};
  out.is_specification = compilation.is_specification();
  return out;
}

void add_state_reads(const Compilation& compilation, const std::vector<RootEnvironment>& guesses,
                     StateSummary& summary) {
  if (summary.real.empty() || !compilation.program || !repository::reads_states(*compilation.program)) return;
  const std::vector<RootEnvironment>& environments = summary.environments.empty() ? guesses : summary.environments;
  if (environments.empty() || compilation.is_specification()) {
    repository::ProgramShapes shapes(*compilation.program, summary.real, {});
    return add_reads_of_shapes(compilation, shapes, summary);
  }
  for (const RootEnvironment& environment : environments) {
    Diagnostics reported_before;
    repository::ProgramShapes shapes(
        *compilation.program, summary.real,
        compilation.configuration->read_inputs(environment.variable_arguments(summary.real), nullptr, reported_before));
    shapes.fix_environment(environment.is_guessed ? environment.workspace : environment.fixed_workspace());
    const size_t first = summary.reads.size();
    add_reads_of_shapes(compilation, shapes, summary);
    for (size_t i = first; i < summary.reads.size() && !environment.is_guessed; ++i)
      summary.reads[i].environment = environment.name;
  }
}

std::vector<std::string> find_linked_units(const repository::RootCandidates& found, bool has_readers) {
  const std::set<std::string> units(found.units.begin(), found.units.end());
  const auto names_outputs = [](const std::string& file) {
    return load::file_kind(file) == load::FileKind::Regular &&
           load::read_file(file).text.find(".outputs") != std::string::npos;
  };
  if (units.empty() || (!has_readers && std::ranges::none_of(found.hcl_files, names_outputs))) return {};
  return {units.begin(), units.end()};
}

StateSummary summarise_unit(const std::string& directory) {
  StateSummary out = summary_for(directory);
  if (out.real.empty()) return out;
  out.is_unit = true;
  const auto kept = repository::terragrunt_unit(out.real);
  const repository::TerragruntUnit& unit = *kept;
  if (unit.unreadable || unit.opaque) return out;
  if (unit.state) out.written = {*unit.state};
  // Terragrunt copies the files of the unit over those of its source.
  const std::string module = repository::module_of_unit(out.real);
  if (!module.empty()) out.configurations.push_back(module);
  if (has_sources(out.real) && module != out.real) out.configurations.push_back(out.real);
  out.has_other_outputs = unit.generates_outputs || module.empty();
  const auto place_of = [](const repository::UnitPlace& place) {
    return FilePlace{load::real_path(place.file).value_or(""), place.begin, place.end};
  };
  for (const auto& [label, block] : unit.blocks) {
    out.reads.push_back(
        {StateUse::Kind::Dependency, {}, block.directory, "dependency." + label, place_of(block.place), {}});
    for (const repository::OutputRead& read : unit.reads)
      if (read.label == label && !read.path.empty())
        out.reads.back().outputs.push_back({read.path[0],
                                            place_of(read.place),
                                            read.is_optional || repository::may_have_key(block.mocks, read.path[0]),
                                            {}});
  }
  return out;
}

}  // namespace pravo::driver
