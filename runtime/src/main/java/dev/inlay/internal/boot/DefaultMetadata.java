package dev.inlay.internal.boot;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentStatus;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.binding.Directions;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.metadata.MetadataClient;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.peer.NameResolver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the metadata from the parts of the runtime. */
public final class DefaultMetadata implements MetadataClient {

    /** Limits for attributes of callers, which stay in memory and are part of every response. */
    private static final int MAX_KEYS = 256;

    private static final int MAX_KEY_LENGTH = 256;
    private static final int MAX_VALUE_LENGTH = 16 << 10;

    /** The version of Dapr whose API the runtime has. Dapr Agents refuses to call a model if it is below 1.16 or above 1.x. */
    private static final String DAPR_VERSION = "1.18.1";

    private static final String RUNTIME_VERSION = "daprRuntimeVersion";
    private static final String SUBSCRIPTION_ERRORS = "subscriptionErrors";

    private final AppIdentity app;
    private final String version;
    private final ComponentLookup components;
    private final Supplier<Resources> resources;
    private final Supplier<RuntimeMetadata.@Nullable AppConnection> connection;
    private final Supplier<List<String>> subscriptionErrors;
    private final Map<String, String> added = new ConcurrentHashMap<>();

    /**
     * The metadata that comes from manifests.
     *
     * @param enabledFeatures the enabled preview features
     * @param resiliencies the names of Resiliency resources
     */
    public record Resources(List<String> enabledFeatures, List<String> resiliencies) {}

    /**
     * @param version the runtime's version
     * @param resources returns the metadata that comes from manifests
     * @param connection returns the connection to the application; null if it is not known yet
     */
    public DefaultMetadata(
            AppIdentity app,
            String version,
            ComponentLookup components,
            Supplier<Resources> resources,
            Supplier<RuntimeMetadata.@Nullable AppConnection> connection) {
        this(app, version, components, resources, connection, List::of);
    }

    /** @param subscriptionErrors returns why subscriptions of the application are not in effect */
    public DefaultMetadata(
            AppIdentity app,
            String version,
            ComponentLookup components,
            Supplier<Resources> resources,
            Supplier<RuntimeMetadata.@Nullable AppConnection> connection,
            Supplier<List<String>> subscriptionErrors) {
        this.subscriptionErrors = subscriptionErrors;
        this.app = app;
        this.version = version;
        this.components = components;
        this.resources = resources;
        this.connection = connection;
    }

    @Override
    public RuntimeMetadata get() {
        Map<String, String> extended = new TreeMap<>(added);
        extended.put(RUNTIME_VERSION, DAPR_VERSION);
        List<String> errors = subscriptionErrors.get();
        if (!errors.isEmpty()) {
            extended.put(SUBSCRIPTION_ERRORS, String.join("\n", errors));
        }
        Resources named = resources.get();
        return new RuntimeMetadata(
                app.appId(),
                version,
                named.enabledFeatures(),
                loaded(),
                Collections.unmodifiableMap(extended),
                named.resiliencies(),
                connection.get());
    }

    private List<RuntimeMetadata.LoadedComponent> loaded() {
        List<RuntimeMetadata.LoadedComponent> loaded = new ArrayList<>();
        for (ComponentHandle<Component> handle : components.all(Component.class)) {
            Component ready = handle.ifReady();
            // Dapr does not list name resolvers.
            if (ready != null && !(ready instanceof NameResolver)) {
                ComponentContext context = handle.context();
                loaded.add(new RuntimeMetadata.LoadedComponent(
                        context.name(), context.type(), context.version(), Directions.capabilities(context, ready)));
            } else if (ready == null
                    && handle.status().state() == ComponentStatus.State.READY
                    && !handle.context().type().startsWith("nameresolution.")) {
                // It waits for its first use.
                ComponentContext context = handle.context();
                loaded.add(new RuntimeMetadata.LoadedComponent(
                        context.name(), context.type(), context.version(), List.of()));
            }
        }
        return List.copyOf(loaded);
    }

    @Override
    public void put(String key, String value) {
        if (key.length() > MAX_KEY_LENGTH) {
            throw tooMuch(
                    "the key '" + key.substring(0, 32) + "…' has " + key.length() + " characters", MAX_KEY_LENGTH);
        }
        if (value.length() > MAX_VALUE_LENGTH) {
            throw tooMuch("the value of '" + key + "' has " + value.length() + " characters", MAX_VALUE_LENGTH);
        }
        synchronized (added) {
            if (added.size() >= MAX_KEYS && !added.containsKey(key)) {
                throw tooMuch("'" + key + "' would be one key too many", MAX_KEYS);
            }
            added.put(key, value);
        }
    }

    private static InlayException tooMuch(String what, int limit) {
        return InlayException.of(CommonError.BAD_REQUEST, "metadata: " + what + " (expected: at most " + limit + ")");
    }
}
