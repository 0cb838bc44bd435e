#include "ir/eval/eval_host.h"

namespace pravo {

namespace {

std::unique_ptr<EvalError> refused(std::string_view what) {
  return fail(EvalErrorKind::Refused, std::string(what) + " is not known before the configuration runs");
}

}  // namespace

Result<bool> RefusingHost::read_file(std::string_view, TakePart) { return refused("the content of a file"); }
Result<EvalHost::FileKind> RefusingHost::file_kind(std::string_view) { return refused("the content of a file"); }
Result<std::vector<EvalHost::DirectoryEntry>> RefusingHost::list_directory(std::string_view) {
  return refused("the content of a directory");
}
Result<std::string> RefusingHost::working_directory() { return refused("the working directory"); }
Result<std::string> RefusingHost::home_directory() { return refused("the home directory"); }
Result<Moment> RefusingHost::now() { return refused("the current time"); }
Result<Moment> RefusingHost::plan_timestamp() { return refused("the time of the plan"); }
Result<bool> RefusingHost::random(std::span<uint8_t>) { return refused("a random value"); }
Result<Value> RefusingHost::render_template(std::string_view, std::string_view, const Value&) {
  return refused("the result of a template");
}

}  // namespace pravo
