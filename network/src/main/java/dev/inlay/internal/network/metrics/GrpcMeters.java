package dev.inlay.internal.network.metrics;

import dev.inlay.internal.telemetry.GrpcCallListener;

/** The metrics of gRPC calls, either on clients or on servers. Thread-safe. */
final class GrpcMeters implements GrpcCallListener {

    private final Meters.Count completed;
    private final Meters.Distribution received;
    private final Meters.Distribution sent;
    private final Meters.Distribution latency;

    private GrpcMeters(
            Meters.Count completed,
            Meters.Distribution received,
            Meters.Distribution sent,
            Meters.Distribution latency) {
        this.completed = completed;
        this.received = received;
        this.sent = sent;
        this.latency = latency;
    }

    /** Calls to the API and to the internal port. */
    static GrpcMeters forServer(Meters meters) {
        String method = "grpc_server_method";
        String status = "grpc_server_status";
        return new GrpcMeters(
                meters.counter(
                        "dapr_grpc_io_server_completed_rpcs",
                        "gRPC calls answered, by method and status.",
                        method,
                        status),
                meters.size(
                        "dapr_grpc_io_server_received_bytes_per_rpc",
                        "Size of all request messages of a call, in bytes.",
                        method),
                meters.size(
                        "dapr_grpc_io_server_sent_bytes_per_rpc",
                        "Size of all messages that answered a call, in bytes.",
                        method),
                meters.latency(
                        "dapr_grpc_io_server_server_latency",
                        "Time from the start of a call to its status, as the called side sees it, in milliseconds.",
                        method,
                        status));
    }

    /** Calls to other instances and to the application. */
    static GrpcMeters forClient(Meters meters) {
        String method = "grpc_client_method";
        String status = "grpc_client_status";
        return new GrpcMeters(
                meters.counter(
                        "dapr_grpc_io_client_completed_rpcs", "gRPC calls made, by method and status.", method, status),
                meters.size(
                        "dapr_grpc_io_client_received_bytes_per_rpc",
                        "Size of all messages received in answer to a call, in bytes.",
                        method),
                meters.size(
                        "dapr_grpc_io_client_sent_bytes_per_rpc",
                        "Size of all messages sent with a call, in bytes.",
                        method),
                meters.latency(
                        "dapr_grpc_io_client_roundtrip_latency",
                        "Time from the start of a call to its status, as the caller sees it, in milliseconds.",
                        method,
                        status));
    }

    @Override
    public void callEnded(String method, String status, long receivedBytes, long sentBytes, long nanos) {
        completed.increment(method, status);
        received.record(receivedBytes, method);
        sent.record(sentBytes, method);
        latency.record(Meters.millis(nanos), method, status);
    }
}
