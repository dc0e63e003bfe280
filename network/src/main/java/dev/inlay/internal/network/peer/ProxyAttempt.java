package dev.inlay.internal.network.peer;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/**
 * One attempt at a {@link ProxiedCall}: the client call to the callee. Once settled, an attempt is not retried and all
 * messages are forwarded. {@link ProxiedCall} makes all decisions and calls this class under its lock.
 */
final class ProxyAttempt extends ClientCall.Listener<byte[]> {

    private final ProxiedCall proxied;
    private final ClientCall<byte[], byte[]> callee;
    private final MonoSink<Void> outcome;
    private @Nullable Metadata bufferedHeaders;
    private boolean settled;

    ProxyAttempt(ProxiedCall proxied, ClientCall<byte[], byte[]> callee, MonoSink<Void> outcome) {
        this.proxied = proxied;
        this.callee = callee;
        this.outcome = outcome;
    }

    void start(Metadata headers) {
        callee.start(this, headers);
        callee.request(1);
    }

    boolean isReady() {
        return callee.isReady();
    }

    void send(byte[] message) {
        callee.sendMessage(message);
    }

    void halfClose() {
        callee.halfClose();
    }

    void requestOne() {
        callee.request(1);
    }

    void cancel(String reason) {
        callee.cancel(reason, null);
    }

    boolean isSettled() {
        return settled;
    }

    void bufferHeaders(Metadata headers) {
        bufferedHeaders = headers;
    }

    /** Settles the attempt; returns the response headers if they were buffered. */
    @Nullable Metadata settle() {
        settled = true;
        Metadata headers = bufferedHeaders;
        bufferedHeaders = null;
        return headers;
    }

    /** Completes the policy around the attempt. */
    void succeed() {
        outcome.success();
    }

    /** Reports a failure before the attempt was settled; the policy may retry. */
    void fail(ProxyCallException fault) {
        outcome.error(fault);
    }

    @Override
    public void onReady() {
        proxied.onCalleeReady(this);
    }

    @Override
    public void onHeaders(Metadata headers) {
        proxied.onResponseHeaders(this, headers);
    }

    @Override
    public void onMessage(byte[] message) {
        proxied.onResponseMessage(this, message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        proxied.onResponseEnd(this, TargetApp.asSeenByCaller(status), trailers);
    }
}
