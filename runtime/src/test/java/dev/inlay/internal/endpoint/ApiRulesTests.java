package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.endpoint.ApiRules.Protocol;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApiRulesTests {

    private static ConfigurationManifest configuration(Map<String, Object> spec) {
        return ConfigurationManifest.of(List.of(new Resource(
                ResourceKind.CONFIGURATION, "c", "", List.of(), Map.of("spec", spec), ResourceSource.of("the test"))));
    }

    private static ApiRules rules(Map<String, Object> api) {
        return ApiRules.of(configuration(Map.of("api", api)));
    }

    private static Map<String, Object> rule(String name, String version, String protocol) {
        return Map.of("name", name, "version", version, "protocol", protocol);
    }

    @Test
    void everything_is_enabled_without_rules() {
        assertThat(ApiRules.of(ConfigurationManifest.EMPTY)).isEqualTo(ApiRules.ALL);
        assertThat(ApiRules.ALL.allows(Protocol.HTTP, "v1.0", "state/{storeName}"))
                .isTrue();
    }

    @Test
    void allowed_routes_of_one_protocol_restrict_only_that_protocol() {
        ApiRules rules = rules(Map.of("allowed", List.of(rule("state", "v1", "http"))));
        assertThat(rules.allows(Protocol.HTTP, "v1.0", "state/{storeName}")).isTrue();
        assertThat(rules.allows(Protocol.HTTP, "v1.0-alpha1", "state/{storeName}/query"))
                .isFalse();
        assertThat(rules.allows(Protocol.HTTP, "v1.0", "publish/{pubsubname}/*"))
                .isFalse();
        assertThat(rules.allows(Protocol.GRPC, "v1.0", "publish")).isTrue();
    }

    @Test
    void denied_routes_are_disabled_even_if_they_are_allowed() {
        ApiRules rules = rules(Map.of(
                "allowed", List.of(rule("state", "v1.0", "GRPC")),
                "denied", List.of(rule("state", "v1.0", "grpc"), rule("jobs", "v1alpha1", "http"))));
        assertThat(rules.allows(Protocol.GRPC, "v1.0", "state")).isFalse();
        assertThat(rules.allows(Protocol.HTTP, "v1.0-alpha1", "jobs/{name}")).isFalse();
        assertThat(rules.allows(Protocol.HTTP, "v1.0", "jobs/{name}")).isTrue();
    }

    @Test
    void all_faults_are_reported_together() {
        assertThatThrownBy(() -> rules(Map.of(
                        "allowed", List.of(Map.of("version", "v1.0")),
                        "denied", List.of(rule("state", "v1.0", "smtp")))))
                .isInstanceOf(InvalidManifestException.class)
                .hasMessageContaining("name: is missing")
                .hasMessageContaining("protocol: is 'smtp' (expected: http or grpc)");
    }

    @Test
    void calls_are_not_logged_by_default() {
        assertThat(CallLogging.of(ConfigurationManifest.EMPTY)).isEqualTo(CallLogging.OFF);
        Map<String, Object> logging = Map.of("enabled", true, "obfuscateURLs", true, "omitHealthChecks", true);
        assertThat(CallLogging.of(configuration(Map.of("logging", Map.of("apiLogging", logging)))))
                .isEqualTo(new CallLogging(true, true, true));
        assertThatThrownBy(() -> CallLogging.of(
                        configuration(Map.of("logging", Map.of("apiLogging", Map.of("enabled", "yes"))))))
                .isInstanceOf(InvalidManifestException.class)
                .hasMessageContaining("enabled");
    }
}
