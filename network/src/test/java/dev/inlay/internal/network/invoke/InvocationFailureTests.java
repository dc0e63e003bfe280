package dev.inlay.internal.network.invoke;

import static dev.inlay.internal.network.invoke.InvokeFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.inlay.error.InlayException;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.support.Rewording;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Errors of failed invocations. Texts and statuses are those of daprd. */
class InvocationFailureTests {

    private static final AppChannel ECHO = request -> Mono.just(new InvokeResponse(
            200,
            MessageHeaders.empty(),
            MessageBody.of((request.verb() + " " + request.pathAndQuery()).getBytes(StandardCharsets.UTF_8))));

    private final InvokeFixture fixture = new InvokeFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            a#b     | invalid method: method contains forbidden character: "a#b"
            a%00b   | invalid method: method contains forbidden character: "a\\x00b"
            a%0Ab   | invalid method: method contains control character at position 1: "a\\nb"
            """)
    void anInvalidPathIsRejectedForEveryKindOfTarget(String method, String problem) {
        fixture.own = ECHO;
        fixture.serve("callee", AccessControl.none(), ECHO);

        for (String appId : new String[] {"self", "callee"}) {
            InlayException failure = failure(appId, "GET", method);
            assertThat(failure)
                    .hasMessage("failed to invoke, id: " + appId + ", err: rpc error: code = InvalidArgument desc = "
                            + problem);
            assertThat(failure.httpStatus()).isEqualTo(500);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C%23",
                "why%3F",
                "50%25",
                "50%2510",
                "a%2520b",
                "a%3Bb",
                "a%2Fb",
                "a%2fb%40c%2B",
                "%61",
                "%FF",
                "a%20b"
            })
    void everyKindOfTargetReceivesThePathThatTheCallerWrote(String name) {
        AppChannel pathAndHeader = request ->
                ECHO.invoke(request.withQuery(String.join("", request.headers().all("inlay-encoded-method"))));
        fixture.own = pathAndHeader;
        fixture.serve("callee", AccessControl.none(), pathAndHeader);

        for (String appId : new String[] {"self", "callee"}) {
            assertThat(text(appId, "GET", "tags/" + name)).isEqualTo("GET /tags/" + name);
        }
    }

    @Test
    void theVerbConnectAndUnknownVerbsAreRejected() {
        fixture.own = ECHO;
        fixture.serve("callee", AccessControl.none(), ECHO);

        assertThat(failure("self", "connect", "x"))
                .hasMessage("failed to invoke, id: self, err: rpc error: code = InvalidArgument desc = invalid HTTP"
                        + " verb");
        assertThat(failure("self", "QUERY", "x")).hasMessageContaining("cannot pass the HTTP verb QUERY");
        assertThat(failure("callee", "PROPFIND", "x")).hasMessageContaining("cannot pass the HTTP verb PROPFIND");
    }

    @Test
    void aDenialHasStatus403() {
        fixture.serve("callee", (caller, operation, verb) -> false, ECHO);

        InlayException failure = failure("callee", "GET", "orders/42");

        assertThat(failure)
                .hasMessage(
                        "failed to invoke, id: callee, err: rpc error: code = PermissionDenied desc = access control"
                                + " policy has denied access to id:  operation: orders/42 verb: GET");
        assertThat(failure.httpStatus()).isEqualTo(403);
    }

    @Test
    void anUnknownApplicationAndAFailingOneHaveDifferentErrors() {
        fixture.serve("absent", AccessControl.none(), null);
        fixture.serve("failing", AccessControl.none(), request -> Mono.error(new IllegalStateException("boom")));

        assertThat(failure("absent", "GET", "x"))
                .hasMessage("failed to invoke, id: absent, err: rpc error: code = Internal desc = app channel is not"
                        + " initialized");
        assertThat(failure("failing", "GET", "x"))
                .hasMessage("failed to invoke, id: failing, err: rpc error: code = Internal desc = error invoking app"
                        + " channel: boom");
        assertThat(failure("self", "GET", "x"))
                .hasMessage("failed to invoke, id: self, err: cannot invoke local endpoint: app channel not"
                        + " initialized");
        fixture.own = request -> Mono.error(new IllegalStateException("boom"));
        assertThat(failure("self", "GET", "x")).hasMessage("failed to invoke, id: self, err: boom");
    }

    @Test
    void theErrorContainsTheAddressOfAnUnreachableInstance() throws Exception {
        try (ServerSocket closedSoon = new ServerSocket(0)) {
            fixture.addresses.put("gone", new PeerAddress("127.0.0.1", closedSoon.getLocalPort()));
        }
        PeerAddress address = Objects.requireNonNull(fixture.addresses.get("gone"));
        fixture.usePolicies("""
                policies:
                  timeouts: {long: 10s}
                targets:
                  apps:
                    gone: {timeout: long}
                """);

        assertThat(failure("gone", "GET", "x"))
                .hasMessageStartingWith("failed to invoke, id: gone, err: rpc error: code = Unavailable desc ="
                        + " connection error: " + address)
                .hasMessageContaining("Connection refused")
                .message()
                .doesNotContain("\n");
    }

    @Test
    void anInvalidAppIdIsRejected() {
        assertThat(failure("a.b.c", "GET", "x"))
                .hasMessageStartingWith("failed to invoke, id: a.b.c, err: invalid app id a.b.c");
        assertThat(failure("", "GET", "x"))
                .hasMessage("failed getting app id either from the URL path or the header dapr-app-id")
                .satisfies(error ->
                        assertThat(((InlayException) error).httpStatus()).isEqualTo(404));
    }

    @Test
    void theErrorContainsTheAppIdAsTheCallerWroteIt() {
        fixture.serve("callee", (caller, operation, verb) -> false, ECHO);

        assertThat(failure("callee.other", "GET", "x")).hasMessageStartingWith("failed to invoke, id: callee.other,");
    }

    @Test
    void aJavaCallerReadsTheAttemptAndTheReasonWithoutDaprsPhrases() {
        fixture.serve("absent", AccessControl.none(), null);
        fixture.serve("failing", AccessControl.none(), request -> Mono.error(new IllegalStateException("boom")));

        assertThatThrownBy(() -> exchange("failing", "GET", "x"))
                .hasMessage("could not call the application 'failing': boom");
        assertThatThrownBy(() -> exchange("absent", "GET", "x"))
                .hasMessage("could not call the application 'absent': the application accepts no calls"
                        + " (cure: add a web starter to it, or start its sidecar with --app-port)");
    }

    /** Has the text of the APIs as its message. */
    private InlayException failure(String appId, String verb, String method) {
        InlayException failure = catchThrowableOfType(InlayException.class, () -> exchange(appId, verb, method));
        assertThat(failure).isNotNull();
        return Rewording.copy(failure, failure.wireMessage(), failure.wireMessage());
    }

    private String text(String appId, String verb, String method) {
        byte[] body = exchange(appId, verb, method).body().toBytes(1 << 10).block(LIMIT);
        return new String(Objects.requireNonNull(body), StandardCharsets.UTF_8);
    }

    private InvokeResponse exchange(String appId, String verb, String method) {
        InvokeRequest request = new InvokeRequest(appId, verb, method).withHeader("accept", "*/*");
        return Objects.requireNonNull(fixture.client().exchange(request).block(LIMIT));
    }
}
