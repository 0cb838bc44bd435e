#include "passes/fold/misread_files.h"

#include <optional>
#include <string>

#include "ir/diagnostics/syntax.h"
#include "ir/functions/functions.h"
#include "ir/functions/misreading.h"
#include "passes/fold/written_paths.h"

namespace pravo::passes {

namespace {

class DecodedFiles {
 public:
  DecodedFiles(const Program& program, const ModuleBody& body) : program_(program), body_(body) {}

  void report(EvalHost& files, Diagnostics& diags) {
    for (uint32_t i = 0; i < body_.insts.size(); ++i) {
      const InstId decode(i);
      if (!calls(decode, FunctionId::Csvdecode)) continue;
      const InstId read = behind_locals(body_, body_.operand(decode, 0));
      if (!calls(read, FunctionId::File)) continue;
      const std::optional<std::string> path = written_path(program_, body_, body_.operand(read, 0));
      if (!path) continue;
      std::string text;
      const Result<bool> found = files.read_file(*path, [&](std::string_view part) {
        text += part;
        return true;
      });
      if (!found.ok()) continue;
      if (const auto misreading = functions::find_csv_misreading(text))
        diags.emit(body_.range(decode), diag::MisreadFile, *path, misreading->cause)
            .help(std::string(misreading->remedy));
    }
  }

 private:
  bool calls(InstId id, FunctionId function) const {
    const Inst& inst = body_.inst(id);
    return inst.kind == OpKind::Call && inst.operand_count == 1 &&
           find_function(program_.text(NameId(inst.payload))) == function;
  }

  const Program& program_;
  const ModuleBody& body_;
};

}  // namespace

void report_misread_files(const Program& program, EvalHost& files, Diagnostics& diags) {
  for (const auto& body : program.bodies) DecodedFiles(program, *body).report(files, diags);
}

}  // namespace pravo::passes
