// Finds the destroys and creates of a plan that are one object under a new address.
#pragma once

#include <string_view>
#include <vector>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

std::vector<Rename> find_renames(const FinishedPlan& with);
// For the moves that views propose.
void record_renames(std::span<const Rename> renames, ReviewRecord& review);

// Of a remote object. None if one of them is unknown.
std::vector<std::string_view> required_texts(const preflight::ObjectKeys& keys);
// Whether no text differs that may say which object it is. Tags, lists, numbers, descriptions and versions may.
bool has_same_texts(const preflight::ObjectKeys& old, const preflight::ObjectKeys& planned);

}  // namespace pravo::runtime
