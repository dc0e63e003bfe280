package dev.inlay.component.postgres.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.cluster.sql.SqlClusterStore;
import dev.inlay.internal.sql.ApplicationDatabase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates {@code cluster.postgresql}: the members, keys and jobs of a cluster in tables. Dapr has no such type. */
public final class PostgresClusterStoreFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public PostgresClusterStoreFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    PostgresClusterStoreFactory(Supplier<ApplicationDatabase> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "cluster.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(ServerResolver.fields().stream(), Stream.of(TablePrefix.FIELD))
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        String prefix =
                TablePrefix.of(context.metadata(), "cluster_jobs", "cluster_jobs_queue", "cluster_scheduler_replicas")
                        + "cluster_";
        Server server = servers.shared(context, prefix + "version");
        Map<String, String> impatient = new HashMap<>(PostgresMembers.SETTINGS);
        impatient.put("lock_timeout", "250ms");
        return new SqlClusterStore(
                server,
                server.database(PostgresMembers.SETTINGS),
                server.database(impatient),
                server.reserve("lease", PostgresMembers.SETTINGS),
                server.reserve("mailbox", PostgresMembers.SETTINGS),
                new PostgresMembers(prefix),
                context.time().uncontrolled());
    }
}
