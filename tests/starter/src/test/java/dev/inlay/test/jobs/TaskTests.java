package dev.inlay.test.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskOptions;
import dev.inlay.test.TestTime;
import dev.inlay.test.jobs.Office.Calls;
import dev.inlay.test.jobs.Office.Importer;
import dev.inlay.test.jobs.Office.Letter;
import dev.inlay.test.jobs.Office.Mails;
import dev.inlay.test.jobs.Office.OfficeTest;
import dev.inlay.test.jobs.Office.Prices;
import dev.inlay.test.jobs.Office.Sender;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@OfficeTest
class TaskTests {

    private final BlockingJobClient jobs;
    private final TestTime time;
    private final Calls calls;

    @Autowired
    TaskTests(JobClient jobs, TestTime time, Calls calls) {
        this.jobs = jobs.blocking();
        this.time = time;
        this.calls = calls;
    }

    @BeforeEach
    void forgetCalls() {
        calls.clear();
    }

    @Test
    void aTaskRunsNowOrLaterAndOnceForAKey() {
        jobs.enqueue(Mails.class, mails -> mails.send(1));
        TaskOptions later = TaskOptions.after(Duration.ofMinutes(1)).withKey("a/b");
        jobs.enqueue(Mails.class, mails -> mails.send(2), later);
        jobs.enqueue(Mails.class, mails -> mails.send(3), later);
        time.advance(Duration.ofMinutes(2));

        assertThat(calls.of("send 1")).containsExactly(0L);
        assertThat(calls.of("send 2")).containsExactly(60L);
        assertThat(calls.of("send 3")).isEmpty();
    }

    @Test
    void moreTasksThanAnInstanceAdmitsRunWhileTheTimeStandsStill() {
        jobs.enqueueAll(Mails.class, Collections.nCopies(300, 1), Mails::send);
        time.awaitIdle();

        assertThat(calls.of("send 1")).hasSize(300);
    }

    @Test
    @SuppressWarnings("unchecked") // A class literal is raw.
    void argumentsArriveWithTheTypesThatTheBeanDeclares() {
        Letter letter = new Letter("Ada", OffsetDateTime.parse("2030-01-01T00:30+02:00"));
        jobs.enqueue(Sender.class, sender -> sender.deliver(List.of(letter)));
        jobs.enqueue(Prices.class, prices -> prices.load(1L));
        jobs.enqueue(Mails.class, mails -> mails.send(1, null, 2));
        time.awaitIdle();

        assertThat(List.of("Ada 2030-01-01T00:30+02:00", "Prices Long", "send 1 null 2"))
                .allMatch(call -> calls.of(call).size() == 1);
    }

    @Test
    void aParameterThatWasAddedLaterIsNullOrZero() {
        jobs.schedule("inlay.task:send-copy:old", JobOptions.after(Duration.ZERO), List.of(5));
        time.awaitIdle();

        assertThat(calls.of("send 5 null 0")).hasSize(1);
    }

    @Test
    void aBeanEnqueuesItsOwnMethodWithTheHelpOfAPrivateOne(@Autowired Mails mails) {
        mails.sendNext(jobs);
        time.awaitIdle();

        assertThat(calls.of("send 7")).hasSize(1);
    }

    @Test
    void aTaskCanBeEnqueuedOnAnEventLoop(@Autowired JobClient client) {
        class Caller {
            Mono<String> enqueue() {
                return client.enqueue(Mails.class, mails -> mails.send(1));
            }
        }
        new Caller().enqueue().subscribeOn(Schedulers.parallel()).block();
        time.awaitIdle();

        assertThat(calls.of("send 1")).hasSize(1);
    }

    @Test
    @SuppressWarnings("unchecked") // A class literal is raw.
    void aCallThatCannotBeStoredIsRefusedWithoutRunning() {
        class FinalCaller implements Runnable {
            @Override
            public void run() {
                jobs.enqueueAll(Mails.class, List.of(1), Mails::fixed);
            }
        }
        assertRefused(new FinalCaller(), "Mails.fixed, which a proxy cannot record");
        assertRefused(() -> Office.enqueuePrivate(jobs), "Mails.hidden, which a proxy cannot record");
        assertRefused(() -> jobs.enqueue(Mails.class, Mails::unmarked), "annotate it with @Durable");
        assertRefused(() -> jobs.enqueue(Mails.class, mails -> {}), "makes 0 calls");
        assertRefused(() -> jobs.enqueue(Mails.class, mails -> List.of(1, 2).forEach(mails::send)), "makes 2 calls");
        assertRefused(() -> jobs.enqueue(Calls.class, Calls::clear), "no bean of the type Calls");
        assertRefused(() -> jobs.enqueue(Importer.class, any -> any.load(1L)), "all have the method Importer.load");
        assertRefused(
                () -> jobs.enqueue(Mails.class, mails -> mails.send(1, Duration.ZERO, 2)),
                "argument 2 of Mails.send cannot be stored");
    }

    @Test
    void theClassOfAProxyIsRefusedWithItsOwnCure(@Autowired Mails mails) {
        ProxyFactory proxies = new ProxyFactory(mails);
        proxies.setProxyTargetClass(true);
        Mails advised = (Mails) proxies.getProxy();

        assertRefused(() -> jobs.enqueue(advised.getClass(), any -> any.send(1)), "AopUtils.getTargetClass(bean)");
    }

    private static void assertRefused(Runnable call, String reason) {
        assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(reason);
    }

    @Test
    void theBackOffDoublesUpToItsLimitAndTheHistoryHasTheCauses() {
        String task = jobs.enqueue(Mails.class, mails -> mails.fail(false));
        time.advance(Duration.ofMinutes(15));

        List<Long> times = calls.of("fail");
        assertThat(times).hasSize(4);
        assertThat(times.get(1)).isBetween(80L, 100L);
        assertThat(times.get(2) - times.get(1)).isBetween(160L, 200L);
        assertThat(times.get(3) - times.get(2)).isBetween(200L, 250L);
        assertThat(jobs.failedRuns(task, 10))
                .allSatisfy(run -> assertThat(run.failure()).contains("not sent", "no connection"))
                .extracting(JobRun::attempt)
                .containsExactly(4, 3, 2, 1);
    }

    @Test
    void anExceptionInNoRetryForEndsTheTask() {
        String task = jobs.enqueue(Mails.class, mails -> mails.fail(true));
        time.advance(Duration.ofMinutes(5));

        assertThat(calls.of("fail")).hasSize(1);
        assertThat(jobs.status(task)).isNull();
    }

    @RepeatedTest(2)
    void aRateSpacesTheStartsInEachTest() {
        jobs.enqueueAll(Mails.class, List.of(1, 2, 3, 4), (mails, item) -> mails.limited());
        time.advance(Duration.ofSeconds(25));

        assertThat(calls.of("limited")).containsExactly(0L, 10L, 20L);
    }

    @Test
    void waitingForATurnIsNoPartOfTheTimeout() {
        jobs.enqueueAll(Mails.class, List.of(100, 100, 100), Mails::print);
        time.advance(Duration.ofMinutes(4));

        assertThat(calls.of("print")).containsExactly(0L, 60L, 120L);
        assertThat(jobs.runs("Mails.print", 10)).hasSize(3).allSatisfy(run -> assertThat(run.failure())
                .contains("TimeoutException"));
    }

    @Test
    void aPausedMethodRunsItsTasksWhenItIsResumed() {
        jobs.pause("Mails.send");
        jobs.enqueue(Mails.class, mails -> mails.send(1));
        time.advance(Duration.ofMinutes(1));
        jobs.resume("Mails.send");
        time.awaitIdle();

        assertThat(calls.of("send 1")).containsExactly(60L);
    }

    @Test
    void aTaskThatWaitsCanBeRunNowOrCancelled() {
        TaskOptions later = TaskOptions.after(Duration.ofMinutes(1));
        assertThat(jobs.runNow(jobs.enqueue(Mails.class, mails -> mails.send(1), later)))
                .isTrue();
        assertThat(jobs.cancel(jobs.enqueue(Mails.class, mails -> mails.send(2), later)))
                .isTrue();
        time.advance(Duration.ofMinutes(2));

        assertThat(calls.of("send 1")).containsExactly(0L);
        assertThat(calls.of("send 2")).isEmpty();
    }

    @Test
    void aRunShowsItsProgressAndCanBeCancelled() {
        String task = jobs.enqueue(Mails.class, mails -> mails.print(50));
        time.advance(Duration.ofSeconds(10));
        assertThat(jobs.runs(task, 10))
                .extracting(JobRun::progress)
                .containsExactly(new JobRun.Progress(1, 2, "printing"));

        assertThat(jobs.cancel(task)).isTrue();
        time.awaitIdle();

        assertThat(jobs.runs(task, 10)).extracting(JobRun::state).containsExactly(JobRun.State.CANCELLED);
    }

    @RepeatedTest(2)
    void aTestLeavesNoTasksPausesPermitsOrRunsBehind() {
        assertThat(jobs.paused()).isEmpty();
        assertThat(jobs.runs("Mails.print", 10)).isEmpty();
        jobs.enqueueAll(Mails.class, List.of(10, 10, 10), Mails::print);
        time.advance(Duration.ofSeconds(15));
        jobs.pause("Mails.print");

        assertThat(calls.of("print")).containsExactly(0L, 10L);
    }

    @Test
    void theTasksOfAnExcludedMethodAreItsBacklog(@Autowired MeterRegistry meters) {
        jobs.enqueue(Mails.class, Mails::elsewhere);
        time.advance(Duration.ofMinutes(1));

        assertThat(calls.of("elsewhere")).isEmpty();
        Gauge backlog =
                meters.get("inlay.jobs.backlog").tag("method", "elsewhere").gauge();
        await().untilAsserted(() -> assertThat(backlog.value()).isEqualTo(1));
        assertThat(meters.get("inlay.jobs.failed")
                        .tag("method", "elsewhere")
                        .gauge()
                        .value())
                .isZero();
    }

    @Test
    void metersCountEachAttemptButOnlyTheLatenessOfTheFirst(@Autowired MeterRegistry meters) {
        Timer duration =
                meters.get("inlay.jobs.duration").tag("method", "Mails.fail").timer();
        Timer lateness =
                meters.get("inlay.jobs.lateness").tag("method", "Mails.fail").timer();
        Counter failures =
                meters.get("inlay.jobs.failures").tag("method", "Mails.fail").counter();
        long attempts = duration.count();
        double late = lateness.totalTime(TimeUnit.SECONDS);
        double failed = failures.count();

        jobs.enqueue(
                Mails.class,
                mails -> mails.fail(false),
                TaskOptions.at(time.now().minusSeconds(5)));
        time.advance(Duration.ofMinutes(2));
        jobs.enqueue(Office.Stock.class, stock -> stock.load(1L));
        time.awaitIdle();

        assertThat(duration.count()).isEqualTo(attempts + 2);
        assertThat(failures.count()).isEqualTo(failed + 2);
        assertThat(lateness.totalTime(TimeUnit.SECONDS)).isEqualTo(late + 5);
        assertThat((long) meters.get("inlay.jobs.last.success")
                        .tag("method", "Stock.load")
                        .gauge()
                        .value())
                .isEqualTo(time.now().getEpochSecond());
    }

    @Test
    void allMethodsShareTheWorkersOfTheInstance() {
        jobs.enqueue(Mails.class, mails -> mails.print(15));
        time.advance(Duration.ofSeconds(1));
        jobs.enqueueAll(Mails.class, Collections.nCopies(7, 1), (mails, item) -> mails.sort());

        time.advance(Duration.ofSeconds(30));

        assertThat(calls.of("sort")).containsExactly(1L, 1L, 1L, 11L, 11L, 11L, 15L);
    }
}
