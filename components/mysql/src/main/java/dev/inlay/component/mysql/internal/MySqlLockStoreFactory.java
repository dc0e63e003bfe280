package dev.inlay.component.mysql.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.lock.SqlLockStore;
import dev.inlay.internal.sql.ApplicationConnections;
import java.util.List;
import java.util.function.Supplier;

/** Creates {@code lock.mysql}: locks in a table of MySQL or MariaDB. Dapr has no such type. */
public final class MySqlLockStoreFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public MySqlLockStoreFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    MySqlLockStoreFactory(Supplier<? extends ApplicationConnections> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "lock.mysql";
    }

    @Override
    public List<MetadataField> fields() {
        return servers.fields(List.of(ServerResolver.TABLE_PREFIX));
    }

    @Override
    public Component create(ComponentContext context) {
        MySqlLocks locks = new MySqlLocks(ServerResolver.tablePrefix(context) + "locks");
        ServerAccess server = servers.shared(context);
        return new SqlLockStore(server, server.database(), locks, context.time());
    }
}
