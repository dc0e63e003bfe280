package dev.inlay.test.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskFailure;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.test.TestTime;
import dev.inlay.test.jobs.Office.Calls;
import dev.inlay.test.jobs.Office.Letter;
import dev.inlay.test.jobs.Office.OfficeTest;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Concurrency keys, duplicates and the call after the last attempt, in virtual time. */
@OfficeTest
class TaskKeyTests {

    private static final TaskOptions NOW = TaskOptions.now();
    private static final List<Letter> INVOICES = List.of(new Letter("Ada", OffsetDateTime.parse(Office.START)));

    private final BlockingJobClient jobs;
    private final TestTime time;
    private final Calls calls;
    private final Ledger ledger;

    @Autowired
    TaskKeyTests(JobClient jobs, TestTime time, Calls calls, Ledger ledger) {
        this.jobs = jobs.blocking();
        this.time = time;
        this.calls = calls;
        this.ledger = ledger;
    }

    @BeforeEach
    void forgetCalls() {
        calls.clear();
        ledger.failures().clear();
    }

    @Test
    void theTasksOfAKeyRunInTurnAndThoseOfOtherKeysBesideThem() {
        List.of("a1", "a2", "a3", "b1")
                .forEach(entry -> jobs.enqueue(
                        Ledger.class, it -> it.book(entry), NOW.withConcurrencyKey(entry.substring(0, 1))));
        jobs.enqueueAll(Ledger.class, List.of("c", "c", "c"), Ledger::export, NOW::withConcurrencyKey);

        time.advance(Duration.ofMinutes(5));

        assertThat(Stream.of("a1", "a2", "a3", "b1").flatMap(entry -> calls.of(entry).stream()))
                .containsExactly(0L, 60L, 120L, 0L);
        assertThat(calls.of("c")).containsExactly(0L, 0L, 60L);
    }

    @Test
    void aTaskThatReplacesAnotherOnePostponesIt() {
        TaskOptions debounced =
                TaskOptions.after(Duration.ofSeconds(30)).withKey("a").onDuplicate(OnDuplicate.REPLACE);
        for (String entry : List.of("first", "second", "last")) {
            jobs.enqueue(Ledger.class, it -> it.book(entry), debounced);
            time.advance(Duration.ofSeconds(20));
        }

        time.advance(Duration.ofMinutes(5));

        assertThat(List.of("first", "second")).allMatch(entry -> calls.of(entry).isEmpty());
        assertThat(calls.of("last")).containsExactly(70L);
    }

    @Test
    void aTaskFollowsItself() {
        jobs.enqueue(Ledger.class, it -> it.poll(1), NOW.withKey("payment"));
        time.advance(Duration.ofMinutes(5));

        assertThat(calls.of("poll")).containsExactly(0L, 60L, 120L);
    }

    @Test
    void aMissingKeyIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> jobs.enqueue(Ledger.class, it -> it.export("a")))
                .withMessageContainingAll("'Ledger.export'", "withConcurrencyKey");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> jobs.enqueue(Ledger.class, it -> it.book("a"), NOW.onDuplicate(OnDuplicate.REPLACE)))
                .withMessageContainingAll("'Ledger.book'", "withKey");
    }

    @Test
    void aMethodGetsTheArgumentsAndTheFailureOfTheLastAttempt() {
        String task = jobs.enqueue(Ledger.class, it -> it.pay(INVOICES, 0));

        time.advance(Duration.ofHours(1));

        assertThat(calls.of("pay")).hasSize(3);
        assertThat(calls.of("not paid [Ada] 0")).containsExactly(calls.of("pay").get(2));
        assertThat(ledger.failures()).singleElement().satisfies(failure -> {
            assertThat(failure)
                    .isEqualTo(new TaskFailure(
                            task, 3, IllegalStateException.class.getName(), "no money", failure.stackTrace()));
            assertThat(failure.stackTrace()).contains("Ledger.pay");
        });
    }

    @Test
    void aTimeoutCallsThatMethodAndACancellationDoesNot() {
        jobs.enqueue(Ledger.class, it -> it.pay(INVOICES, 100));
        String cancelled = jobs.enqueue(Ledger.class, it -> it.pay(INVOICES, 50));
        time.advance(Duration.ofSeconds(10));
        jobs.cancel(cancelled);

        time.advance(Duration.ofHours(1));

        assertThat(ledger.failures()).extracting(TaskFailure::type).containsExactly(TimeoutException.class.getName());
        // The method is asleep. Its own frames are in a package of Inlay, so they count as those of a framework.
        assertThat(ledger.failures().get(0).stackTrace()).contains("Mono.block");
    }

    @Test
    void anErrorIsKnownByItsOwnType() {
        jobs.enqueue(Ledger.class, it -> it.pay(INVOICES, Ledger.FATAL), NOW.withKey("fatal"));

        time.advance(Duration.ofHours(1));

        assertThat(ledger.failures()).singleElement().satisfies(failure -> {
            assertThat(failure)
                    .isEqualTo(new TaskFailure(
                            failure.task(),
                            1,
                            NoClassDefFoundError.class.getName(),
                            "com/example/Bank",
                            failure.stackTrace()));
            assertThat(failure.stackTrace()).startsWith(failure.type()).contains("Ledger.pay");
        });
        assertThat(jobs.search(TaskQuery.matching("fatal").withState(TaskState.FAILED))
                        .tasks())
                .extracting(task -> Objects.requireNonNull(task.failure()).reason())
                .containsExactly("NoClassDefFoundError: com/example/Bank");
    }

    @Test
    void aTaskThatFailsAfterItsDuplicateHasComeIsKeptAndCallsThatMethod() {
        TaskOptions again = NOW.withKey("payout").onDuplicate(OnDuplicate.RUN_AGAIN);
        jobs.enqueue(Ledger.class, it -> it.pay(INVOICES, 30), again);
        time.advance(Duration.ofSeconds(10));
        jobs.enqueue(Ledger.class, it -> it.pay(INVOICES, 1), again);

        time.advance(Duration.ofHours(1));

        assertThat(ledger.failures()).extracting(TaskFailure::attempts).containsExactly(1, 3);
        assertThat(jobs.count(TaskQuery.matching("payout").withState(TaskState.FAILED))
                        .total())
                .isEqualTo(2);
    }

    @Test
    void ifThatMethodFailsForGoodBothTasksAreKept(@Autowired InlayRuntime runtime) {
        jobs.enqueue(Ledger.class, it -> it.pay(List.of(), 0));

        time.advance(Duration.ofHours(1));

        assertThat(ledger.failures()).extracting(TaskFailure::attempts).containsExactly(1, 1);
        assertThat(Objects.requireNonNull(
                                runtime.client(FailedTriggers.class).list(100).block())
                        .triggers())
                .extracting(trigger -> TaskNames.methodOf(trigger.key().name()))
                .contains("Ledger.pay", "Ledger.notPaid");
    }
}
