// The hazards in a saved plan.
#pragma once

#include <string>
#include <string_view>

#include "ir/value/json_reader.h"
#include "runtime/plan/review_record.h"

namespace pravo::runtime {

// A JSON object.
std::string format_hazard(const Hazard& hazard);
Hazard read_hazard(JsonReader& reader);

// Formats 3 to 5 have lists of addresses in place of hazards. False if the key names no such list.
bool read_earlier_hazards(std::string_view key, JsonReader& reader, std::vector<Hazard>& out);
// Those formats have the other hazards only among their findings.
void add_hazards_of_findings(ReviewRecord& record);

}  // namespace pravo::runtime
