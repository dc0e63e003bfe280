package dev.inlay.test.jobs;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobContext;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** An application with durable methods. It starts on a Monday. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableScheduling
@Import({
    Office.Calls.class,
    Office.Mails.class,
    Office.Reports.class,
    Office.Prices.class,
    Office.Stock.class,
    Ledger.class,
    SimpleMeterRegistry.class
})
class Office {

    static final String START = "2030-01-07T08:00:00Z";

    @Retention(RetentionPolicy.RUNTIME)
    @InlayTest(
            startTime = START,
            properties = {
                "spring.main.web-application-type=none",
                "inlay.jobs.exclude=elsewhere*",
                "inlay.jobs.workers=4"
            })
    @interface OfficeTest {}

    record Letter(String to, OffsetDateTime written) {}

    /** What was called, and how many seconds after the start. */
    static class Calls {
        private final Map<String, List<Long>> seconds = new ConcurrentHashMap<>();
        private final TestTime time;

        Calls(TestTime time) {
            this.time = time;
        }

        void add(String call) {
            of(call).add(Duration.between(Instant.parse(START), time.now()).toSeconds());
        }

        void add(String call, Duration duration) throws InterruptedException {
            add(call);
            time.sleep(duration);
        }

        List<Long> of(String call) {
            return seconds.computeIfAbsent(call, absent -> new CopyOnWriteArrayList<>());
        }

        void clear() {
            seconds.clear();
        }
    }

    interface Sender<T> {
        void deliver(T value);
    }

    static class Mails implements Sender<List<Letter>> {
        private final Calls calls;

        Mails(Calls calls) {
            this.calls = calls;
        }

        @Durable
        void send(int id) {
            calls.add("send " + id);
        }

        @Durable("send-copy")
        int send(int id, @Nullable Object copy, long size) {
            calls.add("send " + id + " " + copy + " " + size);
            return id;
        }

        @Durable
        @Override
        public void deliver(List<Letter> letters) {
            letters.forEach(letter -> calls.add(letter.to() + " " + letter.written()));
        }

        @Durable(attempts = 4, backoff = "100s", maxBackoff = "250s", noRetryFor = IOException.class)
        void fail(boolean isFinal) throws IOException {
            calls.add("fail");
            if (isFinal) {
                throw new IOException("no such address");
            }
            throw new IllegalStateException("not sent", new IOException("no connection"));
        }

        @Durable(rate = "${mail.rate:6/m}")
        Mono<Void> limited() {
            return Mono.fromRunnable(() -> calls.add("limited"));
        }

        @Durable(concurrency = 1, timeout = "1m", attempts = 1)
        void print(int seconds) throws InterruptedException {
            JobContext.current().progress(1, 2, "printing");
            calls.add("print", Duration.ofSeconds(seconds));
        }

        @Durable
        void sort() throws InterruptedException {
            calls.add("sort", Duration.ofSeconds(10));
        }

        @Durable("elsewhere")
        void elsewhere() {
            calls.add("elsewhere");
        }

        void unmarked() {
            throw new AssertionError("it has run");
        }

        final void fixed(int id) {
            throw new AssertionError("it has run for " + id);
        }

        private void hidden() {
            throw new AssertionError("it has run");
        }

        private int nextId() {
            return 7;
        }

        void sendNext(BlockingJobClient jobs) {
            jobs.enqueue(Mails.class, mails -> mails.send(nextId()));
        }
    }

    static void enqueuePrivate(BlockingJobClient jobs) {
        jobs.enqueue(Mails.class, mails -> mails.hidden());
    }

    static class Reports {
        private final Calls calls;

        Reports(Calls calls) {
            this.calls = calls;
        }

        @Durable
        @Scheduled(fixedDelay = 60, initialDelay = 30, timeUnit = TimeUnit.MINUTES)
        void delayed() throws InterruptedException {
            calls.add("delayed", Duration.ofSeconds(100));
        }

        @Durable
        @Scheduled(fixedRateString = "${report.rate:1h}")
        Mono<Void> reactive() {
            return Mono.fromRunnable(() -> calls.add("reactive"));
        }

        @Durable
        @Scheduled(cron = "0 0 10 1-7 * MON", zone = "Europe/Berlin")
        @Scheduled(cron = "-")
        @Scheduled(cron = "0 0 0 31 2 *")
        @Scheduled(cron = "0 30 9 * * *", zone = "UTC")
        void repeated() {
            calls.add("repeated");
        }

        @Durable
        @Scheduled(cron = "0 0-3 9 * * *", zone = "UTC")
        void slow() throws InterruptedException {
            calls.add("slow", Duration.ofSeconds(90));
            throw new IllegalStateException("no report");
        }

        @Durable
        @Scheduled(initialDelayString = "PT20M")
        @Scheduled(initialDelay = 1_500_000, fixedDelay = Long.MAX_VALUE)
        void once() {
            calls.add("once");
        }

        @Scheduled(initialDelayString = "1d")
        void plain() {}

        @Job(value = "payroll", cron = "0 0 9 15-21 * FRI", zone = "UTC")
        void payroll() {}
    }

    abstract static class Importer<T> {
        private final Calls calls;

        Importer(Calls calls) {
            this.calls = calls;
        }

        @Job(cron = "0 0 9 * * *", zone = "UTC")
        void poll() {
            calls.add("poll " + getClass().getSimpleName());
        }

        @Durable
        void load(T item) {
            calls.add(getClass().getSimpleName() + " " + item.getClass().getSimpleName());
        }
    }

    static class Prices extends Importer<Long> {
        Prices(Calls calls) {
            super(calls);
        }
    }

    static class Stock extends Importer<Long> {
        Stock(Calls calls) {
            super(calls);
        }
    }
}
