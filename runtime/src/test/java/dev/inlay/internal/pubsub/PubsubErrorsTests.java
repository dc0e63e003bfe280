package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.failure.BrokerException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PubsubErrorsTests {

    private static final IllegalStateException CAUSE = new IllegalStateException("no");

    @Test
    void a_publication_is_retryable_while_the_broker_is_unavailable() {
        for (Throwable outage :
                List.of(new ConnectException("refused"), new BrokerException("failover", CAUSE, true))) {
            InlayException error = PubsubErrors.notPublished("pubsub", "orders", outage);

            assertThat(error.isRetryable()).isTrue();
            assertThat(error.code()).isEqualTo(PubsubError.PUBLISH);
            assertThat(error.details()).hasSize(2);
        }
    }

    @Test
    void a_publication_that_the_broker_rejects_is_not_retryable() {
        for (Throwable rejection : List.of(
                CAUSE,
                new BrokerException("too large", CAUSE, false),
                new BrokerException("access refused", new IOException("closed"), false))) {
            assertThat(PubsubErrors.notPublished("pubsub", "orders", rejection).isRetryable())
                    .isFalse();
        }
    }
}
