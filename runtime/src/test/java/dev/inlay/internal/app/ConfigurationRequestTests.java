package dev.inlay.internal.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class ConfigurationRequestTests {

    @Test
    void namesHaveAnyCaseAndNullIsTheDefault() {
        byte[] body =
                "{\"Entities\":[\"Cart\"],\"DrainRebalancedActors\":null,\"Reentrancy\":null} more".getBytes(UTF_8);
        AppChannel application =
                request -> Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(body)));

        AppConfiguration read = ConfigurationRequest.send(application, "shop").block();

        assertThat(read.entities()).containsExactly("Cart");
        assertThat(read.actors()).isEqualTo(AppConfiguration.EMPTY.actors());
    }
}
