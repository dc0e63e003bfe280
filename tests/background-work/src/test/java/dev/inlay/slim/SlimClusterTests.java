package dev.inlay.slim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Instances without gRPC and Netty call each other through their database. */
@Tag("slow")
class SlimClusterTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @SpringBootApplication
    static class Shop {}

    @Workflow("Doubling")
    public static class Doubling {

        @Run
        public int run(int number) {
            return 2 * number;
        }
    }

    private static ConfigurableApplicationContext start(EmbeddedPostgres postgres) {
        return new SpringApplicationBuilder(Shop.class)
                .run(
                        "--inlay.app-id=shop",
                        "--inlay.isolated=false",
                        "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"));
    }

    @Test
    void eachInstanceGetsTheResultsOfWorkflowsThatAreSpreadOverBoth() throws IOException {
        assertThat(ClassUtils.isPresent("io.netty.channel.Channel", null)).isFalse();
        try (EmbeddedPostgres postgres =
                        EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
                ConfigurableApplicationContext first = start(postgres);
                ConfigurableApplicationContext second = start(postgres)) {
            ManagedRuntime runtime = ManagedRuntime.of(first.getBean(InlayRuntime.class));
            await().atMost(LIMIT).until(() -> runtime.clusterStatus().members().size() == 2);

            for (int number = 0; number < 20; number++) {
                int input = number;
                String id = first.getBean(BlockingWorkflowClient.class)
                        .start(Doubling.class, "w" + number, workflow -> workflow.run(input));

                assertThat(second.getBean(BlockingWorkflowClient.class).result(id, Integer.class))
                        .isEqualTo(2 * number);
            }
        }
    }
}
