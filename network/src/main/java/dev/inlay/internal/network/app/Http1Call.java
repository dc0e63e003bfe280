package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.URI;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/** A request to the application on its way to a connection, and the caller that waits for the response. Thread-safe. */
final class Http1Call {

    /** Without PUT and DELETE: the methods of actors are called with PUT, and they are not idempotent. */
    private static final Set<HttpMethod> SAFE_VERBS =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.TRACE);

    private final HttpRequest head;
    private final MessageBody body;
    private final Http1Pool pool;

    private volatile @Nullable MonoSink<InvokeResponse> caller;
    private volatile @Nullable Thread responding;
    private volatile boolean hasResponded;
    private volatile boolean isCancelled;
    private volatile boolean isRepeated;
    private volatile @Nullable Http1Client client;

    /** @throws IllegalArgumentException if the request cannot be written as HTTP */
    Http1Call(URI target, InvokeRequest request, Http1Pool pool) {
        this.head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.verb()), uriOf(request));
        this.body = request.body();
        this.pool = pool;
        HttpHeaders headers = head.headers().add(HttpHeaderNames.HOST, target.getRawAuthority());
        HttpAppHeaders.write(request, headers);
        addIfAbsent(headers, HttpHeaderNames.USER_AGENT, "inlay");
        addIfAbsent(headers, HttpHeaderNames.ACCEPT, "*/*");
        if (body.length() < 0) {
            headers.add(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
    }

    void start(MonoSink<InvokeResponse> sink) {
        caller = sink;
        pool.assign(this);
    }

    private static String uriOf(InvokeRequest request) {
        String uri = request.pathAndQuery();
        for (int i = 0; i < uri.length(); i++) {
            char c = uri.charAt(i);
            if (c == '#') {
                return uri.substring(0, i);
            } else if (c <= ' ' || c == 0x7f) {
                throw new IllegalArgumentException("path or query contains a space or a control character at position "
                        + i + " (expected: percent-encoding)");
            }
        }
        return uri;
    }

    private static void addIfAbsent(HttpHeaders headers, CharSequence name, String value) {
        if (!headers.contains(name)) {
            headers.add(name, value);
        }
    }

    HttpRequest head() {
        return head;
    }

    MessageBody body() {
        return body;
    }

    /** Returns false if the caller has left; otherwise a cancellation from now on reaches the connection. */
    boolean attach(Http1Client connection) {
        client = connection;
        return !isCancelled;
    }

    void respond(InvokeResponse response) {
        responding = Thread.currentThread();
        Objects.requireNonNull(caller).success(response);
        hasResponded = true;
    }

    /** Sends the request a second time, if that can do no harm. Returns whether it does. */
    boolean repeat() {
        if (isCancelled || isRepeated || !body.isReplayable() || !SAFE_VERBS.contains(head.method())) {
            return false;
        }
        isRepeated = true;
        client = null;
        pool.assignNew(this);
        return true;
    }

    /** @param wasSent whether the application may have received the request */
    void fail(Throwable error, boolean wasSent) {
        if (!isCancelled) {
            Objects.requireNonNull(caller)
                    .error(new NoResponseException(ErrorMessages.of(error), wasSent || isRepeated, error));
        }
    }

    /** The caller has left. One that does so because it has the response goes on to read the body. */
    void cancel() {
        if (hasResponded || Thread.currentThread().equals(responding)) {
            return;
        }
        isCancelled = true;
        Http1Client connection = client;
        if (connection == null) {
            pool.stopWaiting(this);
        } else {
            connection.cancel(this);
        }
    }
}
