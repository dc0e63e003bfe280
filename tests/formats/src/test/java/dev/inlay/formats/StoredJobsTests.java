package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.StateKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorRegistry;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.typed.ActorBeans;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.actor.typed.ActorDependencies;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.scheduler.FailurePolicy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Jobs, reminders and actors that a runtime keeps in its state store. Redis also has an index of the jobs. */
@SuppressWarnings("NullAway.Init")
class StoredJobsTests {

    private static final String SQLITE = "9b05492e/jobs-and-actors.sql";
    private static final String REDIS = "9b05492e/jobs-and-actors.redis";
    private static final String NOTHING_DUE = "2026-11-02T10:00:00Z";
    private static final String REPORT_KEY = "shop||dapr.internal.jobs||app||report";
    private static final ActorKey CART = new ActorKey("Cart", "42");

    private static final JobSpec REPORT = new JobSpec(
            new JobKey(JobTarget.APPLICATION, "report"),
            "@every 1h",
            "10m",
            "720h",
            24,
            new JobData("type.example.com/shop.Report", new byte[] {0, -1, 't', 'e', 'a'}),
            new FailurePolicy.Constant(Duration.ofMillis(90_500), 7));
    private static final JobSpec FAREWELL = new JobSpec(
            new JobKey(JobTarget.APPLICATION, "farewell"),
            null,
            "2026-12-24T18:00:00Z",
            null,
            null,
            JobData.NONE,
            new FailurePolicy.Drop());

    @TempDir
    Path folder;

    record Item(String name, int price) {}

    @Actor("Cart")
    public static class Cart {

        private final ActorState<Item> item;
        private final ActorState<Integer> total;

        public Cart(ActorState<Item> item, @StateKey("total") ActorState<Integer> total) {
            this.item = item;
            this.total = total;
        }

        public String addOne() {
            return item.get().orElseThrow() + " " + total.update(0, before -> before + 1);
        }

        @Reminder(dueTime = "30h", period = "2h", ttl = "96h")
        void expire() {}

        @Reminder
        void offer(Item offered) {
            item.set(offered);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SQLITE, REDIS})
    void jobsAndRemindersOpenWithAllTheirFields(String fixture) throws Exception {
        try (LoadedStore store = new LoadedStore(fixture, folder, NOTHING_DUE)) {
            ManagedRuntime runtime = start(store);
            RawJobClient jobs = runtime.client(RawJobClient.class);
            JobTarget cart = JobTarget.actor("Cart", "42");
            FailurePolicy untilDone = new FailurePolicy.Constant(Duration.ofSeconds(10), null);
            JobData offered = new JobData(
                    "type.googleapis.com/google.protobuf.BytesValue",
                    "\n\030{\"name\":\"tea\",\"price\":3}".getBytes(StandardCharsets.UTF_8));

            assertThat(jobs.list().collectList().block(LIMIT)).containsExactlyInAnyOrder(REPORT, FAREWELL);
            assertThat(jobs.nextTime(REPORT)).isEqualTo(Instant.parse("2026-11-02T10:10:00Z"));
            assertThat(runtime.client(RawActorClient.class)
                            .listReminders(CART)
                            .collectList()
                            .block(LIMIT))
                    .containsExactlyInAnyOrder(
                            new JobSpec(
                                    new JobKey(cart, "expire"),
                                    "@every 2h0m0s",
                                    "30h",
                                    "96h",
                                    null,
                                    JobData.NONE,
                                    untilDone),
                            new JobSpec(new JobKey(cart, "offer"), null, "168h0m0s", null, null, offered, untilDone));
        }
    }

    /** The progress has no API. The document is written back with only one more field, which the release ignores after a rollback. */
    @ParameterizedTest
    @ValueSource(strings = {SQLITE, REDIS})
    void aJobContinuesWithItsProgressAndIsStoredAsTheReleaseStoredIt(String fixture) throws Exception {
        try (LoadedStore store = new LoadedStore(fixture, folder, "2026-11-02T10:20:00Z")) {
            String before = store.text(REPORT_KEY);
            start(store);

            await().atMost(LIMIT).until(() -> !store.text(REPORT_KEY).equals(before));

            assertThat(store.text(REPORT_KEY))
                    .isEqualTo(before.replace(
                            "\"attempts\":1", "\"attempts\":2,\"retryAt\":\"2026-11-02T10:21:30.500Z\""));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SQLITE, REDIS})
    void anActorHasItsStateTakesOverTheFenceAndDoesNotCreateItsReminderAgain(String fixture) throws Exception {
        try (LoadedStore store = new LoadedStore(fixture, folder, NOTHING_DUE)) {
            String reminder = "shop||dapr.internal.jobs||actor||Cart||42||expire";
            String created = store.text(reminder);
            String fence = store.text("shop||Cart||42||inlay.activation");

            assertThat(addOne(start(store))).isEqualTo("Item[name=tea, price=3] 7");

            assertThat(store.text("shop||Cart||42||total")).isEqualTo("7");
            assertThat(store.text("shop||Cart||42||inlay.activation")).isNotEqualTo(fence);
            assertThat(store.text(reminder)).isEqualTo(created);
        }
    }

    @ParameterizedTest
    @CsvSource({REPORT_KEY + ", 1", "shop||dapr.internal.jobs-index||39, 2"})
    void aNewerJobOrIndexIsRefusedAndNeitherReplacedNorDeleted(String key, int supported) throws Exception {
        try (LoadedStore store = new LoadedStore(REDIS, folder, NOTHING_DUE)) {
            store.replace(key, "{\"version\":99,\"name\":[]}");
            String etag = store.get(REPORT_KEY).etag();
            RawJobClient jobs = start(store).client(RawJobClient.class);

            for (Mono<?> call : List.of(jobs.get("report"), jobs.schedule(REPORT, true), jobs.delete("report"))) {
                assertThatThrownBy(() -> call.block(LIMIT))
                        .hasMessageContainingAll(key, "format version 99", "up to " + supported, "cure:");
            }

            assertThat(store.text(key)).isEqualTo("{\"version\":99,\"name\":[]}");
            assertThat(store.get(REPORT_KEY).etag()).isEqualTo(etag);
        }
    }

    @Test
    void anActorWithANewerListOfRemindersIsNotActivated() throws Exception {
        try (LoadedStore store = new LoadedStore(SQLITE, folder, NOTHING_DUE)) {
            store.replace("shop||Cart||42||inlay-reminders", "{\"version\":99}");
            ManagedRuntime runtime = start(store);

            assertThatThrownBy(() -> addOne(runtime))
                    .hasMessageContainingAll("inlay-reminders", "format version 99", "up to 1", "cure:");

            assertThat(store.text("shop||Cart||42||inlay-reminders")).isEqualTo("{\"version\":99}");
            assertThat(store.text("shop||Cart||42||total")).isEqualTo("6");
        }
    }

    private static String addOne(ManagedRuntime runtime) {
        return String.valueOf(runtime.client(ActorClient.class)
                .invoke(CART, "addOne", null, String.class)
                .block(LIMIT));
    }

    /** With an application whose jobs fail. */
    private static ManagedRuntime start(LoadedStore store) {
        ManagedRuntime runtime = store.start(store.manifest());
        ActorClass type = new ActorClass(Cart.class);
        runtime.client(ActorRegistry.class)
                .register(
                        List.of(type.settings(Duration.ofHours(1), LIMIT)),
                        new ActorBeans(
                                List.of(type),
                                runtime.client(RawActorClient.class),
                                JsonCodec.standard(),
                                ActorDependencies.NONE,
                                Schedulers.boundedElastic()));
        runtime.serve(request -> Mono.just(new InvokeResponse(
                        request.method().startsWith("job/") ? 500 : 404,
                        MessageHeaders.empty(),
                        MessageBody.of(new byte[0]))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime;
    }
}
