package dev.inlay.component.mysql.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.cluster.sql.SqlClusterStore;
import dev.inlay.internal.sql.ApplicationConnections;
import dev.inlay.internal.sql.Database;
import java.util.List;
import java.util.function.Supplier;

/** Creates {@code cluster.mysql}: the members, keys and jobs of a cluster in tables. Only the starter uses it. */
final class MySqlClusterStoreFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** The starter calls this by reflection. */
    MySqlClusterStoreFactory(Supplier<? extends ApplicationConnections> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "cluster.mysql";
    }

    @Override
    public List<MetadataField> fields() {
        return servers.fields(List.of(ServerResolver.TABLE_PREFIX));
    }

    @Override
    public Component create(ComponentContext context) {
        MySqlMembers members = new MySqlMembers(ServerResolver.tablePrefix(context) + "cluster_");
        ServerAccess server = servers.shared(context);
        return new SqlClusterStore(
                server,
                server.database(),
                new Database(
                        server.database().pool(),
                        LockTimeout.SHORTEST,
                        server.database().timeout()),
                server.reserve("lease"),
                server.reserve("mailbox"),
                members,
                context.time().uncontrolled());
    }
}
