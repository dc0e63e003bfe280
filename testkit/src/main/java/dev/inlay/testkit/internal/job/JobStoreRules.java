package dev.inlay.testkit.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the scheduler expects of its database. */
public abstract class JobStoreRules {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123456Z");
    private static final Instant LATER = NOW.plusSeconds(60);
    private static final Any DATA =
            Any.newBuilder().setValue(ByteString.copyFromUtf8("tea")).build();

    JobStore store;

    /** Connects another replica to the same database, which is empty at first. */
    protected abstract JobStore connect() throws Exception;

    protected abstract void disconnect();

    @BeforeEach
    protected void join() throws Exception {
        store = connect();
        get(store.join("scheduler-0", "host-0:50006"));
    }

    @AfterEach
    void leave() {
        disconnect();
    }

    static <T> T get(Mono<T> call) {
        return Objects.requireNonNull(call.block(LIMIT));
    }

    private static void run(Mono<Void> call) {
        call.block(LIMIT);
    }

    private static Trigger app(String name, Instant due) {
        return TestJobs.trigger(name, TestJobs.ofApp("shop"), due);
    }

    private Trigger stored(String name, Instant due) {
        Trigger trigger = app(name, due);
        assertThat(get(store.create(trigger, false, DATA, true))).isTrue();
        return trigger;
    }

    private List<String> claim(JobStore by, int limit) {
        return get(by.claimDue(NOW, limit)).triggers().stream()
                .map(each -> each.job().getName())
                .toList();
    }

    @Test
    void returnsAJobWithItsDataUnderItsKey() {
        Trigger trigger = stored("order", LATER);

        NamedJob found = get(store.get(trigger.key()));

        assertThat(found.getMetadata()).isEqualTo(trigger.job().getMetadata());
        assertThat(found.getJob())
                .isEqualTo(trigger.job().getJob().toBuilder().setData(DATA).build());
        assertThat(store.get("app||default||shop||other").blockOptional(LIMIT)).isEmpty();
    }

    @Test
    void replacesAJobOnlyIfItMay() {
        Trigger first = stored("order", LATER);
        Trigger second = app("order", NOW);

        assertThat(get(store.create(second, false, null, false))).isFalse();
        assertThat(get(store.get(first.key())).getJob().getDueTime()).isEqualTo(LATER.toString());
        assertThat(get(store.create(second, false, null, true))).isTrue();
        assertThat(get(store.get(first.key())).getJob().getDueTime()).isEqualTo(NOW.toString());
        assertThat(get(store.get(first.key())).getJob().hasData()).isFalse();
    }

    @Test
    void ofJobsThatAreCreatedTogetherOnlyTheFirstWithEachKeyIsStored() {
        List<Boolean> created = get(Flux.range(0, 60)
                .flatMapSequential(n -> store.create(app("job" + n / 2, LATER), false, n % 4 == 0 ? DATA : null, false))
                .collectList());

        for (int job = 0; job < 30; job++) {
            assertThat(created.subList(2 * job, 2 * job + 2)).containsExactly(true, false);
            assertThat(get(store.get(app("job" + job, LATER).key())).getJob().getData())
                    .isEqualTo(job % 2 == 0 ? DATA : Any.getDefaultInstance());
        }
    }

    @Test
    void listsAndDeletesJobsByPrefix() {
        stored("b", LATER);
        stored("a", LATER);
        stored("ab", LATER);
        get(store.create(TestJobs.trigger("a", TestJobs.ofApp("shop2"), LATER), false, null, true));
        String prefix = JobKeys.prefix(TestJobs.ofApp("shop"));

        assertThat(get(store.list(prefix))).extracting(NamedJob::getName).containsExactly("a", "ab", "b");
        run(store.deleteAll(prefix + "a"));
        assertThat(get(store.list(prefix))).extracting(NamedJob::getName).containsExactly("b");
        run(store.delete(prefix + "b"));
        run(store.delete(prefix + "missing"));
        assertThat(get(store.list(prefix))).isEmpty();
        assertThat(get(store.list(JobKeys.prefix(TestJobs.ofApp("shop2"))))).hasSize(1);
    }

    @Test
    void claimsDueJobsOnceAndInTheirOrder() throws Exception {
        stored("third", NOW);
        stored("first", NOW.minusSeconds(2));
        stored("second", NOW.minusSeconds(1));
        stored("later", LATER);
        JobStore other = connect();
        get(other.join("scheduler-1", "host-1:50006"));

        assertThat(claim(store, 2)).containsExactly("first", "second");
        assertThat(claim(other, 2)).containsExactly("third");
        JobStore.Claimed rest = get(store.claimDue(NOW, 2));
        assertThat(rest.triggers()).isEmpty();
        assertThat(rest.nextDue()).isEqualTo(LATER);
    }

    @Test
    void claimsAJobThatIsDueWhenItIsCreated() {
        Trigger trigger = app("order", NOW);

        get(store.create(trigger, true, DATA, true));

        assertThat(claim(store, 10)).isEmpty();
        assertThat(get(store.load(List.of(trigger)))).containsExactly(Optional.of(DATA));
    }

    @Test
    void recordsWhatFollowsATrigger() {
        stored("order", NOW);
        Trigger claimed = get(store.claimDue(NOW, 1)).triggers().get(0);
        Progress progress = new Progress(NOW, LATER, 1, 0);

        run(store.finish(claimed, new NextAttempt(progress, LATER)));

        assertThat(get(store.claimDue(NOW, 1)).nextDue()).isEqualTo(LATER);
        Trigger next = get(store.claimDue(LATER, 1)).triggers().get(0);
        assertThat(next.progress()).isEqualTo(progress);
        assertThat(next.job()).isEqualTo(claimed.job());
        run(store.finish(next, null));
        assertThat(store.get(next.key()).blockOptional(LIMIT)).isEmpty();
    }

    @Test
    void exchangesAJobOnlyIfItHasNotGoneOnSinceItWasFound() throws Exception {
        JobStore other = connect();
        Trigger record = app("record", LATER);
        String key = stored("order", NOW).key();
        QueuedJob waiting = get(other.find(key));

        Trigger claimed = get(store.claimDue(NOW, 1)).triggers().get(0);
        QueuedJob running = get(other.find(key));
        assertThat(get(other.exchange(waiting, record, DATA))).as("claimed").isFalse();
        run(store.finish(claimed, new NextAttempt(new Progress(NOW, NOW, 1, 0), NOW)));
        assertThat(get(other.exchange(waiting, record, DATA))).as("done").isFalse();
        claim(store, 1);
        assertThat(get(other.exchange(running, record, DATA))).as("next run").isFalse();
        stored("order", NOW);
        assertThat(get(other.exchange(waiting, record, DATA))).as("replaced").isFalse();
        assertThat(store.get(record.key()).blockOptional(LIMIT)).isEmpty();

        assertThat(get(other.exchange(get(other.find(key)), record, DATA))).isTrue();
        assertThat(store.get(key).blockOptional(LIMIT)).isEmpty();
        stored("order", NOW);
        claim(store, 1);
        Trigger later = app("record", LATER);
        assertThat(get(other.exchange(get(other.find(key)), later, DATA))).isTrue();

        assertThat(get(store.get(record.key())).getJob().getData()).isEqualTo(DATA);
        assertThat(get(store.claimDue(LATER, 10)).triggers())
                .extracting(Trigger::generation)
                .containsExactly(later.generation());
    }

    @Test
    void ignoresTheEndOfATriggerWhoseJobHasBeenReplaced() {
        stored("order", NOW);
        Trigger claimed = get(store.claimDue(NOW, 1)).triggers().get(0);
        Trigger replaced = stored("order", LATER);

        assertThat(get(store.load(List.of(claimed)))).containsExactly(Optional.empty());
        run(store.finish(claimed, null));
        run(store.park(claimed));

        assertThat(get(store.claimDue(LATER, 1)).triggers())
                .extracting(Trigger::generation)
                .containsExactly(replaced.generation());
    }

    @Test
    void ignoresASecondEndOfTheSameTrigger() {
        stored("order", NOW);
        Trigger claimed = get(store.claimDue(NOW, 1)).triggers().get(0);
        run(store.finish(claimed, new NextAttempt(new Progress(NOW, NOW, 1, 0), NOW)));
        Trigger next = get(store.claimDue(NOW, 1)).triggers().get(0);

        run(store.finish(claimed, null));

        assertThat(get(store.load(List.of(claimed, next, claimed))))
                .containsExactly(Optional.empty(), Optional.of(DATA), Optional.empty());
    }

    @Test
    void keepsParkedTriggersUntilTheirTargetIsClaimed() {
        stored("order", NOW);
        Trigger claimed = get(store.claimDue(NOW, 1)).triggers().get(0);

        run(store.park(claimed));

        assertThat(claim(store, 10)).isEmpty();
        assertThat(get(store.parkedTargets())).containsExactly(claimed.target());
        assertThat(get(store.claimParked(new QueueTarget.Application("default", "other"), 10)))
                .isEmpty();
        assertThat(get(store.claimParked(claimed.target(), 10))).containsExactly(claimed);
        assertThat(get(store.parkedTargets())).isEmpty();
    }

    @Test
    void returnsTheTriggersOfAReplicaThatWasExpelled() throws Exception {
        stored("order", NOW);
        Trigger claimed = get(store.claimDue(NOW, 1)).triggers().get(0);
        JobStore other = connect();
        get(other.join("scheduler-1", "host-1:50006"));
        Replica outdated = get(other.renew()).get(0);
        get(store.renew());

        run(other.expel(outdated));
        assertThat(claim(other, 10)).as("the replica has been renewed").isEmpty();
        assertThat(get(other.isRegistered(outdated.run()))).isTrue();
        run(other.expel(get(other.renew()).get(0)));
        assertThat(get(store.isRegistered(outdated.run()))).isFalse();

        assertThat(claim(other, 10)).containsExactly("order");
        run(store.finish(claimed, null));
        assertThat(get(other.get(claimed.key())).getName()).isEqualTo("order");
        assertThat(get(store.renew())).extracting(Replica::id).containsExactly("scheduler-1");
    }

    @Test
    void anExpelledReplicaClaimsNothing() throws Exception {
        Trigger parked = app("parked", NOW);
        get(store.create(parked, true, null, true));
        run(store.park(parked));
        stored("order", NOW);
        JobStore other = connect();
        get(other.join("scheduler-1", "host-1:50006"));

        run(other.expel(get(other.renew()).get(0)));

        assertThat(claim(store, 10)).isEmpty();
        assertThat(get(store.claimParked(parked.target(), 10))).isEmpty();
        assertThat(claim(other, 10)).containsExactly("order");
    }

    @Test
    void aDueJobThatAnExpelledReplicaCreatesIsLeftToTheOthers() throws Exception {
        JobStore other = connect();
        get(other.join("scheduler-1", "host-1:50006"));
        run(other.expel(get(other.renew()).get(0)));
        Trigger due = app("order", NOW);

        get(store.create(due, true, DATA, true));

        assertThat(get(store.load(List.of(due)))).containsExactly(Optional.empty());
        get(other.renew());
        assertThat(claim(other, 10)).containsExactly("order");
    }

    @Test
    void returnsTheTriggersOfAReplicaThatLeavesOrStartsAgain() throws Exception {
        stored("order", NOW);
        assertThat(claim(store, 10)).containsExactly("order");
        JobStore restarted = connect();
        get(restarted.join("scheduler-0", "host-0:50006"));
        assertThat(claim(restarted, 10)).containsExactly("order");

        run(restarted.leave());

        get(store.join("scheduler-1", "host-1:50006"));
        assertThat(claim(store, 10)).containsExactly("order");
    }

    @Test
    void findsWhatThisRunHasClaimed() throws Exception {
        stored("own", NOW.minusSeconds(1));
        stored("other", NOW);
        stored("later", LATER);
        List<Trigger> own = get(store.claimDue(NOW, 1)).triggers();
        JobStore other = connect();
        get(other.join("scheduler-1", "host-1:50006"));
        assertThat(claim(other, 1)).containsExactly("other");

        assertThat(get(store.claimed())).isEqualTo(own);
        run(store.finish(own.get(0), null));
        assertThat(get(store.claimed())).isEmpty();
    }

    @Test
    void scansAllJobsWithTheirProgressWithoutJoining() throws Exception {
        stored("c", LATER);
        stored("b", NOW);
        Trigger first = stored("a", NOW.minusSeconds(1));
        Progress progress = new Progress(first.progress().created(), LATER, 1, 0);
        run(store.finish(get(store.claimDue(NOW, 2)).triggers().get(0), new NextAttempt(progress, LATER)));
        JobStore reader = connect();

        assertThat(get(reader.scan("", 1))).extracting(Trigger::progress).containsExactly(progress);
        assertThat(get(reader.scan(first.key(), 10)))
                .extracting(each -> each.job().getName())
                .containsExactly("b", "c");
    }

    @Test
    void storesManyJobsAtTheSameTime() {
        int count = 2_000;

        Long created = Flux.range(0, count)
                .flatMap(i -> store.create(app("job-" + i, NOW), false, DATA, i % 2 == 0), 500)
                .filter(Boolean::booleanValue)
                .count()
                .block(LIMIT);

        assertThat(created).isEqualTo(count);
        List<Trigger> triggers = get(store.claimDue(NOW, count)).triggers();
        assertThat(triggers).hasSize(count);
        assertThat(get(store.load(triggers))).hasSize(count).containsOnly(Optional.of(DATA));
    }

    @Test
    void theQueueOfAMethodOutlastsTheReplicaThatFilledIt() throws Exception {
        Trigger task = app(TaskNames.of("mail", "1"), NOW);
        QueueTarget method = task.application().jobMethod("mail");
        get(store.create(task.withTarget(method), true, DATA, false));
        stored("a", LATER);
        stored("z", LATER);
        run(store.leave());
        JobStore other = connect();
        get(other.join("scheduler-1", "host-1:50006"));

        assertThat(claim(other, 10)).isEmpty();
        assertThat(get(other.parkedTargets())).containsExactly(method);
        assertThat(get(other.countParked(method))).isEqualTo(1);
        assertThat(get(other.backlog(method, 10)))
                .isEqualTo(new JobStore.Backlog(1, task.progress().due()));
        assertThat(get(other.backlog(task.application().jobMethod("mail2"), 10)))
                .isEqualTo(new JobStore.Backlog(0, null));
        assertThat(get(other.list(task.target().text())))
                .extracting(NamedJob::getName)
                .containsExactly("a", "z");
        assertThat(get(other.find(task.key())).place()).isEqualTo(QueuedJob.Place.PARKED);
        assertThat(get(other.claimParked(method, 10))).extracting(Trigger::key).containsExactly(task.key());
        assertThat(get(other.reschedule(task, LATER))).isFalse();
    }

    @Test
    void eachConcurrencyKeyHasAQueueThatCountsForItsMethod() {
        QueueTarget.Method method = new QueueTarget.Application("default", "shop").taskMethod("mail");
        List.of("b", "a", "~0", "a.1").forEach(key -> get(store.create(task("mail", key, LATER), true, DATA, false)));
        Trigger oldest = task("mail", "a", NOW);
        get(store.create(oldest, false, DATA, false));
        run(store.park(get(store.claimDue(NOW, 10)).triggers().get(0).withTarget(method)));
        get(store.create(task("mail2", "c", NOW), true, DATA, false));

        assertThat(get(store.parkedTargets()))
                .containsExactlyInAnyOrder(
                        method.withAnyKey(), method.app().taskMethod("mail2").withAnyKey());
        assertThat(get(store.parkedKeys(method, "", 2))).containsExactlyInAnyOrder("a", "a.1");
        List<String> all = get(store.parkedKeys(method, "", 10));
        assertThat(all).containsExactlyInAnyOrder("a", "a.1", "b", "~0");
        assertThat(get(store.parkedKeys(method, all.get(0), 10))).isEqualTo(all.subList(1, 4));
        assertThat(get(store.countParked(method))).isEqualTo(5);
        assertThat(get(store.backlog(method, 3))).isEqualTo(new JobStore.Backlog(3, NOW));
        assertThat(get(store.find(oldest.key())).place()).isEqualTo(QueuedJob.Place.PARKED);
        assertThat(get(store.claimParked(method, 10))).isEmpty();
        assertThat(get(store.claimParked(method.withKey("a"), 1)))
                .extracting(Trigger::key)
                .containsExactly(oldest.key());
    }

    private static Trigger task(String method, String concurrencyKey, Instant due) {
        Trigger task = TestJobs.trigger(
                TaskNames.of(method, null),
                TestJobs.ofApp("shop").toBuilder()
                        .setConcurrencyKey(concurrencyKey)
                        .build(),
                due);
        return task.withTarget(task.application().taskMethod(method));
    }

    @Test
    void documentsAreWrittenConditionallyAndExpireAndAreNoJobs() {
        DocumentStore documents = store.documents();
        assertThat(get(documents.write("a/1", "", "één", NOW))).isTrue();
        assertThat(get(documents.write("a/1", "", "two", NOW))).isFalse();
        assertThat(get(documents.write("a/1", "other", "two", NOW))).isFalse();
        assertThat(get(documents.write("a/1", "één", "two", LATER))).isTrue();
        List.of("a/10", "a/2", "b").forEach(key -> get(documents.write(key, null, key, NOW)));
        assertThat(get(documents
                        .scan(KeyRange.of("a/"), 2)
                        .map(DocumentStore.Document::content)
                        .collectList()))
                .containsExactly("two", "a/10", "a/2");
        assertThat(get(store.scan("", 10))).isEmpty();
        assertThat(claim(store, 10)).isEmpty();

        run(documents.expire(NOW));
        assertThat(get(documents.read(new KeyRange("a", "c"), 10))).hasSize(1);
        run(documents.delete(KeyRange.only("a/1")));
        assertThat(documents.get("a/1").blockOptional(LIMIT)).isEmpty();
    }
}
