package dev.inlay.formats.tasks;

import dev.inlay.job.Durable;
import dev.inlay.job.JobContext;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with the method of the stored task. */
@EnableAutoConfiguration
public class Mailer {

    public record Mail(String subject, int copies) {}

    public final CompletableFuture<String> sent = new CompletableFuture<>();

    @Durable
    public void send(long user, Mail mail) {
        sent.complete(mail + " to " + user + " of " + MDC.get("tenant") + " in attempt "
                + JobContext.current().attempt());
    }

    public static ConfigurableApplicationContext start(Path state, TimeSource time) {
        InlayRuntimeCustomizer clock = runtime -> runtime.time(time);
        return new SpringApplicationBuilder(Mailer.class)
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
