package dev.inlay.cluster.internal.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.formats.Fixture;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** During an upgrade, members of two releases call each other through the mailbox table. */
class StoredFramesTests {

    private static byte[] row(String name) throws IOException {
        String keyAndFrames = new Fixture("after-29c4e4d7/members.txt").entry(name);
        return HexFormat.of().parseHex(keyAndFrames.substring(keyAndFrames.indexOf(' ') + 1));
    }

    /** The message of the only frame, after a 0 for no encryption, and the tag 0 for an invocation and for its success. */
    private static byte[] message(String name, Frame.Type type) throws IOException {
        List<Frame> frames = Frame.read(row(name));
        assertThat(frames).extracting(Frame::type).containsExactly(type);
        assertThat(frames).extracting(Frame::call).containsExactly(1L);
        assertThat(Frame.write(frames)).isEqualTo(row(name));
        byte[] payload = frames.get(0).payload();
        assertThat(payload).startsWith(0, 0);
        return Arrays.copyOfRange(payload, 2, payload.length);
    }

    @Test
    void aCallAndItsResultOpenAndAreWrittenInTheSameWay() throws IOException {
        InternalInvokeRequest call = InternalInvokeRequest.parseFrom(message("call", Frame.Type.CALL));
        InternalInvokeResponse result = InternalInvokeResponse.parseFrom(message("result", Frame.Type.RESULT));

        assertThat(call.getActor().getActorType()).isEqualTo("Card");
        assertThat(call.getActor().getActorId()).isEqualTo("1");
        assertThat(call.getMessage().getMethod()).isEqualTo("stamp");
        assertThat(call.getMessage().getData().getValue().toStringUtf8()).isEqualTo("\"Zürich\"");
        assertThat(result.getMessage().getData().getValue().toStringUtf8()).isEqualTo("\"stamped in Zürich\"");
    }

    @Test
    void aMarkerHasNoFramesAndANewerVersionIsRefused() throws IOException {
        assertThat(Frame.read(row("marker"))).isEmpty();
        assertThatThrownBy(() -> Frame.read(new byte[] {99})).hasMessageContaining("unknown format");
    }
}
