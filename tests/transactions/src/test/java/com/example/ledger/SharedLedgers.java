package com.example.ledger;

import com.example.ledger.RunningLedger.Driver;
import com.example.runs.Server;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Mono;

/** A running {@link Ledger} for each server, driver and version of the store, for the tests of several classes. */
@ExtendWith(SharedLedgers.Lifecycle.class)
abstract class SharedLedgers {

    static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Map<String, RunningLedger> LEDGERS = new LinkedHashMap<>();

    @SuppressWarnings("NullAway.Init")
    static EmbeddedPostgres server;

    static final class Abort extends RuntimeException {}

    /** Starts the ledgers for the first class, and lets JUnit close them after the last test. */
    static final class Lifecycle implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) throws IOException {
            ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            if (store.get(Lifecycle.class) == null) {
                store.put(Lifecycle.class, (ExtensionContext.Store.CloseableResource) SharedLedgers::stop);
                start();
            }
        }
    }

    private static void start() throws IOException {
        server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
        for (Driver driver : List.of(Driver.JDBC, Driver.R2DBC)) {
            for (String version : List.of("v1", "v2")) {
                String name = driver + "_" + version;
                LEDGERS.put(
                        name,
                        new RunningLedger(
                                server,
                                name.toLowerCase(Locale.ROOT),
                                driver,
                                version,
                                "--inlay.components.lockstore.type=lock.postgresql",
                                "--inlay.components.lockstore.init-timeout=60s",
                                "--inlay.components.archive.type=state.postgresql",
                                "--inlay.components.archive.init-timeout=60s",
                                "--inlay.components.archive.version=v2",
                                "--inlay.components.archive.metadata.tablePrefix=archive_"));
            }
        }
        for (Server other : List.of(Server.MARIADB, Server.MYSQL)) {
            LEDGERS.put(
                    other.name(),
                    new RunningLedger(
                            other.newDatabase(),
                            Driver.JDBC,
                            "state.mysql",
                            "v1",
                            "--inlay.components.lockstore.type=lock.mysql",
                            "--inlay.components.lockstore.init-timeout=60s",
                            "--inlay.components.archive.type=state.mysql",
                            "--inlay.components.archive.init-timeout=60s",
                            "--inlay.components.archive.metadata.tableName=archive"));
        }
    }

    private static void stop() throws IOException {
        LEDGERS.values().forEach(RunningLedger::close);
        server.close();
    }

    static Stream<Named<RunningLedger>> ledgers() {
        return LEDGERS.entrySet().stream().map(each -> Named.of(each.getKey(), each.getValue()));
    }

    /** For what needs schemas, or the clock of a transaction. */
    static Stream<Named<RunningLedger>> onPostgres() {
        return ledgers().filter(each -> each.getPayload().isPostgres);
    }

    static RunningLedger ledger(String name) {
        return Objects.requireNonNull(LEDGERS.get(name));
    }

    static Mono<Void> rolledBack(RunningLedger ledger, int propagation, Mono<?> work) {
        return ledger.inTransaction(
                        new DefaultTransactionDefinition(propagation), work.then(Mono.<Void>error(Abort::new)))
                .onErrorComplete(Abort.class);
    }

    static void rollBack(RunningLedger ledger, Mono<?> work) {
        rolledBack(ledger, TransactionDefinition.PROPAGATION_REQUIRED, work).block(LIMIT);
    }
}
