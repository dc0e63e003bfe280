package dev.inlay.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scheduler, whose jobs are in a file or a database. */
class InlayChartSchedulerTests {

    private static final Chart CHART = Chart.load("inlay");
    private static final String NAME = "dapr-scheduler-server";
    private static final String DATABASE = "dapr_scheduler.database.url=jdbc:postgresql://postgres:5432/inlay";

    private static StatefulSetSpec scheduler(Resources resources) {
        return resources.get(StatefulSet.class, NAME).getSpec();
    }

    @ParameterizedTest
    @ValueSource(strings = {"global.singleProcess.enabled=false", "global.singleProcess.enabled=true"})
    void oneReplicaKeepsJobsInAFileOnAVolume(String value) {
        Resources resources = CHART.render(value, "global.ha.enabled=true", "dapr_scheduler.cluster.storageSize=2Gi");

        StatefulSetSpec scheduler = scheduler(resources);
        assertThat(scheduler.getReplicas()).isEqualTo(1);
        assertThat(scheduler.getServiceName()).isEqualTo(NAME);
        assertThat(scheduler.getVolumeClaimTemplates())
                .singleElement()
                .satisfies(claim -> assertThat(
                                claim.getSpec().getResources().getRequests().get("storage"))
                        .hasToString("2Gi"));
        String folder = "/var/run/data/dapr-scheduler";
        assertThat(resources.container(NAME).getArgs()).containsSequence("--etcd-data-dir", folder);
        assertThat(resources.container(NAME).getVolumeMounts())
                .anyMatch(mount -> mount.getMountPath().equals(folder));
        assertThat(resources.pod(NAME).getSpec().getSecurityContext().getFsGroup())
                .isEqualTo(65532);
    }

    @Test
    void theCommandLineFindsTheAdministrationPortInAVariable() {
        assertThat(CHART.render().container(NAME).getEnv())
                .extracting(variable -> variable.getName() + "=" + variable.getValue())
                .contains("INLAY_SCHEDULER_ADMIN_PORT=50007");
    }

    @Test
    void severalReplicasShareADatabase() {
        Resources resources =
                CHART.render("global.ha.enabled=true", DATABASE, "dapr_scheduler.database.existingSecret=credentials");

        assertThat(scheduler(resources).getReplicas()).isEqualTo(3);
        assertThat(scheduler(resources).getVolumeClaimTemplates()).isEmpty();
        assertThat(resources.container(NAME).getArgs())
                .containsSequence("--database-url", "jdbc:postgresql://postgres:5432/inlay")
                .doesNotContain("--etcd-data-dir");
        assertThat(resources.container(NAME).getEnv())
                .filteredOn(variable -> variable.getName().equals("DATABASE_PASSWORD"))
                .singleElement()
                .satisfies(variable -> assertThat(
                                variable.getValueFrom().getSecretKeyRef().getName())
                        .isEqualTo("credentials"));
        assertThat(resources.get(PodDisruptionBudget.class, "dapr-scheduler-server-disruption-budget"))
                .isNotNull();
        assertThat(scheduler(CHART.render(DATABASE, "dapr_scheduler.replicaCount=2"))
                        .getReplicas())
                .isEqualTo(2);
    }

    @Test
    void jobsCanBeKeptInMemory() {
        Resources resources = CHART.render("dapr_scheduler.cluster.inMemoryStorage=true");

        assertThat(scheduler(resources).getVolumeClaimTemplates()).isEmpty();
        assertThat(resources.pod(NAME).getSpec().getVolumes())
                .anyMatch(volume -> volume.getEmptyDir() != null
                        && "Memory".equals(volume.getEmptyDir().getMedium()));
    }

    @Test
    void hasTheServicesOfDapr() {
        Resources resources = CHART.render("global.singleProcess.enabled=true");

        ServiceSpec forSidecars =
                resources.get(Service.class, "dapr-scheduler-server-a").getSpec();
        assertThat(forSidecars.getPorts())
                .anyMatch(port -> port.getPort() == 443 && port.getTargetPort().getIntVal() == 50006);
        ServiceSpec headless = resources.get(Service.class, NAME).getSpec();
        assertThat(headless.getClusterIP()).isEqualTo("None");
        assertThat(headless.getPorts()).anyMatch(port -> port.getPort() == 50006);
        assertThat(headless.getSelector())
                .isEqualTo(forSidecars.getSelector())
                .isEqualTo(scheduler(resources).getSelector().getMatchLabels());
    }

    @Test
    void mayOnlyReadNamespacesAndTheRootCertificates() {
        assertThat(Permissions.of(CHART.render(), "dapr-scheduler"))
                .containsExactly(
                        "get configmaps dapr-trust-bundle in dapr-system",
                        "get namespaces",
                        "list configmaps dapr-trust-bundle in dapr-system",
                        "list namespaces",
                        "watch configmaps dapr-trust-bundle in dapr-system",
                        "watch namespaces");
    }

    @Test
    void canBeDisabled() {
        assertThat(CHART.render("global.scheduler.enabled=false").names())
                .noneMatch(name -> name.contains("scheduler"));
    }

    @Test
    void rejectsOtherDatabases() {
        assertThatThrownBy(() -> CHART.render("dapr_scheduler.database.url=jdbc:mysql://host/inlay"))
                .hasMessageContaining("url");
    }

    @Test
    void daprsValueForPlacementInTheSchedulerIsRejectedWithTheCure() {
        assertThatThrownBy(() -> CHART.render("global.scheduler.placement.enabled=true"))
                .hasMessageContaining("so that the placement service does");
    }
}
