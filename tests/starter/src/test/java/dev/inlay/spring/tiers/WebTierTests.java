package dev.inlay.spring.tiers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.store.InlayPostgresAutoConfiguration;
import dev.inlay.spring.tierapi.Faxes;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import reactor.core.scheduler.Schedulers;

/** An instance enqueues tasks for beans that only its workers have. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class WebTierTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    @AutoConfigurationPackage
    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayPostgresAutoConfiguration.class,
        InlayMethodAutoConfiguration.class
    })
    @Import({SmtpMails.class, Reports.class, Prices.class, Stock.class})
    static class Application {}

    interface Mails {
        void send(long user, String subject);
    }

    @Service
    @Profile("worker")
    static class SmtpMails implements Mails {
        @Durable
        @Override
        public void send(long id, String title) {
            CALLS.add("mail " + id + " " + title);
        }
    }

    /** Is no component, so it is not mistaken for the bean. */
    static class FakeMails implements Mails {
        @Durable
        @Override
        public void send(long user, String subject) {}
    }

    @Profile("worker")
    static class Reports {
        @Durable
        void write(int month) {
            CALLS.add("report " + month);
        }
    }

    abstract static class Importer {
        @Durable("load")
        void load() {
            CALLS.add(getClass().getSimpleName());
        }
    }

    @Service("prices")
    @Profile("worker")
    static class Prices extends Importer {}

    @Service("stock")
    @Profile("worker")
    static class Stock extends Importer {}

    interface Unnamed {
        @Durable
        void call();
    }

    /** Keeps the instance in the competition for due jobs, as a web server does. */
    static class Thumbnails {
        @Durable
        void draw() {}
    }

    @TempDir
    Path home;

    @BeforeEach
    void forgetCalls() {
        CALLS.clear();
    }

    private ConfigurableApplicationContext start(Class<?> further, List<String> settings, String... more) {
        Stream<String> common = Stream.of(
                "--spring.application.name=shop",
                "--spring.main.banner-mode=off",
                "--inlay.host-address=127.0.0.1",
                "--inlay.isolated=false",
                "--HOME=" + home);
        return new SpringApplicationBuilder(Application.class, further)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(Stream.of(common, settings.stream(), Stream.of(more))
                        .flatMap(each -> each)
                        .toArray(String[]::new));
    }

    private ConfigurableApplicationContext startWorker(List<String> settings) {
        return start(Faxes.Modem.class, settings, "--spring.profiles.active=worker");
    }

    private static List<String> enqueueAll(ConfigurableApplicationContext web, TaskOptions options) {
        BlockingJobClient jobs = web.getBean(BlockingJobClient.class);
        return List.of(
                web.getBean(JobClient.class)
                        .enqueue(Mails.class, mails -> mails.send(7, "hello"), options)
                        .subscribeOn(Schedulers.parallel())
                        .block(),
                jobs.enqueue(Reports.class, reports -> reports.write(3), options),
                jobs.enqueue(Prices.class, Prices::load, options),
                jobs.enqueue(Faxes.class, faxes -> faxes.send("110", 2), options));
    }

    private static void assertRunUnderTheirOwnNames(List<String> tasks, ConfigurableApplicationContext worker) {
        List<String> faxes = worker.getBean(Faxes.Modem.class).sent;
        await().atMost(LIMIT).until(() -> CALLS.size() + faxes.size() >= tasks.size());

        assertThat(CALLS).containsExactlyInAnyOrder("mail 7 hello", "report 3", "Prices");
        assertThat(faxes).containsExactly("110 2");
        // A former name would have a queue, keys and limits of its own.
        assertThat(worker.getBean(BlockingJobClient.class).methods())
                .extracting(JobMethodStatus::name)
                .containsAll(tasks.stream().map(task -> task.split(":")[1]).toList());
    }

    @Test
    void tasksWaitInAFileForTheWorkerAndTheLogSaysSo(CapturedOutput log) {
        List<String> settings = List.of("--inlay.state.path=" + home.resolve("state.db"));
        List<String> tasks;
        try (ConfigurableApplicationContext web = start(Application.class, settings)) {
            tasks = enqueueAll(web, TaskOptions.now());

            await().atMost(LIMIT).until(() -> log.getAll().contains("has no bean of the type Reports"));
            assertThat(web.getBean(InlayRuntime.class).client(Contracts.class).entries())
                    .isEmpty();
            BlockingJobClient jobs = web.getBean(BlockingJobClient.class);
            assertRefused(() -> jobs.enqueue(Unnamed.class, Unnamed::call), "cure: give the method a name");
            assertRefused(() -> jobs.enqueue(Importer.class, Importer::load), "all have the method Importer.load");
            assertRefused(() -> jobs.enqueue(Runnable.class, Runnable::run), "has a method with @Durable");
        }
        try (ConfigurableApplicationContext worker = startWorker(settings)) {
            assertRunUnderTheirOwnNames(tasks, worker);
        }
    }

    private static void assertRefused(Runnable call, String reason) {
        assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(reason);
    }

    @Test
    void aWorkerInTheClusterRunsTheTasksAndNobodyWarns(CapturedOutput log) throws IOException {
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start()) {
            List<String> settings = List.of(
                    "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                    "--spring.datasource.username=postgres",
                    "--inlay.cluster.store=postgresql");
            try (ConfigurableApplicationContext worker = startWorker(settings);
                    ConfigurableApplicationContext web = start(Thumbnails.class, settings)) {
                // The instance that has stored a delayed task is the first to claim it.
                assertRunUnderTheirOwnNames(enqueueAll(web, TaskOptions.after(Duration.ofMillis(200))), worker);

                assertThat(log).doesNotContain("wait for an instance");
            }
        }
    }
}
