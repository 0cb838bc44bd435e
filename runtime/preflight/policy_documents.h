// Recovers the known parts of a policy whose text is unknown, for example because it holds the ARN of a new bucket.
#pragma once

#include "runtime/interp/value_origin.h"
#include "runtime/preflight/subject.h"

namespace pravo::preflight {

// Fills Subject::documents. It reads `jsonencode`, string templates and `aws_iam_policy_document`. `config` is the
// place of the subject's configuration.
void add_policy_documents(Subject& subject, const runtime::ValuePlace& config);

}  // namespace pravo::preflight
