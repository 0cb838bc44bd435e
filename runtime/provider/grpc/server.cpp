// The server of plugins that are programs of ours (provider/server.h).
#include "runtime/provider/server.h"

#include <future>
#include <thread>

#include <grpc/support/log.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/grpcpp.h>

#include "runtime/provider/grpc/buffer.h"

namespace pravo::provider {

namespace {

constexpr int kMaxMessage = 1 << 30;

class GrpcServer : public Server, private grpc::CallbackGenericService {
 public:
  explicit GrpcServer(ServerOptions options) : options_(std::move(options)) {
    grpc::ServerBuilder builder;
    builder.SetMaxReceiveMessageSize(kMaxMessage);
    builder.SetMaxSendMessageSize(kMaxMessage);
    std::shared_ptr<grpc::ServerCredentials> credentials = grpc::InsecureServerCredentials();
    if (!options_.certificate.empty()) {
      grpc::SslServerCredentialsOptions tls(GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY);
      tls.pem_root_certs = options_.client_certificate;
      tls.pem_key_cert_pairs.push_back({options_.key, options_.certificate});
      credentials = grpc::SslServerCredentials(tls);
    }
    builder.AddListeningPort("unix:" + options_.socket, credentials);
    builder.RegisterCallbackGenericService(this);
    server_ = builder.BuildAndStart();
  }
  ~GrpcServer() override {
    if (server_ != nullptr) server_->Shutdown(std::chrono::system_clock::now());
  }
  bool good() const { return server_ != nullptr; }

 private:
  // One call. gRPC's threads only carry messages; the answer may take minutes.
  class Call : public grpc::ServerGenericBidiReactor {
   public:
    Call(const GrpcServer& server, std::string method) : server_(server), method_(std::move(method)) {
      StartRead(&request_);
    }
    void OnReadDone(bool good) override {
      if (!good) return Finish(grpc::Status(grpc::StatusCode::INVALID_ARGUMENT, "the request is missing"));
      std::thread([this] {
        std::string request;
        copy_bytes(request_, request);
        if (const auto& stream = server_.options_.stream_handler)
          if (auto end = stream(method_, request, [this](std::string_view event) { return send(event); }))
            return Finish(grpc::Status(static_cast<grpc::StatusCode>(end->code), end->message));
        std::string response;
        CallStatus status = server_.options_.handler(method_, request, response);
        if (!status.ok()) return Finish(grpc::Status(static_cast<grpc::StatusCode>(status.code), status.message));
        response_ = to_buffer(response);
        StartWriteAndFinish(&response_, grpc::WriteOptions(), grpc::Status::OK);
      }).detach();
    }
    void OnWriteDone(bool good) override { std::promise<bool>(std::move(written_)).set_value(good); }
    void OnDone() override { delete this; }

   private:
    // gRPC allows one write at a time.
    bool send(std::string_view event) {
      written_ = {};
      std::future<bool> done = written_.get_future();
      response_ = to_buffer(event);
      StartWrite(&response_);
      return done.get();
    }

    std::promise<bool> written_;
    const GrpcServer& server_;
    std::string method_;
    grpc::ByteBuffer request_;
    grpc::ByteBuffer response_;
  };

  grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override {
    return new Call(*this, context->method());
  }

  const ServerOptions options_;
  std::unique_ptr<grpc::Server> server_;
};

}  // namespace

extern "C" __attribute__((visibility("default"))) Server* pravo_open_server(ServerOptions options) {
  gpr_set_log_function([](gpr_log_func_args*) {});
  auto server = std::make_unique<GrpcServer>(std::move(options));
  return server->good() ? server.release() : nullptr;
}

}  // namespace pravo::provider
