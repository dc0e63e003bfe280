package dev.inlay.component.postgres;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.lock.LockStore;
import java.util.List;
import java.util.stream.Stream;

/** Creates {@code lock.postgresql}: locks in a table. Dapr has no such type. */
public final class PostgresLockStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "lock.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(PostgresMetadata.fields().stream(), Stream.of(TablePrefix.FIELD))
                .toList();
    }

    @Override
    public LockStore create(ComponentContext context) {
        String table = TablePrefix.of(context.metadata(), "locks", "locks_version") + "locks";
        return new PostgresLockStore(
                PostgresMetadata.of(context.metadata()).sharedServer(context), table, context.time());
    }
}
