package dev.inlay.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Lazy;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Methods of beans are called when their jobs are due. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobMethodTests {

    private static final JobOptions NOW = JobOptions.after(Duration.ZERO);
    private static final BlockingQueue<String> CALLS = new LinkedBlockingQueue<>();

    private final ConfigurableApplicationContext context = start(Invoices.class);
    private final JobClient jobs = context.getBean(JobClient.class);

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    record Order(int id) {}

    static class Invoices {

        @Job("${invoice.job}")
        void send(List<Order> orders) {
            CALLS.add("send " + orders + " " + Schedulers.isInNonBlockingThread());
        }

        @Job("count")
        Mono<String> count() {
            return Mono.fromSupplier(() -> {
                CALLS.add("count");
                return "ignored";
            });
        }
    }

    @Lazy
    static class Late {

        Late() {
            CALLS.add("created");
        }

        @Job("late")
        void run(Map<String, String> data) {
            CALLS.add("late " + data);
        }
    }

    static class Duplicate {

        @Job("count")
        void count() {}
    }

    static class TooManyParameters {

        @Job("sum")
        void sum(int a, int b) {}
    }

    @AfterEach
    void clear() {
        CALLS.clear();
    }

    @AfterAll
    void close() {
        context.close();
    }

    private static ConfigurableApplicationContext start(Class<?>... beans) {
        return new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .run("--spring.application.name=orders", "--invoice.job=invoice");
    }

    private static @Nullable String nextCall() throws InterruptedException {
        return CALLS.poll(20, TimeUnit.SECONDS);
    }

    @Test
    void aMethodGetsTheDataOfItsJobAndMayBlock() throws Exception {
        jobs.blocking().schedule("invoice", NOW, List.of(new Order(1), new Order(2)));

        assertThat(nextCall()).isEqualTo("send [Order[id=1], Order[id=2]] false");
    }

    @Test
    void aMethodCanReturnAPublisher() throws Exception {
        jobs.blocking().schedule("count", NOW);

        assertThat(nextCall()).isEqualTo("count");
    }

    @Test
    void aLazyBeanIsCreatedWhenItsJobIsDue() throws Exception {
        try (ConfigurableApplicationContext lazy = start(Late.class)) {
            assertThat(CALLS).isEmpty();
            lazy.getBean(JobClient.class).blocking().schedule("late", NOW, Map.of("a", "b"));

            assertThat(nextCall()).isEqualTo("created");
            assertThat(nextCall()).isEqualTo("late {a=b}");
        }
    }

    @Test
    void twoMethodsForOneJobAreRejectedAtTheStart() {
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> start(Invoices.class, Duplicate.class).close())
                .withMessageContaining("is for the job 'count'")
                .withMessageContaining("Invoices.count")
                .withMessageContaining("Duplicate.count");
    }

    @Test
    void aMethodWithTwoParametersIsRejectedAtTheStart() {
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> start(TooManyParameters.class).close())
                .withMessageContaining("TooManyParameters.sum with @Job has 2 parameters");
    }
}
