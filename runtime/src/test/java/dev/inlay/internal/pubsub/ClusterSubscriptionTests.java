package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Fault;
import dev.inlay.internal.component.ClusterResourceReader;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dapr's operator writes zero values for what a manifest leaves out. */
class ClusterSubscriptionTests {

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"enabled\": false}", "{\"enabled\": true, \"maxMessagesCount\": 9, \"maxAwaitDurationMs\": 5}"
            })
    void aSubscriptionFromDaprsOperatorIsRead(String bulk) {
        String json = """
                {"metadata": {"name": "orders", "namespace": "default", "creationTimestamp": null},
                 "spec": {"pubsubname": "bus", "topic": "orders", "routes": {"default": "/orders"}, "bulkSubscribe": %s},
                 "scopes": ["billing", "shop"]}
                """.formatted(bulk);
        Resource resource = new ClusterResourceReader(new AppIdentity("shop", "default"))
                .read(ResourceKind.SUBSCRIPTION, "dapr.io/v2alpha1", json.getBytes(StandardCharsets.UTF_8))
                .resource();
        List<Fault> faults = new ArrayList<>();

        Subscription subscription = SubscriptionReader.read(Objects.requireNonNull(resource), faults);

        assertThat(faults).isEmpty();
        assertThat(subscription.routes()).containsExactly(new Subscription.Route("", "/orders"));
    }
}
