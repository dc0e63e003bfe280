package dev.inlay.spring.autoconfigure;

import dev.inlay.InlayRuntime;
import dev.inlay.cluster.internal.move.DataLocationException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentHandle;
import dev.inlay.component.ComponentLookup;
import dev.inlay.internal.actor.InternalActorTypes;
import dev.inlay.spring.AppIdentityResolver;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.lifecycle.LifecyclePhases;
import dev.inlay.state.ActorStore;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.LazyWorkflows;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.StringUtils;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Keeps a renamed application from starting without its data. The state store remembers the app ids of each main class. Whoever sets
 * {@code inlay.app-id} has chosen the data, and is not refused.
 */
final class RenameCheck implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(RenameCheck.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final ConfigurableApplicationContext context;
    private volatile Disposable lateCheck = Disposables.disposed();
    private volatile boolean running;

    RenameCheck(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void start() {
        running = true;
        InlayProperties properties = context.getBean(InlayProperties.class);
        StoreChoice choice = context.getBean(StoreChoice.class);
        Class<?> main = AppIdentityResolver.mainClass(context);
        // Tests start one class under many names, and a control plane assigns the app id.
        if (main == null
                || properties.isolated()
                || properties.kubernetes().enabled()
                || choice.deployment().isTest()) {
            return;
        }
        InlayRuntime runtime = context.getBean(InlayRuntime.class);
        ComponentLookup components =
                runtime.client(LazyWorkflows.class).context().components();
        ComponentHandle<StateStore> handle =
                new ActorStore(components, properties.state().defaultStore()).find();
        if (handle == null) {
            return;
        }
        BooleanSupplier attempt = () -> tryCheck(handle, properties, choice, runtime.app(), main.getName());
        if (!attempt.getAsBoolean() && !choice.use().storesNothing()) {
            // A store that is down does not stop the start.
            lateCheck = Mono.delay(RETRY_INTERVAL, TimeSource.system().detachedScheduler())
                    .publishOn(Schedulers.boundedElastic())
                    .filter(_ -> attempt.getAsBoolean())
                    .repeat()
                    .next()
                    .subscribe(null, this::stopApplication);
        }
    }

    /** False if the store does not answer. */
    private boolean tryCheck(
            ComponentHandle<StateStore> handle,
            InlayProperties properties,
            StoreChoice choice,
            AppIdentity app,
            String main) {
        StateStore store = handle.ifReady();
        try {
            if (store != null) {
                check(store, properties, choice, app, main);
            }
            return store != null;
        } catch (DataLocationException refusal) {
            throw refusal;
        } catch (RuntimeException e) {
            LOG.debug("The former app ids of this application are not known yet", e);
            return false;
        }
    }

    private void stopApplication(Throwable refusal) {
        LOG.error("The application stops: {}", refusal.getMessage());
        // Closing the context disposes of the check, which interrupts the thread of the check.
        Thread.ofPlatform().name("inlay-rename-check").daemon(false).start(context::close);
    }

    private void check(StateStore store, InlayProperties properties, StoreChoice choice, AppIdentity app, String main) {
        String prefix = InternalActorTypes.PREFIX + "applications||" + app.namespaceOrDefault() + "/";
        String idsKey = prefix + "class/" + main;
        List<String> ids = read(store, idsKey);
        if (ids.contains(app.appId()) || choice.use().storesNothing()) {
            return;
        }
        String classKey = prefix + "id/" + app.appId();
        if (!StringUtils.hasText(properties.appId())) {
            List<String> former = ids.isEmpty() ? idsOfOtherFiles(properties, choice, app, idsKey) : ids;
            if (!former.isEmpty()) {
                throw renamed(former, app.appId());
            }
            List<String> classes = read(store, classKey);
            if (!classes.isEmpty() && !AppIdentityResolver.hasName(context.getEnvironment())) {
                throw new DataLocationException(
                        "This application has no name, so its app id is '" + app.appId()
                                + "'. But the data of that app id belongs to " + classes.getFirst() + ".",
                        "Set spring.application.name. If that class is this application, set inlay.app-id="
                                + app.appId() + ".");
            }
        }
        write(store, classKey, List.of(main));
        write(store, idsKey, Stream.concat(ids.stream(), Stream.of(app.appId())).toList());
    }

    /** Each app id has a file of its own. */
    private List<String> idsOfOtherFiles(
            InlayProperties properties, StoreChoice choice, AppIdentity app, String idsKey) {
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(properties, context.getEnvironment(), choice);
        String[] names = mapper.stateFile(app.appId()).toFile().getParentFile().list();
        return Stream.ofNullable(properties.state().path() == null ? names : null)
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(".db"))
                .map(StringUtils::stripFilenameExtension)
                .filter(id -> !id.equals(app.appId()))
                .filter(id -> {
                    LocalFiles files = new LocalFiles(properties, mapper, new AppIdentity(id, app.namespace()));
                    return files.hasStateAndKey(idsKey);
                })
                .toList();
    }

    private static DataLocationException renamed(List<String> former, String present) {
        return new DataLocationException(
                "This application has stored its data under the app id '" + String.join("' or '", former)
                        + "', and would not find it under its new name '" + present + "'.",
                "To keep the data, set inlay.app-id=" + String.join(" or ", former)
                        + ".\nTo run a separate application, set inlay.app-id=" + present + ".");
    }

    private static List<String> read(StateStore store, String key) {
        StoredValue stored = store.get(new StoreGet(key)).block(TIMEOUT);
        String[] names = stored == null
                ? null
                : JsonCodec.standard().decode(stored.value().bytes(), String[].class);
        return names == null ? List.of() : List.of(names);
    }

    private static void write(StateStore store, String key, List<String> names) {
        store.set(new StoreSet(key, StateValue.json(JsonCodec.standard().encode(names))))
                .block(TIMEOUT);
    }

    @Override
    public void stop() {
        running = false;
        lateCheck.dispose();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.COMPONENTS + 1;
    }
}
