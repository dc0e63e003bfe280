package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.identity.SpiffeId;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostAuthorizationTests {

    private static final SpiffeId APP = new SpiffeId("public", "lab", "app-1");

    private static PlacedHost host(String namespace, String appId, String... actorTypes) {
        return new PlacedHost("10.0.0.1:50002", 0, appId, namespace, 20, List.of(actorTypes));
    }

    @Test
    void aHostCanOnlyReportItsOwnAppAndNamespace() {
        assertThat(HostAuthorization.check(host("lab", "app-1", "cart"), APP).isOk())
                .isTrue();
        assertThat(HostAuthorization.check(host("lab", "app-2"), APP))
                .satisfies(status -> assertThat(status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED))
                .satisfies(status -> assertThat(status.getDescription())
                        .isEqualTo("provided app ID app-2 doesn't match the one in the SPIFFE ID (app-1)"));
        assertThat(HostAuthorization.check(host("foo", "app-1"), APP).getDescription())
                .isEqualTo("provided client namespace foo doesn't match the one in the SPIFFE ID (lab)");
    }

    @Test
    void withoutTlsAHostCanReportAnyApp() {
        assertThat(HostAuthorization.check(host("foo", "app-2"), null).isOk()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "dapr.internal.lab.app-1", "dapr.internal.lab.app-1.workflow", "dapr.internals"})
    void aHostCanHaveItsOwnWorkflows(String actorType) {
        assertThat(HostAuthorization.check(host("lab", "app-1", actorType), APP).isOk())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dapr.internal",
                "dapr.internal.",
                "dapr.internal.lab.",
                "dapr.internal.foo.app-1.workflow",
                "dapr.internal.lab.app-2.workflow"
            })
    void aHostCannotHaveWorkflowsOfOtherApps(String actorType) {
        Status status = HostAuthorization.check(host("lab", "app-1", "cart", actorType), APP);

        assertThat(status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(status.getDescription())
                .isEqualTo("entity " + actorType + " is not allowed for app ID app-1 in namespace lab");
    }
}
