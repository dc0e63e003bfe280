package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.StateKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.ResourceSource;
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
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.scheduler.FailurePolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.scheduler.Schedulers;

/** What an actor keeps beside its state: its outbox, and its declared reminders with their epoch. And its state if that is encrypted. */
@SuppressWarnings("NullAway.Init")
class StoredActorsTests {

    private static final String REMINDERS = "cedbf669/declared-reminders.sql";
    private static final String EPOCH = "14e512fd-1ccf-4e37-8996-0b2795b4a5c3";
    private static final String NOTHING_DUE = "2026-11-02T08:00:05Z";
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final ActorKey CART = new ActorKey("Cart", "42");

    @TempDir
    Path folder;

    record Item(String name, int price) {}

    @Actor("Cart")
    public static class Cart {

        private final ActorState<Integer> total;

        public Cart(@StateKey("total") ActorState<Integer> total) {
            this.total = total;
        }

        public int addOne() {
            return total.update(0, before -> before + 1);
        }

        @Reminder(dueTime = "30h", period = "2h", ttl = "96h")
        void expire() {}
    }

    @Test
    void theReminderOfAnOutboxSendsTheEventAndMakesTheChangesThatTheReleaseHasCommitted() throws Exception {
        try (LoadedStore store = new LoadedStore("cedbf669/actor-outbox.sql", folder, "2026-11-02T08:00:10Z")) {
            RecordingBroker broker = new RecordingBroker();
            ManagedRuntime runtime = host(store.start(broker, store.manifest(), broker.manifest("pubsub")));

            await().pollInterval(Duration.ofMillis(10))
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(reminders(runtime))
                            .extracting(reminder -> reminder.key().name())
                            .containsExactlyInAnyOrder("expire", "offer"));

            assertThat(broker.messages).singleElement().satisfies(StoredActorsTests::assertEvent);
            assertThat(runtime.client(RawJobClient.class).list().collectList().block(LIMIT))
                    .containsExactly(new JobSpec(
                            new JobKey(JobTarget.APPLICATION, "invoice"),
                            "@every 1h0m0s",
                            "2026-11-03T08:00:00Z",
                            "2026-12-03T08:00:00Z",
                            24,
                            new JobData("", "{\"name\":\"tea\",\"price\":3}".getBytes(UTF_8)),
                            new FailurePolicy.Constant(Duration.ofMillis(90_500), 7)));
            assertThat(reminders(runtime))
                    .contains(new JobSpec(
                            new JobKey(JobTarget.actor("Cart", "42"), "offer"),
                            "@every 3h0m0s",
                            "2026-11-09T08:00:00Z",
                            "2026-12-24T18:00:00Z",
                            null,
                            new JobData(
                                    "type.googleapis.com/google.protobuf.BytesValue",
                                    "\n\030{\"name\":\"tea\",\"price\":3}".getBytes(UTF_8)),
                            new FailurePolicy.Constant(Duration.ofSeconds(10), null)));
            assertThat(addOne(runtime)).isEqualTo(8);
        }
    }

    private static void assertEvent(BrokerMessage message) {
        CloudEvent<Item> event = CloudEvent.read(message, "pubsub", Item.class, JsonCodec.standard());
        assertThat(message.topic()).isEqualTo("orders");
        assertThat(message.key()).isEqualTo("ann");
        assertThat(message.metadata()).containsEntry("region", "Zürich");
        assertThat(event.id()).isEqualTo("event-1");
        assertThat(event.source()).isEqualTo("shop");
        assertThat(event.type()).isEqualTo("placed");
        assertThat(event.time()).isEqualTo("2026-11-02T08:00:00Z");
        assertThat(event.data()).isEqualTo(new Item("Grüntee", 3));
        assertThat(new String(message.data(), UTF_8))
                .contains(
                        "\"traceparent\":\"" + TRACE,
                        "\"tracestate\":\"shop=1\"",
                        "\"expiration\":\"2026-11-04T08:00:00Z\"");
    }

    /** It would be created again if its times or the epoch were read differently, from the actor's key or from the record of jobs. */
    @Test
    void aDeclaredReminderThatHasEndedInTheSameEpochIsNotCreatedAgain() throws Exception {
        try (LoadedStore store = new LoadedStore(REMINDERS, folder, NOTHING_DUE)) {
            String declared = store.text("shop||Cart||42||inlay-reminders");
            ManagedRuntime runtime = host(store.start(store.manifest()));
            deleteTheReminder(runtime);

            assertThat(addOne(runtime)).isEqualTo(7);

            assertThat(runtime.client(RawActorClient.class).reminderEpoch().block(LIMIT))
                    .isEqualTo(EPOCH);
            assertThat(reminders(runtime)).isEmpty();
            assertThat(store.text("shop||Cart||42||inlay-reminders")).isEqualTo(declared);
        }
    }

    @Test
    void aDeclaredReminderThatIsMissingInALaterEpochIsCreatedAgain() throws Exception {
        try (LoadedStore store = new LoadedStore(REMINDERS, folder, NOTHING_DUE)) {
            String record = "shop||dapr.internal.jobs-scheduler||record";
            store.replace(record, store.text(record).replace(EPOCH, "later"));
            ManagedRuntime runtime = host(store.start(store.manifest()));
            deleteTheReminder(runtime);

            assertThat(addOne(runtime)).isEqualTo(7);

            assertThat(reminders(runtime))
                    .extracting(JobSpec::dueTime, JobSpec::schedule, JobSpec::ttl)
                    .containsExactly(tuple("30h", "@every 2h0m0s", "96h"));
        }
    }

    @Test
    void theEncryptedStateOfAnActorOpensWithItsKey() throws Exception {
        Path secrets =
                Files.writeString(folder.resolve("secrets"), "{\"key-2026\": \"000102030405060708090a0b0c0d0e0f\"}");
        try (LoadedStore store = new LoadedStore("cedbf669/encrypted-actors.sql", folder, NOTHING_DUE)) {
            String reminder = "shop||dapr.internal.jobs||actor||Cart||42||expire";
            String etag = store.get(reminder).etag();
            assertThat(store.text("shop||Cart||42||total")).endsWith("||key-2026");
            ManagedRuntime runtime = host(store.start(
                    ComponentManifest.of(
                            "secrets",
                            "secretstores.local.file",
                            "v1",
                            Map.of("secretsFile", secrets.toString()),
                            ResourceSource.of("test")),
                    store.manifest(Map.of("encryptActorState", "true"))
                            .withSecret(
                                    "secrets",
                                    new MetadataItem.SecretKeyRef("primaryEncryptionKey", "key-2026", "key-2026"))));

            assertThat(addOne(runtime)).isEqualTo(7);

            assertThat(store.get(reminder).etag())
                    .as("a reminder that is known as created")
                    .isEqualTo(etag);
        }
    }

    private static void deleteTheReminder(ManagedRuntime runtime) {
        assertThat(reminders(runtime)).hasSize(1);
        runtime.client(RawActorClient.class).deleteReminder(CART, "expire").block(LIMIT);
    }

    private static List<JobSpec> reminders(ManagedRuntime runtime) {
        return requireNonNull(runtime.client(RawActorClient.class)
                .listReminders(CART)
                .collectList()
                .block(LIMIT));
    }

    private static int addOne(ManagedRuntime runtime) {
        return requireNonNull(runtime.client(ActorClient.class)
                .invoke(CART, "addOne", null, Integer.class)
                .block(LIMIT));
    }

    private static ManagedRuntime host(ManagedRuntime runtime) {
        ActorClass type = new ActorClass(Cart.class);
        runtime.client(ActorRegistry.class)
                .register(
                        List.of(type.settings(Duration.ofHours(1), LIMIT)),
                        new ActorBeans(
                                List.of(type),
                                runtime.client(RawActorClient.class),
                                JsonCodec.standard(),
                                ActorDependencies.NONE,
                                Schedulers.boundedElastic(),
                                runtime::client));
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        return runtime;
    }
}
