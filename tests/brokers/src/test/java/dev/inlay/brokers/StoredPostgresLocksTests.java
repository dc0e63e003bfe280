package dev.inlay.brokers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.ComponentManifest;
import dev.inlay.formats.StoredLocksKit;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.LockStore;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SharedPostgres.class)
class StoredPostgresLocksTests extends StoredLocksKit {

    private final LoadedDatabase database;

    StoredPostgresLocksTests(PostgresServer server) throws IOException, SQLException {
        database = LoadedDatabase.of(server, "cedbf669/locks-postgresql.sql");
    }

    @Override
    protected ComponentManifest load() {
        age("0 seconds");
        return manifest("lock.postgresql", database.metadata());
    }

    /** The server's clock cannot be set, so the times move: the release of {@code free} was that long ago. */
    private void age(String interval) {
        database.sql()
                .update(
                        "update inlay_locks set expires_at = expires_at"
                                + " + (now() - ?::interval - (select min(expires_at) from inlay_locks))",
                        interval);
    }

    @Override
    protected long raiseToken(long amount) {
        return requireNonNull(database.sql()
                .queryForObject(
                        "update inlay_locks set token = token + ? where owner is null returning token",
                        Long.class,
                        amount));
    }

    @ParameterizedTest
    @CsvSource({"55 minutes, false", "60 minutes, true"})
    void a_lock_keeps_its_expiry(String age, boolean isFree) {
        ComponentManifest manifest = load();
        age(age);

        RawLockClient locks = start(manifest, "2026-11-02T08:00:00Z").client(RawLockClient.class);

        assertThat(locks.tryLock("locks", "Zürich", "bob", 60).block(LIMIT)).isEqualTo(isFree);
    }

    @Test
    void a_newer_table_is_refused_and_stays_as_it_is() {
        database.sql().execute("insert into inlay_locks_version values (99)");
        List<String> before = database.rows("inlay_locks");
        LockStore store =
                TestManifest.of("lock.postgresql").with(database.metadata()).create(LockStore.class);

        assertThatThrownBy(() -> store.init().block(LIMIT))
                .hasMessageContainingAll("inlay_locks", "format version 99", "up to 1", "cure:");

        store.close().block(LIMIT);
        assertThat(database.rows("inlay_locks")).hasSize(2).isEqualTo(before);
    }
}
