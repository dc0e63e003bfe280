package dev.inlay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectCheckTests {

    @TempDir
    private Path folder;

    private final List<Validator.Request> requests = new ArrayList<>();

    @Test
    void eachApplicationOfATemplateIsCheckedWithItsOwnManifests() throws IOException {
        write("dapr.yaml", """
                version: 1
                common: {resourcesPath: components}
                apps:
                - {appDirPath: orders, command: [no-such-program]}
                - {appDirPath: ., appID: billing}
                - {appDirPath: shipping/target, appID: shipping}
                """);
        manifest("components/store.YAML", "Component", "store", "billing");

        assertThat(findings())
                .containsExactly(
                        "ERROR components: 1 manifest, refused",
                        "ERROR not for billing",
                        "GOOD orders of dapr.yaml runs",
                        "ERROR billing of dapr.yaml does not run: its manifests are refused",
                        "GOOD shipping of dapr.yaml runs");
        assertThat(requests).noneMatch(Validator.Request::kubernetes);
    }

    @Test
    void aWorkloadIsCheckedWithTheNearestManifestsAndItsConfiguration() throws IOException {
        manifest("k8s/dapr/store.yaml", "Component", "store", "");
        manifest("k8s/dapr/tracing.yaml", "Configuration", "tracing", "");
        manifest("local/store.yaml", "Component", "store", "");
        workload("orders", "tracing");
        workload("billing", "none");

        assertThat(findings())
                .endsWith(
                        "WARNING k8s/billing.yaml: the Configuration none is not in this project",
                        "ERROR billing of k8s/billing.yaml does not run with k8s/dapr",
                        "GOOD orders of k8s/orders.yaml runs with k8s/dapr, k8s/dapr/tracing.yaml");
        assertThat(requests).allMatch(Validator.Request::kubernetes);
    }

    @Test
    void aWorkloadBesideItsConfigurationIsNotCheckedWithTheComponentsOfOthers() throws IOException {
        manifest("k8s/tracing.yaml", "Configuration", "tracing", "");
        manifest("other/store.yaml", "Component", "store", "");
        workload("orders", "tracing");

        assertThat(findings()).endsWith("GOOD orders of k8s/orders.yaml runs with k8s/tracing.yaml");
    }

    @Test
    void filesThatDefineTheSameResourceAreCheckedAsAlternatives() throws IOException {
        manifest("kafka.yaml", "Component", "pubsub", "");
        manifest("redis.yaml", "Component", "pubsub", "");
        manifest("store.yaml", "Component", "store", "");

        assertThat(findings())
                .containsExactly(
                        "GOOD .: 1 manifest, accepted",
                        "GOOD kafka.yaml: 1 manifest, accepted",
                        "GOOD redis.yaml: 1 manifest, accepted");
    }

    @Test
    void whatCannotBeReadIsNotCalledGood() throws IOException {
        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("UNCHECKED ")
                .contains("has no manifests");

        write("chart/Chart.yaml", "name: shop");
        write("chart/templates/store.yaml", "apiVersion: dapr.io/v1alpha1\n{{ include \"store\" . }}");
        write("azure/store.yaml", "componentType: state.azure.blobstorage");
        write("pod.yaml", "dapr.io/enabled: [");

        assertThat(findings())
                .containsExactly(
                        "UNCHECKED The templates of the Helm chart chart are not checked",
                        "UNCHECKED Components in the format of Azure Container Apps are not checked: azure",
                        "UNCHECKED pod.yaml cannot be read");
    }

    @Test
    void aManifestThatIsNotYamlIsLeftToTheValidator() throws IOException {
        write("components/store.yaml", "apiVersion: dapr.io/v1alpha1\nkind: [");

        findings();

        assertThat(requests)
                .singleElement()
                .satisfies(
                        request -> assertThat(request.resources()).containsExactly(Path.of("components/store.yaml")));
    }

    @Test
    void componentsInInfrastructureCodeAreListedAsNotChecked() throws IOException {
        write("bus.bicep", "resource bus 'Microsoft.App/managedEnvironments/daprComponents@2023-05-01' = {}");
        write("bus.json", "{\"type\": \"Microsoft.App/managedEnvironments/daprComponents\"}");
        write("bus.tf", "resource \"azurerm_container_app_environment_dapr_component\" \"bus\" {}");
        write("nested.bicep", "resource bus 'daprComponents@2022-03-01' = {}");
        write("network.bicep", "resource net 'Microsoft.Network/virtualNetworks@2023-05-01' = {}");

        assertThat(findings())
                .containsExactly("UNCHECKED Components in Bicep, ARM or Terraform files are not checked: "
                        + "bus.bicep, bus.json, bus.tf, nested.bicep");
    }

    @Test
    void templatesAreReadInTheEncodingsOfWindows() throws IOException {
        for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Charset charset = Charset.forName(encoding);
            Files.writeString(
                    folder.resolve("dapr.yaml"),
                    "\uFEFFversion: 1\r\napps: [{appDirPath: ., appID: orders}]\r\n",
                    charset);

            assertThat(findings()).contains("GOOD orders of dapr.yaml runs");
        }
    }

    @Test
    void theErrorForATemplateInACodePageNamesTheEncoding() throws IOException {
        Files.writeString(
                folder.resolve("dapr.yaml"), "version: 1\n# Zürich\napps: []", Charset.forName("windows-1252"));

        assertThat(findings()).singleElement().asString().contains("Windows-1252");
    }

    /** The validator refuses everything for the application {@code billing}. */
    private List<String> findings() throws IOException {
        Validator validator = request -> {
            requests.add(request);
            return new Validator.Reply(
                    request.appId().equals("billing") ? List.of("not for billing (expected: another)") : List.of(),
                    List.of());
        };
        return ProjectCheck.findings(Project.read(folder), validator, Map.of("HOME", folder.toString())).stream()
                .map(finding -> finding.level() + " " + finding.text())
                .toList();
    }

    private void workload(String appId, String configuration) throws IOException {
        write("k8s/" + appId + ".yaml", """
                kind: Deployment
                spec:
                  template:
                    metadata:
                      annotations: {dapr.io/enabled: "true", dapr.io/app-id: %s, dapr.io/config: %s}
                """.formatted(appId, configuration));
    }

    private void manifest(String file, String kind, String name, String scope) throws IOException {
        write(
                file,
                "{apiVersion: dapr.io/v1alpha1, kind: %s, metadata: {name: %s}, scopes: [%s]}"
                        .formatted(kind, name, scope));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        Files.writeString(folder.resolve(name), text);
    }
}
