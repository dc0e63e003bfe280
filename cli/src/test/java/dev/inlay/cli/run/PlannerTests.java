package dev.inlay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlannerTests {

    @TempDir
    Path directory;

    private final Map<String, String> inherited = new HashMap<>();
    private final List<InputError> warnings = new ArrayList<>();

    @BeforeEach
    void createDirectories() throws IOException {
        inherited.put("PATH", "/usr/bin:/bin");
        inherited.put("HOME", directory.resolve("home").toString());
        Files.createDirectories(directory.resolve("shop"));
    }

    @Test
    void anApplicationIsNamedAfterItsDirectory() throws Exception {
        assertThat(plan("").appId()).isEqualTo("shop");
        assertThat(plan("    appID: orders").appId()).isEqualTo("orders");
    }

    @Test
    void anApplicationGetsTheVariablesOfDaprAndOfTheStarter() throws Exception {
        LocalPorts ports = new LocalPorts();
        int grpc = ports.next();
        int internal = ports.next();
        AppPlan plan = plan(
                "    appPort: 3000",
                "    daprHTTPPort: 3500",
                "    daprGRPCPort: " + grpc,
                "    daprInternalGRPCPort: " + internal,
                "    metricsPort: 9090",
                "    placementHostAddress: localhost:50005",
                "    schedulerHostAddress: localhost:50006",
                "    logLevel: debug");

        assertThat(plan.environment())
                .containsEntry("APP_ID", "shop")
                .containsEntry("APP_CHANNEL_ADDRESS", "127.0.0.1")
                .containsEntry("APP_PORT", "3000")
                .containsEntry("APP_PROTOCOL", "http")
                .containsEntry("DAPR_HTTP_PORT", "3500")
                .containsEntry("DAPR_GRPC_PORT", String.valueOf(grpc))
                .containsEntry("DAPR_METRICS_PORT", "9090")
                .containsEntry("DAPR_HOST_IP", "127.0.0.1")
                .containsEntry("INLAY_APP_ID", "shop")
                .containsEntry("INLAY_INTERNAL_GRPC_PORT", String.valueOf(internal))
                .containsEntry("INLAY_ACTORS_PLACEMENT_ADDRESS", "localhost:50005")
                .containsEntry("INLAY_ACTORS_SCHEDULER_ADDRESS", "localhost:50006")
                .containsEntry("LOGGING_LEVEL_DEV_INLAY", "debug")
                .containsEntry("INLAY_API_ENABLED", "true")
                .containsEntry("INLAY_API_HTTP_PORT", "3500")
                .containsEntry("INLAY_API_GRPC_PORT", String.valueOf(grpc))
                .containsEntry("INLAY_API_METRICS_PORT", "9090")
                .containsEntry("DAPR_INTERNAL_GRPC_PORT", "0")
                .containsEntry("INLAY_DEVELOPMENT", "true")
                .hasSize(19);
    }

    @Test
    void unsetPortsAreFreePortsExceptForTheApplicationsOwn() throws Exception {
        Map<String, String> environment =
                plan("    appPort: 0", "    daprHTTPPort: -1").environment();

        assertThat(environment).doesNotContainKeys("APP_PORT", "INLAY_INTERNAL_GRPC_PORT");
        List<String> ports = List.of(
                environment.getOrDefault("DAPR_HTTP_PORT", ""),
                environment.getOrDefault("DAPR_GRPC_PORT", ""),
                environment.getOrDefault("DAPR_METRICS_PORT", ""));
        assertThat(ports).doesNotHaveDuplicates().allMatch(port -> Integer.parseInt(port) > 0);
    }

    @Test
    void variablesOfTheTemplateOverrideOthersAndThoseOfTheApplicationHavePriority() throws Exception {
        RunTemplate template = template("""
                version: 1
                common:
                  env: {COLOUR: blue, SIZE: 5, DAPR_HOST_IP: 10.0.0.9}
                apps:
                  - appDirPath: shop
                    sidecar: false
                    command: [sh]
                    env: {COLOUR: red, EMPTY: }
                """);

        assertThat(planner().planAll(template).get(0).environment())
                .containsEntry("COLOUR", "red")
                .containsEntry("SIZE", "5")
                .containsEntry("EMPTY", "")
                .containsEntry("DAPR_HOST_IP", "10.0.0.9");
    }

    @Test
    void theUsersVariablesDecideWhetherAnApplicationHasAnApiAndWhere() throws Exception {
        assertThat(plan("    env: {INLAY_API_ENABLED: false, DAPR_HTTP_PORT: 3511, INLAY_API_GRPC_PORT: 3512}")
                        .environment())
                .containsEntry("INLAY_API_ENABLED", "false")
                .containsEntry("INLAY_API_HTTP_PORT", "3511")
                .containsEntry("INLAY_API_GRPC_PORT", "3512");

        inherited.put("INLAY_API_ENABLED", "false");
        assertThat(plan("").environment()).containsEntry("INLAY_API_ENABLED", "false");
        assertThat(plan("    env: {INLAY_API_ENABLED: true}").environment()).containsEntry("INLAY_API_ENABLED", "true");
    }

    @Test
    void anInheritedHostAddressIsKept() throws Exception {
        inherited.put("DAPR_HOST_IP", "192.0.2.7");
        assertThat(plan("").environment()).doesNotContainKey("DAPR_HOST_IP");
    }

    @Test
    void resourcesAndConfigurationHaveTheDocumentedOrderOfPrecedence() throws Exception {
        Path users = directory.resolve("home/.inlay");
        Path shared = directory.resolve("shared");
        Path conventional = directory.resolve("shop/.dapr");
        Path own = directory.resolve("shop/own");

        Files.createDirectories(users.resolve("components"));
        assertThat(plan("").environment())
                .as("an empty folder")
                .doesNotContainKeys("INLAY_RESOURCES_PATHS", "INLAY_CONFIG_PATHS");
        createResources(users, "components");
        assertSources(plan(""), users.resolve("components"), users.resolve("config.yaml"));

        createResources(shared, "resources");
        String common = "common: {resourcesPaths: [shared/resources], configFilePath: shared/config.yaml}";
        assertSources(planWithCommon(common, ""), shared.resolve("resources"), shared.resolve("config.yaml"));

        createResources(conventional, "resources");
        assertSources(
                planWithCommon(common, ""), conventional.resolve("resources"), conventional.resolve("config.yaml"));

        createResources(own, "resources");
        assertSources(
                planWithCommon(common, "    resourcesPaths: [own/resources]", "    configFilePath: own/config.yaml"),
                own.resolve("resources"),
                own.resolve("config.yaml"));
    }

    @Test
    void manifestsOfInitAreUsedWhenTheyHaveBeenEdited() throws Exception {
        Path users = directory.resolve("home/.inlay");
        for (Map.Entry<Path, String> manifest : DefaultManifests.in(users).entrySet()) {
            Files.createDirectories(manifest.getKey().resolveSibling(""));
            Files.writeString(manifest.getKey(), manifest.getValue());
        }
        assertThat(plan("").environment()).doesNotContainKeys("INLAY_RESOURCES_PATHS", "INLAY_CONFIG_PATHS");

        for (Path manifest : DefaultManifests.in(users).keySet()) {
            Files.writeString(manifest, "# edited", StandardOpenOption.APPEND);
        }
        assertSources(plan(""), users.resolve("components"), users.resolve("config.yaml"));
    }

    @Test
    void aRuntimePathReplacesTheFolderInTheUsersHome() throws Exception {
        Path other = directory.resolve("other/.dapr");
        createResources(other, "components");
        assertSources(plan("    runtimePath: other"), other.resolve("components"), other.resolve("config.yaml"));
    }

    @Test
    void theRuntimePathOfAnApplicationCanBeRelativeToItsDirectory() throws Exception {
        Path other = directory.resolve("shop/other/.dapr");
        createResources(other, "components");
        assertSources(plan("    runtimePath: other"), other.resolve("components"), other.resolve("config.yaml"));
    }

    @Test
    void valuesAreReadAsByDapr() throws Exception {
        AppPlan plan = plan(
                "    appID: ''",
                "    configFilePath: ''",
                "    logLevel: ''",
                "    appProtocol: grpc",
                "    appSSL: yes",
                "    schedulerHostAddress: ' localhost '",
                "    placementHostAddress: 'one, two:7,[::1]'");

        assertThat(plan.environment())
                .containsEntry("APP_ID", "shop")
                .containsEntry("APP_PROTOCOL", "grpcs")
                .containsEntry("INLAY_ACTORS_SCHEDULER_ADDRESS", "localhost:50006")
                .containsEntry("INLAY_ACTORS_PLACEMENT_ADDRESS", "one:50005,two:7,[::1]:50005")
                .doesNotContainKeys("INLAY_CONFIG_PATHS", "LOGGING_LEVEL_DEV_INLAY");
    }

    @Test
    void aSidecarCanCallAnApplicationThatAlreadyListens() throws Exception {
        try (ServerSocket debugged = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String app = "{version: 1, apps: [{appDirPath: shop, watch: true, appPort: " + debugged.getLocalPort();
            Planner withoutCommand = planner();
            Planner withCommand = planner();

            AppPlan plan = withoutCommand.planAll(template(app + "}]}")).get(0);
            withCommand.planAll(template(app + ", command: [sh]}]}"));

            assertThat(plan.hasCommand()).isFalse();
            assertThat(plan.lifecycle().isWatched()).isFalse();
            assertThat(Objects.requireNonNull(plan.sidecar()).command())
                    .contains("--app-port=" + debugged.getLocalPort());
            assertThat(withoutCommand.warnings()).isEmpty();
            assertThat(withCommand.warnings()).singleElement().asString().contains("something listens on it");
        }
    }

    @Test
    void severalResourcesPathsAreJoinedByCommas() throws Exception {
        Files.createDirectories(directory.resolve("shop/a"));
        Files.createDirectories(directory.resolve("shop/b"));

        assertThat(plan("    resourcesPaths: [a, b]").environment())
                .containsEntry(
                        "INLAY_RESOURCES_PATHS", directory.resolve("shop/a") + "," + directory.resolve("shop/b"));
    }

    @Test
    void programsAreFoundInTheSameWayAsInAShell() throws Exception {
        Path script = Files.writeString(directory.resolve("shop/start.sh"), "#!/bin/sh\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();

        assertThat(planOf("[./start.sh, -v]").command()).containsExactly(script.toString(), "-v");
        assertThat(planOf("[sh]").command().get(0)).endsWith("/bin/sh");
    }

    @Test
    void aPortInUseIsReportedBeforeTheStart() throws Exception {
        try (ServerSocket inUse = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> plan("    appPort: " + inUse.getLocalPort()))
                    .isInstanceOf(InvalidRunException.class)
                    .hasMessageContaining("inlay.yaml:6  apps[0].appPort: " + inUse.getLocalPort()
                            + " is not available, something listens on it (expected: a free port)");
        }
    }

    @Test
    void applicationsThatCouldNeverStartAreReported() throws Exception {
        RunTemplate template = template("""
                version: 1
                apps:
                  - {appDirPath: shop, appID: one, command: [sh], dependsOn: [two]}
                  - {appDirPath: shop, appID: two, command: [sh], dependsOn: [three, on]}
                  - {appDirPath: shop, appID: three, command: [sh], dependsOn: [one]}
                """);

        assertThatThrownBy(() -> planner().planAll(template))
                .hasMessageContaining(
                        "inlay.yaml:4  apps[1].dependsOn: 'on' is not an app id of this template (expected: one)")
                .hasMessageContaining("inlay.yaml:3  apps[0].dependsOn: one → two → three → one wait for each other");
    }

    private void assertSources(AppPlan plan, Path resources, Path configuration) {
        assertThat(plan.environment())
                .containsEntry("INLAY_RESOURCES_PATHS", resources.toString())
                .containsEntry("INLAY_CONFIG_PATHS", configuration.toString());
    }

    private static void createResources(Path home, String resources) throws IOException {
        Path folder = Files.createDirectories(home.resolve(resources));
        Files.writeString(folder.resolve("store.yaml"), "");
        Files.writeString(home.resolve("config.yaml"), "kind: Configuration");
    }

    private AppPlan plan(String... fields) throws Exception {
        return planWithCommon("common:", fields);
    }

    private AppPlan planWithCommon(String common, String... fields) throws Exception {
        String text = "version: 1\n" + common + "\napps:\n  - {appDirPath: shop, sidecar: false, command: [sh]}\n";
        if (fields.length > 0) {
            text = "version: 1\n" + common + "\napps:\n  - appDirPath: shop\n    sidecar: false\n"
                    + String.join("\n", fields) + "\n    command: [sh]\n";
        }
        return planner().planAll(template(text)).get(0);
    }

    private AppPlan planOf(String command) throws Exception {
        return planner()
                .planAll(template("version: 1\napps:\n  - appDirPath: shop\n    command: " + command + "\n"))
                .get(0);
    }

    private RunTemplate template(String text) throws Exception {
        Path file = Files.writeString(directory.resolve("inlay.yaml"), text);
        RunTemplate template = TemplateReader.readFile(file, warnings::add);
        assertThat(warnings).isEmpty();
        return template;
    }

    private Planner planner() {
        return new Planner(inherited, new LocalPorts(), () -> "random-id", new SidecarPlanner(Path.of("/opt/daprd")));
    }
}
