package dev.inlay.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import org.junit.jupiter.api.Test;

class RequestEnvelopeTests {

    @Test
    void the_name_of_the_content_length_is_in_gos_canonical_format() {
        byte[] body = new byte[5];
        InternalInvokeRequest envelope = RequestEnvelope.withData(
                new InvokeRequest("app", "POST", "say")
                        .withHeader("content-length", "7")
                        .withBody(MessageBody.of(body)),
                body);

        assertThat(envelope.getMetadataMap()).containsOnlyKeys("Content-Length");
        assertThat(PeerHeaders.contentLength(envelope.getMetadataMap())).isEqualTo(5);
    }
}
