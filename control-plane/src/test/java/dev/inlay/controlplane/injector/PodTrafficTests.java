package dev.inlay.controlplane.injector;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the injector adds for the traffic of a pod: its shutdown, its ingress addresses, and the pull of its sidecar. */
class PodTrafficTests {

    private static final String PLAIN = "{containers: [{name: app}]}";
    private static final String OWN_HOOK =
            "{containers: [{name: app, lifecycle: {preStop: {exec: {command: [stop]}}}}, {name: other}]}";
    private static final Map<String, String> EMBEDDED = Map.of("inlay.dev/runtime", "embedded");

    private InjectorSettings settings = Fixtures.settings();
    private boolean sleepAction = true;

    private PodSpec inject(String spec, Map<String, String> annotations) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("app")
                .withAnnotations(annotations)
                .endMetadata()
                .withSpec(new KubernetesSerialization().unmarshal("---\n" + spec, PodSpec.class))
                .build();
        JsonNode before = Fixtures.JSON.valueToTree(pod);
        PodContext context = new PodContext("shop", "PEM", true, true, sleepAction, (namespace, appId) -> List.of());
        JsonNode patch = PodPatch.of(pod, settings, context, warning -> {}).toJson();
        return Fixtures.pod(io.fabric8.zjsonpatch.JsonPatch.apply(patch, before))
                .getSpec();
    }

    private static long sleep(Container container) {
        return container.getLifecycle().getPreStop().getSleep().getSeconds();
    }

    @Test
    void aNativeSidecarDrainsBeforeItsApplicationIsTerminated() {
        PodSpec pod = inject(PLAIN, Map.of());

        assertThat(pod.getInitContainers()
                        .get(0)
                        .getLifecycle()
                        .getPreStop()
                        .getExec()
                        .getCommand())
                .endsWith("sleep 5; kill -USR1 1");
        assertThat(sleep(pod.getContainers().get(0))).isEqualTo(7);
        assertThat(pod.getTerminationGracePeriodSeconds()).isEqualTo(37);
    }

    @Test
    void anOrdinarySidecarIsTerminatedBeforeItsApplication() {
        PodSpec pod = inject(PLAIN, Map.of("dapr.io/enable-native-sidecar", "false"));

        assertThat(pod.getContainers()).map(PodTrafficTests::sleep).containsExactly(7L, 5L);
    }

    @Test
    void anEmbeddedRuntimeDrainsAfterTheHook() {
        Container application = inject(PLAIN, EMBEDDED).getContainers().get(0);

        assertThat(sleep(application)).isEqualTo(5);
        assertThat(application.getEnv()).contains(new EnvVar("INLAY_SHUTDOWN_DELAY", "2s", null));
    }

    @Test
    void inAClusterWithoutTheSleepActionAnEmbeddedRuntimeWaitsByItself() {
        sleepAction = false;

        Container application = inject(PLAIN, EMBEDDED).getContainers().get(0);

        assertThat(application.getLifecycle()).isNull();
        assertThat(application.getEnv()).contains(new EnvVar("INLAY_SHUTDOWN_DELAY", "7s", null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OWN_HOOK,
                "{restartPolicy: Never, containers: [{name: app}]}",
                "{terminationGracePeriodSeconds: 0, containers: [{name: app}]}"
            })
    void jobsAndPodsWithTheirOwnShutdownGetNoHooks(String spec) {
        assertThat(inject(spec, Map.of()).toString()).doesNotContain("SleepAction", "USR1");
    }

    @Test
    void theFlagForFastWorkflowsIsPassedOnlyOnRequest() {
        assertThat(inject(PLAIN, Map.of()).toString()).doesNotContain("--workflows-dapr-reminders");
        PodSpec pod = inject(PLAIN, Map.of("inlay.dev/workflows-dapr-reminders", "false"));
        assertThat(pod.toString()).contains("--workflows-dapr-reminders=false");
    }

    @Test
    void theAnnotationSetsTheDelayAndKeepsTheHooksOfThePod() {
        PodSpec pod = inject(OWN_HOOK, Map.of("inlay.dev/shutdown-delay-seconds", "30"));

        assertThat(pod.getContainers()
                        .get(0)
                        .getLifecycle()
                        .getPreStop()
                        .getExec()
                        .getCommand())
                .containsExactly("stop");
        assertThat(sleep(pod.getContainers().get(1))).isEqualTo(32);
        assertThat(pod.getTerminationGracePeriodSeconds()).isEqualTo(62);
        assertThat(inject(PLAIN, Map.of("inlay.dev/shutdown-delay-seconds", "0"))
                        .toString())
                .doesNotContain("SleepAction", "USR1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hostPID", "shareProcessNamespace"})
    void noSignalIsSentIfProcessOneIsNotTheSidecar(String field) {
        assertThat(inject("{" + field + ": true, containers: [{name: app}]}", Map.of())
                        .toString())
                .doesNotContain("USR1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "sidecar"})
    void theIngressAddressesAreThoseOfThePodAndTheApiStaysOnTheLoopbackAddress(String runtime) {
        PodSpec pod = inject(PLAIN, Map.of("inlay.dev/runtime", runtime, "inlay.dev/enable-ingress", "true"));

        Container container = (runtime.equals("sidecar") ? pod.getInitContainers() : pod.getContainers()).get(0);
        assertThat(container.getEnv())
                .contains(SidecarEnvironment.field("INLAY_API_INGRESS_ADDRESSES", "status.podIPs"));
        assertThat(container.toString()).doesNotContain("0.0.0.0");
    }

    @ParameterizedTest
    @CsvSource({"'',Never", "ghcr.io/inlay/daprd:2,Never", "registry.example/daprd:2,IfNotPresent"})
    void aSidecarOfAnotherRegistryHasItsOwnPullPolicy(String image, String policy) {
        settings = Fixtures.settings(
                "SIDECAR_IMAGE", "ghcr.io/inlay/daprd:1",
                "SIDECAR_IMAGE_PULL_POLICY", "Never",
                "SIDECAR_CUSTOM_IMAGE_PULL_POLICY", "IfNotPresent");

        assertThat(inject(PLAIN, Map.of("dapr.io/sidecar-image", image))
                        .getInitContainers()
                        .get(0)
                        .getImagePullPolicy())
                .isEqualTo(policy);
    }
}
