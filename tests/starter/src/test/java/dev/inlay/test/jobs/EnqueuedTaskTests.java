package dev.inlay.test.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.ArgumentMatchers.anyInt;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.spring.test.EnqueuedTask;
import dev.inlay.spring.test.TestTasks;
import dev.inlay.test.TestTime;
import dev.inlay.test.jobs.Office.Calls;
import dev.inlay.test.jobs.Office.Mails;
import dev.inlay.test.jobs.Office.OfficeTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentMatchers;
import org.springframework.beans.factory.annotation.Autowired;

@OfficeTest
class EnqueuedTaskTests {

    private static final TaskOptions TOMORROW = TaskOptions.after(Duration.ofDays(1));

    @Autowired
    BlockingJobClient jobs;

    @Autowired
    TestTasks tasks;

    @Autowired
    TestTime time;

    @Autowired
    Calls calls;

    @BeforeEach
    void forgetCalls() {
        calls.clear();
    }

    @RepeatedTest(2)
    void aHeldTaskIsRecordedAndRunsOnlyAfterItsRelease() {
        assertThat(tasks.enqueued()).isEmpty();
        assertThat(jobs.paused()).isEmpty();
        tasks.hold();
        jobs.enqueue(Mails.class, mails -> mails.send(1));
        time.advance(Duration.ofSeconds(5));

        tasks.assertEnqueued(Mails.class, mails -> mails.send(1), TaskOptions.now());
        assertThat(calls.of("send 1")).isEmpty();

        tasks.release();
        time.awaitIdle();
        assertThat(calls.of("send 1")).containsExactly(5L);
        tasks.assertEnqueued(Mails.class, mails -> mails.send(1));
        tasks.hold();
    }

    @Test
    void aTaskHasItsArgumentsItsOptionsAndADueTimeInVirtualTime() {
        time.advance(Duration.ofMinutes(1));
        TaskOptions options = TOMORROW.withKey("7").withLabel("Mail 7").withConcurrencyKey("ada");
        String name = jobs.enqueue(Mails.class, mails -> mails.send(7, null, 2), options);
        Instant due = Instant.parse("2030-01-08T08:01:00Z");
        time.advance(Duration.ofMinutes(1));

        assertThat(tasks.assertEnqueued(Mails.class, mails -> mails.send(7, null, 2), TOMORROW))
                .isEqualTo(new EnqueuedTask(
                        name, "send-copy", Arrays.asList(7, null, 2L), due, options, Outcome.ENQUEUED));
        tasks.assertEnqueued(
                Mails.class,
                mails -> mails.send(7, null, 2),
                TaskOptions.at(due).withLabel("Mail 7"));
        assertThat(List.of(
                        TaskOptions.now(),
                        TOMORROW.withKey("8"),
                        TOMORROW.withLabel("Mail 8"),
                        TOMORROW.withConcurrencyKey("bob"),
                        options.onDuplicate(OnDuplicate.REPLACE)))
                .allSatisfy(other -> assertThatThrownBy(
                                () -> tasks.assertEnqueued(Mails.class, mails -> mails.send(7, null, 2), other))
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContainingAll("send-copy(7,null,2)", "Mail 7", "ada", "due at " + due));
    }

    @Test
    void aDuplicateThatWasDroppedAndATaskThatWasReplacedDoNotCount() {
        TaskOptions key = TOMORROW.withKey("7");
        jobs.enqueue(Mails.class, mails -> mails.send(1), key);
        jobs.enqueue(Mails.class, mails -> mails.send(2), key);
        jobs.submit(Mails.class, mails -> mails.send(3), key.onDuplicate(OnDuplicate.REPLACE));

        assertThat(tasks.enqueued())
                .extracting(EnqueuedTask::arguments, EnqueuedTask::outcome)
                .containsExactly(tuple(List.of(3), Outcome.REPLACED));
        tasks.assertNotEnqueued(Mails.class, mails -> mails.send(2));
        assertThatThrownBy(() -> tasks.assertEnqueued(Mails.class, mails -> mails.send(1)))
                .hasMessageContainingAll("has replaced it", "another task had its key");
    }

    @Test
    void aFailureShowsTheMostSimilarTasksFirst() {
        assertThatThrownBy(() -> tasks.assertEnqueued(Mails.class, mails -> mails.send(29)))
                .hasMessage("expected one task Mails.send(29), but found 0. Nothing was enqueued in this test.");
        jobs.enqueueAll(Mails.class, IntStream.range(0, 30).boxed().toList(), Mails::send, id -> TOMORROW);
        jobs.enqueue(Mails.class, mails -> mails.send(29), TOMORROW);

        assertThatThrownBy(() -> tasks.assertEnqueued(Mails.class, mails -> mails.send(29)))
                .hasMessageContainingAll("but found 2", "this test:\n  Mails.send(29)", "and 11 more");
        assertThatThrownBy(() -> tasks.assertNotEnqueued(Mails.class, mails -> mails.send(3)))
                .hasMessageStartingWith("expected no task Mails.send(3), but found 1");
    }

    @Test
    void aMatcherIsRefusedInsteadOfBeingComparedAsZero() {
        jobs.enqueue(Mails.class, mails -> mails.send(1), TOMORROW);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> tasks.assertNotEnqueued(Mails.class, mails -> mails.send(anyInt())))
                .withMessageContainingAll("matcher of Mockito", "enqueued()");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> tasks.assertEnqueued(Mails.class, mails -> mails.send(ArgumentMatchers.<Integer>any())))
                .withMessageContaining("matcher of Mockito");
        tasks.assertEnqueued(Mails.class, mails -> mails.send(1));
    }

    @Test
    void aRecordThatIsIncompleteIsNotRead() {
        String text = "x".repeat(1 << 20);
        for (int i = 0; i < 16; i++) {
            jobs.enqueue(Mails.class, mails -> mails.send(1, text, 2), TOMORROW.withKey("same"));
        }

        assertThatIllegalStateException().isThrownBy(tasks::enqueued).withMessageContaining("not all were recorded");
    }
}
