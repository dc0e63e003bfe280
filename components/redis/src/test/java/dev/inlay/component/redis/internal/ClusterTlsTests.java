package dev.inlay.component.redis.internal;

import static dev.inlay.component.redis.internal.TestRuntimes.LIMIT;
import static dev.inlay.component.redis.internal.TestRuntimes.manifest;
import static dev.inlay.component.redis.internal.TestRuntimes.ok;
import static dev.inlay.component.redis.internal.TestRuntimes.options;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterKeys;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.redis.EmbeddedRedis;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.lettuce.core.CopyArgs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Members of a cluster authenticate each other and encrypt their calls, whichever database they have. */
@Tag("slow")
class ClusterTlsTests {

    private static final String PAYLOAD = "card 4111-1111-1111-1111";
    private static final String DESCRIPTION = "{\"appId\":\"shop\",\"namespace\":\"default\",\"actorTypes\":[]}";

    private static EmbeddedRedis redis;

    private final TestRuntimes runtimes = new TestRuntimes();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final Sinks.Empty<Void> slowCall = Sinks.empty();

    @BeforeAll
    static void startRedis() throws IOException {
        redis = EmbeddedRedis.start();
    }

    @AfterAll
    static void stopRedis() throws IOException {
        redis.close();
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        runtimes.close();
        redis.commands().flushall();
    }

    private static RuntimeBuilder member(RuntimeOptions options, int database, @Nullable ClusterKeys keys) {
        Map<String, String> metadata = Map.of("redisHost", redis.address(), "redisDB", String.valueOf(database));
        return new RuntimeBuilder(options)
                .factories(List.of(new RedisClusterStoreFactory()))
                .defaultActorStore("statestore")
                .component(manifest("statestore", "state.redis", metadata))
                .cluster(new ClusterSettings(
                        manifest("cluster", "cluster.redis", metadata), Duration.ofSeconds(10), keys));
    }

    private static RuntimeBuilder member(String appId) {
        return member(options(appId), 0, null);
    }

    private static RuntimeBuilder member(String appId, ClusterKeys keys) {
        return member(options(appId), 0, keys);
    }

    private ManagedRuntime start(RuntimeBuilder builder) {
        return runtimes.start(builder, "", request -> {
            calls.incrementAndGet();
            return (request.method().equals("slow") ? slowCall.asMono() : Mono.<Void>empty())
                    .thenReturn(ok("hello " + request.headers().first("dapr-caller-app-id")));
        });
    }

    private static Mono<String> text(Mono<InvokeResponse> call) {
        return call.flatMap(response -> response.body().toBytes(1024)).map(bytes -> new String(bytes, UTF_8));
    }

    private static Mono<String> call(ManagedRuntime caller, String appId, String method) {
        return text(caller.client(InvokeClient.class)
                .exchange(new InvokeRequest(appId, "POST", method).withBody(MessageBody.of(PAYLOAD.getBytes(UTF_8)))));
    }

    private static void awaitGreeting(ManagedRuntime caller, String appId) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(call(caller, appId, "greet").block(LIMIT))
                        .isEqualTo("hello " + caller.app().appId()));
    }

    private static int portOf(ManagedRuntime runtime) {
        return Objects.requireNonNull(runtime.internalAddress()).port();
    }

    /** Calls this port, whatever the member list says. */
    private static RuntimeBuilder calling(int port, RuntimeBuilder builder) {
        return builder.factories(List.of(new RedisClusterStoreFactory(), new FixedAddress(port)))
                .defaultNameResolver(manifest("fixed", "nameresolution.fixed", Map.of()));
    }

    private ManagedChannel connect(ManagedRuntime runtime, ChannelCredentials credentials) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress("127.0.0.1", portOf(runtime), credentials)
                .build();
        channels.add(channel);
        return channel;
    }

    /** A channel is ready when the server has sent its settings, which it does only after the handshake. */
    private static boolean isAdmitted(ManagedChannel channel) {
        return await().atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(10))
                        .until(
                                () -> channel.getState(true),
                                state -> state == ConnectivityState.READY
                                        || state == ConnectivityState.TRANSIENT_FAILURE)
                == ConnectivityState.READY;
    }

    private static String documents() {
        return redis.commands().keys("*:documents").get(0);
    }

    private static String storedKeys(String field) {
        return redis.commands().hget(documents(), "keys").replaceFirst(".*\"" + field + "\":\"([^\"]*).*", "$1");
    }

    private static TrustAnchors storedAuthority() {
        String certificate = storedKeys("certificate");
        return TrustAnchors.of(Pem.block("CERTIFICATE", Base64.getDecoder().decode(certificate)), "Redis");
    }

    private static RuntimeOptions withPolicy(String appId, Path folder, String standard, String action)
            throws IOException {
        Path file = Files.writeString(folder.resolve("config.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: config}
                spec:
                  accessControl:
                    defaultAction: %s
                    policies:
                    - {appId: shop, namespace: default, trustDomain: public, defaultAction: %s}
                """.formatted(standard, action));
        return options(appId).withConfigPaths(List.of(file));
    }

    @Test
    void membersCallTheActorsOfEachOther() {
        ManagedRuntime first = runtimes.start(member("shop"), "Cart", request -> Mono.just(ok("first")));
        runtimes.start(member("shop"), "Cart", request -> Mono.just(ok("second")));

        Set<String> hosts = new HashSet<>();
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(10)).until(() -> {
            ActorKey cart = new ActorKey("Cart", "cart-" + calls.incrementAndGet());
            hosts.add(text(first.client(RawActorClient.class).invoke(cart, new InvokeRequest("shop", "PUT", "add")))
                    .block(LIMIT));
            return hosts.equals(Set.of("first", "second"));
        });
    }

    @Test
    void theNetworkDoesNotSeeWhatMembersSend() throws IOException {
        ManagedRuntime bank = start(member("bank"));
        ManagedRuntime open = start(new RuntimeBuilder(options("bank")));

        assertThat(bytesOnTheWire(member("shop"), bank)).isNotEmpty().doesNotContain(PAYLOAD, "hello");
        assertThat(bytesOnTheWire(new RuntimeBuilder(options("shop")), open)).contains(PAYLOAD, "hello");
    }

    private String bytesOnTheWire(RuntimeBuilder caller, ManagedRuntime callee) throws IOException {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        try (TcpProxy proxy = TcpProxy.to(portOf(callee))) {
            proxy.copyTo(wire);
            awaitGreeting(start(calling(proxy.port(), caller)), "bank");
        }
        return wire.toString(ISO_8859_1);
    }

    @Test
    void onlyMembersAreAdmitted() {
        ManagedRuntime bank = start(member("bank"));
        ManagedRuntime stranger = start(calling(portOf(bank), member(options("shop"), 1, null)));
        ChannelCredentials anonymous =
                IdentityTls.anonymousClient(storedAuthority(), PeerMatchers.any(), TimeSource.system());
        TestKeys foreign = TestKeys.of(TestKeys.authority());

        assertThat(isAdmitted(connect(bank, InsecureChannelCredentials.create())))
                .isFalse();
        assertThat(isAdmitted(connect(bank, anonymous))).isFalse();
        assertThat(isAdmitted(connect(bank, foreign.client()))).isFalse();
        assertThatThrownBy(() -> call(stranger, "bank", "greet").block(LIMIT))
                .hasMessageContaining("is not trusted here");
        assertThat(calls).hasValue(0);
    }

    @Test
    void aMemberOfACopyIsRefusedAlthoughItHasTheKeys() {
        ManagedRuntime bank = start(member("bank"));
        redis.commands().copy(documents(), documents(), CopyArgs.Builder.destinationDb(1));
        ManagedRuntime copy = start(calling(portOf(bank), member(options("shop"), 1, null)));
        Logger logger = (Logger) LoggerFactory.getLogger("dev.inlay.internal.network.peer.IncomingMemberCalls");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            assertThatThrownBy(() -> call(copy, "bank", "greet").block(LIMIT))
                    .hasMessageContaining("not in the member list")
                    .hasMessageNotContaining("may have been executed");
        } finally {
            logger.detachAppender(log);
        }

        assertThat(calls).hasValue(0);
        assertThat(log.list).singleElement().asString().contains("Refused a call from 127.0.0.1");
    }

    @Test
    void everyKindOfCallNeedsTheIdOfAMember() {
        ManagedChannel holder = connectWithStoredKeys(start(member("bank")));
        Stream<String> methods = Stream.concat(
                ServiceInvocationGrpc.getServiceDescriptor().getMethods().stream()
                        .map(MethodDescriptor::getFullMethodName),
                Stream.of(
                        "inlay.peer.v1.ReusedStreams/Calls",
                        "inlay.peer.v1.ReusedStreams/ActorCalls",
                        "inlay.peer.v1.ReusedStreams/ActorReminders",
                        "shop.Orders/Cancel"));

        assertThat(methods).allSatisfy(method -> {
            assertThatThrownBy(() -> rawCall(holder, method, null)).hasMessageContaining("not in the member list");
            assertThatThrownBy(() -> rawCall(holder, method, "stranger"))
                    .hasMessageContaining("not in the member list");
        });
        assertThat(calls).hasValue(0);
    }

    /** The callee has had no time to read the list. */
    @Test
    void aMemberThatHasJustJoinedIsAcceptedIfItSendsItsId() {
        ManagedChannel holder = connectWithStoredKeys(start(member("bank")));
        String method = ServiceInvocationGrpc.getCallLocalMethod().getFullMethodName();
        try (TestClusterStores stores = new TestClusterStores()) {
            ClusterStore store = stores.open(redis.address());

            join(store, "new", DESCRIPTION);
            rawCall(holder, method, "new");
            assertThatThrownBy(() -> rawCall(holder, method, null)).hasMessageContaining("not in the member list");
        }

        assertThat(calls).hasValue(1);
    }

    private static void join(ClusterStore store, String id, String description) {
        store.put(id, description, LIMIT).block(LIMIT);
        long version = Objects.requireNonNull(store.list().block(LIMIT)).version();
        store.renew(id, LIMIT, new MemberStore.Acknowledgement(version, "")).block(LIMIT);
    }

    /** The original calls an instance of the copy that has the address of a former member. */
    @Test
    void aCopyRefusesTheMembersOfTheOriginalAlthoughItListsThem() {
        ManagedChannel holder = connectWithStoredKeys(start(member("bank")));
        String method = ServiceInvocationGrpc.getCallLocalMethod().getFullMethodName();
        try (TestClusterStores stores = new TestClusterStores()) {
            ClusterStore store = stores.open(redis.address());
            Duration rest = Duration.ofSeconds(1);

            store.put("new", DESCRIPTION, rest).block(LIMIT);
            assertThatThrownBy(() -> rawCall(holder, method, "new")).hasMessageContaining("not in the member list");
            assertThatThrownBy(() -> rawCall(holder, method, null)).hasMessageContaining("not in the member list");
        }

        assertThat(calls).hasValue(0);
    }

    @Test
    void withOwnKeysAndANameResolverAnApplicationOfAnotherDatabaseIsInvoked() {
        TestKeys keys = TestKeys.of(TestKeys.authority());
        ManagedRuntime bank = start(member("bank", keys));

        awaitGreeting(start(calling(portOf(bank), member(options("shop"), 1, keys))), "bank");

        String actors = ServiceInvocationGrpc.getCallActorMethod().getFullMethodName();
        assertThatThrownBy(() -> rawCall(connect(bank, keys.client()), actors, null))
                .hasMessageContaining("not in the member list");
    }

    private ManagedChannel connectWithStoredKeys(ManagedRuntime runtime) {
        return connect(
                runtime,
                TestKeys.ofStoredAuthority(storedKeys("certificate"), storedKeys("key"))
                        .client());
    }

    private static void rawCall(ManagedChannel channel, String method, @Nullable String memberId) {
        Metadata headers = new Metadata();
        if (memberId != null) {
            headers.put(Metadata.Key.of("inlay-member", Metadata.ASCII_STRING_MARSHALLER), memberId);
        }
        InternalInvokeRequest.Builder request = InternalInvokeRequest.newBuilder();
        request.getMessageBuilder().setMethod("greet");
        ClientCalls.blockingUnaryCall(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                ServiceInvocationGrpc.getCallLocalMethod().toBuilder()
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT.withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS),
                request.build());
    }

    @Test
    void policiesApplyToTheAppIdsOfMembers(@TempDir Path folder) throws IOException {
        start(member(withPolicy("bank", folder, "deny", "allow"), 0, null));

        awaitGreeting(start(member("shop")), "bank");
        ManagedRuntime other = start(member("other"));
        assertThatThrownBy(() -> call(other, "bank", "greet").block(LIMIT))
                .hasMessageContaining("denied access to id: spiffe://public/ns/default/other");
    }

    @Test
    void aMemberThatStartsWhenTheDatabaseHasLostEverythingIsAccepted() {
        ManagedRuntime bank = start(member("bank"));

        redis.commands().flushall();
        ManagedRuntime shop = start(member("shop"));

        awaitGreeting(shop, "bank");
        awaitGreeting(bank, "shop");
    }

    @Test
    void deletingTheKeysLocksOutWhoeverHasThemAndFailsNoCallInProgress() throws Exception {
        ManagedRuntime bank = start(member("bank"));
        ManagedRuntime shop = start(member("shop"));
        ManagedChannel holder = connectWithStoredKeys(bank);
        assertThat(isAdmitted(holder)).isTrue();
        CompletableFuture<String> inProgress = call(shop, "bank", "slow").toFuture();
        await().atMost(LIMIT).until(() -> calls.get() == 1);

        redis.commands().hdel(documents(), "keys");

        await().atMost(LIMIT).until(() -> !isAdmitted(holder));
        slowCall.tryEmitEmpty();
        assertThat(inProgress.get(30, TimeUnit.SECONDS)).isEqualTo("hello shop");
        awaitGreeting(shop, "bank");
    }

    @Test
    void thePortIsClosedIfTheDatabaseIsDownAtTheStart() {
        List<Integer> ports = FreePorts.find(2);
        ClusterSettings settings = new ClusterSettings(
                manifest("cluster", "cluster.redis", Map.of("redisHost", "127.0.0.1:" + ports.get(0)))
                        .withInitTimeout(Duration.ofMillis(300)),
                Duration.ofSeconds(2),
                null);
        ManagedRuntime runtime =
                runtimes.build(new RuntimeBuilder(options("bank").withInternalGrpcPort(ports.get(1)))
                        .factories(List.of(new RedisClusterStoreFactory()))
                        .cluster(settings));

        assertThatThrownBy(() -> runtime.start().block(LIMIT)).hasMessageContaining("cluster");
        assertThatThrownBy(() -> runtime.serve(null).block(LIMIT)).hasMessageContaining("cluster");

        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), ports.get(1)).close())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void membersWithOrdinaryCertificatesCallEachOtherAndStoreNoKeys() {
        TestKeys keys = TestKeys.of(TestKeys.authority());
        ManagedRuntime bank = start(member("bank", keys));

        awaitGreeting(start(member("shop", keys)), "bank");

        assertThat(redis.commands().keys("*:documents")).isEmpty();
        TestKeys foreign = TestKeys.of(TestKeys.authority());
        assertThat(isAdmitted(connect(bank, foreign.client()))).isFalse();
        assertThat(isAdmitted(connect(bank, keys.withoutKey().client()))).isFalse();
        assertThat(isAdmitted(connect(bank, InsecureChannelCredentials.create())))
                .isFalse();
    }

    @Test
    void rotatedKeysApplyToNewConnectionsUnlessTheyAreUnusable() {
        TestKeys before = TestKeys.of(TestKeys.authority());
        TestKeys after = TestKeys.of(TestKeys.authority());
        TestKeys.Rotating keys = new TestKeys.Rotating(before);
        ManagedRuntime bank = start(member("bank", keys));
        // Both connections have the same TLS context, which offers to resume the session of the first.
        ChannelCredentials old = before.client();
        assertThat(isAdmitted(connect(bank, old))).isTrue();

        keys.set(after);
        assertThat(isAdmitted(connect(bank, old))).isFalse();
        assertThat(isAdmitted(connect(bank, after.client()))).isTrue();

        keys.set(before.withoutKey());
        assertThat(isAdmitted(connect(bank, after.client()))).isTrue();
    }

    @Test
    void policiesDenyMembersWhoseCertificatesHaveNoAppId(@TempDir Path folder) throws IOException {
        TestKeys keys = TestKeys.of(TestKeys.authority());
        start(member(withPolicy("bank", folder, "allow", "deny"), 0, keys));
        ManagedRuntime shop = start(member("shop", keys));

        assertThatThrownBy(() -> call(shop, "bank", "greet").block(LIMIT)).hasMessageContaining("denied access");
        assertThat(calls).hasValue(0);
    }

    @Test
    void unusableKeysStopTheStart() {
        TestKeys keys = TestKeys.of(TestKeys.authority());
        Map.of(
                        "has no private key", keys.withoutKey(),
                        "has a private key that does not belong", TestKeys.withAnotherKey(TestKeys.authority()),
                        "has no trust store of its own", keys.trustingTheJdk(),
                        "does not trust its own certificate as that of a client",
                                keys.trusting(TestKeys.authority().chain()),
                        "does not trust its own certificate as that of a server",
                                TestKeys.forClientsOnly(TestKeys.authority()))
                .forEach((cause, unusable) -> assertThatThrownBy(() -> start(member("bank", unusable)))
                        .hasMessageContainingAll("the test's keys " + cause, "cure:"));
    }

    private record FixedAddress(int port) implements ComponentFactory, NameResolver {

        @Override
        public String type() {
            return "nameresolution.fixed";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return this;
        }

        @Override
        public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
            return Mono.just(List.of(new PeerAddress("127.0.0.1", port)));
        }

        @Override
        public String describe() {
            return "the test";
        }
    }
}
