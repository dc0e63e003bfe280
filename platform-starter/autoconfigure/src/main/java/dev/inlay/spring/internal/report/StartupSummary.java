package dev.inlay.spring.internal.report;

import dev.inlay.InlayRuntime;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.InstanceSigns;
import dev.inlay.internal.cluster.PortlessAddress;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.peer.PeerAddress;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.StartProperties;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.workflow.WorkflowType;
import dev.inlay.state.StateStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;

/** Logs, when the application is ready, where its data is, who is in its cluster, and what Inlay has found among its classes. */
public final class StartupSummary implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    private static final Logger LOG = LoggerFactory.getLogger(StartupSummary.class);
    private static final int MAX_NAMES = 10;

    private final BeanFactory beans;
    private final AtomicBoolean isLogged = new AtomicBoolean();

    public StartupSummary(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC || !LOG.isInfoEnabled() || isLogged.getAndSet(true)) {
            return;
        }
        try {
            InlayRuntime runtime = beans.getBean(InlayRuntime.class);
            List.of(
                            "Data: " + data(runtime),
                            "Cluster: " + cluster(runtime) + closedPort(runtime),
                            "Registered: " + registered(runtime))
                    .forEach(LOG::info);
        } catch (RuntimeException e) {
            // A test may have replaced the runtime by a mock, and a summary is no reason to fail the start.
            LOG.debug("The summary of the start is not available", e);
        }
    }

    private static String data(InlayRuntime runtime) {
        ComponentLookup components =
                runtime.client(LazyWorkflows.class).context().components();
        List<String> places = Stream.concat(
                        components.all(StateStore.class).stream().map(store -> place("state", store)),
                        components.all(MessageBroker.class).stream().map(broker -> place("events", broker)))
                .toList();
        return places.isEmpty() ? "no state store and no broker" : String.join("; ", places);
    }

    private static String place(String content, ComponentHandle<?> handle) {
        Component component = handle.ifReady();
        String address = component == null ? null : component.address();
        return content + " of '" + handle.context().name() + "' in "
                + location(handle.context().type(), address) + (component == null ? absence(handle) : "");
    }

    private static String absence(ComponentHandle<?> handle) {
        return handle.status().state() == ComponentStatus.State.READY ? " (connects on first use)" : " (not connected)";
    }

    private static String location(String type, @Nullable String address) {
        String product = type.substring(type.indexOf('.') + 1).replace("in-memory", "memory");
        if (address == null) {
            return product;
        }
        // An address such as "SQLite file /data/shop.db" names the product itself.
        return address.toLowerCase(Locale.ROOT).startsWith(product + " ")
                ? "the " + address
                : product + " at " + address;
    }

    private String cluster(InlayRuntime runtime) {
        ClusterStatus cluster = ManagedRuntime.of(runtime).clusterStatus();
        if (cluster == null && beans.getBean(InlayProperties.class).isolated()) {
            return "none, because the application is isolated, as in a test";
        } else if (cluster == null
                && runtime.client(InstanceSigns.class).isWaiting().getAsBoolean()) {
            return "none, and another instance runs the actors, workflows and jobs until it stops";
        } else if (cluster == null) {
            return runtime.client(RuntimeActors.class).areShared()
                    ? "a placement service assigns actors and workflows to the instances"
                    : "none, so this instance runs all actors, workflows and jobs (several instances need a shared database)";
        }
        List<String> members = cluster.members().stream()
                .map(member -> member.app().appId() + port(member.address()))
                .toList();
        return members.size()
                + (members.size() == 1 ? " instance" : " instances")
                + (members.isEmpty() ? "" : " (" + names(members) + ")");
    }

    private static String port(@Nullable PeerAddress address) {
        return address == null || PortlessAddress.is(address) ? "" : " at " + address;
    }

    /** Empty unless {@code inlay.start.port} or a missing module is why other applications cannot call this one. */
    private String closedPort(InlayRuntime runtime) {
        InlayProperties properties = beans.getBean(InlayProperties.class);
        if (!ModuleCheck.HAS_NETWORK
                && !properties.isolated()
                && properties.invoke().serve()) {
            return "; no other application can call this one without dev.inlay:inlay-network";
        }
        boolean opensWhenNeeded =
                properties.start().effectivePort(ManagedRuntime.of(runtime).clusterStatus() != null)
                        == StartProperties.Port.WHEN_NEEDED;
        if (runtime.internalAddress() != null
                || !opensWhenNeeded
                || properties.cluster().role() == InlayProperties.Cluster.Role.CLIENT
                || beans.getBeanProvider(AppChannel.class).getIfUnique() == null) {
            return "";
        }
        return ManagedRuntime.of(runtime).clusterStatus() == null
                ? "; other applications cannot call this one (to open its port, set inlay.start.port=always)"
                : "; no port is open until another application joins";
    }

    private String registered(InlayRuntime runtime) {
        Map<String, Stream<String>> kinds = new LinkedHashMap<>();
        kinds.put(
                "workflows",
                beans.getBeanProvider(WorkflowType.class).stream()
                        .map(workflow -> BeanWorkflows.nameOf(workflow.type())));
        kinds.put(
                "actors",
                runtime.client(RawActorClient.class).status().activeActors().keySet().stream()
                        .filter(type -> !InternalActorTypes.contains(type)));
        kinds.put("jobs", runtime.client(JobRegistry.class).methodNames().stream());
        kinds.put(
                "topics",
                runtime.client(RawPublishClient.class).subscriptions().stream().map(Subscription::topic));
        StringJoiner all = new StringJoiner("; ").setEmptyValue("no workflow, actor, job or topic");
        kinds.forEach((kind, found) -> {
            List<String> distinct = found.distinct().toList();
            if (!distinct.isEmpty()) {
                all.add(kind + " " + names(distinct));
            }
        });
        return all.toString();
    }

    private static String names(List<String> all) {
        return all.stream().sorted().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (all.size() > MAX_NAMES ? " and " + (all.size() - MAX_NAMES) + " more" : "");
    }
}
