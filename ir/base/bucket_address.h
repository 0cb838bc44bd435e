// Module sources that name a bucket. The loader and the installer must agree on their spelling in the manifest.
#pragma once

#include <string>
#include <string_view>

namespace pravo {

// A bucket's source in full, as Terraform spells it: `b.s3.amazonaws.com/m.zip` is
// `s3::https://s3.amazonaws.com/b/m.zip`. Empty if the source names no bucket.
std::string spell_out_bucket_source(std::string_view source);

// Without the parameters that hold AWS keys.
std::string without_bucket_keys(std::string_view source);

}  // namespace pravo
