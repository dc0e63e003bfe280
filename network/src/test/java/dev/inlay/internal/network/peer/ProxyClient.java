package dev.inlay.internal.network.peer;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The client side of one call of any kind. */
final class ProxyClient extends ClientCall.Listener<byte[]> {

    /** The end of a call. */
    record End(Status status, Metadata trailers) {}

    final ClientCall<byte[], byte[]> call;
    final CompletableFuture<Metadata> headers = new CompletableFuture<>();
    final BlockingQueue<byte[]> responses = new LinkedBlockingQueue<>();
    final CompletableFuture<End> end = new CompletableFuture<>();
    final BlockingQueue<String> ready = new LinkedBlockingQueue<>();

    private ProxyClient(Channel channel, String method, CallOptions options) {
        call = channel.newCall(ScriptedApp.method(method), options);
    }

    static ProxyClient start(Channel channel, String method, Metadata headers, CallOptions options) {
        ProxyClient client = new ProxyClient(channel, method, options);
        client.call.start(client, headers);
        return client;
    }

    static ProxyClient start(Channel channel, String method, Metadata headers) {
        return start(channel, method, headers, CallOptions.DEFAULT);
    }

    /** The metadata with an app id. */
    static Metadata to(String appId) {
        Metadata headers = new Metadata();
        headers.put(ascii("dapr-app-id"), appId);
        return headers;
    }

    static Metadata.Key<String> ascii(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /** Sends a complete unary request. */
    ProxyClient unary(String text) {
        call.request(2);
        call.sendMessage(text.getBytes(StandardCharsets.UTF_8));
        call.halfClose();
        return this;
    }

    void send(String text) {
        call.sendMessage(text.getBytes(StandardCharsets.UTF_8));
    }

    String response() throws Exception {
        return text(responses);
    }

    static String text(BlockingQueue<byte[]> messages) throws Exception {
        byte[] message = messages.poll(TwoRuntimes.LIMIT.toSeconds(), TimeUnit.SECONDS);
        return message == null ? "(no message)" : new String(message, StandardCharsets.UTF_8);
    }

    static <T> T next(BlockingQueue<T> queue) throws Exception {
        T item = queue.poll(TwoRuntimes.LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (item == null) {
            throw new AssertionError("nothing came");
        }
        return item;
    }

    /** The next response message. If the call has ended instead, the error contains its status. */
    byte[] nextResponse() throws Exception {
        byte[] response = responses.poll(TwoRuntimes.LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (response == null) {
            throw new AssertionError(
                    end.isDone() ? "the call ended with " + end.get().status() : "nothing came, and the call is open");
        }
        return response;
    }

    End end() throws Exception {
        return end.get(TwoRuntimes.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    Status status() throws Exception {
        return end().status();
    }

    @Override
    public void onHeaders(Metadata received) {
        headers.complete(received);
    }

    @Override
    public void onMessage(byte[] message) {
        responses.add(message);
    }

    @Override
    public void onReady() {
        ready.add("ready");
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        end.complete(new End(status, trailers));
    }
}
