package dev.inlay.internal.workflow.typed.executor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.internal.workflow.typed.history.Recording;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.lang.reflect.Type;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A run reads its values in one way from its start to its end. */
class RunCodecTests {

    private static final Values VALUES = new Values(JsonCodec.standard(), "shop");
    private static final Type NAMES = new TypeRef<Set<String>>() {}.type();
    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2031-03-01T00:30+01:00[Europe/Berlin]");

    record Item(String name) {}

    interface Source<T> {
        List<T> all();
    }

    interface Items extends Source<Item> {}

    /** @param executor as a step stores it: 0 for the first */
    private RunCodec replaying(int executor, Values values) {
        HistoryEvent.Builder opening = HistoryEvent.newBuilder();
        opening.getWorkflowStartedBuilder()
                .getInlayNotesBuilder()
                .setExecutorVersion(executor)
                .setHasNoTasks(true);
        Recording recording = new Recording(List.of(opening.build()));
        Abort abort = new Abort();
        Journal journal = new Journal(recording, abort);
        return new RunCodec(values, new ExecutorVersion(recording, journal, abort));
    }

    static Stream<Arguments> readings() {
        return Stream.of(
                Arguments.of(NAMES, "[\"b\",\"a\"]", "[a, b]", "[b, a]"),
                Arguments.of(NAMES, "[\"a\",\"b\"]", "[a, b]", "[a, b]"),
                Arguments.of(
                        OffsetDateTime.class,
                        "\"2031-03-01T00:30+01:00\"",
                        "2031-02-28T23:30Z",
                        "2031-03-01T00:30+01:00"),
                Arguments.of(Object.class, "[1.50E0]", "[1.5]", "[1.50]"),
                Arguments.of(Item.class, "{\"name\":\"a\"}", "Item[name=a]", "Item[name=a]"),
                Arguments.of(
                        Signature.of(Items.class, Source.class.getMethods()[0]).result(),
                        "[{\"name\":\"a\"}]",
                        "[{name=a}]",
                        "[Item[name=a]]"));
    }

    @ParameterizedTest
    @MethodSource("readings")
    void aRunReadsAValueAsItsVersionOfTheExecutorDoes(Type type, String json, String ofFirst, String ofCurrent) {
        assertThat(replaying(0, VALUES).<Object>decode(json.getBytes(UTF_8), type))
                .hasToString(ofFirst);
        assertThat(replaying(2, VALUES).<Object>decode(json.getBytes(UTF_8), type))
                .hasToString(ofCurrent);
    }

    @Test
    void aValueThatIsStoredAlreadyIsNotRefused() {
        assertThatThrownBy(() -> VALUES.encode(5L, Object.class)).isInstanceOf(CodecException.class);
        assertThat(replaying(2, VALUES).encode(5L, Object.class))
                .asString(UTF_8)
                .isEqualTo("5");
    }

    @ParameterizedTest
    @CsvSource({"shop, true", "other, false", ", true"})
    void aResultHasARegionUnlessItsParentIsOfAnotherApplication(String parent, boolean hasRegion) {
        ExecutionStartedEvent.Builder start = ExecutionStartedEvent.newBuilder();
        if (parent != null) {
            start.getParentInstanceBuilder().setAppID(parent);
        }
        JsonCodec writer = replaying(2, VALUES).toCallerOf(new WorkflowGeneration("w", 1, start.build()));

        assertThat(new String(writer.encode(BERLIN, ZonedDateTime.class), UTF_8).contains("Berlin"))
                .isEqualTo(hasRegion);
    }
}
