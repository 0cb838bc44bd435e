#include "tools/driver/check/linked_states.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "ir/diagnostics/flow.h"
#include "ir/diagnostics/repository.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/repository/link_resolver.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::driver {

namespace {

// The secret, with the step into the reader.
ExportedSecret as_read(ExportedSecret secret, const StateUse& read, const StateSummary& writer) {
  const bool stores = read.kind == StateUse::Kind::RemoteState;
  secret.trace.emplace_back(read.place, fmt::format("`{}` reads {}the outputs of `{}`", read.block,
                                                    stores ? "and stores all " : "", writer.directory));
  return secret;
}

// For each declared root that has the state of an earlier one, the message.
std::map<size_t, std::string> find_shared_states(const std::vector<StateSummary>& roots) {
  std::map<size_t, std::string> out;
  repository::StateWriters earlier;
  std::vector<std::string> labels;
  for (size_t i = 0; i < roots.size(); ++i) {
    const StateSummary& root = roots[i];
    for (size_t n = 0; n < root.environments.size(); ++n) {
      labels.push_back(with_environment(root.directory, root.environments[n].name));
      if (const std::vector<size_t> others = earlier.writers_of(root.written[n].usual); !others.empty())
        out.try_emplace(i, repository::shared_state_text(labels[others.front()], labels.back()));
    }
    for (size_t n = 0; n < root.environments.size(); ++n) earlier.add(root.written[n]);
  }
  return out;
}

class ReaderCheck {
 public:
  ReaderCheck(const StateSummary& reader, Compilation& compilation) : reader_(reader), compilation_(compilation) {}

  void check(const StateUse& read, const StateSummary& writer, const StateOutputs& outputs) {
    check_environment(read, writer);
    const bool gets_sensitive = read.kind != StateUse::Kind::RemoteOutputs;
    std::set<std::string_view> named;
    for (const OutputUse& use : read.outputs) {
      const auto output = outputs.by_name.find(use.output);
      if (output == outputs.by_name.end() || (output->second.sensitive && !gets_sensitive)) {
        if (!use.optional && outputs.complete) report_missing(use, writer, outputs);
      } else if (const auto& secret = output->second.secret; secret && named.insert(use.output).second) {
        if (auto warning = report_secret(read, writer, use.output, *secret, use.place))
          warning->step(range_of(use.place), "used here");
      }
    }
    if (read.kind == StateUse::Kind::RemoteState) report_unnamed(read, writer, outputs, named);
  }

  // An address that differs between environments maps them on purpose, so only a fixed one is reported.
  void check_environment(const StateUse& read, const StateSummary& writer) {
    const auto is_other_address = [&](const StateUse& other) {
      return other.block == read.block && other.address.usual != read.address.usual;
    };
    if (read.environment.empty() || std::ranges::any_of(reader_.reads, is_other_address) ||
        std::ranges::count(writer.environments, read.environment, &RootEnvironment::name) == 0)
      return;
    for (size_t i = 0; i < writer.environments.size(); ++i)
      if (const std::string& name = writer.environments[i].name;
          name != read.environment && writer.written[i].usual == read.address.usual)
        compilation_.diags.emit(range_of(read.place), diag::OtherEnvironmentState, read.environment, read.block,
                                with_environment(writer.directory, name));
  }

 private:
  // Invalid if the file has become shorter.
  SourceRange range_of(const FilePlace& place) {
    if (place.path.empty()) return {};
    const auto [file, is_new] = files_.try_emplace(place.path);
    // Terragrunt's files hold the values of variables, so they are not quoted.
    if (is_new)
      file->second = compilation_.sources.add(std::filesystem::path(place.path).lexically_relative(reader_.real),
                                              load::read_file(place.path).text, place.path.ends_with(".hcl"));
    if (place.end > compilation_.sources.text(file->second).size()) return {};
    return {file->second, place.begin, place.end};
  }

  void report_missing(const OutputUse& use, const StateSummary& writer, const StateOutputs& outputs) {
    auto warning =
        compilation_.diags.emit(range_of(use.place), diag::RemoteOutputMissing, writer.directory, use.output);
    if (outputs.by_name.contains(use.output)) {
      warning.help("the output is sensitive, and `#RemoteOutputs` leaves those out");
      return;
    }
    std::vector<std::string_view> names;
    for (const auto& [name, output] : outputs.by_name) names.push_back(name);
    if (const std::string_view meant = closest_name(use.output, names); !meant.empty())
      warning.help(fmt::format("did you mean `{}`?", meant));
  }

  // Nothing if another call of the module has led to the same finding.
  std::optional<Diagnostics::Builder> report_secret(const StateUse& read, const StateSummary& writer,
                                                    const std::string& output, const ExportedSecret& secret,
                                                    const FilePlace& place) {
    if (!reported_.emplace(place.path, place.begin, writer.directory).second) return std::nullopt;
    const std::string_view fate =
        read.kind == StateUse::Kind::Dependency ? "is passed to this unit" : "is copied into the state of this root";
    auto warning = compilation_.diags.emit(range_of(place), diag::SecretFromOtherState, secret.origin, output,
                                           writer.directory, fate);
    warning.address(read.block);
    for (const auto& [at, message] : as_read(secret, read, writer).trace) warning.step(range_of(at), message);
    return warning;
  }

  // The data source stores them although nothing refers to them. They have one remedy, so they are one finding.
  void report_unnamed(const StateUse& read, const StateSummary& writer, const StateOutputs& outputs,
                      const std::set<std::string_view>& named) {
    constexpr size_t kMostListed = 5;
    std::optional<Diagnostics::Builder> warning;
    size_t count = 0;
    for (const auto& [name, output] : outputs.by_name) {
      if (!output.secret || named.contains(name)) continue;
      if (++count == 1)
        warning = report_secret(read, writer, name, *output.secret, read.place);
      else if (warning && count <= kMostListed)
        warning->note(range_of(output.secret->trace.back().first),
                      fmt::format("so is the secret in output `{}`", name));
    }
    if (!warning) return;
    if (count > kMostListed) warning->note({}, fmt::format("so are those in {} more outputs", count - kMostListed));
    warning->help(
        "reading a state stores all of its outputs, also those that nothing refers to; remove the secret from the "
        "outputs, or read what this root needs with other data sources");
  }

  const StateSummary& reader_;
  Compilation& compilation_;
  std::map<std::string, FileId> files_;
  std::set<std::tuple<std::string, uint32_t, std::string>> reported_;
};

}  // namespace

bool is_about_other_state(std::string_view id) {
  return id == diagnostic_id(diag::RemoteOutputMissing.kind) || id == diagnostic_id(diag::SecretFromOtherState.kind) ||
         id == diagnostic_id(diag::OtherEnvironmentState.kind);
}

LinkedStates::LinkedStates(std::vector<StateSummary> summaries)
    : summaries_(std::move(summaries)),
      shared_(find_shared_states(summaries_)),
      links_(summaries_.size()),
      outputs_(summaries_.size()) {
  std::map<std::string_view, size_t> units;
  for (size_t i = 0; i < summaries_.size(); ++i)
    if (summaries_[i].is_unit) units.emplace(summaries_[i].real, i);
  repository::StateWriters written;
  std::vector<size_t> owners;
  for (size_t i = 0; i < summaries_.size(); ++i) {
    StateSummary& summary = summaries_[i];
    // The configuration in the directory of a unit is a part of that unit.
    const auto unit = units.find(summary.real);
    if (unit != units.end() && unit->second != i && !summaries_[unit->second].written.empty()) continue;
    for (const repository::StateAddress& one : summary.written) written.add(one);
    owners.resize(owners.size() + summary.written.size(), unit == units.end() ? i : unit->second);
  }
  std::set<size_t> writers;
  for (size_t i = 0; i < summaries_.size(); ++i) {
    for (const StateUse& read : summaries_[i].reads) {
      std::optional<size_t>& writer = links_[i].emplace_back();
      if (read.kind == StateUse::Kind::Dependency) {
        if (const auto unit = units.find(read.unit); unit != units.end()) writer = unit->second;
      } else if (const std::optional<size_t> found = only_writer(written.resolve(read.address), owners)) {
        // `terraform_remote_state` cannot read the state of a specification.
        if (read.kind != StateUse::Kind::RemoteState || !summaries_[*found].is_specification) writer = found;
      }
      if (writer && (read.kind == StateUse::Kind::RemoteState || !read.outputs.empty())) writers.insert(*writer);
    }
  }
  writers_.assign(writers.begin(), writers.end());
  std::set<std::string> directories;
  for (const size_t i : writers_)
    directories.insert(summaries_[i].configurations.begin(), summaries_[i].configurations.end());
  configurations_.assign(directories.begin(), directories.end());
  declared_.resize(configurations_.size());
}

std::set<std::string> LinkedStates::unlinked_directories() const {
  std::set<std::string> out;
  for (size_t i = 0; i < summaries_.size(); ++i) {
    for (size_t n = 0; n < links_[i].size(); ++n) {
      if (links_[i][n]) continue;
      out.insert(repository::parent_of(summaries_[i].reads[n].place.path));
      for (const OutputUse& use : summaries_[i].reads[n].outputs) out.insert(repository::parent_of(use.place.path));
    }
  }
  return out;
}

void LinkedStates::read_outputs(size_t configuration, const RootOptions& options) {
  declared_[configuration] = read_declared_outputs(configurations_[configuration], options);
}

StateOutputs LinkedStates::outputs_of(const StateSummary& writer) const {
  StateOutputs out;
  out.complete = !writer.has_other_outputs && !writer.configurations.empty();
  for (const std::string& directory : writer.configurations) {
    const auto row = std::ranges::lower_bound(configurations_, directory) - configurations_.begin();
    const StateOutputs& declared = declared_[static_cast<size_t>(row)];
    out.complete &= declared.complete;
    for (const auto& [name, output] : declared.by_name) out.by_name[name] = output;
  }
  return out;
}

void LinkedStates::follow_exports() {
  struct Reexport {
    size_t reader;
    const StateUse* read;
    const std::pair<std::string, FilePlace>* output;
  };
  using OutputKey = std::pair<size_t, std::string_view>;
  std::multimap<OutputKey, Reexport> reexports;
  std::deque<OutputKey> pending;
  for (const size_t i : writers_) {
    outputs_[i] = outputs_of(summaries_[i]);
    for (const auto& [name, output] : outputs_[i].by_name)
      if (output.secret) pending.emplace_back(i, name);
    for (size_t n = 0; n < links_[i].size(); ++n) {
      const std::optional<size_t> writer = links_[i][n];
      if (!writer) continue;
      for (const OutputUse& use : summaries_[i].reads[n].outputs)
        for (const auto& output : use.exports)
          reexports.emplace(OutputKey(*writer, use.output), Reexport{i, &summaries_[i].reads[n], &output});
    }
  }
  for (; !pending.empty(); pending.pop_front()) {
    const auto [writer, name] = pending.front();
    const StateOutput& from = outputs_[writer].by_name.at(std::string(name));
    for (auto [at, end] = reexports.equal_range(pending.front()); at != end; ++at) {
      const auto& [reader, read, exported] = at->second;
      const auto to = outputs_[reader].by_name.find(exported->first);
      if (to == outputs_[reader].by_name.end() || !from.secret) continue;
      if (from.sensitive && read->kind == StateUse::Kind::RemoteOutputs) continue;
      // A single step says no more than that the output is declared sensitive.
      std::optional<ExportedSecret>& secret = to->second.secret;
      if ((secret && secret->trace.size() > 1) || &to->second == &from) continue;
      secret = as_read(*from.secret, *read, summaries_[writer]);
      secret->trace.emplace_back(exported->second, fmt::format("into output `{}`", exported->first));
      pending.emplace_back(reader, to->first);
    }
  }
}

std::unique_ptr<CheckedRoot> LinkedStates::check_reader(size_t reader, const Environment& environment) const {
  const StateSummary& summary = summaries_[reader];
  if (summary.reads.empty() && summary.environments.empty()) return nullptr;
  auto root = std::make_unique<CheckedRoot>();
  root->directory = summary.directory;
  root->compilation = std::make_unique<Compilation>();
  Compilation& compilation = *root->compilation;
  compilation.prefix = summary.real + "/";
  compilation.environment = environment;
  ReaderCheck check(summary, compilation);
  for (size_t n = 0; n < summary.reads.size(); ++n)
    if (const std::optional<size_t> writer = links_[reader][n])
      check.check(summary.reads[n], summaries_[*writer], outputs_[*writer]);
  Diagnostics own;
  if (shared_.contains(reader)) own.emit({}, diag::EnvironmentConflict, shared_.at(reader));
  if (compilation.diags.empty() && own.empty()) return nullptr;
  compilation.diags.sort(compilation.sources);

  // The checks of the roots have reported invalid comments and settings already.
  root->suppressed = apply_suppressions(compilation, summary.real);
  std::erase_if(root->suppressed,
                [](const std::string& key) { return !is_about_other_state(key.substr(0, key.find('\n'))); });
  compilation.diags.revise([](const Diagnostic& d) { return is_about_other_state(diagnostic_id(d.kind)); });
  compilation.diags.append(std::move(own));
  return root;
}

}  // namespace pravo::driver
