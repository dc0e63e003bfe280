package dev.inlay.sidecar;

import static dev.inlay.sidecar.ActorSidecar.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerTransport;
import dev.inlay.internal.network.peer.RemoteActors;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.message.InvokeRequest;
import dev.inlay.time.TimeSource;
import io.dapr.v1.DaprActorsProtos.InvokeActorRequest;
import io.dapr.v1.DaprActorsProtos.RegisterActorReminderRequest;
import io.dapr.v1.DaprActorsProtos.RegisterActorTimerRequest;
import io.dapr.v1.DaprJobsProtos.Job;
import io.dapr.v1.DaprJobsProtos.ScheduleJobRequest;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import reactor.netty.http.HttpResources;

/** The names of actors, methods, reminders, timers and jobs reach the application unchanged, whichever way they come. */
@SuppressWarnings("NullAway.Init")
class NamesPropertyTests {

    private static final List<String> TYPES = List.of("Cart", "%41", "50%off", "a;b c+ü");
    private static final String NOW = "{\"dueTime\":\"0s\",\"data\":1}";
    private static final AtomicInteger SERIAL = new AtomicInteger();

    private static Path resources;
    private static ActorSidecar sidecar;
    private static PeerTransport transport;

    @BeforeContainer
    static void start() throws IOException {
        resources = Files.createTempDirectory(Path.of("target"), "names").toAbsolutePath();
        sidecar = new ActorSidecar(
                resources, new String(JsonCodec.standard().encode(Map.of("entities", TYPES)), StandardCharsets.UTF_8));
        transport = new PeerTransport(
                HttpResources.get(), PeerCredentials.plaintext(), 1 << 20, JsonCodec.standard(), TimeSource.system());
    }

    @AfterContainer
    static void stop() {
        transport.close();
        sidecar.close();
    }

    @Provide
    Arbitrary<String> types() {
        return Arbitraries.of(TYPES);
    }

    /** Begins with a letter or an escape, and ends with a letter: white space around a name is not the subject. */
    @Provide
    Arbitrary<String> names() {
        return Arbitraries.of(
                        "%",
                        "%41", "%25", "%2F", "%2e%2e", "%3F", "%23", "%00", "%ff", "%zz", "..", ";", "+", " ", "|", "&",
                        "=", ":", "@", ",", "\"", "{", "*", "a", "ü", "日", "😀")
                .list()
                .ofMinSize(1)
                .ofMaxSize(5)
                .map(parts -> (parts.get(0).startsWith("%") ? "" : "a") + String.join("", parts) + "z");
    }

    private static String path(String... segments) {
        return Arrays.stream(segments)
                .map(segment ->
                        "/" + URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining());
    }

    /** As a Java server reads the path: split, without parameters, decoded once. */
    private static void assertReceived(String... segments) throws InterruptedException {
        assertThat(Arrays.stream(sidecar.next().uri().substring(1).split("/", -1))
                        .map(segment -> URI.create("/" + segment.split(";", -1)[0])
                                .getPath()
                                .substring(1)))
                .containsExactly(segments);
    }

    @Property(seed = "27", tries = 40, shrinking = ShrinkingMode.OFF)
    void callsArriveUnchanged(@ForAll("types") String type, @ForAll("names") String id, @ForAll("names") String method)
            throws InterruptedException {
        assertThat(sidecar.http("POST", "/v1.0" + path("actors", type, id, "method", method), ""))
                .startsWith("200");
        assertReceived("actors", type, id, "method", method);

        sidecar.grpc.invokeActor(InvokeActorRequest.newBuilder()
                .setActorType(type)
                .setActorId(id)
                .setMethod(method)
                .build());
        assertReceived("actors", type, id, "method", method);

        RemoteActors peer = new RemoteActors(new AppIdentity("other", ""), transport, JsonCodec.standard(), 1 << 20);
        peer.invoke(sidecar.internal, "orders", type, id, new InvokeRequest("", "PUT", "").withPlainMethod(method))
                .block(LIMIT);
        assertReceived("actors", type, id, "method", method);
        peer.remind(sidecar.internal, "orders", new ActorReminder(type, id, method, "", new byte[0]))
                .block(LIMIT);
        assertReceived("actors", type, id, "method", "remind", method);
    }

    /** A new name each time, so that no trigger replaces one that is being delivered. */
    private static String unique(String name) {
        return name + SERIAL.incrementAndGet();
    }

    @Property(seed = "27", tries = 20, shrinking = ShrinkingMode.OFF)
    void triggersArriveUnchanged(@ForAll("types") String type, @ForAll("names") String id, @ForAll("names") String text)
            throws InterruptedException {
        String name = unique(text);
        assertThat(sidecar.http("POST", "/v1.0" + path("actors", type, id, "reminders", name), NOW))
                .startsWith("204");
        assertReceived("actors", type, id, "method", "remind", name);
        assertThat(sidecar.http("POST", "/v1.0" + path("actors", type, id, "timers", name), NOW))
                .startsWith("204");
        assertReceived("actors", type, id, "method", "timer", name);
        assertThat(sidecar.http("POST", "/v1.0-alpha1" + path("jobs", name), NOW))
                .startsWith("204");
        assertReceived("job", name);

        name = unique(text);
        sidecar.grpc.registerActorReminder(RegisterActorReminderRequest.newBuilder()
                .setActorType(type)
                .setActorId(id)
                .setName(name)
                .setDueTime("0s")
                .build());
        assertReceived("actors", type, id, "method", "remind", name);
        sidecar.grpc.registerActorTimer(RegisterActorTimerRequest.newBuilder()
                .setActorType(type)
                .setActorId(id)
                .setName(name)
                .build());
        assertReceived("actors", type, id, "method", "timer", name);
        sidecar.grpc.scheduleJobAlpha1(ScheduleJobRequest.newBuilder()
                .setJob(Job.newBuilder().setName(name).setDueTime("0s"))
                .build());
        assertReceived("job", name);
    }

    @Example
    void aMethodThatNormalizationWouldRemoveIsRefused() {
        assertThat(sidecar.http("POST", "/v1.0" + path("actors", "Cart", "1", "method", "..;x"), ""))
                .startsWith("400")
                .contains("invalid method");
    }
}
