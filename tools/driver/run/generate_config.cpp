#include "tools/driver/run/generate_config.h"

#include <algorithm>
#include <filesystem>

#include <re2/re2.h>

#include "frontend/files/files.h"
#include "frontend/terraform/load/directory_files.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "runtime/show/generated_config.h"
#include "runtime/show/likely_moves.h"
#include "runtime/support/file_io.h"
#include "runtime/support/paths.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

namespace {

bool is_file_of_module(const std::string& path, const load::Module& module) {
  load::DirectoryFiles files = load::list_directory(module.canonical);
  if (module.reads_tofu_files) load::use_tofu_files(files);
  return std::ranges::any_of(files.primary, [&](const std::string& name) {
    std::error_code ignored;
    return std::filesystem::equivalent(path, join_path(module.canonical, name), ignored);
  });
}

// Of the files in the root's own directory; empty if they have none.
std::string package_clause(const Compilation& c) {
  static const RE2 kClause(R"((?m)^\s*(package\s+\w+))");
  std::string clause;
  for (const FileId file : c.configuration->files())
    if (c.sources.name(file).find('/') == std::string_view::npos &&
        RE2::PartialMatch(std::string(c.sources.text(file)), kClause, &clause))
      return clause + '\n';
  return {};
}

// The `$from` field of a move as a declaration of its own: `pool: [_, {"a-b": $from: "old"}, ...]`.
std::string from_declaration(const runtime::LikelyMove& move) {
  static const RE2 kLabel(R"re(\.?("(?:\\.|[^"\\])*"|[^.\[]+))re");
  static const RE2 kIndex(R"(\[(\d+)\])");
  std::string out;
  std::string closing;
  for (re2::StringPiece rest(move.to);;) {
    if (std::string label; RE2::Consume(&rest, kLabel, &label)) {
      out += label + ": ";
    } else if (size_t index = 0; RE2::Consume(&rest, kIndex, &index)) {
      out += fmt::format("[{}{{", fmt::join(std::vector<std::string_view>(index, "_, "), ""));
      closing += "}, ...]";
    } else {
      append_cue_string(out += "$from: ", move.from);
      return out + closing;
    }
  }
}

}  // namespace

bool check_config_is_new(Run& run, const std::string& path) {
  if (!std::filesystem::exists(run.host().environment.resolve(path))) return true;
  run.diags.emit({}, diag::OutputPathRefused, printable(path),
                 "already exists and will not be overwritten; specify a new file");
  return false;
}

bool write_generated_config(Run& run, const std::string& path, std::string_view text) {
  const auto written = runtime::write_file_atomic(run.host().environment.resolve(path), text);
  if (!written) run.diags.emit({}, diag::OutputNotWritten, "generated configuration", written.error().what);
  return written.has_value();
}

bool generate_missing_config(Run& run, const PlanRequest& request, const std::string& path, Generation& out) {
  if (!check_config_is_new(run, path)) return false;
  for (const runtime::RootVariable& input : run.context().variables)
    out.inputs.emplace(run.compilation().names.text(input.name), input);
  const std::optional<runtime::PlanOptions> options = generation_options(request, run.addresses(), run.diags);
  if (!options) return false;
  const runtime::PlanResult result = run.plan(*options);
  if (!result.ok) return false;
  // The plan that follows repeats the warnings.
  run.diags = Diagnostics();
  out.blocks = std::move(result.plan->generated);
  if (out.blocks.empty()) return true;
  std::string text(runtime::generated_header());
  for (const runtime::GeneratedConfig& block : out.blocks) text += "\n" + block.text;
  if (!write_generated_config(run, path, text)) return false;
  const load::Module& root = run.compilation().terraform().root();
  if (!is_file_of_module(run.host().environment.resolve(path), root))
    out.outside = {root.canonical, {{"imported.tf", std::move(text)}}};
  return true;
}

std::string likely_moves_source(const Run& run, const runtime::Plan& plan) {
  const std::vector<runtime::LikelyMove> moves = runtime::likely_moves(plan).moves;
  const bool is_specification = run.compilation().is_specification();
  std::string text = is_specification ? package_clause(run.compilation()) : "";
  for (const runtime::LikelyMove& move : moves)
    text += (text.empty() ? "" : "\n") + move_caveat(plan, move) +
            (is_specification ? from_declaration(move) : move_text(plan, move)) + '\n';
  return moves.empty() ? "" : text;
}

bool write_likely_moves(Run& run, const runtime::Plan& plan, const std::string& path) {
  const std::string text = likely_moves_source(run, plan);
  if (!text.empty() && !write_generated_config(run, path, text)) return false;
  run.host().notice(
      text.empty() ? fmt::format("no move is proposed, so `{}` was not written", printable(path))
                   : fmt::format("`{}` has the proposed moves, and this plan does not; review them, and plan again",
                                 printable(path)));
  return true;
}

}  // namespace pravo::driver
