package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.dapr.v1.CommonProtos.HTTPExtension;
import io.dapr.v1.CommonProtos.InvokeRequest;
import io.dapr.v1.CommonProtos.InvokeResponse;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprGrpc.DaprBlockingStub;
import io.dapr.v1.DaprInvokeProtos.InvokeServiceRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The behaviour of {@code InvokeService} for an HTTP application. Subclasses verify it for calls within one runtime and
 * between two, and for daprd.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class InvokeServiceContract {

    final HttpEchoApp app = new HttpEchoApp();
    private List<ApiTarget> targets = List.of();
    private ManagedChannel channel;
    private DaprBlockingStub dapr;

    /**
     * Starts one or two runtimes. The test calls the first; the one with app id {@code app} is connected to
     * {@link #app}.
     */
    abstract List<ApiTarget> start(Path folder);

    @BeforeAll
    void open(@TempDir Path folder) {
        targets = start(folder);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", targets.get(0).grpcPort())
                .usePlaintext()
                .build();
        dapr = DaprGrpc.newBlockingStub(channel);
    }

    @AfterAll
    void close() {
        if (!targets.isEmpty()) {
            channel.shutdownNow();
            targets.forEach(ApiTarget::close);
        }
        app.close();
    }

    private static InvokeServiceRequest request(String id, String method, HTTPExtension.Verb verb) {
        return InvokeServiceRequest.newBuilder()
                .setId(id)
                .setMessage(InvokeRequest.newBuilder()
                        .setMethod(method)
                        .setContentType("text/plain")
                        .setData(Any.newBuilder().setValue(ByteString.copyFromUtf8("hello")))
                        .setHttpExtension(
                                HTTPExtension.newBuilder().setVerb(verb).setQuerystring("a=1&b=%20")))
                .build();
    }

    private static Metadata.Key<String> ascii(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    @Test
    void forwardsMethodQueryContentTypeMetadataAndBody() {
        Metadata requestHeaders = new Metadata();
        requestHeaders.put(ascii("x-mine"), "1");
        AtomicReference<Metadata> headers = new AtomicReference<>();
        InvokeResponse response = dapr.withInterceptors(
                        MetadataUtils.newAttachHeadersInterceptor(requestHeaders),
                        MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
                .invokeService(request("app", "echo", HTTPExtension.Verb.PUT));
        assertThat(response.getData().getValue().toStringUtf8()).isEqualTo("PUT /echo?a=1&b=%20 text/plain [1] hello");
        assertThat(response.getContentType()).isEqualTo("text/x-echo");
        Metadata responseHeaders = Objects.requireNonNull(headers.get());
        assertThat(responseHeaders.get(ascii("dapr-http-status"))).isEqualTo("200");
        assertThat(responseHeaders.getAll(ascii("x-answer"))).containsExactly("one", "two");
        assertThat(responseHeaders.get(ascii("dapr-content-type"))).isEqualTo("text/x-echo");
        assertThat(responseHeaders.containsKey(ascii("dapr-date"))).isTrue();
        assertThat(responseHeaders.containsKey(ascii("content-length"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "301, UNKNOWN, Moved Permanently",
        "400, INTERNAL, Bad Request",
        "401, UNAUTHENTICATED, Unauthorized",
        "403, PERMISSION_DENIED, Forbidden",
        "404, NOT_FOUND, Not Found",
        "408, CANCELLED, Request Timeout",
        "409, ALREADY_EXISTS, Conflict",
        "412, UNKNOWN, Precondition Failed",
        "414, UNKNOWN, Request URI Too Long",
        "418, UNKNOWN, I'm a teapot",
        "422, UNKNOWN, Unprocessable Entity",
        "429, RESOURCE_EXHAUSTED, Too Many Requests",
        "500, UNKNOWN, Internal Server Error",
        "501, UNIMPLEMENTED, Not Implemented",
        "502, UNKNOWN, Bad Gateway",
        "503, UNAVAILABLE, Service Unavailable",
        "504, DEADLINE_EXCEEDED, Gateway Timeout",
        "599, UNKNOWN, ''"
    })
    void convertsHttpErrorsToGrpcErrors(int status, Code code, String text) {
        AtomicReference<Metadata> headers = new AtomicReference<>();
        CallFailure failure = CallFailure.of(() -> dapr.withInterceptors(
                        MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
                .invokeService(request("app", "status/" + status, HTTPExtension.Verb.POST)));
        assertThat(failure.code()).isEqualTo(code);
        assertThat(failure.message()).isEqualTo(text);
        String body = "POST /status/" + status + "?a=1&b=%20 text/plain null hello";
        assertThat(failure.details())
                .containsExactly("info dapr.io " + text + " {http.code=" + status + ", http.error_message="
                        + body.substring(0, Math.min(63, body.length())) + "}");
        assertThat(Objects.requireNonNull(headers.get()).get(ascii("dapr-http-status")))
                .isEqualTo(String.valueOf(status));
    }

    @Test
    void supportsResponsesWithoutABody() {
        assertThat(dapr.invokeService(request("app", "status/204", HTTPExtension.Verb.POST))
                        .getData()
                        .getValue())
                .isEmpty();
    }

    @Test
    void reportsAnUnknownAppId() {
        CallFailure failure = CallFailure.of(() -> dapr.invokeService(request("unknown", "m", HTTPExtension.Verb.GET)));
        assertThat(failure.code()).isEqualTo(Code.INTERNAL);
        assertThat(failure.message()).startsWith("failed to invoke, id: unknown, err: no ");
        assertThat(failure.details()).isEmpty();
    }

    @Test
    void rejectsAnInvalidAppId() {
        CallFailure failure = CallFailure.of(() -> dapr.invokeService(request("a.b.c", "m", HTTPExtension.Verb.GET)));
        assertThat(failure.code()).isEqualTo(Code.INTERNAL);
        assertThat(failure.message()).startsWith("failed to invoke, id: a.b.c, err: invalid app id a.b.c");
    }

    @ParameterizedTest
    @CsvSource({"a?b, POST", "a#b, POST", "echo, CONNECT"})
    void rejectsMethodsThatAreNotValidInAnHttpRequest(String method, HTTPExtension.Verb verb) {
        CallFailure failure = CallFailure.of(() -> dapr.invokeService(request("app", method, verb)));
        assertThat(failure.code()).isEqualTo(Code.INTERNAL);
        assertThat(failure.message()).startsWith("failed to invoke, id: app, err: ");
    }
}
