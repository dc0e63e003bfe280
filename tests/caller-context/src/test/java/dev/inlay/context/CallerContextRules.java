package dev.inlay.context;

import static dev.inlay.context.Probe.await;
import static dev.inlay.context.Users.NOBODY;
import static dev.inlay.context.Users.as;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorClient;
import dev.inlay.context.SleeperActor.Sleeper;
import dev.inlay.context.VaultActor.Vault;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.state.StateClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import reactor.core.publisher.Mono;

/** What holds however the application passes context between threads. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CallerContextRules {

    private static final int CALLS = 100;

    private ConfigurableApplicationContext application;
    private Probe probe;

    /** Whether state and events are in memory, where most calls end on the thread that makes them; otherwise they are in SQLite. */
    abstract boolean isInMemory();

    /** Changes settings of the JVM. */
    void install() {}

    void uninstall() {}

    @BeforeAll
    void start(@TempDir Path home) {
        install();
        application = SpringApplication.run(
                VaultApplication.class,
                "--HOME=" + home,
                "--server.port=0",
                "--spring.main.banner-mode=off",
                "--spring.application.name=vault",
                "--logging.level.root=warn",
                "--logging.level.dev.inlay.internal.actor.typed=error",
                "--inlay.isolated=" + isInMemory());
        probe = application.getBean(Probe.class);
    }

    @AfterAll
    void stop() {
        application.close();
        uninstall();
    }

    private Vault vault(String id) {
        return application.getBean(ActorClient.class).proxy(Vault.class, id);
    }

    /** Returns when the call has been made on a thread of the user. */
    private static <T> CompletableFuture<T> startAs(String user, Mono<T> call) {
        return await(as(user, call::toFuture));
    }

    /** The result of a call of "user" that has to wait for one of "admin", which keeps its thread. */
    private String behindAdmin(String id, Mono<String> call) {
        await(vault(id).user().toFuture());
        CompletableFuture<String> first = as("admin", vault(id).hold(id)::block);
        probe.seenAt(id);
        CompletableFuture<String> second = startAs("user", call);
        probe.gate(id).complete(null);
        await(first);
        return await(second);
    }

    private static void assertEachSeesNoOther(IntFunction<Mono<String>> call) {
        List<CompletableFuture<List<String>>> seen = new ArrayList<>();
        for (int user = 0; user < 4; user++) {
            seen.add(as("user" + user, () -> {
                List<CompletableFuture<String>> calls = new ArrayList<>();
                for (int i = 0; i < CALLS / 4; i++) {
                    calls.add(call.apply(i).toFuture());
                }
                return calls.stream().map(Probe::await).toList();
            }));
        }
        for (int user = 0; user < 4; user++) {
            assertThat(await(seen.get(user))).isSubsetOf("user" + user, NOBODY);
        }
    }

    private static Mono<String> continuation(Mono<?> call) {
        return call.then(Mono.fromSupplier(Users::current));
    }

    @Test
    void aUserNeverOpensTheVaultWhileAnAdministratorDoes() {
        CompletableFuture<List<String>> admin = CompletableFuture.supplyAsync(() -> requests("admin"));
        assertThat(requests("user")).containsOnly("denied");
        assertThat(await(admin)).containsOnly("gold");
    }

    private List<String> requests(String user) {
        String port = application.getEnvironment().getProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/vault"))
                .header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "secret", StandardCharsets.UTF_8))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        List<String> bodies = new ArrayList<>();
        for (int i = 0; i < CALLS / 4; i++) {
            bodies.add(await(client.sendAsync(request, HttpResponse.BodyHandlers.ofString()))
                    .body());
        }
        return bodies;
    }

    @Test
    void aQueuedCallIsNotAuthorizedByTheCallBeforeIt() {
        assertThat(behindAdmin("authorized", vault("authorized").open().onErrorReturn("denied")))
                .isEqualTo("denied");
    }

    @Test
    void aQueuedCallSeesItsOwnCallerAndNothingOfTheCallBeforeIt() {
        assertThat(behindAdmin("reactive", vault("reactive").user())).isEqualTo("user");
        assertThat(behindAdmin("plain", vault("plain").plainUser())).isEqualTo("user");
        assertThat(behindAdmin("continued", continuation(vault("continued").user())))
                .isIn("user", NOBODY);
    }

    @Test
    void aQueuedCallOfNobodySeesNobody() {
        await(vault("anonymous").user().toFuture());
        CompletableFuture<String> first = as("admin", vault("anonymous").hold("anonymous")::block);
        probe.seenAt("anonymous");
        CompletableFuture<String> reactive = vault("anonymous").user().toFuture();
        CompletableFuture<String> plain = vault("anonymous").plainUser().toFuture();
        probe.gate("anonymous").complete(null);

        assertThat(await(first)).isEqualTo("admin");
        assertThat(await(reactive)).isEqualTo(NOBODY);
        assertThat(await(plain)).isEqualTo(NOBODY);
    }

    @Test
    void aMethodReadsTheAuthenticationInItsOwnFormWhicheverTheCallerHas() {
        Mono<String> fromWebFlux = vault("forms")
                .plainUser()
                .contextWrite(ReactiveSecurityContextHolder.withAuthentication(Users.authentication("ann")));

        assertThat(await(fromWebFlux.toFuture())).isEqualTo("ann");
        assertThat(behindAdmin("forms", vault("forms").reactiveUser())).isEqualTo("user");
    }

    @Test
    void aQueuedCallKeepsItsOwnReactorContext() {
        Mono<String> call = vault("context")
                .reactiveUser()
                .contextWrite(ReactiveSecurityContextHolder.withAuthentication(Users.authentication("user")));
        assertThat(behindAdmin("context", call)).isEqualTo("user");
    }

    @Test
    void callsThatDoNotWaitStayOnTheThreadOfTheirCaller() {
        Vault vault = vault("alone");
        await(vault.user().toFuture());
        Mono<List<String>> calls = vault.user().then(vault.user()).repeat(20).collectList();
        List<String> seen = await(startAs("user", calls));
        assertThat(seen).containsOnly("user");
    }

    @Test
    void aReaderSeesNothingOfTheCallerWhoseActivationItShares() {
        await(vault("other").user().toFuture());
        CompletableFuture<String> first = as("admin", vault("slow").reader()::block);
        assertThat(probe.seenAt("activation of slow")).isEqualTo("admin");
        CompletableFuture<String> second = startAs("user", vault("slow").reader());
        probe.gate("activation of slow").complete(null);
        assertThat(await(second)).isEqualTo("user");
        assertThat(await(first)).isEqualTo("admin");
    }

    @Test
    void threadsOfPlainMethodsKeepNothingOfTheCallerWhoStartedThem() {
        assertEachSeesNoOther(i -> vault("pooled" + i % 3).plainUser());
    }

    @Test
    void timersRemindersAndDeactivationsSeeNobody() {
        await(as("admin", vault("woken").wakeUp().thenReturn(true)::block));
        assertThat(probe.seenAt("timer of woken")).isEqualTo(NOBODY);
        assertThat(probe.seenAt("reminder of woken")).isEqualTo(NOBODY);
        await(as(
                "admin",
                application
                        .getBean(ActorClient.class)
                        .proxy(Sleeper.class, "one")
                        .nudge()::block));
        assertThat(probe.seenAt("deactivation")).isEqualTo(NOBODY);
    }

    @Test
    void jobsSeeNobody() {
        JobClient jobs = application.getBean(JobClient.class);
        JobOptions soon = JobOptions.after(Duration.ofMillis(50));
        await(as(
                "admin",
                jobs.schedule("first", soon).then(jobs.schedule("second", soon)).thenReturn(true)::block));
        assertThat(probe.seenAt("first job")).isEqualTo(NOBODY);
        assertThat(probe.seenAt("second job")).isEqualTo(NOBODY);
    }

    @Test
    void listenersSeeNeitherThePublisherNorWhoeverFinishedTheEventBefore() {
        PublishClient events = application.getBean(PublishClient.class);
        PublishOptions inOrder = PublishOptions.DEFAULT.withKey("one");
        Mono<Void> published = events.publish("pubsub", "visits", "first visit", inOrder)
                .then(events.publish("pubsub", "visits", "second visit", inOrder))
                .then(events.publish("pubsub", "plain-visits", "plain visit"));
        await(as("admin", published.thenReturn(true)::block));
        assertThat(probe.seenAt("first visit")).isEqualTo(NOBODY);
        assertThat(probe.seenAt("plain visit")).isEqualTo(NOBODY);
        probe.gate("second visit").complete(null);
        await(as("admin", () -> probe.gate("first visit").complete(null)));
        assertThat(probe.seenAt("second visit")).isEqualTo(NOBODY);
    }

    @Test
    void callersWhoseWritesAreBatchedContinueWithoutEachOthersContext() {
        StateClient state = application.getBean(StateClient.class);
        PublishClient events = application.getBean(PublishClient.class);
        JobClient jobs = application.getBean(JobClient.class);
        assertEachSeesNoOther(i -> continuation(state.save("key", i)));
        assertEachSeesNoOther(i -> continuation(events.publish("pubsub", "unheard", i)));
        assertEachSeesNoOther(i -> continuation(jobs.schedule("later", JobOptions.after(Duration.ofDays(1)))));
    }
}
