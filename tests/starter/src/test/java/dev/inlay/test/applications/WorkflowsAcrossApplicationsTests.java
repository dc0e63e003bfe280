package dev.inlay.test.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.store.InlayPostgresAutoConfiguration;
import dev.inlay.spring.internal.workflow.InlayWorkflowAutoConfiguration;
import dev.inlay.spring.internal.workflow.WorkflowType;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A workflow calls activities and a child in another application, with which it shares only a PostgreSQL. */
@Tag("slow")
@Timeout(180)
class WorkflowsAcrossApplicationsTests {

    @Activities(value = "Stock", appId = "warehouse")
    interface RemoteStock {

        int reserve(String item, int count);
    }

    @Workflow(value = "Shipping", appId = "warehouse")
    interface RemoteShipping {

        @Run
        String run(String item);
    }

    @Workflow
    static class Order {

        private final WorkflowContext flow;
        private final RemoteStock stock;

        Order(WorkflowContext flow, RemoteStock stock) {
            this.flow = flow;
            this.stock = stock;
        }

        @Run
        public String run(String item) {
            try {
                return stock.reserve(item, 2) + " "
                        + flow.child(RemoteShipping.class).run(item);
            } catch (ActivityFailure failure) {
                return failure.reason();
            }
        }
    }

    @Activities
    static class Stock {

        public int reserve(String item, int count) {
            if (item.equals("gold")) {
                throw new WorkflowFailure("sold out");
            }
            return count;
        }
    }

    @Workflow
    static class Shipping {

        @Run
        public String run(String item) {
            return item + " shipped";
        }
    }

    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayPostgresAutoConfiguration.class,
        InlayWorkflowAutoConfiguration.class
    })
    static class Shop {

        @Bean
        WorkflowType order() {
            return new WorkflowType(Order.class);
        }
    }

    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayPostgresAutoConfiguration.class,
        InlayWorkflowAutoConfiguration.class
    })
    static class Warehouse {

        @Bean
        WorkflowType shipping() {
            return new WorkflowType(Shipping.class);
        }

        @Bean
        Stock stock() {
            return new Stock();
        }
    }

    @Workflow
    static class Reservation {

        private final RemoteStock stock;

        Reservation(RemoteStock stock) {
            this.stock = stock;
        }

        @Run
        public int run(int count) {
            return stock.reserve("tea", count);
        }
    }

    /** An instance of the warehouse that lacks the activities. */
    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayPostgresAutoConfiguration.class,
        InlayWorkflowAutoConfiguration.class
    })
    static class Office {

        @Bean
        WorkflowType reservation() {
            return new WorkflowType(Reservation.class);
        }
    }

    static class OfficeWithStock extends Office {

        @Bean
        Stock stock() {
            return new Stock();
        }
    }

    private static ConfigurableApplicationContext start(Class<?> type, String appId, EmbeddedPostgres postgres) {
        return new SpringApplicationBuilder(type)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(
                        "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                        "--spring.datasource.username=postgres",
                        "--inlay.cluster.store=postgresql",
                        // No lease is to end on a busy machine.
                        "--inlay.cluster.lease=10s",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.isolated=false",
                        "--spring.application.name=" + appId,
                        "--spring.main.banner-mode=off");
    }

    @Test
    @SuppressWarnings("try") // The warehouse only has to run.
    void aWorkflowWaitsForTheOtherApplicationAndGetsItsResultsAndFailures() throws IOException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .start();
                ConfigurableApplicationContext shop = start(Shop.class, "shop", postgres)) {
            BlockingWorkflowClient workflows =
                    shop.getBean(WorkflowClient.class).blocking();
            workflows.start(Order.class, "early", order -> order.run("tea"));

            try (ConfigurableApplicationContext warehouse = start(Warehouse.class, "warehouse", postgres)) {
                workflows.start(Order.class, "refused", order -> order.run("gold"));

                assertThat(workflows.result("early", String.class)).isEqualTo("2 tea shipped");
                assertThat(workflows.result("refused", String.class)).isEqualTo("sold out");
            }
        }
    }

    @Test
    @SuppressWarnings("try") // The second instance only has to run.
    void anInstanceThatLacksAnActivityLetsAnotherOneOfItsApplicationRunIt() throws IOException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .start();
                ConfigurableApplicationContext lacking = start(Office.class, "warehouse", postgres);
                ConfigurableApplicationContext complete = start(OfficeWithStock.class, "warehouse", postgres)) {
            BlockingWorkflowClient workflows =
                    lacking.getBean(WorkflowClient.class).blocking();
            List<Integer> counts = IntStream.range(0, 16).boxed().toList();

            counts.forEach(
                    count -> workflows.start(Reservation.class, "r" + count, reservation -> reservation.run(count)));

            assertThat(counts.stream().map(count -> workflows.result("r" + count, Integer.class)))
                    .containsExactlyElementsOf(counts);
        }
    }
}
