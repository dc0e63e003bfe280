package dev.inlay.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.inlay.codec.TypeRef;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** Calls of output bindings. */
class BindingClientTests extends BindingFixture {

    record Order(int id) {}

    private BlockingBindingClient client(String manifests) throws IOException {
        return start(manifests).client(BindingClient.class).blocking();
    }

    @Test
    void bytesAndTextAreSentAsTheyAreAndOtherValuesAsJson() throws IOException {
        BlockingBindingClient client = client(binding("queue", ""));

        assertThat(client.invoke("queue", "create", new byte[] {-1, 0}).bytes()).containsExactly(-1, 0);
        assertThat(client.invoke("queue", "create", "grüß \"dich\"").text()).isEqualTo("grüß \"dich\"");
        assertThat(client.invoke("queue", "create", null).as(Order.class)).isNull();
        BindingResult result = client.invoke("queue", "create", List.of(new Order(1)), Map.of("key", "a"));
        assertThat(result.text()).isEqualTo("[{\"id\":1}]");
        assertThat(result.as(new TypeRef<List<Order>>() {})).containsExactly(new Order(1));
        assertThat(result.metadata()).containsExactly(entry("key", "a"));

        responder = request -> Mono.empty();
        assertThat(client.invoke("queue", "create", "a").bytes()).isEmpty();
    }

    @Test
    void wrongCallsAreRefusedWithTheirCause() throws IOException {
        BlockingBindingClient client = client(binding("queue", "") + binding("in", "{name: direction, value: input}"));

        assertThatThrownBy(() -> client.invoke("queue", "delete", null))
                .hasMessage("could not invoke the operation 'delete' of the binding 'queue': binding queue does not"
                        + " support operation delete. supported operations:create get");
        assertThatThrownBy(() -> client.invoke("qeue", "get", null))
                .hasMessageContainingAll("no such component as 'qeue'", "queue");
        assertThatThrownBy(() -> client.invoke("in", "get", null))
                .hasMessageEndingWith("of the binding 'in': its direction is 'input' (expected: output)");
        assertThat(requests).isEmpty();
    }

    @Test
    void aPolicyRetriesFailuresButNotInvalidRequests() throws IOException {
        BlockingBindingClient client = client(binding("queue", "") + retries("outbound"));

        responder = request -> Mono.error(BindingException.failed("busy", Map.of("statusCode", "503")));
        assertThatThrownBy(() -> client.invoke("queue", "get", null))
                .isInstanceOfSatisfying(BindingCallException.class, error -> {
                    assertThat(error.metadata()).containsExactly(entry("statusCode", "503"));
                    assertThat(error.isInvalidRequest()).isFalse();
                });
        assertThat(requests).hasSize(3);

        responder = request -> Mono.error(BindingException.invalidRequest("no key"));
        assertThatThrownBy(() -> client.invoke("queue", "get", null))
                .isInstanceOfSatisfying(
                        BindingCallException.class,
                        error -> assertThat(error.isInvalidRequest()).isTrue());
        assertThat(requests).hasSize(4);
    }

    @Test
    void callsAndEventsAreCountedWithDaprsLabels() throws Exception {
        DaprMetrics metrics =
                new DaprMetrics(new AppIdentity("app", "shop"), MetricSettings.defaults(), TimeSource.system());
        ManagedRuntime runtime = start(binding("queue", ""), builder -> builder.metrics(metrics));
        BindingClient client = runtime.client(BindingClient.class);
        runtime.client(BindingRegistry.class)
                .register(
                        "queue",
                        (data, metadata) -> client.invoke("queue", "get", data).then());
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);

        nextReading().deliver("a", Map.of());

        String labels = "{app_id=\"app\",component=\"queue\",namespace=\"shop\",";
        assertThat(metrics.scrape())
                .contains(
                        "dapr_component_input_binding_count" + labels + "success=\"true\"} 1\n",
                        "dapr_component_output_binding_count" + labels + "operation=\"get\",success=\"true\"} 1\n");
    }

    @Test
    void theMetadataApiListsTheDirections() throws IOException {
        ManagedRuntime runtime = start(binding("both", "") + binding("out", "{name: Direction, value: ' Output'}"));

        assertThat(runtime.api(() -> {}).metadata().get().components())
                .extracting(RuntimeMetadata.LoadedComponent::capabilities)
                .containsExactly(List.of("INPUT_BINDING", "OUTPUT_BINDING"), List.of("OUTPUT_BINDING"));
    }

    @Test
    void aBindingKnowsWhetherABeanHasPassedBytesAnObjectOrText() throws IOException {
        BlockingBindingClient client = client(binding("queue", "") + retries("outbound"));
        responder = request -> DataOrigin.ask(
                origin -> Mono.just(new BindingResponse(origin.name().getBytes(UTF_8), Map.of())));

        assertThat(client.invoke("queue", "create", new byte[] {1}).text()).isEqualTo("BYTES");
        assertThat(client.invoke("queue", "create", 1234).text()).isEqualTo("JSON");
        assertThat(client.invoke("queue", "create", "dGVh").text()).isEqualTo("TEXT");
        assertThat(client.invoke("queue", "create", 'c').text()).isEqualTo("TEXT");
    }

    @Test
    void textIsReadInTheCharsetOfTheContentType() {
        byte[] latin = {'G', 'r', (byte) 0xf6};
        BindingResult result = BindingResult.of(latin, Map.of("Content-Type", "text/plain; charset=ISO-8859-1"));

        assertThat(result.text()).isEqualTo("Grö");
        assertThat(result.as(String.class)).isEqualTo("Grö");
        assertThat(result.as(byte[].class)).isEqualTo(latin);
        assertThat(BindingResult.of("Grö", Map.of("Content-Type", "text/plain; charset=none"))
                        .text())
                .isEqualTo("Grö");
    }
}
