#include "tools/driver/editor/terraform/root_values.h"

#include <algorithm>

#include <fmt/format.h>

#include "passes/analysis/secret_marker.h"
#include "runtime/partial/value_probe.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/secrets/find_sources.h"

namespace pravo::driver::editor::terraform {

class RootValues::Evaluation {
 public:
  Evaluation(const RootValues& values, const Project& project)
      : snapshot_(values.snapshot_), secrets_(values.secrets_), project_(project) {
    files_.allow_partial_checkout();
    root_.marker = std::bind_front(&Evaluation::mark, this);
  }

  void answer(std::span<const ValueQuestion> questions, const ValueSet& set, const std::string& environment) {
    set_secret_inputs(secrets_, set.inputs, c_.sources);
    runtime::ValueProbe probe(root_, root_inputs(set), set.workspace);
    for (const ValueQuestion& question : questions) {
      const ModuleBody& body = c_.program->body(question.module);
      runtime::ValueProbe::Readings readings = probe.read(question.module, question.inst, question.block, kMostValues);
      question.answer->is_complete &= readings.is_complete;
      if (readings.all.empty() && readings.is_complete)
        question.answer->rows.push_back(
            {environment, "", Value::number(int64_t{0}), "not evaluated, since no instance needs it"});
      for (runtime::ValueProbe::Reading& one : readings.all) {
        const Value value = marker_.mark_for_display(body, question.inst, question.name, one.value.value_or(Value()));
        question.answer->rows.push_back({environment, std::move(one.instance), value,
                                         one.value ? "" : "its evaluation fails", std::move(one.sources.awaited),
                                         origins(one.sources, set)});
      }
    }
  }

 private:
  Value mark(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
    // Each Terragrunt unit may generate its own version of a file, and the program has one.
    if (c_.unit_directories.size() > 1 && body.inst(id).kind == OpKind::Local &&
        snapshot_.path(body.range(id).file).empty())
      return Value::unknown().with_marks(value.deep_marks());
    return marker_(body, id, operands, value);
  }

  std::string place(SourceRange range) const {
    const std::string& path = snapshot_.path(range.file);
    if (path.empty()) return std::string(c_.sources.name(range.file));
    return fmt::format("{}:{}", project_.relative(path), c_.sources.position(range.file, range.begin).line);
  }

  std::vector<std::string> origins(const runtime::ValueSources& sources, const ValueSet& set) const {
    std::vector<std::string> out;
    std::vector<std::string> defaults;
    for (const SourceRange range : sources.places)
      if (range.valid()) out.push_back(place(range));
    for (const VariableInfo& variable : c_.program->body(ModuleId(0)).variables) {
      if (!sources.inputs.contains(variable.name)) continue;
      const auto given = set.inputs.find(variable.name);
      if (!set.values.contains(variable.name)) defaults.push_back(place(variable.range));
      if (given == set.inputs.end() || given->second.value.is_unknown()) continue;
      const frontend::VariableOrigin origin = given->second.origin;
      out.push_back(origin == frontend::VariableOrigin::Environment
                        ? fmt::format("TF_VAR_{}", c_.names.text(variable.name))
                    : origin == frontend::VariableOrigin::VarOption ? "pravoc.hcl"
                    : given->second.range.valid()                   ? place(given->second.range)
                                                                    : set.name() + "/terragrunt.hcl");
    }
    out.insert(out.end(), defaults.begin(), defaults.end());
    return out;
  }

  const Snapshot& snapshot_;
  passes::SecretSources& secrets_;
  const Project& project_;
  const Compilation& c_ = *snapshot_.compilation;
  SourceFiles files_{snapshot_.root, c_.environment, c_.program->dialect};
  passes::SecretMarker marker_{*c_.program, &secrets_};
  runtime::PartialRoot root_{*c_.program, c_.schemas, files_, snapshot_.root};
};

RootValues::RootValues(const Snapshot& snapshot, SchemaSource* schemas)
    : snapshot_(snapshot), secrets_(find_secret_sources(*snapshot.compilation, snapshot.root, schemas)) {}

void RootValues::answer(std::span<const ValueQuestion> questions, const std::string& prefix,
                        const Project& project) const {
  const auto decline = [&](const std::string& environment, const char* reason) {
    for (const ValueQuestion& question : questions) question.answer->rows.push_back({environment, "", {}, reason});
  };
  if (snapshot_.value_sets == nullptr) return decline(prefix, "not evaluated, since the root has errors");
  const std::vector<ValueSet>& sets = *snapshot_.value_sets;
  Evaluation evaluation(*this, project);
  for (const ValueSet& set : sets) {
    // No run has just these values.
    if (!set.environment && std::ranges::any_of(sets, [&](const ValueSet& other) {
          return other.environment && other.is_known && (!set.complete || !other.workspace.empty());
        }))
      continue;
    const std::string name = set.name().empty() && (sets.size() > 1 || !set.complete) ? "defaults" : set.name();
    for (const ValueQuestion& question : questions)
      question.answer->is_guessed |= set.is_guessed() && set.environment->unit.empty();
    const std::string environment = fmt::format("{}{}{}", prefix, prefix.empty() || name.empty() ? "" : " ", name);
    if (set.is_known)
      evaluation.answer(questions, set, environment);
    else
      decline(environment, "not evaluated, since its inputs are not known");
  }
}

}  // namespace pravo::driver::editor::terraform
