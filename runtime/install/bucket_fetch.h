// Downloads modules from S3 and GCS, with the credentials of the state backends.
#pragma once

#include <atomic>
#include <string>

#include "ir/base/module_source.h"

namespace pravo::install {

// Both return why they failed, or nothing. No message holds a credential.

// Writes the object that the source names to `file`.
std::string download_bucket_object(const ModuleSource& module, const std::string& file, const std::atomic<int>* stop);

// Writes the objects below the source's prefix into `directory`, which does not exist yet, and nothing outside of it.
std::string download_bucket_prefix(const ModuleSource& module, const std::string& directory,
                                   const std::atomic<int>* stop);

}  // namespace pravo::install
