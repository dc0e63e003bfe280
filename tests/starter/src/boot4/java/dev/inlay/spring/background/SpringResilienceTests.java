package dev.inlay.spring.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobRun;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

/** The annotations of Spring 7, on a task and on a bean that the task calls. */
@SpringBootTest(classes = SpringResilienceTests.Shop.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
@Tag("slow")
class SpringResilienceTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    @Autowired
    BlockingJobClient jobs;

    @Autowired
    Gateway gateway;

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableResilientMethods
    @Import({Gateway.class, Mails.class})
    static class Shop {}

    static class Gateway {

        @Retryable(delay = 0)
        public void send(String mail) throws InterruptedException {
            CALLS.add(mail);
            Thread.sleep(LIMIT);
        }

        @ConcurrencyLimit(1)
        public void print(String page, CountDownLatch end) throws InterruptedException {
            CALLS.add(page);
            end.await();
        }
    }

    static class Mails {

        private final Gateway gateway;

        Mails(Gateway gateway) {
            this.gateway = gateway;
        }

        @Durable
        @Retryable(delay = 0)
        public void send() throws InterruptedException {
            gateway.send("mail");
        }

        @Durable(timeout = "1s", attempts = 1)
        @ConcurrencyLimit(limitString = "${mails.limit:2}")
        public void print() throws InterruptedException {
            CALLS.add("waiting");
            gateway.print("task", new CountDownLatch(0));
        }
    }

    private JobRun.State endOf(String task) {
        return await().atMost(LIMIT)
                .until(
                        () -> jobs.runs(task, 1),
                        runs -> !runs.isEmpty() && runs.getFirst().state() != JobRun.State.RUNNING)
                .getFirst()
                .state();
    }

    @Test
    void a_cancelled_task_is_not_retried() {
        String task = jobs.enqueue(Mails.class, Mails::send);
        await().atMost(LIMIT).until(() -> CALLS.contains("mail"));

        jobs.cancel(task);

        assertThat(endOf(task)).isEqualTo(JobRun.State.CANCELLED);
        assertThat(CALLS).containsOnlyOnce("mail");
    }

    @Test
    void the_wait_for_a_concurrency_limit_uses_up_no_timeout() throws InterruptedException {
        CountDownLatch end = new CountDownLatch(1);
        Thread.startVirtualThread(() -> {
            try {
                gateway.print("request", end);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        await().atMost(LIMIT).until(() -> CALLS.contains("request"));
        String task = jobs.enqueue(Mails.class, Mails::print);
        await().atMost(LIMIT).until(() -> CALLS.contains("waiting"));

        Thread.sleep(1500);
        end.countDown();

        assertThat(endOf(task)).isEqualTo(JobRun.State.SUCCEEDED);
    }
}
