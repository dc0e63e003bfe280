package dev.inlay.formats.context;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.MDC;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application whose listener, reminders and activities record the context that they are called in. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Reception {

    static final ThreadLocal<Long> TENANT = new ThreadLocal<>();

    final Map<String, String> contexts = new ConcurrentHashMap<>();

    static ConfigurableApplicationContext start(Path file, TimeSource time) {
        InlayRuntimeCustomizer clock = runtime -> runtime.time(time);
        return new SpringApplicationBuilder(Reception.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("stoppedClock", clock))
                .run(
                        "--spring.application.name=shop",
                        "--spring.main.banner-mode=off",
                        "--HOME=" + file.getParent(),
                        "--inlay.isolated=false",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.outbox.enabled=false",
                        "--inlay.background.context.mdc=request",
                        "--inlay.background.context.thread-locals=tenant",
                        "--inlay.components.pubsub.type=pubsub.sqlite",
                        "--inlay.components.pubsub.metadata.connectionString=" + file,
                        "--inlay.components.statestore.type=state.sqlite",
                        "--inlay.components.statestore.metadata.connectionString=" + file,
                        "--inlay.components.statestore.metadata.actorStateStore=true");
    }

    @Topic(name = "arrivals")
    void record(String work) {
        contexts.put(work, MDC.get("request") + " of " + TENANT.get());
    }

    @Actor(value = "Guest", transactionalReminders = true)
    static class Guest {
        private final ActorContext context;
        private final Reception reception;

        Guest(ActorContext context, Reception reception) {
            this.context = context;
            this.reception = reception;
        }

        public void book(String text) {
            context.createReminder("wake", Schedule.after(Duration.ofMinutes(30)), text);
        }

        @Reminder
        void wake(String text) {
            reception.record(text);
        }
    }

    @Activities
    static class Porter {
        private final Reception reception;

        Porter(Reception reception) {
            this.reception = reception;
        }

        public void carry(String text) {
            reception.record(text);
        }
    }

    @Workflow("Stay")
    static class Stay {
        private final Porter porter;

        Stay(Porter porter) {
            this.porter = porter;
        }

        @Run
        public void run() {
            porter.carry("scheduled activity");
            porter.carry("next activity");
        }
    }
}
