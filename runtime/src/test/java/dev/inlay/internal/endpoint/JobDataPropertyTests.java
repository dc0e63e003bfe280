package dev.inlay.internal.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.StringValue;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobSpec;
import java.io.IOException;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** The data of jobs and reminders, from the request to what the application gets. */
class JobDataPropertyTests {

    @Property(seed = "1")
    void dataArriveUnchanged(@ForAll("documents") String data) {
        assertThat(delivered(job(data).data())).isEqualTo(data);
        JobSpec reminder = ActorRequests.reminder(request(data), new ActorKey("Cart", "1"), "expire")
                .job();
        assertThat(ReminderData.toJson(reminder.data())).asString(UTF_8).isEqualTo(data);
    }

    @Property(seed = "1")
    void whatGetReturnsCanBeRegisteredAgain(@ForAll("documents") String data) {
        JobSpec job = job(data);

        assertThat(readBack(job)).isEqualTo(job);
    }

    @Example
    void aMessageFromTheGrpcApiCanBeRegisteredAgain() {
        JobData text = JobMessages.data(Any.pack(StringValue.of("tea")));
        JobSpec job = new JobSpec(job("1").key(), "@daily", null, null, null, text, null);

        assertThat(readBack(job)).isEqualTo(job);
    }

    @Example
    void dataThatOnlyLookLikeAResponseStayAsTheyAre() {
        String data = "{\"@type\":\"" + JobMessages.VALUE_TYPE + "\",\"value\":1}";

        assertThat(delivered(readBack(job(data)).data())).isEqualTo(data);
    }

    @Property(seed = "1")
    void deepDataThatAReleaseHasStoredAreRead(@ForAll @IntRange(min = 1, max = 99) int depth) throws IOException {
        String data = "{\"a\":".repeat(depth) + "1" + "}".repeat(depth);
        Value.Builder stored = Value.newBuilder();
        JsonFormat.parser().merge(data, stored);

        assertThat(delivered(JobMessages.data(Any.pack(stored.build())))).isEqualTo(data);
    }

    @Example
    void anApplicationWithGrpcGetsAValueAndCanChangeIt() throws IOException {
        Value value = JobMessages.data(job("1234567890123456789").data()).unpack(Value.class);
        assertThat(value.getNumberValue()).isEqualTo(1.2345678901234568E18);

        Value changed = value.toBuilder().setNumberValue(7).build();
        assertThat(delivered(JobMessages.data(Any.pack(changed)))).isEqualTo("7");
    }

    private static JobSpec readBack(JobSpec job) {
        return JobDocuments.read("report", Json.write(json -> JobDocuments.write(json, job, null)))
                .job();
    }

    private static JobSpec job(String data) {
        return JobDocuments.read("report", request(data)).job();
    }

    private static byte[] request(String data) {
        return ("{\"schedule\":\"@daily\",\"repeats\":3,\"failurePolicy\":{\"drop\":{}},\"data\":" + data + "}")
                .getBytes(UTF_8);
    }

    private static String delivered(JobData data) {
        return new String(JobMessages.body(data), UTF_8);
    }

    @Provide
    Arbitrary<String> documents() {
        Arbitrary<String> texts = Arbitraries.strings()
                .ofMaxLength(8)
                .map(text -> new String(JsonCodec.standard().encode(text), UTF_8));
        Arbitrary<String> scalars = Arbitraries.oneOf(
                texts,
                Arbitraries.of(
                        "true", "null", "-0", "1.0", "19.90", "1e400", "1E-400", "\"\\uD800\"", "9".repeat(2000)),
                Arbitraries.longs().map(String::valueOf),
                Arbitraries.bigDecimals().ofScale(20).map(String::valueOf));
        Arbitrary<String> lists = scalars.list().ofMaxSize(4).map(values -> "[" + String.join(",", values) + "]");
        Arbitrary<String> objects = Arbitraries.maps(texts, Arbitraries.oneOf(scalars, lists))
                .ofMaxSize(4)
                .map(fields -> fields.entrySet().stream()
                        .map(field -> field.getKey() + ":" + field.getValue())
                        .collect(Collectors.joining(",", "{", "}")));
        return Combinators.combine(
                        Arbitraries.oneOf(scalars, lists, objects),
                        Arbitraries.of(0, 1, 33, 34, 51, 99, 100, 101, 5000),
                        Arbitraries.of(true, false))
                .as((inner, depth, isList) ->
                        (isList ? "[" : "{\"a\":").repeat(depth) + inner + (isList ? "]" : "}").repeat(depth))
                // The same as no data.
                .filter(document -> !document.equals("null"));
    }
}
