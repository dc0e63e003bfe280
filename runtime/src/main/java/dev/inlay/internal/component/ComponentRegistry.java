package dev.inlay.internal.component;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Starts, reloads and closes the components of one application. Secret stores start first. Other components start as
 * soon as their secret store is ready, or at once if they have no secrets. All initializations run in parallel, each
 * with its own timeout. Components are closed one by one in reverse order.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>{@link #snapshot} contains all components that are not closed. It changes only under the lock
 *       {@code lifecycle}, like {@link #stage}.
 *   <li>A component in use is closed only if it was deleted or if its replacement is ready. So a new version that does
 *       not work has no effect on callers.
 *   <li>No component starts before {@link #start()} or after {@link #close()}.
 * </ul>
 *
 * <p>Thread-safe and non-blocking.
 */
public final class ComponentRegistry implements ComponentLookup {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRegistry.class);

    /** The category of each kind of component. Every call of a component asks for it. */
    private static final ClassValue<String> CATEGORIES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> kind) {
            ComponentCategory category = kind.getAnnotation(ComponentCategory.class);
            if (category == null) {
                throw new IllegalArgumentException(
                        kind.getName() + " is no kind of component (expected: an interface with @ComponentCategory)");
            }
            return category.value();
        }
    };

    private final ManagedComponentFactory componentFactory;
    private final Object lifecycle = new Object();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private Stage stage = Stage.NEW;
    private volatile RegistrySnapshot snapshot;
    private volatile Map<String, ComponentStatus> invalid = Map.of();

    private enum Stage {
        NEW,
        STARTED,
        CLOSED
    }

    /** Creates a registry without starting its components. */
    public ComponentRegistry(ValidatedComponents components) {
        this.componentFactory = components.componentFactory();
        Map<String, ManagedComponent> created = new LinkedHashMap<>();
        components
                .definitions()
                .forEach(definition -> created.put(
                        definition.manifest().name(), componentFactory.create(definition, this::newestVersion)));
        this.snapshot = new RegistrySnapshot(created, Map.of());
    }

    @Override
    public Keyring applicationKeys() {
        return componentFactory.applicationKeys();
    }

    /** Creates a builder of a registry. */
    public static Builder builder(AppIdentity app, TimeSource time, JsonCodec json) {
        return new Builder(app, time, json);
    }

    /** Leaves the initialization of a component to its first use. Must precede {@link #start}. */
    public void defer(String name) {
        ManagedComponent component = snapshot.active().get(name);
        if (component != null) {
            component.defer();
        }
    }

    /** Sets the level at which the present components report that they are ready. Must precede {@link #start}. */
    public void logReadinessAt(Level level) {
        snapshot.all().forEach(component -> component.logReadinessAt(level));
    }

    /**
     * Initializes all components. Completes when each is ready, lacks its secret store, or has failed and has {@code ignoreErrors}. Fails with
     * a {@link ComponentInitException} as soon as another one fails; the initialization of the others continues until
     * {@link #close()}. A further call gives each component that has failed the start one more attempt.
     */
    public Mono<Void> start() {
        return Mono.defer(() -> {
            List<ManagedComponent> order;
            boolean isFirst;
            synchronized (lifecycle) {
                order = startOrder(snapshot);
                isFirst = stage == Stage.NEW;
                stage = isFirst ? Stage.STARTED : stage;
            }
            if (isFirst) {
                order.forEach(ManagedComponent::start);
            }
            return Mono.when(order.stream()
                    .map(component -> isFirst ? component.startCompleted() : component.startCompletedAgain())
                    .map(outcome -> outcome.onErrorComplete(NoSecretStoreException::isCauseOf))
                    .toList());
        });
    }

    /**
     * Replaces the components at runtime: closes deleted ones, starts new ones, and replaces those whose manifests have
     * changed. A component in use is replaced when the new version is ready, or has failed and has
     * {@code ignoreErrors}. Components whose manifests are the same are not touched. Calls must not overlap.
     *
     * @param onFailure called once for each new component that is not ready within its init timeout and does not have
     *     {@code ignoreErrors}; its initialization continues in the background
     * @return completes when deleted components are closed and new ones have been started
     */
    public Mono<Void> reload(ValidatedComponents components, Consumer<Throwable> onFailure) {
        return Mono.defer(() -> {
            List<ComponentChange> changes;
            boolean isStarted;
            synchronized (lifecycle) {
                if (stage == Stage.CLOSED) {
                    return Mono.empty();
                }
                RegistrySnapshot.Next next = snapshot.update(
                        components.definitions(),
                        definition -> componentFactory.create(definition, this::newestVersion));
                snapshot = next.snapshot();
                changes = next.changes();
                isStarted = stage == Stage.STARTED;
            }
            listeners.forEach(Runnable::run);
            ComponentChange.Starter starter = component -> {
                if (isStarted) {
                    startReplacement(component, onFailure);
                }
            };
            return Mono.when(changes.stream()
                    .map(change -> Mono.defer(() -> change.apply(starter)))
                    .toList());
        });
    }

    private void startReplacement(ManagedComponent component, Consumer<Throwable> onFailure) {
        component.start();
        Mono<Void> startCompleted = component.startCompleted().onErrorResume(failure -> {
            if (component.status().state() != ComponentStatus.State.CLOSED
                    && !NoSecretStoreException.isCauseOf(failure)) {
                onFailure.accept(failure);
            }
            return Mono.never();
        });
        Mono.firstWithSignal(startCompleted, component.firstReady())
                .doOnSuccess(done ->
                        LOG.info("Component updated: {}", component.definition().displayName()))
                .then(Mono.defer(() -> replacePrevious(component)))
                .subscribe();
    }

    private Mono<Void> replacePrevious(ManagedComponent component) {
        ManagedComponent old;
        synchronized (lifecycle) {
            RegistrySnapshot next = stage == Stage.CLOSED ? null : snapshot.activate(component);
            if (next == null) {
                return Mono.empty();
            }
            old = snapshot.active().get(component.definition().manifest().name());
            snapshot = next;
        }
        listeners.forEach(Runnable::run);
        return old == null ? Mono.empty() : ComponentChange.close(old, true);
    }

    /** Sets the components with invalid manifests, for {@link #statuses}. Replaces those of the last call. */
    public void setInvalid(List<InvalidComponent> components) {
        Map<String, ComponentStatus> statuses = new LinkedHashMap<>();
        components.forEach(component -> statuses.put(component.name(), component.status()));
        invalid = Collections.unmodifiableMap(statuses);
    }

    /**
     * Closes all components in the reverse order of their start, each within five seconds, and stops initializations.
     * Failures are only logged.
     */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            List<ManagedComponent> order;
            synchronized (lifecycle) {
                stage = Stage.CLOSED;
                order = startOrder(snapshot);
            }
            Collections.reverse(order);
            return Flux.fromIterable(order).concatMap(ManagedComponent::close).then();
        });
    }

    private static List<ManagedComponent> startOrder(RegistrySnapshot components) {
        List<ManagedComponent> order = components.all();
        order.sort(Comparator.comparing(component -> !component.definition().isSecretStore()));
        return order;
    }

    /**
     * The status of each component, in the order of the manifests. A component whose new version has failed keeps
     * running and reports a problem.
     */
    @Override
    public List<ComponentStatus> statuses() {
        RegistrySnapshot current = snapshot;
        Map<String, ComponentStatus> invalidNow = invalid;
        List<ComponentStatus> statuses = new ArrayList<>();
        current.active().forEach((name, component) -> {
            ManagedComponent replacement = current.replacements().get(name);
            ComponentStatus changed = replacement == null ? invalidNow.get(name) : replacement.status();
            statuses.add(component.status().withChangedManifest(changed));
        });
        invalidNow.values().stream()
                .filter(status -> !current.active().containsKey(status.name()))
                .forEach(statuses::add);
        return statuses;
    }

    @Override
    public Mono<Void> ping(String name) {
        return Mono.defer(() -> component(name).ping());
    }

    private ManagedComponent component(String name) {
        ManagedComponent component = snapshot.active().get(name);
        if (component != null) {
            return component;
        }
        throw notFoundError(Component.class, name);
    }

    /** The component that others read their secrets from: the replacement, unless it has failed. */
    private ManagedComponent newestVersion(String name) {
        ManagedComponent replacement = snapshot.replacements().get(name);
        return replacement == null || replacement.status().state() == ComponentStatus.State.FAILED
                ? component(name)
                : replacement;
    }

    @Override
    public <C extends Component> @Nullable ComponentHandle<C> find(Class<C> kind, String name) {
        ManagedComponent component = snapshot.active().get(name);
        return component != null && isOf(kind, component) ? typed(component) : null;
    }

    @Override
    public <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
        List<ComponentHandle<C>> found = new ArrayList<>();
        for (ManagedComponent component : snapshot.active().values()) {
            if (isOf(kind, component)) {
                found.add(typed(component));
            }
        }
        return found;
    }

    @Override
    public <C extends Component> InlayException notFoundError(Class<C> kind, String name) {
        ComponentStatus status = invalid.get(name);
        return status == null ? ComponentLookup.super.notFoundError(kind, name) : invalidComponentError(status);
    }

    private static InlayException invalidComponentError(ComponentStatus status) {
        return new InlayException(
                CommonError.BAD_REQUEST, "component " + status.displayName() + " cannot be used: " + status.problem());
    }

    @Override
    public Disposable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private static boolean isOf(Class<? extends Component> kind, ManagedComponent component) {
        return kind == Component.class || CATEGORIES.get(kind).equals(component.category());
    }

    @SuppressWarnings("unchecked") // the category of a component determines its interface
    private static <C extends Component> ComponentHandle<C> typed(ManagedComponent component) {
        return (ComponentHandle<C>) (ComponentHandle<?>) component;
    }

    /** Builds a registry. Not thread-safe. */
    public static final class Builder {

        private final AppIdentity app;
        private final TimeSource time;
        private final JsonCodec json;
        private List<ComponentFactory> factories = List.of();
        private List<String> denied = List.of();
        private Function<String, @Nullable String> environment = System::getenv;
        private final List<ComponentManifest> manifests = new ArrayList<>();

        private ContextView initContext = Context.empty();
        private Keyring applicationKeys = Keyring.NONE;
        private InitListener listener = InitListener.NONE;
        private Map<String, List<MetadataField>> categoryFields = Map.of();

        private UnaryOperator<ComponentFactory> factoryDecorator = UnaryOperator.identity();

        private Builder(AppIdentity app, TimeSource time, JsonCodec json) {
            this.app = app;
            this.time = time;
            this.json = json;
        }

        /** Factories that replace those on the class path with the same type and version. */
        public Builder factories(List<ComponentFactory> replacements) {
            factories = List.copyOf(replacements);
            return this;
        }

        /** The Reactor context of {@link Component#init}. */
        public Builder initContext(ContextView context) {
            initContext = context;
            return this;
        }

        /** See {@link ComponentMetadata#applicationKeys}. */
        public Builder applicationKeys(Keyring keys) {
            applicationKeys = keys;
            return this;
        }

        /** Wraps the factory of each component. */
        public Builder factoryDecorator(UnaryOperator<ComponentFactory> decorator) {
            factoryDecorator = decorator;
            return this;
        }

        /** Adds components. Those for other app ids are ignored. */
        public Builder manifests(List<ComponentManifest> more) {
            manifests.addAll(more);
            return this;
        }

        /**
         * Adds a component that is defined in code. Messages refer to it by this origin, as {@code the bean 'orders'}.
         */
        public Builder component(
                String name, String type, String version, Map<String, String> metadata, String origin) {
            manifests.add(ComponentManifest.of(name, type, version, metadata, ResourceSource.of(origin)));
            return this;
        }

        /** Reads environment variables; by default those of the process. */
        public Builder environment(Function<String, @Nullable String> variables) {
            environment = variables;
            return this;
        }

        /** Metadata fields that all components of a category accept, by category. */
        public Builder categoryFields(Map<String, List<MetadataField>> fields) {
            categoryFields = Map.copyOf(fields);
            return this;
        }

        /** Types that must not be loaded, as {@code state.redis} or {@code state.redis/v1}. */
        public Builder denied(List<String> types) {
            denied = List.copyOf(types);
            return this;
        }

        /** Is notified of the results of initializations. */
        public Builder listener(InitListener initListener) {
            listener = initListener;
            return this;
        }

        /**
         * Validates the components without connecting to anything.
         *
         * @throws InvalidManifestException with the faults of all components
         */
        public ValidatedComponents check() {
            ManagedComponentFactory maker = new ManagedComponentFactory(
                    app,
                    time,
                    json,
                    FactoryCatalog.of(factories, factoryDecorator),
                    environment,
                    denied,
                    listener,
                    new CategoryFields(categoryFields),
                    initContext,
                    applicationKeys);
            return new ValidatedComponents(maker, maker.define(manifests));
        }

        /**
         * Validates the components and creates a registry.
         *
         * @throws InvalidManifestException with the faults of all components
         */
        public ComponentRegistry build() {
            return new ComponentRegistry(check());
        }
    }
}
