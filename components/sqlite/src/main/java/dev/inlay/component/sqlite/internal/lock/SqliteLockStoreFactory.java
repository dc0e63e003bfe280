package dev.inlay.component.sqlite.internal.lock;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import dev.inlay.component.sqlite.internal.SqliteAddress;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.internal.lock.LazyLockStore;
import dev.inlay.lock.LockStore;
import java.time.Duration;
import java.util.List;

/** Creates {@code lock.sqlite}: locks in a file, which exclude the processes of one machine. Dapr has no such type. */
public final class SqliteLockStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "lock.sqlite";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("connectionString").asRequired(),
                MetadataField.duration("busyTimeout").withDefault("2s"),
                MetadataField.bool(LazyLockStore.FIELD));
    }

    @Override
    public LockStore create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        SqliteAddress address = SqliteAddress.parseShared(
                metadata.get("connectionString"), "the path of a file, or the type lock.in-memory");
        SqliteDatabase file =
                new SqliteDatabase(address, metadata.duration("busyTimeout", Duration.ofSeconds(2)), true);
        return LazyLockStore.ifRequested(context, new SqliteLockStore(file, context.name(), context.time()));
    }
}
