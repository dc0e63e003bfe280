package dev.inlay.spring.cluster;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Uses each building block, and notes what it is called for. The property {@code instance} names it. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
class ShopApplication {

    /** Of all instances. */
    static final Queue<String> CALLS = new ConcurrentLinkedQueue<>();

    public record Visit(String instance, int count) {}

    @Actor("Customer")
    public interface Customer {

        Visit visit();

        void remindLater();

        /** Ends when {@link #closingTime} completes. */
        Mono<Visit> browse();
    }

    @Actor("Customer")
    public static class CustomerActor implements Customer {

        private final ActorState<Integer> visits;
        private final ActorContext context;
        private final ShopApplication shop;

        CustomerActor(ActorState<Integer> visits, ActorContext context, ShopApplication shop) {
            this.visits = visits;
            this.context = context;
            this.shop = shop;
        }

        @Override
        public Visit visit() {
            return new Visit(shop.instance, visits.update(0, before -> before + 1));
        }

        @Override
        public void remindLater() {
            context.createReminder("offer", Schedule.after(Duration.ofMillis(100)));
        }

        @Override
        public Mono<Visit> browse() {
            shop.browsing.incrementAndGet();
            return shop.closingTime.asMono().then(Mono.fromSupplier(this::visit));
        }

        @Reminder
        void offer() {
            CALLS.add("reminder " + context.key().id());
        }
    }

    final AtomicInteger browsing = new AtomicInteger();
    final Sinks.Empty<Void> closingTime = Sinks.empty();

    private final String instance;

    ShopApplication(@Value("${instance}") String instance) {
        this.instance = instance;
    }

    @GetMapping("/instance")
    Visit instance() {
        return new Visit(instance, 0);
    }

    @Topic(name = "orders")
    void ordered(String order) {
        CALLS.add("event " + order);
    }

    @Job("report")
    void report() {
        CALLS.add("job");
    }
}
