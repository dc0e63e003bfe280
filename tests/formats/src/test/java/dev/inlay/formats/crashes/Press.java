package dev.inlay.formats.crashes;

import dev.inlay.job.Durable;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application whose tasks have failed or have ended its process. Now they succeed, and record their calls. */
@EnableAutoConfiguration
class Press {

    final List<String> calls = new CopyOnWriteArrayList<>();

    @Durable(attempts = 1)
    public void print(String text) {
        calls.add(text + " of " + MDC.get("tenant"));
    }

    static ConfigurableApplicationContext start(Path state, TimeSource time) {
        InlayRuntimeCustomizer clock = runtime -> runtime.time(time);
        return new SpringApplicationBuilder(Press.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("stoppedClock", clock))
                .run(
                        "--spring.application.name=shop",
                        "--spring.main.banner-mode=off",
                        "--HOME=" + state.getParent(),
                        "--inlay.isolated=false",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.outbox.enabled=false",
                        "--inlay.background.context.mdc=tenant",
                        "--inlay.components.pubsub.type=pubsub.in-memory",
                        "--inlay.components.statestore.type=state.sqlite",
                        "--inlay.components.statestore.metadata.connectionString=" + state,
                        "--inlay.components.statestore.metadata.actorStateStore=true");
    }
}
