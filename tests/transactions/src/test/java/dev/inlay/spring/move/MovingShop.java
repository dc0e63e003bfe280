package dev.inlay.spring.move;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** An application with every kind of stored data. */
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
@Import({MovingShop.Mails.class, MovingShop.Listeners.class})
class MovingShop {

    /** What the background work of all instances in this process has done. */
    static final Queue<String> RUNS = new ConcurrentLinkedQueue<>();

    static volatile boolean isMailDown;

    record Placed(int number) {}

    interface Counter {
        int add(int amount);
    }

    @Actor("Counter")
    static class CounterActor implements Counter {
        private final ActorState<Integer> count;

        CounterActor(ActorState<Integer> count) {
            this.count = count;
        }

        @Override
        public int add(int amount) {
            return count.update(0, before -> before + amount);
        }

        @Reminder(dueTime = "1s", period = "1s")
        void remind() {
            RUNS.add("reminder");
        }
    }

    @Workflow("Order")
    static class Order {
        private final WorkflowContext flow;
        private boolean isPaid;

        Order(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run(String product) {
            return flow.await(Duration.ofDays(1), () -> isPaid) ? product : "";
        }

        @Signal
        public void pay() {
            isPaid = true;
        }
    }

    static class Mails {
        @Durable(attempts = 1)
        public void send(String text) {
            if (isMailDown) {
                throw new IllegalStateException("no mail today");
            }
            RUNS.add("mail " + text);
        }

        @Job("report")
        public void report() {}
    }

    @ConditionalOnProperty(name = "shop.listens", matchIfMissing = true)
    static class Listeners {
        @Topic(name = "orders", deadLetterTopic = "unreadable")
        public void placed(Placed event) {
            RUNS.add("event " + event.number());
        }

        @Topic(name = "unreadable")
        public void unreadable(String event) {
            RUNS.add("dead letter " + event);
        }
    }

    static String[] arguments(Path home, List<String> properties) {
        Stream<String> common = Stream.of(
                "spring.application.name=shop",
                "spring.main.banner-mode=off",
                "spring.data.jpa.repositories.enabled=false",
                "spring.flyway.enabled=false",
                "spring.liquibase.enabled=false",
                "inlay.host-address=127.0.0.1",
                "inlay.isolated=false",
                "inlay.cluster.lease=2s",
                "HOME=" + home);
        Set<String> names = properties.stream().map(MovingShop::nameOf).collect(Collectors.toSet());
        return Stream.concat(common.filter(each -> !names.contains(nameOf(each))), properties.stream())
                .map(property -> "--" + property)
                .toArray(String[]::new);
    }

    private static String nameOf(String property) {
        return property.split("=", 2)[0];
    }

    static ConfigurableApplicationContext start(String... arguments) {
        return new SpringApplicationBuilder(MovingShop.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
    }

    public static void main(String[] arguments) {
        start(arguments).close();
    }
}
