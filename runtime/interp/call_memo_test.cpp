#include "runtime/interp/call_memo.h"

#include <doctest/doctest.h>

namespace pravo::runtime {
namespace {

// Whether a call that was made very often with one argument is found with another.
bool is_memoized(FunctionId function, const Value& given, const Value& asked, const Value& result = Value()) {
  CallMemo memo;
  const Value* arguments[] = {&given};
  for (int i = 0; i < 1000; ++i) memo.add(function, arguments, result, 1);
  arguments[0] = &asked;
  const CallMemo::Outcome* found = memo.find(function, arguments);
  if (found != nullptr) CHECK(found->result.equals_raw(result));
  return found != nullptr;
}

TEST_CASE("a pure call is found again by the very same arguments") {
  const Value text = Value::string("a");
  CHECK(is_memoized(FunctionId::Upper, text, text, Value::string("A")));
  CHECK(!is_memoized(FunctionId::Upper, text, text.with_marks(MarkSet::Sensitive)));
  CHECK(!is_memoized(FunctionId::Tostring, Value::number(1), Value::boolean(true)));
  CHECK(!is_memoized(FunctionId::Tostring, Value::null(), Value::unknown()));
}

TEST_CASE("what is impure, marked or large is not memoized") {
  const Value text = Value::string("a");
  const Value secret = Value::tuple({text.with_marks(MarkSet::Ephemeral)});
  CHECK(!is_memoized(FunctionId::File, text, text));
  CHECK(!is_memoized(FunctionId::Bcrypt, text, text));
  CHECK(!is_memoized(FunctionId::Length, secret, secret));
  CHECK(!is_memoized(FunctionId::Sensitive, text, text, text.with_marks(MarkSet::Sensitive)));
  CHECK(!is_memoized(FunctionId::Upper, text, text, Value::string(std::string(10000, 'A'))));
}

}  // namespace
}  // namespace pravo::runtime
