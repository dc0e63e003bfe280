package dev.inlay.component.local.internal.lock;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.lock.LockStore;
import java.util.List;

/** Creates {@code lock.in-memory}: locks that exclude holders in the same runtime only, for tests and trials. */
public final class InMemoryLockStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "lock.in-memory";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public LockStore create(ComponentContext context) {
        return new InMemoryLockStore(context.time());
    }
}
