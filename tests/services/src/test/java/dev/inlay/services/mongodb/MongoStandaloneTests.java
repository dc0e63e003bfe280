package dev.inlay.services.mongodb;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.StateBlock;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that is no replica set, requires a login, and offers TLS. */
@SuppressWarnings("NullAway.Init")
class MongoStandaloneTests {

    private static final String PASSWORD = "s3cret+@:/";

    private static MongoServer server;
    private static Path authority;
    private static Path pair;

    private final List<StateStore> opened = new ArrayList<>();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        TestCertificate certificate = TestCertificate.create();
        authority = Files.writeString(folder.resolve("ca.pem"), certificate.authority());
        pair = Files.writeString(folder.resolve("pair.pem"), certificate.certificate() + certificate.key());
        server = new MongoServer(
                folder, "--auth", "--tlsMode=allowTLS", "--tlsCertificateKeyFile=" + pair, "--tlsCAFile=" + authority);
        server.command("admin", "{createUser: 'shop', pwd: '" + PASSWORD + "', roles: ['readWriteAnyDatabase']}");
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @AfterEach
    void closeStores() {
        opened.forEach(store -> await(store.close()));
    }

    private StateStore create(Map<String, String> fields) {
        StateStore store = TestManifest.of("state.mongodb")
                .with(Map.of("host", server.host(), "username", "shop", "password", PASSWORD))
                .with(Map.of("params", "authSource=admin", "operationTimeout", "25s"))
                .with(fields)
                .create(StateStore.class);
        opened.add(store);
        return store;
    }

    @Test
    void itKeepsValuesButHasNoTransactions() {
        StateStore store = create(Map.of("writeConcern", "majority", "readConcern", "majority"));
        await(store.init());
        await(store.set(new StoreSet("k", StateValue.raw(new byte[] {7}))));

        assertThat(failureOf(store.transact(List.of(new StoreDelete("k"))))).hasMessageContaining("--replSet");
        assertThat(store.capabilities()).contains("ETAG", "TTL").doesNotContain("TRANSACTIONAL", "ACTOR");
        assertThat(result(store.get(new StoreGet("k"))).value().bytes()).containsExactly(7);
    }

    @Test
    void theErrorOfActorsAsksForAReplicaSet() {
        Map<String, String> fields = Map.of(
                "host",
                server.host(),
                "username",
                "shop",
                "password",
                PASSWORD,
                "params",
                "authSource=admin",
                "actorStateStore",
                "true");
        ComponentRegistry registry = ComponentRegistry.builder(
                        new AppIdentity("shop", ""), TimeSource.system(), JsonCodec.standard())
                .categoryFields(new StateBlock("actors").componentFields())
                .manifests(List.of(
                        ComponentManifest.of("actors", "state.mongodb", "v1", fields, ResourceSource.of("the test"))))
                .build();
        ActorStateAccess actors = new ActorStateAccess(
                new ActorStore(registry, null), registry, ResiliencyPolicies.none(), Telemetry.none());
        try {
            await(registry.start());

            assertThat(failureOf(actors.get(List.of(new StoreGet("k")))))
                    .hasMessageContaining("has actorStateStore")
                    .hasMessageContaining("a replica set");
        } finally {
            await(registry.close());
        }
    }

    @Test
    void wrongCredentialsAreAPermanentFailureThatDoesNotShowThem() {
        Map.of(
                        Map.of("password", "s3cret-typo"), "refuses the user or password",
                        Map.of("params", ""), "authSource",
                        Map.of("username", "", "password", ""), "readWrite on daprStore")
                .forEach((fields, cause) -> {
                    Throwable failure = failureOf(create(fields).init());
                    assertThat(failure)
                            .isInstanceOf(InvalidComponentException.class)
                            .hasMessageContainingAll(server.host(), cause);
                    assertThat(Throwables.getStackTrace(failure)).doesNotContain("s3cret");
                });
    }

    @Test
    void theOptionsOfGosDriverSetUpTls() {
        String client = "authSource=admin&tlsCertificateKeyFile=" + pair;

        await(create(Map.of("params", client + "&tlsCAFile=" + authority)).init());
        await(create(Map.of("params", client + "&tlsInsecure=true")).init());
        assertThat(failureOf(create(Map.of("params", client, "operationTimeout", "500ms"))
                        .init()))
                .isInstanceOf(StateStoreUnavailableException.class);
    }
}
