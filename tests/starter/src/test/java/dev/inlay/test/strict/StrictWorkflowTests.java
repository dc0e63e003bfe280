package dev.inlay.test.strict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.test.InlayTest;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/** Each value arrives as it was sent or is refused before it has an effect. */
@InlayTest(
        properties = {
            "spring.main.web-application-type=none",
            "spring.jackson.date-format=yyyy-MM-dd HH:mm",
            "inlay.workflows.queues.stays.rate=100/s"
        })
class StrictWorkflowTests {

    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2031-03-01T00:30+01:00[Europe/Berlin]");

    private static final Date MOMENT = Date.from(Instant.parse("2031-03-01T00:30:05.123Z"));

    @SpringBootApplication
    @Import({Hotel.class, Mails.class})
    static class Application {}

    sealed interface Reply {}

    record Booked(List<ZonedDateTime> days) implements Reply {}

    @Activities
    static class Hotel {
        public Reply book(List<ZonedDateTime> days) {
            return new Booked(days);
        }

        public Date confirm(Date at) {
            return at;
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

    static class Mails {
        static final List<Date> SENT = new CopyOnWriteArrayList<>();

        @Durable
        public void send(Date at) {
            SENT.add(at);
        }
    }

    @Workflow
    static class Echo {
        @Run
        public Date run(Date at) {
            return at;
        }
    }

    @Workflow
    static class Dated {
        private final WorkflowContext flow;
        private final Hotel hotel;
        private final List<Date> seen = new ArrayList<>();

        Dated(WorkflowContext flow, Hotel hotel) {
            this.flow = flow;
            this.hotel = hotel;
        }

        @Run
        public List<Date> run(Date at) {
            flow.await(() -> seen.size() == 2);
            seen.add(flow.child(Echo.class).run(at));
            seen.add(flow.once(Date.class, () -> MOMENT));
            return seen;
        }

        @Update
        public Date confirm(Date at) {
            Date confirmed = hotel.confirm(at);
            seen.add(confirmed);
            return confirmed;
        }

        @Signal
        public void note(Date at) {
            seen.add(at);
        }
    }

    @Workflow
    static class Lossy {
        private final Hotel hotel;

        Lossy(Hotel hotel) {
            this.hotel = hotel;
        }

        @Run
        public Object run(Object place) {
            if (!place.equals("child")) {
                hotel.lossy(place.equals("argument") ? 5L : place);
            }
            return 5L;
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
    void aDateFormatForTheRestApiChangesNoValue(@Autowired JobClient jobs) {
        workflows.start(Dated.class, "dated", dated -> dated.run(MOMENT));
        Date confirmed = workflows.update(Dated.class, "dated", dated -> dated.confirm(MOMENT));
        workflows.signal(Dated.class, "dated", dated -> dated.note(MOMENT));
        jobs.blocking().enqueue(Mails.class, mails -> mails.send(MOMENT));

        assertThat(confirmed).isEqualTo(MOMENT);
        assertThat(workflows.result("dated", Date[].class)).hasSize(4).containsOnly(MOMENT);
        assertThat(workflows.result("dated", Object[].class)).hasSize(4);
        await().untilAsserted(() -> assertThat(Mails.SENT).containsExactly(MOMENT));
    }

    @Test
    void aLossInAnArgumentFailsAClientAndStallsAWorkflow() {
        String loss = "is sent as Long, and arrives as Integer";
        workflows.start(Lossy.class, "argument", lossy -> lossy.run("argument"));

        assertThatThrownBy(() -> workflows.start(Lossy.class, "input", lossy -> lossy.run(5L)))
                .hasMessageContaining(loss);
        await().untilAsserted(() ->
                assertThat(workflows.get("argument").stuckReason()).contains(loss));
    }

    @Test
    void aLossInAResultFailsAnActivityAndStallsAWorkflow() {
        String loss = "is sent as Long, and arrives as Integer";
        workflows.start(Lossy.class, "activity", lossy -> lossy.run("activity"));
        workflows.start(Lossy.class, "child", lossy -> lossy.run("child"));

        assertThatThrownBy(() -> workflows.result("activity", Long.class)).hasMessageContaining(loss);
        await().untilAsserted(
                        () -> assertThat(workflows.get("child").stuckReason()).contains(loss));
    }
}
