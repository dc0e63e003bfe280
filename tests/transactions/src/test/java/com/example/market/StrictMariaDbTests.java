package com.example.market;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.market.Market.Offer;
import com.example.runs.Access;
import com.example.runs.Instance;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.UnexpectedRollbackException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A server that rolls the whole transaction back after a timeout, and after a conflict as MariaDB does by default from 11.6.2. */
@Tag("slow")
class StrictMariaDbTests {

    private static MySqlServer server;
    private static HikariDataSource pool;
    private static Instance app;

    private final BlockingStateClient state = app.bean(StateClient.class).blocking();

    @BeforeAll
    static void start(@TempDir Path data, @TempDir Path home) throws IOException, InterruptedException {
        server = new MySqlServer(
                Vendor.MARIADB, data, false, "--innodb-snapshot-isolation=ON", "--innodb-rollback-on-timeout");
        pool = Instance.pool(server.jdbcUrl(server.createDatabase()), 10);
        app = Instance.start(Market.class, Access.JDBC, pool, home);
    }

    @AfterAll
    static void stop() {
        app.close();
        pool.close();
        server.close();
    }

    /** The query fixes the snapshot, so every later commit of another transaction could conflict. */
    private void sell(Offer offer) {
        app.notes().inTransaction(() -> {
            app.notes().runsOf("any");
            assertThat(app.bean(Inbox.class).firstTime(offer.name())).isTrue();
            state.save(offer.name(), offer);
            app.bean(PublishClient.class).blocking().publish("pubsub", "offers", offer);
            app.jobs().enqueue(Market.Stall.class, stall -> stall.display(offer));
            app.workflows().start(Market.Sale.class, offer.name(), sale -> sale.run(offer));
        });
    }

    @Test
    void transactionsWithDifferentKeysDoNotConflict() {
        List<Offer> offers = IntStream.range(0, 100)
                .mapToObj(each -> Offer.of("no. " + each))
                .toList();

        Flux.fromIterable(offers)
                .flatMap(offer -> Mono.fromRunnable(() -> sell(offer)).subscribeOn(Schedulers.boundedElastic()), 4)
                .blockLast(Instance.LIMIT);

        eventually(() -> assertThat(app.bean(Market.Arrivals.class).all.size()).isEqualTo(3 * offers.size()));
        offers.forEach(offer -> app.workflows().result(offer.name(), Void.class));
        assertThat(app.failedTriggers()).isEmpty();
    }

    @Test
    void aTransactionThatHasCaughtATimeoutCommitsNothing() {
        JdbcTemplate sql = app.bean(JdbcTemplate.class);
        Runnable waiter = () -> app.notes().inTransaction(() -> {
            app.notes().add("waiter", 1);
            sql.execute("SET innodb_lock_wait_timeout = 1");
            assertThatThrownBy(() -> state.save("locked", 2)).hasStackTraceContaining("Lock wait timeout");
            sql.execute("SET innodb_lock_wait_timeout = DEFAULT");
            assertThatThrownBy(() -> app.notes().add("waiter", 2)).hasStackTraceContaining("READ ONLY");
        });

        app.notes().inTransaction(() -> {
            state.save("locked", 1);
            assertThat(CompletableFuture.runAsync(waiter))
                    .failsWithin(Instance.LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(UnexpectedRollbackException.class);
        });

        assertThat(app.notes().runsOf("waiter")).isEmpty();
    }
}
