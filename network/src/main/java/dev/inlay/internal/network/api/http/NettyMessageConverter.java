package dev.inlay.internal.network.api.http;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.endpoint.RequestPath;
import dev.inlay.internal.memory.CountedBody;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.message.HopByHopHeaders;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MessageTooLargeException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Locale;
import java.util.Map;
import reactor.core.publisher.Flux;

/** Converts between the requests and responses of Netty and those of the runtime. */
final class NettyMessageConverter {

    /** The prefix of the headers that Netty adds to HTTP/2 requests. */
    private static final String HTTP2_PREFIX = "x-http2-";

    private final String appId;
    private final int maxBodySize;

    NettyMessageConverter(String appId, int maxBodySize) {
        this.appId = appId;
        this.maxBodySize = maxBodySize;
    }

    /** The encoded path of a request target, without query. The target may be an absolute URL. */
    static String rawPath(String uri) {
        int query = uri.indexOf('?');
        String path = query < 0 ? uri : uri.substring(0, query);
        if (path.startsWith("/") || path.isEmpty()) {
            return path;
        }
        int authority = path.indexOf("://");
        int slash = authority < 0 ? -1 : path.indexOf('/', authority + 3);
        return slash < 0 ? "/" : path.substring(slash);
    }

    /** @param memory counts the body while it is read */
    InvokeRequest read(HttpRequest in, String rawPath, MessageBody received, Reservation memory) {
        String uri = in.uri();
        int query = uri.indexOf('?');
        return new InvokeRequest(
                appId,
                in.method().name().toUpperCase(Locale.ROOT),
                RequestPath.normalize(rawPath),
                query < 0 ? "" : uri.substring(query + 1),
                headers(in),
                body(in, received, memory));
    }

    private static MessageHeaders headers(HttpRequest in) {
        boolean http2 = isHttp2(in);
        MessageHeaders.Builder headers = MessageHeaders.builder();
        for (Map.Entry<String, String> field : in.headers()) {
            String name = field.getKey();
            if (!HttpHeaderNames.HOST.contentEqualsIgnoreCase(name)
                    && !HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)
                    && !(http2 && name.startsWith(HTTP2_PREFIX))) {
                headers.add(name, field.getValue());
            }
        }
        return headers.build();
    }

    private static boolean isHttp2(HttpRequest in) {
        return in.protocolVersion().majorVersion() == 2;
    }

    private MessageBody body(HttpRequest in, MessageBody received, Reservation memory) {
        HttpHeaders fields = in.headers();
        if (fields.containsValue(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED, true)) {
            return ofUnknownLength(received, memory);
        }
        String contentLength = fields.get(HttpHeaderNames.CONTENT_LENGTH);
        if (contentLength != null) {
            long length = length(contentLength);
            if (length > maxBodySize) {
                return tooLarge(length);
            } else if (length == 0) {
                return MessageBody.empty();
            }
            return received.isReplayable()
                    ? received
                    : MessageBody.stream(CountedBody.of(received.stream(), length, memory), length);
        }
        // HTTP/2 requests may have a body without Content-Length. It has no meaning for GET and HEAD.
        boolean isEmpty = !isHttp2(in)
                || in.method().equals(HttpMethod.GET)
                || in.method().equals(HttpMethod.HEAD);
        return isEmpty ? MessageBody.empty() : ofUnknownLength(received, memory);
    }

    private MessageBody tooLarge(long length) {
        return MessageBody.stream(Flux.error(() -> new MessageTooLargeException(maxBodySize)), length);
    }

    private MessageBody ofUnknownLength(MessageBody received, Reservation memory) {
        return MessageBody.stream(CountedBody.of(LimitedBody.of(received.stream(), maxBodySize), -1, memory));
    }

    private static long length(String contentLength) {
        try {
            return Long.parseLong(contentLength);
        } catch (NumberFormatException e) {
            throw new InlayException(
                    CommonError.BAD_REQUEST,
                    CommonError.BAD_REQUEST.text("Content-Length is '" + contentLength + "'"),
                    e);
        }
    }

    /**
     * Writes status and headers of a response into {@code out}, and returns the body to send.
     *
     * @throws IllegalArgumentException if the status or a header is invalid
     */
    static MessageBody write(HttpRequest in, InvokeResponse response, HttpResponse out) {
        if (response.status() < 100 || response.status() > 999) {
            throw new IllegalArgumentException("invalid status code: " + response.status());
        }
        HttpHeaders fields = out.headers();
        HopByHopHeaders connectionHeaders =
                HopByHopHeaders.of(response.headers().all("connection"));
        response.headers().forEach((name, values) -> {
            if (!connectionHeaders.contains(name.toLowerCase(Locale.ROOT))
                    && !HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)) {
                for (int i = 0; i < values.size(); i++) {
                    fields.add(name, values.get(i));
                }
            }
        });
        out.setStatus(HttpResponseStatus.valueOf(response.status()));
        MessageBody body = response.body();
        boolean isHead = in.method().equals(HttpMethod.HEAD);
        boolean isOmitted = isHead || hasNoBody(response.status());
        if (isOmitted ? isHead && body.length() > 0 : body.length() >= 0) {
            fields.set(HttpHeaderNames.CONTENT_LENGTH, Long.toString(body.length()));
        }
        if (isOmitted) {
            body.release();
            return MessageBody.empty();
        }
        return body;
    }

    private static boolean hasNoBody(int status) {
        return status == 204 || status == 205 || status == 304;
    }
}
