package dev.inlay.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.former.FormerShop;
import dev.inlay.former.FormerShop.Dunning;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.search.WorkflowQuery;
import dev.inlay.internal.workflow.search.WorkflowSearch;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.workflow.WorkflowClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.util.HtmlUtils;

/** A deployment has renamed code without saying so, while work for it is stored. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StrandedWorkTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration LATER = Duration.ofDays(1);
    private static final String TOKEN = "0123456789abcdef";

    private static final List<String> FINDINGS = List.of(
            "No running instance has the method 'Before.send' for 20 stored tasks",
            "add @Durable(formerNames = \"Before.send\")",
            "No running instance has the method 'Before.send2' for 1 stored task",
            "No running instance has a method with @Job(\"late-*\") for 1 stored job",
            "No running instance declares the schedule 'Before.bill'",
            "No running instance has the actor type 'Basket', whose actors have state and 1 reminder",
            "No running instance has version 1 of the workflow 'Dunning' for 1 open workflow");

    @TempDir
    Path home;

    @EnableAutoConfiguration
    static class Shop {
        @Durable
        void kept() {}
    }

    static class Before {
        @Durable
        void send(int id) {}

        @Durable
        void send2() {}

        @Durable
        void done() {}

        @Durable("refund")
        void refund(int cents) {}

        @Job("late-*")
        void late() {}

        @Job(every = "1s")
        void bill() {}
    }

    static class After {
        @Durable("refund")
        void refund(List<String> cents) {}
    }

    private ConfigurableApplicationContext start(WebApplicationType type, String excluded, Class<?>... beans) {
        return new SpringApplicationBuilder(Shop.class)
                .sources(beans)
                .web(type)
                .run(
                        "--HOME=" + home,
                        "--server.port=0",
                        "--spring.main.banner-mode=off",
                        "--spring.application.name=shop",
                        "--inlay.isolated=false",
                        "--inlay.jobs.exclude=" + excluded,
                        "--inlay.dashboard.enabled=" + (type != WebApplicationType.NONE),
                        "--inlay.dashboard.token=" + TOKEN,
                        EmbeddedDashboardTests.WITHOUT_SECURITY);
    }

    private void storeWork() {
        try (ConfigurableApplicationContext old = start(WebApplicationType.NONE, "*", Before.class, FormerShop.class)) {
            BlockingJobClient jobs = old.getBean(JobClient.class).blocking();
            jobs.enqueueAll(Before.class, IntStream.range(0, 20).boxed().toList(), Before::send);
            jobs.enqueue(Before.class, Before::send2, TaskOptions.after(LATER));
            jobs.enqueue(Before.class, before -> before.refund(500));
            jobs.enqueue(Shop.class, Shop::kept, TaskOptions.after(LATER));
            jobs.schedule("late-1", JobOptions.after(LATER));
            old.getBean(ActorClient.class)
                    .invoke(new ActorKey("Basket", "1"), "add", "tea", String.class)
                    .block(LIMIT);
            old.getBean(WorkflowClient.class)
                    .start(Dunning.class, "dunning-1", Dunning::run)
                    .block(LIMIT);
            // The index follows a moment later.
            WorkflowSearch search = old.getBean(InlayRuntime.class)
                    .client(LazyWorkflows.class)
                    .engine()
                    .search();
            WorkflowQuery running = new WorkflowQuery("Dunning", List.of("RUNNING"), List.of(), null, null, 1, null);
            await().atMost(LIMIT)
                    .until(() -> search.findInIndex(running)
                            .filter(page -> !page.items().isEmpty())
                            .hasElement()
                            .block(LIMIT));
        }
    }

    private static String page(DashboardVisitor visitor, String path) {
        return HtmlUtils.htmlUnescape(visitor.get(path).body());
    }

    @Test
    void theLogAndTheOverviewNameEachKindWithItsCure(CapturedOutput log) {
        storeWork();

        try (ConfigurableApplicationContext next = start(WebApplicationType.SERVLET, "", After.class)) {
            DashboardVisitor visitor = new DashboardVisitor(
                            "http://localhost:" + next.getEnvironment().getProperty("local.server.port") + "/inlay")
                    .with("Authorization", "Bearer " + TOKEN);

            await().atMost(LIMIT).untilAsserted(() -> assertThat(log).contains(FINDINGS));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(page(visitor, "/overview"))
                            .contains(FINDINGS)
                            .contains("Stored work of the task 'refund' cannot be read")
                            .doesNotContain(
                                    "Nothing needs you",
                                    "Not everything could be checked",
                                    "Shop.kept",
                                    "Before.done"));

            String dormant = "/job?name=inlay.dormant:Before.bill";
            assertThat(page(visitor, "/jobs?view=waiting")).contains("Before.bill (dormant)");
            assertThat(page(visitor, dormant))
                    .contains("No instance declares this schedule")
                    .doesNotContain("Run now", "2200-01-01");
            Map<String, String> form = new HashMap<>(visitor.fieldsOf(dormant));
            form.put("action", "delete");
            visitor.post("/jobs", form);
            assertThat(page(visitor, "/jobs?view=waiting")).doesNotContain("Before.bill");
        }
    }
}
