// For -json-into: user interfaces that pass every event to two others.
#pragma once

#include <memory>

#include "tools/pravoc/ui/run_ui.h"
#include "tools/pravoc/ui/test_ui.h"

namespace pravo::cli {

std::unique_ptr<RunUi> make_tee_ui(std::unique_ptr<RunUi> text, std::unique_ptr<RunUi> json);
std::unique_ptr<TestUi> make_tee_ui(std::unique_ptr<TestUi> text, std::unique_ptr<TestUi> json);

}  // namespace pravo::cli
