package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.OutputBinding;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.component.TestManifest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueueOutputTests extends OutputBindingKit {

    private final Azurite server = Azurite.shared();
    private final String name = server.newName();

    private TestManifest manifest() {
        return TestManifest.of("bindings.azure.storagequeues").with(server.queue(name));
    }

    @Override
    protected OutputBinding createBinding() {
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest()
                .with("accountKey", Base64.getEncoder().encodeToString(wrongSecret.getBytes(UTF_8)))
                .create(OutputBinding.class);
    }

    @Override
    protected boolean carriesBytes() {
        return false;
    }

    @Override
    protected int largePayloadBytes() {
        return 48 * 1024;
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest("create", payload, Map.of());
    }

    @Override
    protected List<byte[]> written() {
        return server.queueClient(name).peekMessages(32, null, null).stream()
                .map(message -> message.getBody() == null
                        ? new byte[0]
                        : message.getBody().toBytes())
                .toList();
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        return List.of(
                write(new byte[] {1}),
                write(new byte[] {-1}),
                write("x".repeat(65_537).getBytes(UTF_8)),
                BlobBindingTests.request("create", "x", "ttlInSeconds", "0"),
                BlobBindingTests.request("create", "x", "ttl", "soon"),
                BlobBindingTests.request("create", "x", "initialVisibilityDelay", "169h"));
    }

    @Test
    void a_message_has_its_ttl_and_its_delay() {
        await(binding().invoke(BlobBindingTests.request("create", "later", "initialVisibilityDelay", "5m")));
        await(binding().invoke(BlobBindingTests.request("create", "default")));
        await(binding().invoke(BlobBindingTests.request("create", "own", "ttlInSeconds", "90")));

        assertThat(server.queueClient(name).peekMessages(32, null, null))
                .map(message -> message.getBody() + " "
                        + (message.getExpirationTime().getYear() == 9999
                                ? "never"
                                : Duration.between(message.getInsertionTime(), message.getExpirationTime())))
                .containsExactly("default never", "own PT1M30S");
        assertThat(server.queueClient(name).getProperties().getApproximateMessagesCountLong())
                .isEqualTo(3);
    }

    @Test
    void markup_is_text_and_base64_counts_for_the_limit() {
        OutputBinding encoding = manifest().with("encodeBase64", "true").create(OutputBinding.class);
        await(encoding.init());
        await(encoding.invoke(write(new byte[] {0, -1})));
        await(binding().invoke(write("<a>&amp;]]>".getBytes(UTF_8))));

        assertThat(failureOf(encoding.invoke(write(new byte[48 * 1024 + 1]))))
                .hasMessageContaining("65540 bytes in base64");
        assertThat(written()).map(bytes -> new String(bytes, UTF_8)).containsExactly("AP8=", "<a>&amp;]]>");
        await(encoding.close());
    }
}
