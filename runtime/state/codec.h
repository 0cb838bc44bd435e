// Converts between a State and the document that a backend stores.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/program/address_syntax.h"
#include "runtime/state/state_text.h"

namespace pravo::runtime {

class StateCodec {
 public:
  virtual ~StateCodec() = default;

  // An empty document is an empty state. Nothing, after an error that names it `name`, if it is damaged.
  virtual std::optional<State> decode(std::string_view document, std::string_view name, Diagnostics& diags) const = 0;
  virtual void encode(const State& state, StateSchemas& schemas, TextSink sink) const = 0;

  // The records of the journal: one instance each, as one JSON value on one line.
  virtual std::string encode_instance(const StateResource& resource, const StateInstance& instance,
                                      StateSchemas& schemas) const = 0;
  virtual std::expected<State, std::string> decode_instances(const std::vector<std::string_view>& records) const = 0;
  virtual const AddressSyntax& addresses() const = 0;
  // Whether its documents hold State::transactions.
  virtual bool has_transactions() const { return false; }
};

// Terraform's state file, version 4.
const StateCodec& state_v4_codec();

}  // namespace pravo::runtime
