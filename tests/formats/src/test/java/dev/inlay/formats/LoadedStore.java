package dev.inlay.formats;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.redis.EmbeddedRedis;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** A SQLite file or a Redis server with a fixture in it, and the runtime of the application {@code shop} that uses it. */
final class LoadedStore implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final String type;
    private final Map<String, String> metadata;
    private final TimeSource time;
    private final @Nullable EmbeddedRedis redis;
    private final StateStore direct;
    private @Nullable ManagedRuntime runtime;

    /** @param now the time of all who use it */
    LoadedStore(String fixture, Path folder, String now) throws IOException, SQLException {
        time = StoppedClock.at(now);
        if (fixture.endsWith(".redis")) {
            redis = EmbeddedRedis.start();
            RedisScript.load(new Fixture(fixture), redis);
            type = "state.redis";
            metadata = Map.of("redisHost", redis.address());
        } else {
            redis = null;
            type = "state.sqlite";
            metadata = Map.of("connectionString", sqlite(fixture, folder).toString());
        }
        direct = TestManifest.of(type).with(metadata).at(time).create(StateStore.class);
        direct.init().block(LIMIT);
    }

    /** Creates a SQLite file with a fixture. */
    static Path sqlite(String fixture, Path folder) throws IOException, SQLException {
        Path file = folder.resolve("stored.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            new Fixture(fixture).loadInto(connection);
        }
        return file;
    }

    ComponentManifest manifest() {
        return manifest(Map.of());
    }

    ComponentManifest manifest(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(metadata);
        all.putAll(more);
        all.put("actorStateStore", "true");
        return ComponentManifest.of("store", type, "v1", all, ResourceSource.of("test"))
                .withInitTimeout(LIMIT);
    }

    ManagedRuntime start(ComponentManifest... components) {
        return start(builder(), components);
    }

    /** With one more type of components. */
    ManagedRuntime start(ComponentFactory factory, ComponentManifest... components) {
        List<ComponentFactory> factories = new ArrayList<>(List.of(factory));
        ServiceLoader.load(ComponentFactory.class).forEach(factories::add);
        return start(builder().factories(factories), components);
    }

    private RuntimeBuilder builder() {
        return new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withInternalListenAddress("127.0.0.1"))
                .time(time);
    }

    private ManagedRuntime start(RuntimeBuilder builder, ComponentManifest... components) {
        for (ComponentManifest component : components) {
            builder.component(component);
        }
        ManagedRuntime built = builder.build();
        runtime = built;
        built.start().block(LIMIT);
        return built;
    }

    /** The store itself, without a runtime. */
    StateStore direct() {
        return direct;
    }

    /** A value under its whole key. */
    StoredValue get(String key) {
        return Objects.requireNonNull(direct.get(new StoreGet(key)).block(LIMIT), key);
    }

    String text(String key) {
        return new String(get(key).value().bytes(), StandardCharsets.UTF_8);
    }

    void replace(String key, String json) {
        direct.delete(new StoreDelete(key))
                .then(direct.set(new StoreSet(key, StateValue.json(json.getBytes(StandardCharsets.UTF_8)))))
                .block(LIMIT);
    }

    @Override
    public void close() throws IOException {
        try {
            if (runtime != null) {
                runtime.stop().block(LIMIT);
            }
            direct.close().block(LIMIT);
        } finally {
            if (redis != null) {
                redis.close();
            }
        }
    }
}
