// The object or prefix that an `s3::` or `gcs::` source names.
#pragma once

#include <string>

#include "ir/base/module_source.h"

namespace pravo::install {

struct BucketSource {
  std::string bucket;
  std::string key;      // of an archive, or the prefix of a directory
  std::string version;  // S3's version id or the generation of GCS; empty: the current one
  std::string region;   // of S3
  std::string store;    // the URL of an S3-compatible store; empty: AWS or Google
  std::string fault;    // why the source is not valid; it quotes no part of it
};

BucketSource parse_bucket_source(const ModuleSource& module);

}  // namespace pravo::install
