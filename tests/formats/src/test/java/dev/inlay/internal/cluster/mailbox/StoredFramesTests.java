package dev.inlay.internal.cluster.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.formats.Fixture;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import dev.inlay.internal.cluster.mailbox.Member.Call;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** During a rolling restart, only some instances have {@code encryptActorState}. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEncryptedCallAndItsResultOpenWithTheKey(boolean encrypts) throws IOException {
        List<Row> rows = rows("encrypted");
        assertThat(rows)
                .hasSize(2)
                .allSatisfy(row -> assertThat(Frame.read(row.frames()).get(0).payload())
                        .startsWith(1)
                        .asString()
                        .endsWith("||key-2026"));

        assertOpens(rows, encrypts, "Zürich");
    }

    @Test
    void thePartsOfALargeCallAndOfItsResultAreJoinedInTheirOrder() throws IOException {
        List<Row> rows = rows("split");
        assertThat(rows)
                .flatMap(row -> Frame.read(row.frames()))
                .map(Frame::type)
                .containsExactly(
                        Frame.Type.PART,
                        Frame.Type.PART,
                        Frame.Type.CALL,
                        Frame.Type.PART,
                        Frame.Type.PART,
                        Frame.Type.RESULT);

        assertOpens(rows, false, "a".repeat(100_000) + "b".repeat(100_000) + "c".repeat(100_000));
    }

    /** Each side is alone with its table, so that it can get only the stored rows. */
    private static void assertOpens(List<Row> rows, boolean encrypts, String argument) {
        Call call = new Call("Card", "1", "stamp", argument);
        try (Member host = new Member("host", new MemoryTable(rows), encrypts);
                Member caller = new Member("caller", new MemoryTable(rows), encrypts)) {
            assertThat(host.serve("caller").block(Duration.ofSeconds(60))).isEqualTo(call);
            assertThat(caller.call("host", call)).isEqualTo("stamped in " + argument);
        }
    }

    private static List<Row> rows(String name) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (String line :
                new Fixture("after-29c4e4d7/mailbox-rows.txt").text().lines().toList()) {
            String[] parts = line.split(" ", -1);
            if (parts[0].equals(name)) {
                String[] key = parts[1].split("/", -1);
                try (InputStream value = new GZIPInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(parts[2])))) {
                    rows.add(new Row(new Key(key[0], key[1], Long.parseLong(key[2])), value.readAllBytes()));
                }
            }
        }
        return rows;
    }
}
