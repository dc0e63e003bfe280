package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.controlplane.annotation.Annotation;
import dev.inlay.controlplane.annotation.PodAnnotations;
import dev.inlay.dashboard.internal.instance.Instance;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the pods that the injector has given a runtime. Thread-safe. */
final class AppPods {

    private static final Logger LOG = LoggerFactory.getLogger(AppPods.class);

    /** Both are set by the injector, Dapr's as well. */
    private static final String INJECTED_LABEL = "dapr.io/sidecar-injected";

    private static final String APP_ID_LABEL = "dapr.io/app-id";
    private static final String SIDECAR = "daprd";

    /** Not a valid name, so only who may see all namespaces sees what comes from there. */
    static final String UNKNOWN = "?";

    private final SharedIndexInformer<Pod> informer;

    /** @param namespace empty for all */
    AppPods(KubernetesClient client, String namespace) {
        var pods = client.pods();
        informer = namespace.isEmpty()
                ? pods.inAnyNamespace().withLabel(INJECTED_LABEL, "true").runnableInformer(0)
                : pods.inNamespace(namespace).withLabel(INJECTED_LABEL, "true").runnableInformer(0);
        informer.exceptionHandler((started, error) -> {
            LOG.warn("Cannot watch pods, trying again: {}", error.getMessage());
            return true;
        });
    }

    void start() {
        informer.start();
    }

    void stop() {
        informer.stop();
    }

    /** The pods that run, in the order of their app ids. */
    List<AppPod> running() {
        return informer.getStore().list().stream()
                .filter(AppPods::isRunning)
                .map(AppPods::appPod)
                .sorted(Comparator.comparing((AppPod pod) -> pod.instance().appId())
                        .thenComparing(pod -> pod.instance().namespace())
                        .thenComparing(pod -> pod.instance().name()))
                .toList();
    }

    private static boolean isRunning(Pod pod) {
        return pod.getStatus() != null
                && "Running".equals(pod.getStatus().getPhase())
                && pod.getStatus().getPodIP() != null
                && pod.getMetadata().getDeletionTimestamp() == null;
    }

    private static AppPod appPod(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        PodAnnotations annotations = new PodAnnotations(pod.getMetadata().getAnnotations(), warning -> {});
        Integer appPort = annotations.optionalNumber(Annotation.APP_PORT);
        Instance instance = new Instance(
                pod.getMetadata().getNamespace(),
                labels.getOrDefault(APP_ID_LABEL, annotations.text(Annotation.APP_ID)),
                pod.getMetadata().getName(),
                started(pod.getStatus().getStartTime()),
                pod.getStatus().getPodIP(),
                appPort == null ? 0 : appPort,
                PodAnnotations.PUBLIC_PORT,
                annotations.isOn(Annotation.ENABLE_METRICS) ? annotations.number(Annotation.METRICS_PORT) : 0,
                null);
        return new AppPod(
                instance,
                pod.getSpec().getContainers().stream()
                        .map(Container::getName)
                        .filter(name -> !name.equals(SIDECAR))
                        .findFirst()
                        .orElse(SIDECAR),
                annotations.text(Annotation.CONFIG));
    }

    private static Instant started(@Nullable String time) {
        return time == null ? Instant.EPOCH : Instant.parse(time);
    }

    /**
     * The namespace of the pod with an address; {@link #UNKNOWN} if it is not known. Pods that have ended keep the address
     * that another one has now, and pods in the network of their node share one.
     */
    String namespaceOf(InetSocketAddress sender) {
        String address = NetUtil.toAddressString(sender.getAddress());
        return informer.getStore().list().stream()
                .filter(pod -> isRunning(pod)
                        && address.equals(pod.getStatus().getPodIP())
                        && !Boolean.TRUE.equals(pod.getSpec().getHostNetwork()))
                .map(pod -> pod.getMetadata().getNamespace())
                .findFirst()
                .orElse(UNKNOWN);
    }
}
