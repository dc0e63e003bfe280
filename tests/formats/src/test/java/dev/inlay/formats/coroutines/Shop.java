package dev.inlay.formats.coroutines;

import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The application of the stored workflows, with its state in SQLite and its own database in H2. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Shop {

    static ConfigurableApplicationContext start(Path state, String databaseUrl, TimeSource time) {
        InlayRuntimeCustomizer clock = runtime -> runtime.time(time);
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("stoppedClock", clock))
                .run(
                        "--spring.application.name=shop",
                        "--spring.main.banner-mode=off",
                        "--spring.datasource.url=" + databaseUrl,
                        "--HOME=" + state.getParent(),
                        "--inlay.isolated=false",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.components.pubsub.type=pubsub.in-memory",
                        "--inlay.components.statestore.type=state.sqlite",
                        "--inlay.components.statestore.metadata.connectionString=" + state,
                        "--inlay.components.statestore.metadata.actorStateStore=true",
                        "--inlay.background.keep-alive=false",
                        "--inlay.workflows.queues.errands.concurrency=1",
                        "--inlay.workflows.queues.errands.per-key=1");
    }
}
