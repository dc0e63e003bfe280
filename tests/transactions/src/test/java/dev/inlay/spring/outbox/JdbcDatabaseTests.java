package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.inlay.spring.internal.transaction.JdbcDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

class JdbcDatabaseTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void statementsThatWaitHaveALimitInBytes() throws Exception {
        CountDownLatch busy = new CountDownLatch(2);
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        DataSource exhausted = mock();
        when(exhausted.getConnection()).thenAnswer(call -> {
            busy.countDown();
            release.join();
            throw new SQLException("no connection");
        });
        List<byte[]> wholeHeap = Collections.nCopies((int) (Runtime.getRuntime().maxMemory() >> 20), new byte[1 << 20]);

        try (JdbcDatabase database = new JdbcDatabase(exhausted, false, true)) {
            database.update("first", Map.of()).onErrorComplete().subscribe();
            database.update("second", Map.of()).onErrorComplete().subscribe();
            assertThat(busy.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            Disposable waiting =
                    database.update("large :ids", Map.of("ids", wholeHeap)).subscribe();

            assertThat(database.query("rejected", Map.of(), row -> row).toFuture())
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withMessageContaining("is overloaded");
            waiting.dispose();
        } finally {
            release.complete(true);
        }
    }
}
