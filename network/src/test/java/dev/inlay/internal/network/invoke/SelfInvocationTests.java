package dev.inlay.internal.network.invoke;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** An application that calls itself. */
class SelfInvocationTests {

    private final InvokeFixture fixture = new InvokeFixture();
    private final List<MessageHeaders> received = new ArrayList<>();

    SelfInvocationTests() {
        fixture.own = request -> {
            received.add(request.headers());
            return Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
        };
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void itCannotPretendToBeAnotherCaller() {
        MessageHeaders forged = MessageHeaders.builder()
                .add("Dapr-Caller-App-Id", "admin")
                .add("Dapr-Caller-App-Id", "root")
                .add("dapr-caller-namespace", "system")
                .add("dapr-callee-app-id", "somebody")
                .build();
        fixture.client()
                .exchange(new InvokeRequest("self", "GET", "orders").withHeaders(forged))
                .block(InvokeFixture.LIMIT);

        assertThat(received).singleElement().satisfies(headers -> {
            assertThat(headers.all("dapr-caller-app-id")).containsExactly("self");
            assertThat(headers.all("dapr-caller-namespace")).containsExactly("default");
            assertThat(headers.all("dapr-callee-app-id")).containsExactly("self");
        });
    }
}
