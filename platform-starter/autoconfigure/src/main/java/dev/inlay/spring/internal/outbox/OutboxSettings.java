package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Settings of the outbox.
 *
 * @param app the id of the application. Others may use the same tables
 * @param table its name, which may include that of the schema
 * @param mayCreateTables whether missing tables are created in a database
 * @param pollInterval the interval in which events of other instances are looked for
 * @param isInMemory whether the broker with a name loses its events with the process, so that they need no table
 * @param mayRelay false while this instance must leave the stored messages to another one
 * @param isStandalone whether this instance has neither a cluster nor a control plane
 * @param onOtherOwner runs whenever another instance has renewed the lease of the outbox
 * @param keys encrypt the data and the metadata of its rows
 */
public record OutboxSettings(
        String app,
        String table,
        Predicate<SqlDatabase> mayCreateTables,
        Duration pollInterval,
        Predicate<String> isInMemory,
        BooleanSupplier mayRelay,
        boolean isStandalone,
        Runnable onOtherOwner,
        KeySource keys) {

    public OutboxSettings(
            String app,
            String table,
            Predicate<SqlDatabase> mayCreateTables,
            Duration pollInterval,
            Predicate<String> isInMemory,
            BooleanSupplier mayRelay) {
        this(app, table, mayCreateTables, pollInterval, isInMemory, mayRelay, false, () -> {}, Keyring.NONE);
    }

    public OutboxSettings(
            String app,
            String table,
            Predicate<SqlDatabase> mayCreateTables,
            Duration pollInterval,
            Predicate<String> isInMemory) {
        this(app, table, mayCreateTables, pollInterval, isInMemory, () -> true);
    }
}
