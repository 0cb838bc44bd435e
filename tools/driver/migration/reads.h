// What an expression reads, and which of that may be the secret, for the migration of `secret-in-state`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/index/names.h"

namespace pravo::driver {

enum class Secrecy : uint8_t {
  Unknown,  // nothing says that the value is a secret
  Part,     // it is one of several parts of a secret
  Whole,
};

// Attributes and keys; an empty one is any element.
using ValueSteps = std::vector<std::string>;

// How a value is used.
struct ValueDemand {
  Secrecy secrecy = Secrecy::Unknown;
  ValueSteps steps;       // select what is needed of it
  bool may_fail = false;  // a condition or `try` around it may keep it from failing
};

struct ExpressionRead {
  tfindex::Reference reference;
  std::string_view text;  // the reference and those of its steps that mean the same outside of the expression
  size_t steps_in_text = 0;
  ValueDemand demand;  // of the declaration that it refers to
};

struct ExpressionReads {
  std::vector<ExpressionRead> reads;  // the variables of a `for` stand for its collection
  bool has_secret_literal = false;
  bool has_literal_setting = false;  // an attribute of an object, such as `port = 5432`
  std::string_view impure_function;  // one whose result is not given by its arguments
};

// `expression` is a part of the value of `argument`.
ExpressionReads find_reads(const tfindex::Item& argument, hcl::NodeId expression, const ValueDemand& demand);

bool may_name_secret(std::string_view name);

}  // namespace pravo::driver
