package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.lock.SqlLockStore;
import dev.inlay.internal.sql.ApplicationDatabase;
import dev.inlay.lock.LockStore;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates {@code lock.postgresql}: locks in a table. Dapr has no such type. */
public final class PostgresLockStoreFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public PostgresLockStoreFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    PostgresLockStoreFactory(Supplier<ApplicationDatabase> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "lock.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(ServerResolver.fields().stream(), Stream.of(TablePrefix.FIELD))
                .toList();
    }

    @Override
    public LockStore create(ComponentContext context) {
        String table = TablePrefix.of(context.metadata(), "locks", "locks_version") + "locks";
        Server server = servers.shared(context, table + "_version");
        return new SqlLockStore(server, server.database(Map.of()), new PostgresLocks(table), context.time());
    }
}
