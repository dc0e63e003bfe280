package dev.inlay.spring.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorClient;
import dev.inlay.internal.network.ApiServers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

class ShutdownOrderTests {

    /** The phase in which Spring Boot's web servers wait for their requests. */
    private static final int GRACEFUL_SHUTDOWN = SmartLifecycle.DEFAULT_PHASE - 1024;

    private final List<String> results = new CopyOnWriteArrayList<>();

    /** Uses an actor and the API while it stops, as a request or a task in progress does. */
    private final class Work implements SmartLifecycle {

        private final ApplicationContext context;
        private final int phase;
        private boolean isRunning;

        Work(ApplicationContext context, int phase) {
            this.context = context;
            this.phase = phase;
        }

        @Override
        public void start() {
            isRunning = true;
        }

        @Override
        public void stop() {
            isRunning = false;
            String greeting = context.getBean(ActorClient.class)
                    .proxy(ActorApplicationTests.Greeter.class, "Bob")
                    .greet();
            boolean hasApi = !context.getBean(ApiServers.class).httpAddresses().isEmpty();
            results.add(greeting + (hasApi ? " with API" : ""));
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }

        @Override
        public int getPhase() {
            return phase;
        }
    }

    @Test
    void requestsAndTasksInProgressCanUseActorsAndTheApi(@TempDir Path home) {
        new SpringApplicationBuilder(ActorApplicationTests.Application.class)
                .web(WebApplicationType.REACTIVE)
                .initializers(context -> {
                    GenericApplicationContext beans = (GenericApplicationContext) context;
                    beans.registerBean("request", Work.class, () -> new Work(context, GRACEFUL_SHUTDOWN));
                    beans.registerBean(
                            "task", Work.class, () -> new Work(context, ExecutorConfigurationSupport.DEFAULT_PHASE));
                })
                .run(
                        "--HOME=" + home,
                        "--server.port=0",
                        "--spring.main.banner-mode=off",
                        "--spring.reactor.netty.shutdown-quiet-period=0s",
                        "--spring.application.name=greeter",
                        "--inlay.isolated=false",
                        "--inlay.state.path=" + home.resolve("state.db"),
                        "--inlay.internal-grpc-port=0",
                        "--inlay.api.enabled=true",
                        "--inlay.api.http-port=0",
                        "--inlay.api.grpc-port=0",
                        "--inlay.api.metrics-port=0")
                .close();

        assertThat(results).containsExactly("Hello Bob1! with API", "Hello Bob2! with API");
    }
}
