package dev.inlay.internal.network.api.http;

import dev.inlay.internal.endpoint.ErrorResponses;
import dev.inlay.internal.endpoint.RequestPath;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Router;
import dev.inlay.internal.memory.CountedBody;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.message.CallerAddress;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageFilter;
import dev.inlay.message.MessageHeaders;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Handles a request of any HTTP version: converts it, applies the filters and the router, and converts the response.
 *
 * <p>Thread-safe.
 */
final class ApiHandler {

    private static final InvokeResponse BAD_REQUEST = Responses.text(400, "400 Bad Request");
    private static final InvokeResponse SERVER_OPTIONS =
            new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty());

    private static final Mono<InvokeResponse> NO_RESPONSE =
            Mono.error(() -> new IllegalStateException("a filter returned no response"));

    /** About what the connection and the objects of a request take. */
    private static final int REQUEST_SIZE = 8 << 10;

    /** The filter chain, and the filters of the Configuration that it was created from. */
    private record Chain(List<MessageFilter> pipeline, Function<InvokeRequest, Mono<InvokeResponse>> start) {}

    private final NettyMessageConverter exchange;
    private final @Nullable CrossOriginGuard guard;
    private final List<MessageFilter> before;
    private final Supplier<List<MessageFilter>> pipeline;
    private final Router router;
    private final ErrorResponses errors;
    private final ActiveRequests inFlight;
    private volatile @Nullable Chain chain;
    private volatile boolean keepAlive = true;

    /**
     * @param guard rejects requests of web pages; null to accept them
     * @param before the outer filters, which never change
     * @param pipeline returns the current filters of the Configuration
     */
    ApiHandler(
            NettyMessageConverter exchange,
            @Nullable CrossOriginGuard guard,
            List<MessageFilter> before,
            Supplier<List<MessageFilter>> pipeline,
            Router router,
            ErrorResponses errors,
            ActiveRequests inFlight) {
        this.exchange = exchange;
        this.guard = guard;
        this.before = before;
        this.pipeline = pipeline;
        this.router = router;
        this.errors = errors;
        this.inFlight = inFlight;
    }

    /** From now on, each response closes its connection. */
    void disableKeepAlive() {
        keepAlive = false;
    }

    boolean keepsAlive() {
        return keepAlive && !inFlight.isDraining();
    }

    /** The header of a request has arrived. Returns its memory, which must be passed to {@link #end}. */
    Reservation begin(Channel channel) {
        inFlight.begin();
        HeaderTimeoutHandler.requestStarted(channel);
        return MemoryBudget.PROCESS.reservation();
    }

    /** The response is written, or the client has left. */
    void end(Channel channel, Reservation memory) {
        memory.release();
        inFlight.end();
        HeaderTimeoutHandler.requestEnded(channel);
    }

    /** The context in which a response is subscribed to. */
    static Context contextOf(@Nullable SocketAddress caller) {
        return caller instanceof InetSocketAddress address
                ? CallerAddress.put(Context.empty(), address)
                : Context.empty();
    }

    /**
     * Returns the response, or an error for {@link #failure}.
     *
     * @param received the bytes after the header
     */
    Mono<InvokeResponse> answer(HttpRequest in, MessageBody received, Reservation memory) {
        try {
            String rawPath = NettyMessageConverter.rawPath(in.uri());
            if (!RequestPath.isWellFormed(rawPath)) {
                return Mono.just(BAD_REQUEST);
            }
            if (in.uri().equals("*") && in.method().name().equals("OPTIONS")) {
                return Mono.just(SERVER_OPTIONS);
            }
            InvokeRequest request = exchange.read(in, rawPath, received, memory);
            String fault = guard == null ? null : guard.rejectionReason(request, in.headers());
            if (fault != null) {
                request.body().release();
                return Mono.just(Responses.text(403, fault));
            }
            admit(request, memory);
            return start().apply(request).switchIfEmpty(NO_RESPONSE);
        } catch (RuntimeException e) {
            return Mono.just(errors.of(e));
        }
    }

    InvokeResponse failure(Throwable error) {
        return errors.of(error);
    }

    private void admit(InvokeRequest request, Reservation memory) {
        try {
            memory.admit(
                    router.useOf(request),
                    REQUEST_SIZE + CountedBody.initialSize(request.body().length()));
        } catch (MemoryLimitException e) {
            request.body().release();
            throw e;
        }
    }

    private Function<InvokeRequest, Mono<InvokeResponse>> start() {
        List<MessageFilter> configured = pipeline.get();
        Chain current = chain;
        if (current == null || !current.pipeline().equals(configured)) {
            List<MessageFilter> filters = new ArrayList<>(before);
            filters.addAll(configured);
            current = new Chain(List.copyOf(configured), MessageFilter.chain(filters, router::answer));
            chain = current;
        }
        return current.start();
    }

    /** Writes status and headers of a response into {@code out}, and returns the body to send. */
    MessageBody prepare(HttpRequest in, InvokeResponse response, HttpResponse out, Reservation memory) {
        MessageBody body;
        try {
            body = NettyMessageConverter.write(in, response, out);
        } catch (IllegalArgumentException e) {
            // A store or an application has returned an invalid header.
            response.body().release();
            out.headers().clear();
            body = NettyMessageConverter.write(in, errors.of(e), out);
        }
        if (body.isReplayable() && body.length() > REQUEST_SIZE) {
            // It stays in memory until the client has read it.
            memory.force(body.length());
        }
        return body;
    }
}
