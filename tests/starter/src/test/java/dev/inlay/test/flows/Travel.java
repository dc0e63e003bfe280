package dev.inlay.test.flows;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.slf4j.MDC;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import reactor.core.publisher.Mono;

/** An application with workflows. */
@SpringBootConfiguration
@EnableAutoConfiguration
class Travel {

    record Booking(String hotel, List<Integer> nights) {}

    /** Tests give it its code. */
    @Activities
    static class Desk {

        static volatile Function<String, String> code = Function.identity();

        @Activity(attempts = 3, noRetryFor = IllegalArgumentException.class)
        public String ask(String question) {
            return code.apply(question);
        }

        @Activity(heartbeatTimeout = "1m")
        public String resume() {
            return code.apply("");
        }

        public Mono<List<Booking>> reactive(String hotel, int nights) {
            return Mono.just(List.of(
                    new Booking(hotel + " " + MDC.get("workflowId") + " " + MDC.get("activity"), List.of(nights))));
        }

        public CompletableFuture<Integer> future() {
            return CompletableFuture.completedFuture(ActivityContext.current().attempt());
        }
    }

    @Activities(appId = "airline")
    interface Flights {

        String book(String destination);
    }

    @Workflow("Trip")
    static class Trip {

        private final WorkflowContext flow;
        private final Desk desk;
        private final Flights flights;
        private final List<String> guests = new ArrayList<>();
        private boolean isConfirmed;

        Trip(WorkflowContext flow, Desk desk, Flights flights) {
            this.flow = flow;
            this.desk = desk;
            this.flights = flights;
        }

        @Run
        public String run(String plan, int days) {
            flow.tag("plan", plan);
            return switch (plan) {
                case "sleep" -> {
                    flow.sleep(Duration.ofDays(days));
                    yield flow.now().toString();
                }
                case "ask" -> desk.ask("free?");
                case "undone" -> {
                    flow.onFailure(() -> desk.ask("undo"));
                    yield flow.withOptions(desk, ActivityOptions.defaults().attempts(1))
                            .resume();
                }
                case "resume" -> desk.resume();
                case "fly" -> flights.book("Oslo");
                case "styles" ->
                    desk.reactive("Ritz", days).block().get(0) + " "
                            + desk.future().join();
                case "race" ->
                    ""
                            + flow.any(List.of(flow.timer(Duration.ofDays(days)), flow.async(() -> desk.ask("quick"))))
                                    .join();
                case "random" -> {
                    if (desk.ask("").isEmpty() && guests.add("") && CHANGES.incrementAndGet() % 2 == 1) {
                        desk.ask("sometimes");
                    }
                    yield "";
                }
                default -> {
                    flow.await(() -> isConfirmed);
                    yield guests.toString();
                }
            };
        }

        @Signal
        public void confirm() {
            isConfirmed = true;
        }

        @Update
        public int invite(String guest) {
            guests.add(guest);
            return guests.size();
        }

        @Query
        public List<String> guests() {
            return guests;
        }
    }

    static final AtomicInteger CHANGES = new AtomicInteger();

    @Workflow(queue = "visas")
    static class Visa {

        private final WorkflowContext flow;

        Visa(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public void run() {
            flow.sleep(Duration.ofHours(1));
        }
    }
}
