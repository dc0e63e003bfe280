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
import dev.inlay.workflow.internal.LazyWorkflows;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.StringUtils;

/**
 * Keeps a renamed application from starting without its data. The state store remembers the app ids of each main class. Whoever sets
 * {@code inlay.app-id} has chosen the data, and is not refused.
 */
final class RenameCheck implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(RenameCheck.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ApplicationContext context;
    private volatile boolean running;

    RenameCheck(ApplicationContext context) {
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
        StateStore store = handle == null ? null : handle.ifReady();
        try {
            if (store != null) {
                check(store, properties, choice, runtime.app(), main.getName());
            }
        } catch (DataLocationException refusal) {
            throw refusal;
        } catch (RuntimeException e) {
            LOG.debug("The former app ids of this application are not known", e);
        }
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
            List<String> former = ids.isEmpty() ? idsOfOtherFiles(properties, app, idsKey) : ids;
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
    private List<String> idsOfOtherFiles(InlayProperties properties, AppIdentity app, String idsKey) {
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(properties, context.getEnvironment());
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
