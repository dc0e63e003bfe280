package dev.inlay.spring.internal.store;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.store.StorageUse.Kind;
import dev.inlay.state.StateStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses the start of an application whose beans store something for which it has no component. */
public record MissingStoreCheck(InlayProperties properties, RuntimePropertiesMapper mapper, StoreChoice choice) {

    private static final Logger LOG = LoggerFactory.getLogger(MissingStoreCheck.class);

    /** @throws DataLocationException with the line that cures it */
    public void run(InlayRuntime runtime) {
        ComponentLookup components =
                runtime.client(LazyWorkflows.class).context().components();
        if (properties.kubernetes().enabled()) {
            warnOfMissingComponent(components, runtime.app());
            return;
        }
        String place = choice.deployment().place();
        if (place == null || properties.isolated()) {
            return;
        }
        StorageUse use = choice.use();
        // A control plane keeps the jobs, and the actors may be those of another application.
        boolean needsState = use.has(Kind.STATE) || (use.has(Kind.BACKGROUND) && !mapper.hasControlPlane());
        if (needsState && components.all(StateStore.class).isEmpty()) {
            throw refusal(place, "its state, jobs, actors or workflows", "inlay.state.embedded=true");
        }
        if (use.has(Kind.EVENTS) && components.all(MessageBroker.class).isEmpty()) {
            throw refusal(place, "its events", "inlay.pubsub.embedded=true");
        }
        if (use.has(Kind.LOCKS) && components.all(LockStore.class).isEmpty()) {
            throw refusal(place, "its locks", "inlay.components.lockstore.type=lock.in-memory");
        }
    }

    private DataLocationException refusal(String place, String data, String consent) {
        boolean isAutomatic = properties.cluster().store() == null;
        return new DataLocationException(
                "This application runs " + place + ", and has no database for " + data
                        + ". Other instances would not see a local file, and the next deployment can delete it.",
                (isAutomatic
                                ? "Give the application a DataSource for PostgreSQL, MySQL or MariaDB, or configure a component."
                                : "Set inlay.cluster.store to postgresql, mysql or redis, or configure a component.")
                        + "\nFor a single instance that has a volume at " + mapper.dataFolder()
                        + ", or that may lose its data, set " + consent + "."
                        + "\nIn a container for development, set inlay.development=true."
                        + (place.contains("KUBERNETES")
                                ? "\nIf a control plane should have configured this pod, check that the pod has the annotations"
                                        + " dapr.io/enabled: \"true\" and inlay.dev/runtime: embedded and that the injector is"
                                        + " running, then delete the pod to have it created again."
                                : ""));
    }

    /** The operator can deliver the component later. */
    private void warnOfMissingComponent(ComponentLookup components, AppIdentity app) {
        String store = properties.state().defaultStore();
        if (properties.state().embedded() == null && components.find(StateStore.class, store) == null) {
            LOG.warn(
                    "No state store is configured: the cluster has no Component '{}' for app id '{}'. Create one, or correct its"
                            + " scopes. To keep state in a file that is lost with the pod, set inlay.state.embedded to true.",
                    store,
                    app.appId());
        }
    }
}
