package dev.inlay.spring.internal.cluster;

import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.component.ClusterDefaults;
import dev.inlay.internal.lock.LazyLockStore;
import dev.inlay.internal.lock.LockBlock;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The components that a cluster has in its database. */
record ClusterComponents(Store store, InlayProperties properties) {

    /** The value of the property, and the last part of each type. */
    String database() {
        return store.name().toLowerCase(Locale.ROOT);
    }

    /** The one with the members, keys and jobs. */
    ComponentManifest cluster() {
        return manifest(ComponentHealthCheck.CLUSTER, "cluster", "v1", metadata());
    }

    ComponentManifest stateStore() {
        Map<String, String> metadata = metadata();
        // State is in Dapr's tables and keys, whose prefixes mean something else.
        metadata.remove("tablePrefix");
        metadata.remove("keyPrefix");
        if (store == Store.MYSQL) {
            metadata.put("tableName", "inlay_state");
            metadata.put("metadataTableName", "inlay_metadata");
        }
        metadata.putAll(properties.state().metadata());
        String name = properties.state().defaultStore();
        return store == Store.POSTGRESQL
                ? manifest(name, "state", "v2", RuntimePropertiesMapper.withTableNames(metadata, properties))
                : manifest(name, "state", "v1", metadata);
    }

    ComponentManifest broker() {
        Map<String, String> metadata = metadata();
        metadata.remove("keyPrefix");
        return manifest(RuntimePropertiesMapper.DEFAULT_BROKER, "pubsub", "v1", metadata);
    }

    ComponentManifest lockStore() {
        Map<String, String> metadata = metadata();
        metadata.remove("keyPrefix");
        if (store == Store.REDIS) {
            metadata.put(LazyLockStore.FIELD, "true");
        }
        return manifest(LockBlock.DEFAULT_STORE, "lock", "v1", metadata);
    }

    /** The same for all components, so that those of a SQL database share one pool. */
    private Map<String, String> metadata() {
        Map<String, String> metadata = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (store != Store.REDIS) {
            metadata.put("connectionMaxIdleTime", "30s");
        }
        if (store == Store.MYSQL) {
            metadata.put("maxConns", "8");
            metadata.put("idleTransactionTimeout", "3s");
        }
        metadata.putAll(properties.cluster().metadata());
        return metadata;
    }

    private ComponentManifest manifest(String name, String category, String version, Map<String, String> metadata) {
        return ComponentManifest.of(name, category + "." + database(), version, metadata, ClusterDefaults.SOURCE)
                .withInitTimeout(properties.cluster().initTimeout());
    }
}
