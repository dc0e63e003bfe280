package dev.inlay.internal.network.invoke;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.network.invoke.CuttingProxy.Cuts;
import dev.inlay.internal.network.invoke.CuttingProxy.Direction;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import io.dapr.v1.CommonProtos;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/**
 * Counts how often requests reach an application while connections are cut at random points. {@code -Dinlay.cuts.seed}
 * repeats a run, and {@code -Dinlay.cuts.cases} sets the number of calls.
 */
@Tag("slow")
class CutCallsTests {

    private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "PUT", "DELETE", "OPTIONS", "TRACE");
    private static final List<String> VERBS = List.of("GET", "PUT", "DELETE", "POST", "POST", "PATCH");
    private static final String MAY_HAVE_RUN = "may have been executed";

    /** The approximate size of a call on a new connection, in bytes. */
    private static final int CALL_SIZE = 1400;

    private static final int BUILT_IN_ATTEMPTS = 4;

    private static CutInstances instances;

    /** The API and protocol of a call. */
    enum Way {
        HTTP,
        ON_INVOKE,
        PROXIED
    }

    /** A call, and the cuts of its connections. */
    record Case(String id, Way way, String verb, boolean streams, boolean policy, boolean behindCallee, Cuts cuts) {

        static Case of(int number, Random random) {
            Cuts cuts = new Cuts(
                    random.nextBoolean() ? Direction.TO_SERVER : Direction.TO_CLIENT,
                    random.nextInt(CALL_SIZE),
                    1 + random.nextInt(BUILT_IN_ATTEMPTS + 1),
                    random.nextBoolean() ? CuttingProxy.Kind.CLOSED : CuttingProxy.Kind.RESET);
            return new Case(
                    "case-" + number,
                    Way.values()[random.nextInt(Way.values().length)],
                    VERBS.get(random.nextInt(VERBS.size())),
                    random.nextInt(4) == 0,
                    random.nextBoolean(),
                    random.nextBoolean(),
                    cuts);
        }

        int mostAttempts() {
            // A GET that meets the close of a used connection to the application is sent once more.
            boolean isRepeated = way == Way.HTTP && behindCallee && verb.equals("GET");
            return mostAttemptsOfCaller() + (isRepeated ? 1 : 0);
        }

        private int mostAttemptsOfCaller() {
            if (policy) {
                return 1 + CutInstances.POLICY_RETRIES;
            }
            return way != Way.PROXIED && IDEMPOTENT.contains(verb) && !behindCallee ? BUILT_IN_ATTEMPTS : 1;
        }

        String appId() {
            return (way == Way.HTTP ? "http" : "grpc") + (policy ? "-policy" : "");
        }
    }

    /** The caller's error; null if there was a response. */
    record End(Case made, @Nullable String failure) {}

    @BeforeAll
    static void open() throws Exception {
        instances = new CutInstances();
    }

    @AfterAll
    static void close() {
        instances.close();
    }

    @Test
    void aCallReachesTheApplicationAtMostOnceUnlessItsVerbOrAPolicyAllowsRetries() {
        long seed = Long.getLong("inlay.cuts.seed", Long.getLong("inlay.seed", 1));
        int count = Integer.getInteger("inlay.cuts.cases", 300);
        Random random = new Random(seed);
        List<End> ends = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Case next = Case.of(i, random);
            CuttingProxy connections = instances.connections(next.appId(), next.behindCallee());
            connections.cut(next.cuts());
            ends.add(new End(next, failureOf(next)));
            connections.letPass();
        }
        assertThat(ends.stream().map(CutCallsTests::faultOf).filter(fault -> !fault.isEmpty()))
                .as("seed %d", seed)
                .isEmpty();
    }

    /** The violated expectation; empty if there is none. */
    private static String faultOf(End end) {
        int received = instances.applications.received(end.made().id());
        String failure = end.failure();
        String fault = received > end.made().mostAttempts()
                ? "too often"
                : failure == null && received == 0
                        ? "answered by nobody"
                        : failure != null && received > 0 && !failure.contains(MAY_HAVE_RUN)
                                ? "reached the application without a word of it"
                                : "";
        return fault.isEmpty() ? "" : fault + " (" + received + " times): " + end;
    }

    private static @Nullable String failureOf(Case made) {
        try {
            return made.way() == Way.PROXIED ? place(made) : invoke(made);
        } catch (RuntimeException failure) {
            return String.valueOf(failure.getMessage());
        }
    }

    /** An unreachable gRPC application is reported as a status. */
    private static @Nullable String invoke(Case made) {
        byte[] bytes = "an order ".repeat(20).getBytes(StandardCharsets.UTF_8);
        MessageBody body = made.streams()
                ? MessageBody.stream(Flux.defer(() -> Flux.just(ByteBuffer.wrap(bytes.clone()))))
                : MessageBody.of(bytes);
        InvokeRequest request = new InvokeRequest(
                made.appId(), made.verb(), "orders", "", MessageHeaders.of(CountingApplications.CASE, made.id()), body);
        return instances
                .client
                .exchange(request)
                .flatMap(answer -> answer.body()
                        .toBytes(1 << 20)
                        .map(text -> answer.isSuccess() ? "" : new String(text, StandardCharsets.UTF_8)))
                .filter(failure -> !failure.isEmpty())
                .block(CutInstances.LIMIT);
    }

    private static @Nullable String place(Case made) {
        Metadata headers = new Metadata();
        headers.put(CountingApplications.CASE_KEY, made.id());
        headers.put(Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER), made.appId());
        headers.put(Metadata.Key.of("dapr-stream", Metadata.ASCII_STRING_MARSHALLER), String.valueOf(made.streams()));
        ClientCalls.blockingUnaryCall(
                ClientInterceptors.intercept(instances.proxied, MetadataUtils.newAttachHeadersInterceptor(headers)),
                CountingApplications.PLACE,
                CallOptions.DEFAULT.withDeadlineAfter(CutInstances.LIMIT),
                CommonProtos.InvokeRequest.newBuilder()
                        .setData(Any.newBuilder().setValue(ByteString.copyFromUtf8("an order".repeat(20))))
                        .build());
        return null;
    }
}
