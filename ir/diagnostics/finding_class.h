// The classes of findings, by which `check` orders its report and decides whether it fails.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo {

// Why a diagnostic may not hold, or may be no fault of the code.
enum class Doubt : uint8_t {
  None,
  Values,    // it is an error only with values that evaluate it, or that are sensitive
  Library,   // it holds only for a root module, and the directory looks like a library
  Checkout,  // it comes from the machine, or from what the checkout lacks
  Harmless,  // the code may well be meant as it is
};

// Most important first.
enum class FindingClass : uint8_t { Error, Failure, Mistake, Secret, Advice, Unchecked };

inline constexpr std::array<std::string_view, 6> kFindingClassNames = {"error",  "failure", "mistake",
                                                                       "secret", "advice",  "unchecked"};

inline std::string_view class_name(FindingClass which) { return kFindingClassNames.at(static_cast<size_t>(which)); }
std::optional<FindingClass> find_class(std::string_view name);

// By its row, its final severity and its doubt.
FindingClass class_of(const Diagnostic& diagnostic);

}  // namespace pravo
