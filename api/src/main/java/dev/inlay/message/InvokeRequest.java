package dev.inlay.message;

import org.jspecify.annotations.Nullable;

/**
 * A request to an application. The same type is used for the caller's request, between instances, and for the
 * application.
 *
 * @param appId the application to call; {@code id} or {@code id.namespace}
 * @param verb the HTTP verb, in upper case
 * @param method the percent-encoded path, without leading slash and query
 * @param query the encoded query string without question mark; empty for none
 * @param headers the headers; {@code Content-Type} is included, {@code Content-Length} is not
 * @param body the body
 * @param plainMethod the path if it was not part of a URL, as in the gRPC API: percent signs in it are literal; null if
 *     the path came from a URL
 */
public record InvokeRequest(
        String appId,
        String verb,
        String method,
        String query,
        MessageHeaders headers,
        MessageBody body,
        @Nullable String plainMethod) {

    /** Removes a slash before the method. */
    public InvokeRequest {
        method = method.startsWith("/") ? method.substring(1) : method;
    }

    /** Creates a request whose caller is not known. */
    public InvokeRequest(
            String appId, String verb, String method, String query, MessageHeaders headers, MessageBody body) {
        this(appId, verb, method, query, headers, body, null);
    }

    /** Creates a request without a query, headers and a body. */
    public InvokeRequest(String appId, String verb, String method) {
        this(appId, verb, method, "", MessageHeaders.empty(), MessageBody.empty());
    }

    /** The value of the header {@code Content-Type}. */
    public @Nullable String contentType() {
        return headers.first("content-type");
    }

    /** This request with other headers. */
    public InvokeRequest withHeaders(MessageHeaders newHeaders) {
        return new InvokeRequest(appId, verb, method, query, newHeaders, body, plainMethod);
    }

    /** This request with one value for a header. */
    public InvokeRequest withHeader(String name, String value) {
        return withHeaders(headers.toBuilder().set(name, value).build());
    }

    /** This request with another body. */
    public InvokeRequest withBody(MessageBody newBody) {
        return new InvokeRequest(appId, verb, method, query, headers, newBody, plainMethod);
    }

    /** This request with another path. */
    public InvokeRequest withMethod(String newMethod) {
        return new InvokeRequest(appId, verb, newMethod, query, headers, body);
    }

    /** Replaces the path, both encoded and plain. */
    public InvokeRequest withMethod(MethodPath path) {
        return new InvokeRequest(
                appId,
                verb,
                path.encoded(),
                query,
                headers,
                body,
                plainMethod == null ? null : leadingSlash() + path.decoded());
    }

    /** Replaces the path by one that is not part of a URL. It is not normalized yet. */
    public InvokeRequest withPlainMethod(String plain) {
        return new InvokeRequest(appId, verb, MethodPath.inRequestLine(plain), query, headers, body, plain);
    }

    /**
     * The normalized path.
     *
     * @throws InvalidMethodException if it contains characters that are not allowed
     */
    public MethodPath path() {
        return plainMethod == null ? MethodPath.of(method) : MethodPath.ofPlain(plainMethod);
    }

    /**
     * The normalized path as the name of an actor's method, in which percent signs are text.
     *
     * @throws InvalidMethodException if it contains characters that are not allowed
     */
    public String actorMethod() {
        return plainMethod == null ? path().asName() : MethodPath.resolvePlain(plainMethod);
    }

    /**
     * The normalized path for an application that speaks gRPC, with a leading slash if the caller sent one.
     *
     * @throws InvalidMethodException if it contains characters that are not allowed
     */
    public String grpcMethod() {
        return leadingSlash() + path().decoded();
    }

    private String leadingSlash() {
        return plainMethod != null && plainMethod.startsWith("/") ? "/" : "";
    }

    /** This request with another HTTP method. */
    public InvokeRequest withVerb(String newVerb) {
        return new InvokeRequest(appId, newVerb, method, query, headers, body, plainMethod);
    }

    /** This request with another query. */
    public InvokeRequest withQuery(String newQuery) {
        return new InvokeRequest(appId, verb, method, newQuery, headers, body, plainMethod);
    }

    /** Path and query for the request line. */
    public String pathAndQuery() {
        return query.isEmpty() ? "/" + method : "/" + method + "?" + query;
    }
}
