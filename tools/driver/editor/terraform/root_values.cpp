#include "tools/driver/editor/terraform/root_values.h"

#include <algorithm>

#include <fmt/format.h>
#include <re2/re2.h>

#include "frontend/terraform/load/file_names.h"
#include "passes/analysis/secret_classifier.h"
#include "passes/analysis/secret_marker.h"
#include "runtime/diff/diff.h"
#include "runtime/partial/value_probe.h"
#include "tools/driver/check/unfinished_code.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/editor/terraform/linked_roots.h"
#include "tools/driver/repository/state_reads.h"
#include "tools/driver/secrets/find_sources.h"

namespace pravo::driver::editor::terraform {

namespace {

repository::StateAddress state_read_by(const Snapshot& reader, const Value& config) {
  return repository::state_of_reader(repository::Shape::of(config), resolved_path(reader.root));
}

// An unfinished `password = trim(var.seed` may lose the use that keeps `var.seed` withheld.
bool is_secret_unfinished(const Snapshot& snapshot, const passes::SecretUses& uses) {
  static const RE2 kArgument(R"(([\w-]+)\s*=)");
  if (snapshot.unfinished.empty()) return false;
  for (const SourceRange range : snapshot.unfinished) {
    const std::string_view text = snapshot.compilation->sources.text(range);
    std::string name;
    for (re2::StringPiece rest(text.data(), text.size()); RE2::FindAndConsume(&rest, kArgument, &name);)
      if (name == "sensitive" || name == "ephemeral" || passes::suspicion_of(name) >= passes::Suspicion::Token)
        return true;
  }
  return uses.any_of(
      [&](const ModuleBody& body, InstId id) { return is_within_any(body.range(id), snapshot.unfinished); });
}

}  // namespace

class RootValues::Evaluation {
 public:
  Evaluation(const RootValues& values, const Project& project, LinkedRoots* links, int depth = 0)
      : snapshot_(values.snapshot_), secrets_(values.secrets_), project_(project), links_(links), depth_(depth) {
    constexpr int kMaxLinks = 2;
    if (links != nullptr && depth < kMaxLinks) root_.read_state = std::bind_front(&Evaluation::linked_outputs, this);
    root_.objects.widen_for_display();
    files_.allow_partial_checkout();
    root_.marker = std::bind_front(&Evaluation::mark, this);
  }

  void answer(std::span<const ValueQuestion> questions, const ValueSet& set, const std::string& environment) {
    is_guessed_ |= set.is_guessed() && set.environment->unit.empty();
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
      question.answer->is_guessed |= is_guessed_;
      question.answer->linked_roots.insert(linked_.begin(), linked_.end());
    }
  }

 private:
  Value linked_outputs(const Value& config) {
    const repository::StateAddress read = state_read_by(snapshot_, config);
    const std::string directory = links_->writer_of(read);
    const std::shared_ptr<const Snapshot> writer =
        directory.empty() ? nullptr : project_.workspace().snapshot(directory);
    const Value* workspace = config.find("workspace");
    if (writer == nullptr || (workspace != nullptr && (workspace->is_unknown() || any(workspace->marks()))))
      return Value::unknown();
    const bool names_workspace = workspace != nullptr && workspace->kind() == ValueKind::String;
    const ValueSet* set = writing_set(*writer, read, names_workspace ? workspace->as_string() : "");
    if (set == nullptr) return Value::unknown();
    const auto schemas = with_builtin_schemas(*writer->compilation->schemas, *writer->compilation, writer->root);
    const RootValues values(*writer, schemas.get());
    if (is_secret_unfinished(*writer, values.secrets_.uses)) return Value::unknown();
    Evaluation other(values, project_, links_, depth_ + 1);
    Value outputs = other.outputs(*set, config.find("defaults"));
    linked_.insert(with_environment(project_.relative(directory), set->name()));
    is_guessed_ |= other.is_guessed_;
    return outputs;
  }

  // As a reader gets them. A state has no null output, so that one takes its default.
  Value outputs(const ValueSet& set, const Value* defaults) {
    const std::vector<OutputInfo>& declared = c_.program->body(ModuleId(0)).outputs;
    std::vector<ValueTable> tables(declared.size());
    std::vector<ValueQuestion> questions;
    questions.reserve(declared.size());
    for (size_t i = 0; i < declared.size(); ++i)
      questions.push_back({ModuleId(0), declared[i].inst, {}, c_.names.text(declared[i].name), &tables[i]});
    answer(questions, set, "");
    if (defaults != nullptr && defaults->is_unknown()) return *defaults;
    std::vector<std::pair<Str, Value>> out;
    for (size_t i = 0; defaults != nullptr && defaults->is_keyed() && i < defaults->length(); ++i)
      out.emplace_back(defaults->key(i), defaults->element(i).with_marks(defaults->marks()));
    for (const ValueQuestion& question : questions) {
      const std::vector<ValueRow>& rows = question.answer->rows;
      const Value value = rows.size() == 1 && rows.front().absence.empty() ? rows.front().value : Value::unknown();
      if (!value.is_null()) out.emplace_back(Str(question.name), value);
    }
    return Value::object(std::move(out));
  }

  Value mark(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
    if (is_within_any(body.range(id), snapshot_.unfinished)) return Value::unknown().with_marks(value.deep_marks());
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
                                                  : fmt::format("{}/{}", set.name(), load::kUnitFile));
    }
    out.insert(out.end(), defaults.begin(), defaults.end());
    return out;
  }

  const Snapshot& snapshot_;
  passes::SecretSources& secrets_;
  const Project& project_;
  LinkedRoots* links_;
  const int depth_;  // the number of links that lead here
  bool is_guessed_ = false;
  std::set<std::string> linked_;
  const Compilation& c_ = *snapshot_.compilation;
  SourceFiles files_{snapshot_.root, c_.environment, c_.program->dialect};
  passes::SecretMarker marker_{*c_.program, &secrets_};
  runtime::PartialRoot root_{*c_.program, c_.schemas, files_, snapshot_.root};
};

RootValues::RootValues(const Snapshot& snapshot, SchemaSource* schemas)
    : snapshot_(snapshot), secrets_(find_secret_sources(*snapshot.compilation, snapshot.root, schemas)) {}

void RootValues::answer(std::span<const ValueQuestion> questions, const std::string& prefix, const Project& project,
                        LinkedRoots* links) const {
  const auto decline = [&](const std::string& environment, const char* reason) {
    for (const ValueQuestion& question : questions) question.answer->rows.push_back({environment, "", {}, reason});
  };
  if (snapshot_.value_sets == nullptr) return decline(prefix, "not evaluated, since the root has errors");
  if (is_secret_unfinished(snapshot_, secrets_.uses))
    return decline(prefix, "not evaluated, since code that handles a secret has an error");
  const std::vector<ValueSet>& sets = *snapshot_.value_sets;
  Evaluation evaluation(*this, project, links);
  for (const ValueSet& set : sets) {
    // No run has just these values.
    if (!set.environment && std::ranges::any_of(sets, [&](const ValueSet& other) {
          return other.environment && other.is_known && (!set.complete || !other.workspace.empty());
        }))
      continue;
    const std::string name = set.name().empty() && (sets.size() > 1 || !set.complete) ? "defaults" : set.name();
    const std::string environment = fmt::format("{}{}{}", prefix, prefix.empty() || name.empty() ? "" : " ", name);
    if (set.is_known)
      evaluation.answer(questions, set, environment);
    else
      decline(environment, "not evaluated, since its inputs are not known");
  }
}

std::string RootValues::writer_of(ModuleId module, InstId reader, const Project& project, LinkedRoots& links) const {
  ValueTable configs;
  const ValueQuestion question{
      module, snapshot_.compilation->program->body(module).operand(reader, 0), {}, "", &configs};
  answer({&question, 1}, "", project, nullptr);
  for (const ValueRow& row : configs.rows)
    if (std::string writer = row.value.is_compound() ? links.writer_of(state_read_by(snapshot_, row.value)) : "";
        !writer.empty())
      return writer;
  return "";
}

}  // namespace pravo::driver::editor::terraform
