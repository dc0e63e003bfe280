package dev.inlay.test.strict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.test.InlayTest;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/** With version 2 of the defaults, each value arrives as it was sent or is refused before it is stored. */
@InlayTest(
        properties = {
            "spring.main.web-application-type=none",
            "inlay.defaults=2",
            "inlay.workflows.queues.stays.rate=100/s"
        })
class StrictWorkflowTests {

    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2031-03-01T00:30+01:00[Europe/Berlin]");

    @SpringBootApplication
    @Import(Hotel.class)
    static class Application {}

    sealed interface Reply {}

    record Booked(List<ZonedDateTime> days) implements Reply {}

    @Activities
    static class Hotel {
        public Reply book(List<ZonedDateTime> days) {
            return new Booked(days);
        }

        public Object lossy(Object any) {
            return 5L;
        }
    }

    @Workflow(queue = "stays")
    static class Booking {
        private final WorkflowContext flow;
        private final Hotel hotel;
        private ZonedDateTime departure;

        Booking(WorkflowContext flow, Hotel hotel) {
            this.flow = flow;
            this.hotel = hotel;
        }

        @Run
        public Reply run(ZonedDateTime arrival) {
            flow.await(() -> departure != null);
            return hotel.book(List.of(arrival, departure, flow.once(ZonedDateTime.class, () -> BERLIN)));
        }

        @Update
        public ZonedDateTime leave(ZonedDateTime day) {
            departure = day;
            return day;
        }

        @Query
        public ZonedDateTime departure() {
            return departure;
        }
    }

    @Workflow
    static class Lossy {
        private final Hotel hotel;

        Lossy(Hotel hotel) {
            this.hotel = hotel;
        }

        @Run
        public void run(Object place) {
            hotel.lossy(place.equals("argument") ? 5L : place);
        }
    }

    private final BlockingWorkflowClient workflows;

    @Autowired
    StrictWorkflowTests(WorkflowClient client) {
        this.workflows = client.blocking();
    }

    @Test
    void aZonePassesThroughEachKindOfCall() {
        workflows.start(Booking.class, "stay", booking -> booking.run(BERLIN));
        ZonedDateTime updated = workflows.update(Booking.class, "stay", booking -> booking.leave(BERLIN));
        Reply result = workflows.result("stay", Reply.class);
        ZonedDateTime queried = workflows.query(Booking.class, "stay", Booking::departure);

        assertThat(result).isEqualTo(new Booked(List.of(BERLIN, BERLIN, BERLIN)));
        assertThat(List.of(updated, queried)).containsOnly(BERLIN);
    }

    @Test
    void aLossFailsAClientOrAnActivityAndStallsAWorkflow() {
        String loss = "is sent as Long, and arrives as Integer";
        workflows.start(Lossy.class, "result", lossy -> lossy.run("result"));
        workflows.start(Lossy.class, "argument", lossy -> lossy.run("argument"));

        assertThatThrownBy(() -> workflows.start(Lossy.class, "input", lossy -> lossy.run(5L)))
                .hasMessageContaining(loss);
        assertThatThrownBy(() -> workflows.result("result", String.class)).hasMessageContaining(loss);
        await().untilAsserted(() ->
                assertThat(workflows.get("argument").stuckReason()).contains(loss));
    }
}
