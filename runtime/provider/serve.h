// provider::Provider as a plugin: a program that Terraform, or this one, starts.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/provider/connection.h"
#include "runtime/provider/provider.h"
#include "runtime/provider/server.h"

namespace pravo::provider {

// One call of protocol 6 for a provider.
CallStatus answer(Provider& provider, const std::string& method, std::string_view request, std::string& response);
// The same of a call that is answered with a stream. Nothing for any other method.
std::optional<CallStatus> answer_stream(Provider& provider, const std::string& method, std::string_view request,
                                        const SendEvent& send);

// Makes this process a plugin: checks that one is wanted, shakes hands on the standard output, and answers until it is
// told to end. `intercept`, where it is given and returns true, answered a call in the provider's place. The result is
// the exit code; why there is no plugin is said in `fault`.
using Intercept =
    std::function<bool(const std::string& method, std::string_view request, std::string& response, CallStatus& status)>;
int serve(const std::function<std::unique_ptr<Provider>()>& make, const Intercept& intercept, std::string& fault);

}  // namespace pravo::provider
